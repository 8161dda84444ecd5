import { expect, test } from '@jest/globals';
import type { ProbeMemory } from '../../../functions/contract/journal.ts';
import { minLossLimitSeconds, Policy, Profile, probeIntervalSeconds } from '../../../functions/contract/policy.ts';
import type { TouchResponse } from '../../../functions/contract/touch.ts';
import { applyCheckResult } from '../../../functions/decision/probe-history.ts';
import { findProbeFailureReason } from '../../../functions/health/probe-failure.ts';
import { answered, probeMemory, shardLook, touchAnswer } from '../../support/readings.ts';
import { ago, east, now } from '../../support/sessions.ts';

const memory = { shard: '0', heartbeatCount: 7, stream: 'a', position: 100 };
/** Returns the `Probe` memory after a check at `now`. Checks run every 10 s. */
const look = (
  response: TouchResponse | undefined,
  { before = probeMemory(), role = 'SECONDARY' }: { before?: ProbeMemory; role?: ProbeMemory['role'] } = {},
) => applyCheckResult(before, { datastore: 'sessions', role, response, at: now, intervalMs: 10_000 });
const shards = (...all: Parameters<typeof shardLook>[0][]): TouchResponse =>
  touchAnswer({ local: { reach: 'alive', shards: all.map((parts) => shardLook(parts)) } });
const beat = (ageMs: number, shard = '0') => ({ shard, heartbeat: { writtenAt: now - ageMs, count: 8 } });
const offset = (stream: string, position: number) => ({ offset: { stream, position } });
const beaten = { heartbeatCount: 8, heartbeatMovedAt: now };
const bad = touchAnswer();
const passed = touchAnswer({ remote: { reach: 'alive', wrote: true } });

test('the first check remembers values, but no movement', () => {
  const first = { datastore: 'sessions', role: 'SECONDARY', at: now, intervalMs: 10_000 } as const;
  const remembered = { datastore: 'sessions', lookedAt: now, role: 'SECONDARY' };
  const shards = [{ ...memory, heartbeatStream: 'a', keys: 3, readAt: now }];
  expect(applyCheckResult(undefined, { ...first, response: bad })).toStrictEqual({ ...remembered, shards });
  expect(applyCheckResult(undefined, { ...first, response: undefined })).toStrictEqual({ ...remembered, shards: [] });
});

const stopped = { badSince: ago(50), stoppedSince: ago(300) };
const fresh = { badSince: undefined, stoppedSince: undefined };
/** This Region's cache was last read before the series of failed checks began. */
const unread = { shards: [{ ...memory, readAt: ago(51) }] };
type Row = readonly [badSince?: number, stoppedSince?: number];
const answering = touchAnswer({ remote: { reach: 'alive', wrote: false } });
const unsure = touchAnswer({ local: { reach: 'unknown', shards: [shardLook()] } });
const empty = touchAnswer({ local: { reach: 'alive', shards: [] } });
test.each<[what: string, answer: TouchResponse | undefined, row: Row, before?: Partial<ProbeMemory>]>([
  ['the first failed check starts the series and the stop', bad, [now, now], fresh],
  ['later failed checks keep the start time', bad, [ago(50), ago(300)]],
  ['a primary that responds and does not accept writes changes nothing', answering, [ago(50), ago(300)]],
  [
    'checks that are one interval plus two minutes apart belong to one series',
    bad,
    [ago(50), ago(300)],
    { lookedAt: ago(130) },
  ],
  ['after a longer gap the series restarts, but the stop does not', bad, [now, ago(300)], { lookedAt: ago(130.001) }],
  ['a check that failed changes nothing', undefined, [ago(50), ago(300)]],
  ['a cache that is not alive changes nothing', unsure, [ago(50), ago(300)]],
  ['a check without shards changes nothing', empty, [ago(50), ago(300)]],
  ['failed checks start nothing if the primary was not checked', { ...unsure, remote: undefined }, [], fresh],
  [
    'failed checks start the series if the primary was reached before but is now unreachable',
    unsure,
    [now, now],
    fresh,
  ],
  ['a heartbeat that may predate the series does not end it', shards(beat(1)), [ago(50), ago(300)], unread],
  ['a heartbeat that moved ends both', shards(beat(1)), []],
  ['an offset that moved ends both', shards(offset('a', 101)), []],
  ['a write that the primary accepted ends the series', passed, []],
  ['a new shard ends the series', shards({}, { shard: '1' }), []],
])('the start of the series of failed checks: %s', (_, answer, [badSince, stoppedSince], before = {}) => {
  const found = look(answer, { before: probeMemory({ ...stopped, ...before }) });
  expect([found.badSince, found.stoppedSince]).toEqual([badSince, stoppedSince]);
});

