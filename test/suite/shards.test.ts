import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { divideIntoShards } from './shards.ts';
import { smallProject } from './small-project.ts';

test('shards have similar durations, not similar numbers of files', () => {
  const durations = { a: 10, b: 20, c: 30, d: 60 };
  expect(divideIntoShards(Object.keys(durations), { count: 2, durations })).toEqual([['d'], ['c', 'b', 'a']]);
});

test('each file is in exactly one shard, with or without a duration, in whatever order the files are found', async () => {
  const file = fc.stringMatching(/^test\/(functions|cli)\/[a-e]{1,2}(\.world)?\.test\.ts$/);
  const durationsOf = fc.dictionary(file, fc.nat(3));
  await fc.assert(
    fc.property(fc.uniqueArray(file), durationsOf, fc.integer({ min: 1, max: 6 }), (files, durations, count) => {
      const shards = divideIntoShards(files, { count, durations });
      expect(shards.flat().sort()).toEqual(files.toSorted());
      expect(divideIntoShards(files.toReversed(), { count, durations })).toEqual(shards);
    }),
  );
});

test('the tests that the coverage gate counts stay together', () => {
  const files = ['test/functions/a.test.ts', 'test/functions/b/c.test.ts', 'test/functions/d.world.test.ts'];
  expect(divideIntoShards(files, { count: 2 })).toEqual([files.slice(0, 2), files.slice(2)]);
});

const passing = "test('passes', () => expect(1).toBe(1));";
const jest = smallProject(['default'], {
  'test/suite/durations.json': '{"test/a.test.ts": 1, "test/b.test.ts": 9, "test/c.test.ts": 1}',
  ...Object.fromEntries(['a', 'b', 'c'].map((name) => [`test/${name}.test.ts`, passing])),
});

test("Jest's --shard uses the recorded durations", async () => {
  const { out } = await jest('--shard=2/2', '--listTests');
  expect(out.match(/\w\.test\.ts/g)?.sort()).toEqual(['a.test.ts', 'c.test.ts']);
});

test('the GitHub job runs every shard', () => {
  const workflow = readFileSync('.github/workflows/test.yml', 'utf8');
  const shards = /shard: \[(.*)\]/.exec(workflow)?.[1]?.split(', ').map(Number) ?? [];
  expect(shards).toEqual(shards.map((_, index) => index + 1));
  expect(workflow).toMatch(/--shard=\$\{\{ matrix\.shard \}\}\/\$\{\{ strategy\.job-total \}\}/);
});
