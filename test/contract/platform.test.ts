import { expect, test } from '@jest/globals';
import demo from '../../failover.config.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';

const tagsOf = (count: number) => Object.fromEntries(Array.from({ length: count }, (_, index) => [`t${index}`, 'x']));

test.each([
  { tags: { 'acme:cost-center': 'Zürich 42/a=b+c@d_e.f', ['k'.repeat(128)]: 'v'.repeat(256) } },
  { tags: tagsOf(50) },
  { permissionsBoundary: 'Boundary' },
  { permissionsBoundary: 'platform/teams/Boundary+1' },
  { logRetention: 3653 },
])('a value that AWS accepts is kept unchanged: %#', (setting) => {
  expect(defineConfig({ ...demo, ...setting })).toEqual({ ...demo, ...setting });
});

test.each<[string, object]>([
  ['tags: expected at most 50 tags', { tags: tagsOf(51) }],
  ['tags: expected keys that are unique regardless of case', { tags: { team: 'a', Team: 'b' } }],
  ['tags.AWS:team: expected a key that is not prefixed with aws:', { tags: { 'AWS:team': 'a' } }],
  ['tags.a,b: expected a key that is text containing only letters, digits', { tags: { 'a,b': 'a' } }],
  ['expected a key that is at most 128 characters', { tags: { ['k'.repeat(129)]: 'a' } }],
  ['tags.team: expected text containing only letters, digits', { tags: { team: 'R&D' } }],
  ['tags.team: expected at least 1 characters', { tags: { team: '' } }],
  ['tags.team: expected at most 256 characters', { tags: { team: 'v'.repeat(257) } }],
  ['tags.team: expected text, got 42', { tags: { team: 42 } }],
  [
    'permissionsBoundary: expected the part after policy/',
    { permissionsBoundary: 'arn:aws:iam::111122223333:policy/B' },
  ],
  ['logRetention: expected a number of days that CloudWatch Logs supports (1, 3, 5, 7, 14,', { logRetention: 10 }],
])('a value that AWS would reject is reported: %s', (line, setting) => {
  expect(() => defineConfig({ ...demo, ...setting })).toThrow(line);
});

test('omitted settings get no defaults, so the configuration hash does not change', () => {
  for (const name of ['tags', 'permissionsBoundary', 'logRetention']) expect(demo).not.toHaveProperty(name);
});
