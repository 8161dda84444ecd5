import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { sanitiseLine, truncateLine } from '../../functions/contract/sanitise-line.ts';

test.each([
  ['C0 and line ends', 'a\r\nb\u0000c', 'a b c'],
  ['C1', 'a\u009bb', 'a b'],
  ['separators', 'a\u2028b\u2029c', 'a b c'],
  ['text that is reordered', 'a\u202Eb\u2066c\u200Fd', 'a b c d'],
  ['a byte order mark', '\uFEFFa', ' a'],
  ['unpaired surrogates', 'a\uD800b\uDC00', 'a b '],
  ['ordinary user text', 'grün, \u{1F4A3} – "quoted"', 'grün, \u{1F4A3} – "quoted"'],
])('plain text replaces %s', (_, text, plain) => {
  expect(sanitiseLine(text)).toBe(plain);
});

test('shortened text includes its original length and never splits a character', () => {
  expect(truncateLine('x'.repeat(10), 10)).toBe('x'.repeat(10));
  expect(truncateLine('\u{1F4A3}'.repeat(10), 5)).toBe('💣💣… 20 characters in total');
});

test('the result has no unsafe character, whatever the input is', async () => {
  await fc.assert(
    fc.property(fc.string({ unit: 'binary' }), fc.nat(20), (text, most) => {
      expect(truncateLine(text, most)).not.toMatch(/[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\p{Bidi_Control}\uFEFF]/u);
    }),
  );
});
