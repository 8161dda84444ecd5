import { expect, test } from '@jest/globals';
import type { CacheFailure } from '../../../functions/shared/redis-errors.ts';
import { describeCommandFailure, indicatesWriteOutage } from '../../../functions/shared/redis-errors.ts';

test.each<[stops: boolean, failure: Omit<CacheFailure, 'detail'>]>([
  [true, { reachability: 'unreachable' }],
  [true, { reachability: 'alive', refusal: 'OOM' }],
  [false, { reachability: 'alive', refusal: 'READONLY' }],
  [false, { reachability: 'unknown' }],
])('a failed write shows that its shard does not accept writes: %s, for %j', (stops, failure) => {
  expect(indicatesWriteOutage({ ...failure, detail: 'd' })).toBe(stops);
});

test('a write with an unknown result is described as having no response', () => {
  expect(describeCommandFailure(undefined)).toBe('no response');
});