test('a PRIMARY Region has no failed checks, and a Region with an unknown role keeps its previous state', () => {
  const before = probeMemory(stopped);
  expect(look(bad, { before, role: 'PRIMARY' })).not.toHaveProperty('stoppedSince');
  expect(look(bad, { before, role: 'unknown' })).toMatchObject(stopped);
});

test.each([
  [
    'what moved, with its time',
    shardLook({ ...beat(1), ...offset('a', 150) }),
    { ...beaten, readAt: now, position: 150, offsetMovedAt: now },
  ],
  [
    'an offset of another stream, as no movement',
    shardLook(offset('b', 900)),
    { stream: 'b', position: 900, readAt: now },
  ],
  ['a smaller offset, as no movement', shardLook(offset('a', 90)), { position: 90, readAt: now }],
  ['nothing of what could not be read', shardLook({ heartbeat: undefined, offset: undefined }), {}],
])('for each shard, Probe stores %s', (_, shard, parts) => {
  const [before] = probeMemory().shards;
  const heartbeatStream = shard.heartbeat && shard.offset?.stream;
  expect(look(shards(shard)).shards).toEqual([{ ...before, heartbeatStream, ...parts }]);
});

test('a check without a response keeps the memory, and a successful write updates the time of the last contact', () => {
  expect(look(undefined).shards).toEqual(probeMemory().shards);
  expect([look(undefined).primaryReachedAt, look(passed).primaryReachedAt]).toEqual([ago(60), now]);
});

test('the delay is measured when a heartbeat arrives, on the slowest shard, and is never negative', () => {
  const before = probeMemory({ shards: [memory, { ...memory, shard: '1' }] });
  expect(look(bad).lastDelayMs).toBe(800);
  expect(look(shards(beat(100), beat(900, '1')), { before }).lastDelayMs).toBe(900);
  expect(look(shards(beat(-400))).lastDelayMs).toBe(0);
});

/** Heartbeats arrived until the last look at `lookedAt`. Then a heartbeat arrives that is 60 s old. */
test.each<[delay: number, what: string, parts: Partial<ProbeMemory>, movedAt?: number | 'never']>([
  [800, 'one run of Probe was lost: the previous delay', {}],
  [60_000, 'a check came as late as it may: the whole age', { lookedAt: ago(20) }],
  [800, 'a check came later', { lookedAt: ago(20.001) }],
  [800, 'one run, and no more, was lost', { lookedAt: ago(80) }],
  [60_000, 'more than one run was lost', { lookedAt: ago(80.001) }],
  [60_000, 'no delay was ever measured', { lastDelayMs: undefined }],
  [60_000, 'the previous delay was longer than its age', { lastDelayMs: 70_000 }],
  [800, 'others came until a lost run before the pause', {}, ago(141)],
  [60_000, 'others had stopped before', {}, ago(141.001)],
  [60_000, 'none had come before', {}, 'never'],
])('a late heartbeat has a delay of %d ms: %s', (delay, _, parts, movedAt = parts.lookedAt ?? ago(61)) => {
  const lookedAt = parts.lookedAt ?? ago(61);
  const heartbeatMovedAt = movedAt === 'never' ? undefined : movedAt;
  const reached = { lookedAt, primaryReachedAt: lookedAt, badSince: undefined };
  const before = probeMemory({ ...reached, ...parts, shards: [{ ...memory, heartbeatMovedAt }] });
  expect(look(shards(beat(60_000)), { before }).lastDelayMs).toBe(delay);
});

