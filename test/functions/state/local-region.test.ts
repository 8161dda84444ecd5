import { expect, test } from '@jest/globals';
import type { TouchResponse } from '../../../functions/contract/touch.ts';
import { findUntestedReason } from '../../../functions/state/local-region.ts';
import { answered, primaryLost, shardLook, touchAnswer } from '../../support/readings.ts';

test.each<[isUntried: boolean, local: TouchResponse['local']]>([
  [true, { reach: 'alive', shards: [shardLook({ refusal: 'NOPERM' })] }],
  [false, { reach: 'alive', shards: [shardLook({ refusal: 'OOM' })] }],
  [false, undefined],
])('it is unknown whether this Region accepts writes: %s, after %j', (isUntried, local) => {
  expect(findUntestedReason(primaryLost({ touchResult: answered(touchAnswer({ local })) })) !== undefined).toBe(
    isUntried,
  );
});
