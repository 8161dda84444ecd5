import { expect, test } from '@jest/globals';
import type { ShardState } from '../../../functions/contract/journal.ts';
import type { ShardReading } from '../../../functions/contract/touch.ts';
import { isLoadingAfterStop } from '../../../functions/decision/replication.ts';
import { findProbeFailureReason } from '../../../functions/health/probe-failure.ts';
import { listReplicationFindings } from '../../../functions/readiness/replication.ts';
import type { Observation } from '../../../functions/state/observation.ts';
import { answered, failed, primaryLost, probeMemory, shardLook, touchAnswer } from '../../support/readings.ts';
import { ago, now } from '../../support/sessions.ts';

/** Builds a shard whose heartbeat has just arrived and is this many seconds old. */
const aged = (seconds: number, shard = '0') => shardLook({ shard, heartbeat: { writtenAt: ago(seconds), count: 8 } });
const loading = shardLook({ heartbeat: undefined, refusal: 'LOADING' });
const cache = (shards: ShardReading[], memory: Partial<ShardState> = {}): Observation =>
  primaryLost({
    touchResult: answered(touchAnswer({ local: { reach: 'alive', shards } })),
    probe: probeMemory({ shards: shards.map(({ shard }) => ({ ...probeMemory().shards[0], shard, ...memory })) }),
  });
const unlisted = {
  ...cache([loading], { heartbeatMovedAt: ago(120) }),
  touchResult: answered(touchAnswer({ local: { reach: 'alive', refusal: 'LOADING', shards: [] } })),
};
const silentFor = (seconds: number): Observation =>
  cache([shardLook({ heartbeat: { writtenAt: ago(seconds), count: 7 } })], {
    heartbeatMovedAt: ago(seconds),
    offsetMovedAt: ago(seconds),
  });
const stale = shardLook({ heartbeat: { writtenAt: ago(600), count: 7 } });
const withoutHeartbeats = cache([stale], { heartbeatMovedAt: ago(595), offsetMovedAt: now });

test.each<[rule: string, Observation, ofPrimary: ShardReading[], found: RegExp]>([
  ['a lag of lossLimit is allowed', cache([aged(30)]), [aged(0)], /^$/],
  ['a longer lag is reported', cache([aged(31)]), [aged(0)], /^ReplicationBehind: .* 31 s behind us-east-1, but/],
  [
    'a lag on one shard is reported',
    cache([aged(1), aged(600, 'b')]),
    [aged(0), aged(0, 'b')],
    /10 min behind .* on shard b,/,
  ],
  ['a lag is reported even if the primary cannot be read', cache([aged(600)]), [], /^ReplicationBehind/],
  ['a heartbeat that is just as old on the primary is not a lag', cache([aged(600)]), [aged(590)], /^$/],
  ['a heartbeat that has stopped while data arrives is not a lag', withoutHeartbeats, [], /^$/],
  ['a stopped heartbeat is a lag if the primary has written newer ones', withoutHeartbeats, [aged(0)], /10 min behind/],
  ['a heartbeat that was never seen to move is not a lag', cache([stale], { heartbeatMovedAt: undefined }), [], /^$/],
  ['a short stop is not a lag', silentFor(100), [aged(0)], /^$/],
  ['a long stop is found', silentFor(130), [], /^ReplicationStopped: .* since/],
  ['a short load is allowed', cache([loading]), [], /^$/],
  ['a long load is found', cache([loading], { heartbeatMovedAt: ago(120) }), [], /^ReplicationStopped: .* loading/],
  ['a long load is found even if the cluster lists no shard', unlisted, [], /loading/],
  ['a long first load is found', cache([loading], { heartbeatMovedAt: undefined }), [], /loading/],
  ['a stop is found without a published primary', { ...silentFor(130), published: new Map() }, [], /from the primary/],
])('%s', (_, observation, primaryShards, found) => {
  const findings = listReplicationFindings(observation, { previousBlockers: [], primaryShards });
  expect(findings.map(({ reason, detail }) => `${reason}: ${detail}`).join()).toMatch(found);
});

const stopped = { reason: 'ReplicationStopped', detail: 'd' };
test.each<[what: string, Observation, findings: object[]]>([
  ['ends when the cache is up to date', cache([aged(1)]), []],
  ['stays while the cache cannot be read', primaryLost({ touchResult: failed('dark') }), [stopped]],
  ['stays while Probe has stored nothing', primaryLost({ probe: undefined }), [stopped]],
  ['stays while a shard has no heartbeat', cache([loading, aged(1, 'b')]), [stopped]],
  [
    'keeps its name while the cache catches up',
    cache([aged(600)]),
    [{ ...stopped, detail: expect.stringContaining('behind') }],
  ],
])('the finding that replication stopped %s', (_, observation, findings) => {
  expect(listReplicationFindings(observation, { previousBlockers: [stopped], primaryShards: [] })).toEqual(findings);
});

test('loading prolongs a replication stop for the alarm, but does not start one', () => {
  const memories = [{ readAt: now }, { readAt: ago(60) }, { heartbeatMovedAt: undefined }];
  expect(memories.map((memory) => isLoadingAfterStop(cache([loading], memory)))).toEqual([true, false, false]);
  expect(isLoadingAfterStop(cache([aged(1)], { readAt: now }))).toBe(false);
});

test('a secondary that is loading does not also trigger probe-ran', () => {
  for (const { touchResult } of [cache([loading]), unlisted])
    expect(findProbeFailureReason('SECONDARY', touchResult)).toBeUndefined();
});