test.each([
  [30_000, 'was found gone half a minute after it was written', { badSince: ago(30) }],
  [25_000, 'last accepted a write 15 s after it, and may have for an interval more', {}],
])('a heartbeat that arrived between two checks has a delay of %d ms if the primary %s', (delay, _, parts) => {
  const unseen = { primaryReachedAt: ago(45), badSince: undefined, shards: [{ ...memory, readAt: ago(100) }] };
  const before = probeMemory({ ...unseen, ...parts });
  expect(look(shards(beat(60_000)), { before }).lastDelayMs).toBe(delay);
});

test.each<[ms: number | undefined, what: string, parts: Partial<ProbeMemory>]>([
  [600_000, 'no check ran', {}],
  [undefined, 'checks ran', { lookedAt: ago(10), shards: [memory] }],
  [undefined, 'test writes reached the primary', { primaryReachedAt: ago(10) }],
])("%s ms of an old heartbeat's delay are assumed if %s in the meantime", (ms, _, parts) => {
  const paused = { lookedAt: ago(600), primaryReachedAt: ago(600), shards: [{ ...memory, readAt: ago(600) }] };
  const before = probeMemory({ ...paused, badSince: undefined, ...parts });
  const found = look(shards(beat(660_000)), { before });
  expect([found.assumedDelayMs, look(undefined, { before: found }).assumedDelayMs]).toEqual([ms, ms]);
});

/**
 * The times at which a check read the cache and ended. A check that waits for an unreachable primary ends 5 s later.
 */
interface Seen {
  readonly readAt: number;
  readonly endedAt: number;
}
const looksOf = (intervalMs: number, lost: number, slow: readonly number[]): readonly Seen[] =>
  [0, 1, 2, 3, 4, 5 + lost].map((index) => {
    const readAt = index * intervalMs;
    return { readAt, endedAt: readAt + (slow.includes(index) ? 5_000 : 10) };
  });

/**
 * Returns the `Probe` memory if each heartbeat is written 1 ms after a check and the primary is lost after the fifth
 * heartbeat.
 */
const afterLoss = (intervalMs: number, looks: readonly Seen[], lastLagMs = 0): ProbeMemory | undefined =>
  looks.reduce<ProbeMemory | undefined>((before, { readAt, endedAt }) => {
    const arrivals = [0, 1, 2, 3, 4].map((index) => index * intervalMs + 1 + (index === 4 ? lastLagMs : 0));
    const count = arrivals.findLastIndex((arrivedAt) => arrivedAt <= readAt);
    const response = shards({ heartbeat: { writtenAt: now + (count < 0 ? 0 : count * intervalMs + 1), count } });
    return applyCheckResult(before, {
      datastore: 'sessions',
      role: 'SECONDARY',
      response,
      at: now + endedAt,
      intervalMs,
    });
  }, undefined);

const profiles = Profile.options.map((profile) => [profile, probeIntervalSeconds[profile]] as const);
test.each(profiles)('%s: the lowest loss limit allows for one lost look or run of Probe', (profile, seconds) => {
  const leastMs = minLossLimitSeconds[profile] * 1000;
  expect(Policy.parse({}).lossLimit * 1000).toBeGreaterThanOrEqual(leastMs);
  for (const lost of [0, 1, 60 / seconds])
    for (const slow of [[5 + lost], [4, 5 + lost]]) {
      const found = afterLoss(seconds * 1000, looksOf(seconds * 1000, lost, slow));
      expect(found?.shards[0]?.heartbeatCount).toBe(4);
      expect(found?.lastDelayMs).toBeLessThanOrEqual(leastMs);
    }
});

