import { expect, test } from '@jest/globals';
import type { ShardReading } from '../../../functions/contract/touch.ts';
import { assessCandidate, detectKeyLoss } from '../../../functions/decision/candidate.ts';
import type { Observation } from '../../../functions/state/observation.ts';
import type { GroupView, MemberView } from '../../../functions/views.ts';
import { answered, failed, primaryLost, shardLook, touchAnswer } from '../../support/readings.ts';
import { ago, east, groupView, instant, memberView, now, west } from '../../support/sessions.ts';
import { memory } from '../../support/standing.ts';

const shards = (...states: string[]) => states.map((status, at) => ({ id: `${at}`, status }));
const own = (parts: Partial<MemberView>) => ({ member: answered({ ...memberView(west, 'SECONDARY'), ...parts }) });
const inGroup = (parts: Partial<GroupView['members'][number]>) => {
  const view = groupView(east);
  const members = view.members.map((it) => (it.region === west ? { ...it, ...parts } : it));
  return { groups: new Map([[west, answered({ ...view, members })]]) };
};
const holding = (...looks: Partial<ShardReading>[]) => {
  const seen = looks.map((parts, at) => shardLook({ shard: `${at}`, ...parts }));
  const touchResult = answered(touchAnswer({ local: { reach: 'alive', shards: seen } }));
  return { ...own({ shards: shards(...looks.map(() => 'available')) }), touchResult };
};

test('an associated SECONDARY that has all its shards and some keys is eligible for promotion', () => {
  expect(assessCandidate(primaryLost())).toEqual({ faults: [], lossBoundMs: 800, recoveryPoint: ago(60) });
});

test.each<[fault: string | undefined, what: string, parts: Partial<Observation>]>([
  [
    'is not responding',
    'its cache is down',
    { touchResult: answered(touchAnswer({ local: { reach: 'unreachable', shards: [] } })) },
  ],
  ['PRIMARY', 'it is PRIMARY', inGroup({ role: 'PRIMARY' })],
  ['disassociating', 'its membership is ending', inGroup({ status: 'disassociating' })],
  [
    'does not report itself as a member',
    'another cluster of this Region is the member',
    inGroup({ replicationGroupId: 'x' }),
  ],
  ['does not report itself as a member', 'its group cannot be read', { groups: new Map([[west, failed('dark')]]) }],
  ['cannot be read', 'its own cluster cannot be read', { member: failed('refused') }],
  ['no Global Datastore', 'it was separated', own({ globalReplicationGroupId: undefined })],
  ['ldgnf-other', 'it belongs to another datastore', own({ globalReplicationGroupId: 'ldgnf-other' })],
  ['deleting', 'a shard is being deleted', own({ shards: shards('deleting') })],
  [undefined, 'a shard is modifying, and accepts writes anyway', own({ shards: shards('modifying') })],
  [undefined, 'a snapshot of a shard is made', own({ shards: shards('snapshotting') })],
  ['could not be read', 'TouchCache fails', { touchResult: failed('unknown') }],
  ['could not be read', 'its cache has no address', { touchResult: answered(touchAnswer({ local: undefined })) }],
  ['1 of 2', 'a shard is not responding', own({ shards: shards('available', 'available') })],
  ['loading', 'a shard is loading', holding({ refusal: 'LOADING' })],
  ['no client keys', "it is empty but for the heartbeats and ElastiCache's key", holding({ keys: 1 }, { keys: 2 })],
  [undefined, 'one shard contains a user key', holding({ keys: 1 }, { keys: 3 })],
  ['shard 1 contains no keys', 'one shard does not even contain our keys', holding({}, { keys: 0 })],
  ['unknown', 'the keys on a shard could not be counted', holding({ keys: 2 }, { keys: undefined })],
])('a target has the fault "%s" where %s', (fault, _, parts) => {
  expect(assessCandidate(primaryLost(parts)).faults).toEqual(fault ? [expect.stringContaining(fault)] : []);
});

const beats = (count: number, keys: number) => shardLook({ keys, heartbeat: { count, writtenAt: ago(1) } });
test.each<[lost: boolean, what: string, shards: ShardReading[]]>([
  [false, 'its keys expired, and the heartbeat count continues', [beats(500, 1)]],
  [true, 'its heartbeat counts from one, as on a node that came back empty', [beats(3, 1)]],
  [true, 'one shard of two came back empty', [beats(500, 9), shardLook({ keys: 0, heartbeat: undefined })]],
  [false, 'the number of its keys cannot be read', [shardLook({ keys: undefined, heartbeat: undefined })]],
  [false, 'a young datastore has its keys', [beats(3, 9)]],
])('a minute after its promotion, a new primary has lost its keys: %s, because %s', (lost, _, seen) => {
  expect(detectKeyLoss(seen, { calledAt: instant(ago(60)), now }) !== undefined).toBe(lost);
});

test.each([
  [true, 2, false],
  [false, 2, true],
  [true, 1, true],
])('a target is empty: %s, with %i keys, if the ElastiCache timestamp is absent: %s', (isEmpty, keys, isAbsent) => {
  const shards = [shardLook({ keys, ...(isAbsent && { lacksTimestamp: true }) })];
  const { faultCodes } = assessCandidate(
    primaryLost({ touchResult: answered(touchAnswer({ local: { reach: 'alive', shards } })) }),
  );
  expect(faultCodes).toEqual(isEmpty ? ['NoKeys'] : undefined);
});

test("the target includes the time at which Reconcile last got a response from the primary Region's API", () => {
  const remembered = { ...memory(1), primaryApiSeenAt: ago(5) };
  expect(assessCandidate(primaryLost({ state: remembered })).primaryApiSeenAt).toBe(ago(5));
});
