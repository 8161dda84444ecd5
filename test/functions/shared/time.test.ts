import { expect, test } from '@jest/globals';
import { inSeconds } from '../../../functions/shared/time.ts';

test('a bound is rounded up, in seconds and in minutes', () => {
  expect([14_100, 310_000].map(inSeconds)).toEqual(['15 s', '310 s (5.2 min)']);
});