test.each([0, 10_000, 59_000, 61_000, 119_000, 179_000])(
  'economy: a heartbeat with a lag of %d ms is never remembered with a shorter one',
  (lagMs) => {
    for (const lost of [0, 1, 2, 3])
      for (const slow of [[], [4], [5 + lost], [4, 5 + lost]]) {
        const found = afterLoss(60_000, looksOf(60_000, lost, slow), lagMs);
        if (found?.shards[0]?.heartbeatCount === 4) expect(found.lastDelayMs).toBeGreaterThanOrEqual(lagMs);
      }
  },
);

test('`role:master` means a writable node, unless heartbeats arrive in the same stream while its Region is SECONDARY', () => {
  const fed = shards({ role: 'master', ...beat(0), ...offset('a', 200) });
  const copy = look(fed);
  expect(copy.shards[0]).toMatchObject({ copiedAsMaster: 'a' });
  expect(copy.shards[0]?.isWritable).toBeUndefined();
  // A promotion starts a new replication stream.
  expect(look(shards({ role: 'master', ...offset('b', 300) }), { before: copy }).shards[0]?.isWritable).toBe(true);
  // A replaced primary reads the last heartbeat that it wrote itself.
  expect(look(fed, { before: probeMemory({ role: 'PRIMARY' }) }).shards[0]?.isWritable).toBe(true);
  expect(look(shards({ role: 'slave' }), { before: copy }).shards[0]?.copiedAsMaster).toBeUndefined();
});

const failedOn = (...unwritable: string[]) => touchAnswer({ remote: { reach: 'alive', wrote: false, unwritable } });
const series = (from: number, to: number) => ({ from: ago(from), to: ago(to) });
test.each<[what: string, answer: TouchResponse, after: object | undefined, before?: ReturnType<typeof series>]>([
  ['grows with each failed write', failedOn('0'), series(600, 0)],
  ['stays if no shard was reached', bad, series(600, 10)],
  ['ends if the shard may have taken the write', failedOn('1'), undefined],
  ['begins again if a heartbeat arrived', { ...failedOn('0'), local: shards(beat(0)).local }, series(0, 0)],
  ['begins again after a pause', failedOn('0'), series(0, 0), series(600, 131)],
])('the time in which a shard did not accept writes %s', (_, answer, after, unwritable = series(600, 10)) => {
  const before = probeMemory({ shards: [{ ...memory, unwritable }] });
  expect(look(answer, { before }).shards[0]?.unwritable).toEqual(after);
});

test.each([
  ['has few keys left', { keys: 1 }, now],
  ['restarted, and was filled again', { offset: { stream: 'b', position: 1 } }, now],
  ['evicted only the heartbeat', {}, undefined],
])('a shard whose heartbeat count restarts and that %s', (_, parts, emptiedAt) => {
  const reading = shardLook({ heartbeat: { writtenAt: now, count: 1 }, ...parts });
  const answer = touchAnswer({ local: { reach: 'alive', shards: [reading] } });
  expect(look(answer).shards[0]?.emptiedAt).toBe(emptiedAt);
});

const primaryNode = { heartbeatStream: 'b', isWritable: true };
test.each<[what: string, before: object, loss: object]>([
  ['a flush, if the primary kept its stream', primaryNode, { flushedAt: now }],
  ['a restart, if the check before saw the new stream', { ...primaryNode, heartbeatStream: 'a' }, { emptiedAt: now }],
  ['uncertain on a secondary', { heartbeatStream: 'b' }, { flushedAt: now, emptiedAt: now }],
  ['uncertain after an upgrade', { isWritable: true }, { emptiedAt: now }],
  [
    'a restart right after a flush',
    { heartbeatStream: 'a', heartbeatCount: 1, flushedAt: ago(20) },
    { flushedAt: ago(20), emptiedAt: now },
  ],
])('a restarted heartbeat count is %s', (_, known, loss) => {
  const before = probeMemory({ shards: [{ ...memory, stream: 'b', ...known }] });
  const again = shards({ heartbeat: { writtenAt: now, count: 1 }, keys: 1, offset: { stream: 'b', position: 1 } });
  const { emptiedAt, flushedAt } = look(again, { before }).shards[0] ?? {};
  expect({ emptiedAt, flushedAt }).toEqual(loss);
});

