import { expect, test } from '@jest/globals';
import type { TouchAnswer } from '../../../functions/contract/touch.ts';
import { untriedWrites } from '../../../functions/state/own-region.ts';
import { answered, primaryLost, shardLook, touchAnswer } from '../../support/readings.ts';

test.each<[isUntried: boolean, local: TouchAnswer['local']]>([
  [true, { reach: 'alive', shards: [shardLook({ refusal: 'NOPERM' })] }],
  [false, { reach: 'alive', shards: [shardLook({ refusal: 'OOM' })] }],
  [false, undefined],
])('it is unknown whether this Region accepts writes: %s, after %j', (isUntried, local) => {
  expect(untriedWrites(primaryLost({ touch: answered(touchAnswer({ local })) })) !== undefined).toBe(isUntried);
});
