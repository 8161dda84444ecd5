import { expect, test } from '@jest/globals';
import type { TouchResponse } from '../../../functions/contract/touch.ts';
import { findStandbyDownReason } from '../../../functions/health/standby.ts';
import { answered, shardLook, touchAnswer } from '../../support/readings.ts';
import { west } from '../../support/sessions.ts';

test.each<[what: string, reported: string | undefined, local: TouchResponse['local']]>([
  ['answers', undefined, { reach: 'alive', shards: [shardLook()] }],
  ['loads its data', undefined, { reach: 'alive', shards: [shardLook({ refusal: 'LOADING' })] }],
  ['was not read', undefined, undefined],
  ['is not responding', 'the cache in us-west-2 is not responding: unreachable', { reach: 'unreachable', shards: [] }],
  [
    'has another password',
    'the cache in us-west-2 rejects the credentials from TouchCache: WRONGPASS. Check the secret in us-west-2, and the permissions of its user',
    { reach: 'alive', shards: [shardLook({ refusal: 'WRONGPASS' })] },
  ],
])('for a standby that %s, the report is: %s', (_, reported, local) => {
  expect(findStandbyDownReason({ localRegion: west, touchResult: answered(touchAnswer({ local })) })).toBe(reported);
});