test.each<[what: string, reading: object, emptiedAt: number | undefined]>([
  ['has copied an empty primary', {}, now],
  ['has restarted, and receives nothing', { offset: { stream: 'b', position: 1 } }, undefined],
  ['still has its keys', { keys: 500 }, undefined],
  ['cannot count its keys', { keys: undefined }, undefined],
])('a replica without a heartbeat that %s', (_, parts, emptiedAt) => {
  const before = probeMemory({ shards: [{ ...memory, stream: 'b', position: 1, heartbeatStream: 'a' }] });
  const empty = { role: 'slave', heartbeat: undefined, keys: 0, offset: { stream: 'b', position: 900 } } as const;
  expect(look(shards({ ...empty, ...parts }), { before }).shards[0]?.emptiedAt).toBe(emptiedAt);
});

test("a test write that the primary's Region made is remembered as delegated", () => {
  expect(look(touchAnswer({ remote: { reach: 'alive', wrote: true, delegatedTo: east } })).wasDelegated).toBe(true);
});

test('a check that cannot count the keys of a secondary is blind', () => {
  expect(findProbeFailureReason('SECONDARY', answered(shards({})))).toBeUndefined();
  expect(findProbeFailureReason('SECONDARY', answered(shards({ keys: undefined })))).toBeDefined();
});

test('a check of a primary that rejects the heartbeat is blind, unless the cache is full', () => {
  expect(findProbeFailureReason('PRIMARY', answered(shards({ beat: false, refusal: 'NOPERM' })))).toBeDefined();
  expect(findProbeFailureReason('PRIMARY', answered(shards({ beat: false, refusal: 'OOM' })))).toBeUndefined();
});

test('a restarted heartbeat count indicates lost keys, even if they were not counted', () => {
  const again = shards({ heartbeat: { writtenAt: now, count: 1 }, keys: undefined });
  expect(look(again).shards[0]?.emptiedAt).toBe(now);
});

test('client writes to an old primary do not count as data from the new primary until a heartbeat arrives', () => {
  const replaced = look(undefined, { before: probeMemory({ role: 'PRIMARY' }), role: 'unknown' });
  const written = look(shards({ role: 'master', ...offset('a', 9000) }), { before: replaced });
  expect(written).toMatchObject({ badSince: ago(50), shards: [{ wasPrimary: true, offsetMovedAt: ago(60) }] });
  const fed = shards({ role: 'master', ...beat(0), ...offset('a', 9100) });
  expect(look(fed, { before: written }).shards[0]).not.toHaveProperty('wasPrimary');
  // If the previous check did not read the node, the heartbeat may be the last one that the node wrote itself.
  expect(look(fed, { before: { ...replaced, role: 'SECONDARY' } }).shards[0]).toHaveProperty('wasPrimary');
  expect(look(shards({}), { before: written }).shards[0]).not.toHaveProperty('wasPrimary');
  expect(look(undefined, { before: written, role: 'PRIMARY' }).shards[0]).not.toHaveProperty('wasPrimary');
});

test('a primary that refuses every connection is a finding, and one that rejects our credentials makes the check blind', () => {
  const refusing = (refusal: string) =>
    answered({ seenAt: 0, local: { reach: 'alive' as const, refusal, shards: [] } });
  expect(findProbeFailureReason('PRIMARY', refusing('MAXCLIENTS'))).toBeUndefined();
  expect(findProbeFailureReason('PRIMARY', refusing('WRONGPASS'))).toBeDefined();
});

test('the time of the last heartbeat that this Region wrote is remembered, also as a secondary', () => {
  const before = look(shards({ role: 'master', beat: true }), { role: 'PRIMARY' });
  expect(look(shards({}), { before }).shards[0]?.beatAt).toBe(now);
  expect(look(shards({ beat: false }), { role: 'PRIMARY' }).shards[0]?.beatAt).toBeUndefined();
});
