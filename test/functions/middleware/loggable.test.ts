import { expect, test } from '@jest/globals';
import { toLoggable } from '../../../functions/middleware/loggable.ts';

const many = Object.fromEntries(Array.from({ length: 60 }, (_, index) => [`member${index}`, index]));

test.each<[what: string, value: unknown, expected: unknown]>([
  [
    'without secrets',
    { host: 'h', credentials: { password: 'hunter2' }, authToken: 'hunter2', list: [{ Password: 'hunter2' }] },
    { host: 'h', credentials: '[redacted]', authToken: '[redacted]', list: [{ Password: '[redacted]' }] },
  ],
  ['without control characters', 'a\r\nb\u001b[31mc\u009bd\u2028e', 'a b [31mc d e'],
  ['without control characters in names', { 'k\ney': 1 }, { 'k ey': 1 }],
  ['without characters that reorder or halve a text', 'a\u202Eb\uFEFFc\uD800', 'a b c '],
  ['truncated, if a string is long', 'x'.repeat(1000), `${'x'.repeat(300)}… 1000 characters in total`],
  [
    'truncated, if an object has many members',
    many,
    expect.objectContaining({ member0: 0, '…': '60 members in total' }),
  ],
])('a value is logged %s', (_, value, expected) => {
  expect(toLoggable(value)).toEqual(expected);
  expect(Object.keys(Object(toLoggable(many)))).toHaveLength(51);
});

test('every value can be summarised for the log', () => {
  const cycle: { self?: unknown } = {};
  cycle.self = cycle;
  for (const value of [cycle, new Date(Number.NaN), 1n, undefined, null, Symbol('s'), () => 1])
    expect(() => JSON.stringify(toLoggable(value))).not.toThrow();
});
