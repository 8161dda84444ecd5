import { expect, test } from '@jest/globals';
import { formatUpperBound } from '../../../functions/shared/time.ts';

test('a bound is rounded up, in seconds, minutes or hours', () => {
  expect([14_100, 310_000, 10_825_000].map(formatUpperBound)).toEqual(['15 s', '5.2 min', '3.1 h']);
});
