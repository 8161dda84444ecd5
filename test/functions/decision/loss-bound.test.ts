import { expect, test } from '@jest/globals';
import type { ProbeMemory } from '../../../functions/contract/journal.ts';
import { assessCandidate } from '../../../functions/decision/candidate.ts';
import { findLastAvailableTime } from '../../../functions/decision/client-alarms.ts';
import { getReportedLossMs, isOverestimate } from '../../../functions/decision/data-loss.ts';
import { getLossBound, getRecoveryPoint, getUnwritableMs } from '../../../functions/decision/loss-bound.ts';
import type { ClientAlarm, Observation } from '../../../functions/state/observation.ts';
import type { AlarmPoint, AlarmView } from '../../../functions/views.ts';
import { confirmation, justPromotable } from '../../support/evidence.ts';
import { answered, failed, primaryLost, probeMemory, shardLook, touchAnswer } from '../../support/readings.ts';
import { ago, memberView, metricAlarm, now, outside, sessions, west } from '../../support/sessions.ts';
import { intent, noted } from '../../support/standing.ts';

const written = answered(touchAnswer({ remote: { reach: 'alive', wrote: true } }));
/**
 * The seconds since each shard's heartbeat last advanced, and since the primary was last reached. Every check since
 * then has failed.
 */
const beaten = (movedAgo: readonly (number | undefined)[], reachedAgo?: number): Partial<ProbeMemory> => ({
  shards: movedAgo.map((at, index) => ({
    shard: `${index}`,
    heartbeatMovedAt: at === undefined ? undefined : ago(at),
  })),
  primaryReachedAt: reachedAgo === undefined ? undefined : ago(reachedAgo),
  badSince: ago(Math.min(600, reachedAgo ?? 600, ...movedAgo.flatMap((at) => at ?? []))),
});

/** Shard 1 did not accept any test write from its last heartbeat until a minute ago. Shard 0 accepted all of them. */
const withDeadShard = (otherMovedAgo: number): Partial<ProbeMemory> => ({
  ...beaten([], 1860),
  badSince: ago(55),
  shards: [
    { shard: '0', heartbeatMovedAt: ago(otherMovedAgo) },
    { shard: '1', heartbeatMovedAt: ago(1860), unwritable: { from: ago(1860), to: ago(60) } },
  ],
});

/** An alarm's datapoints, latest first: the start of each period, and whether it breached. */
const points = (...all: readonly (readonly [secondsAgo: number, breaches?: boolean])[]): AlarmPoint[] =>
  all.map(([seconds, breaches]) => ({
    at: new Date(ago(seconds)),
    value: 1,
    ...(breaches !== undefined && { breaches }),
  }));
const named = (recent: readonly AlarmPoint[], parts: Parameters<typeof metricAlarm>[1] = {}): AlarmView =>
  metricAlarm('errors', { recent, ...parts });
const seen = (alarm: AlarmView, children?: readonly AlarmView[]): ClientAlarm => ({
  region: outside,
  alarm: answered(alarm),
  ...(children && { children: answered(children) }),
});

test.each<[bound: number | undefined, why: string, probe: Partial<ProbeMemory> | 'none', parts?: Partial<Observation>]>(
  [
    [800, 'the delay of the last heartbeat', {}],
    [800, 'the primary was reached for as long as an outage may look like it', beaten([80], 60)],
    [20_801, 'it was reached for longer: replication broke first', beaten([80.001], 60)],
    [1_800_800, 'one of the shards stopped half an hour before', beaten([60, 1860], 60)],
    [800, 'that shard did not accept a test write in that time', withDeadShard(60)],
    [605_800, 'it accepted none, but the other shard served clients without replication', withDeadShard(660)],
    [600_800, 'the primary accepts a write by now', beaten([600], 600), { touchResult: written }],
    [800, 'the primary was never reached from here', beaten([60])],
    [130_800, 'no check ran for two minutes, and then it was gone', { ...beaten([130]), badSince: ago(0) }],
    [
      800,
      'no check ran for ten minutes, and clients have failed throughout',
      { ...beaten([600]), badSince: ago(0) },
      { clientAlarms: [seen(named(points([10, true], [300, true], [590, true], [650, false])))] },
    ],
    [800, 'one run of Probe was lost', { ...beaten([80]), badSince: ago(0) }],
    [800, 'no test write was tried for a minute', { ...beaten([60]), untestedMs: 60_000 }],
    [
      90_800,
      'no test write was tried for so long that it counts',
      { ...beaten([90]), badSince: ago(70), untestedMs: 70_000 },
    ],
    [undefined, 'no test write was tried for longer', { ...beaten([600]), untestedMs: 81_000 }],
    [undefined, 'on one shard no heartbeat ever moved', beaten([60, undefined])],
    [undefined, 'no shard is remembered', beaten([])],
    [undefined, 'no delay was ever measured', { ...beaten([600], 60), lastDelayMs: undefined }],
    [undefined, 'Probe remembers nothing', 'none'],
  ],
)('the loss is at most %s ms: %s', (bound, _, probe, parts = {}) => {
  const observation = primaryLost({
    clientAlarms: [],
    ...parts,
    probe: probe === 'none' ? undefined : probeMemory(probe),
  });
  expect(getLossBound(observation)?.boundMs).toBe(bound);
});

test.each([
  [true, 'this Region made no checks', 600],
  [false, 'the primary accepted test writes', 10],
])('ten minutes of loss count as only assumed: %s, if %s during that time', (isAssumed, _, reachedAgo) => {
  const probe = probeMemory({ ...beaten([600], reachedAgo), badSince: ago(0) });
  const target = { ...assessCandidate(primaryLost({ clientAlarms: [], probe })), recoveryPoint: ago(600) };
  const evidence = { ...justPromotable, badSince: ago(0), target };
  expect([getReportedLossMs(evidence), isOverestimate(evidence)]).toEqual([600_800, isAssumed]);
});

test('a delay that includes a pause of the checks makes the loss an overestimate', () => {
  const probe = probeMemory({ lastDelayMs: 660_000, assumedDelayMs: 600_000 });
  const target = { ...assessCandidate(primaryLost({ clientAlarms: [], probe })), recoveryPoint: ago(660) };
  expect(isOverestimate({ ...justPromotable, target })).toBe(true);
});

test.each<[point: number | undefined, why: string, written: readonly (number | undefined)[], shards?: number]>([
  [ago(60), 'what was written before the last heartbeat has arrived', [ago(60)]],
  [ago(90), 'the shard that is furthest behind counts', [ago(60), ago(90)]],
  [now, 'a heartbeat of this very moment', [now]],
  [undefined, 'a heartbeat from the future is ignored', [ago(60), now + 1]],
  [undefined, 'one of the shards has no heartbeat', [ago(60), undefined]],
  [undefined, 'one of the shards did not respond', [ago(60)], 2],
  [undefined, 'a shard that has not been counted yet has no heartbeat', [ago(60), undefined], 1],
  [undefined, 'there is no shard', [], 0],
])('the recovery point is %s: %s', (point, _, written, count = written.length) => {
  const shards = written.map((at, index) =>
    shardLook({ shard: `${index}`, heartbeat: at === undefined ? undefined : { count: 7, writtenAt: at } }),
  );
  const known = Array.from({ length: count }, (_, index) => ({ id: `${index}`, status: 'available' }));
  const member = answered({ ...memberView(west, 'SECONDARY'), shards: known });
  const touchResult = answered(touchAnswer({ local: { reach: 'alive', shards } }));
  expect(getRecoveryPoint(primaryLost({ member, touchResult }))).toBe(point);
  expect(getRecoveryPoint(primaryLost({ member: failed('dark'), touchResult }))).toBeUndefined();
});

const odd = points([10, true], [20, false], [490, true], [500, false]);
const unsure = named(points([10, true], [20, false], [490], [500, false]), { breaches: 'unknown' });
/** Clients could write until this many seconds ago, and have been failing since. */
const until = (seconds: number) =>
  points([10, true], [seconds - 10, true], [seconds, false], [seconds + 10, false], [900, false]);
const ok = { state: 'OK' } as const;
const composite = (state: AlarmView['state']) => named([], { state, kind: 'composite' });

test.each<[verdict: 'down' | 'up', served: number | undefined, what: string, alarms: readonly ClientAlarm[]]>([
  ['down', 40, 'until the first breach', [seen(named(until(40)))]],
  ['down', 500, 'a healthy minute within an outage had no writes', [seen(named(odd))]],
  ['down', 500, 'a period that cannot be evaluated ends the known range', [seen(unsure)]],
  ['down', 40, 'of two alarms the later one counts', [seen(named(until(90))), seen(named(until(40)))]],
  ['down', 40, 'of a composite, its children', [seen(composite('ALARM'), [named(until(40)), named(until(20), ok)])]],
  ['down', undefined, 'it has breached ever since', [seen(named(points([10, true], [500, true], [700, false])))]],
  ['down', undefined, 'it was fine only before', [seen(named(until(600)))]],
  ['down', undefined, 'an alarm that is OK', [seen(named(until(40), ok))]],
  ['down', undefined, 'an alarm that cannot be read', [{ region: outside, alarm: failed('dark') }]],
  ['up', 10, 'an alarm that is OK', [seen(named(points([10, false], [70, false]), ok))]],
  ['up', 70, 'an alarm that has not moved yet', [seen(named(points([10, true], [70, false]), ok))]],
  ['up', 10, 'a forced alarm over fine data', [seen(named(points([10, false])))]],
  ['up', undefined, 'an alarm that is down', [seen(named(until(40)))]],
])('client alarms that say %s show that the primary served until %s s ago: %s', (verdict, served, _, clientAlarms) => {
  const found = findLastAvailableTime({ clientAlarms, readAt: now }, { since: ago(600), verdict });
  expect(found).toBe(served === undefined ? undefined : ago(served));
});

/**
 * Data stopped arriving 600 s ago, when this network also lost its path to the primary. A loss of more than 60 s
 * requires approval.
 */
const lossBy = (alarm: AlarmView | undefined, { persistence = 20, reachedAgo = 600 } = {}) => {
  const datastore = { ...sessions, policy: { ...sessions.policy, persistence, lossLimit: 60 } };
  const clientAlarms = alarm ? [seen(alarm)] : [];
  return getLossBound(primaryLost({ probe: probeMemory(beaten([600], reachedAgo)), datastore, clientAlarms }));
};
const night = points([5, true], [30, false], [40, false], [50, false], [280, true], [290, false]);
const quiet = points([5, true], [30, false], [280, true], [290, false]);

test.each<
  [bound: number, grows: boolean, why: string, alarm: AlarmView | undefined, facts?: Parameters<typeof lossBy>[1]]
>([
  [800, false, 'nobody saw clients', undefined],
  [570_800, false, 'clients were able to write for nine and a half minutes more', named(until(30))],
  [60_801, false, 'they were served for longer than may be lost', named(until(539.999))],
  [800, false, 'clients may notice an outage as late as that', named(until(540))],
  [
    800,
    false,
    'with a longer persistence, clients may notice an outage later',
    named(until(480)),
    { persistence: 120 },
  ],
  [310_800, false, 'a quiet minute within the outage changes nothing, or every approval would be void', named(quiet)],
  [310_800, false, 'three quiet minutes in a row change nothing', named(night)],
  [310_800, false, 'a later quiet minute changes nothing', named([...points([1, true], [2, false]), ...quiet])],
  [800, false, 'an alarm that is OK may still move', named(points([10, true], [360, false]), ok)],
  [
    590_800,
    true,
    'clients failed for a moment, and write again',
    named(points([10, false], [20, false], [30, false], [200, true], [210, false]), ok),
  ],
  [240_801, true, 'it should have moved by then', named(points([10, true], [359.999, false]), ok)],
  [500_800, false, 'this network reached it for longer', named(until(300)), { reachedAgo: 100 }],
])(
  'if replication broke first, %d ms may be lost, and the loss still grows: %s, because %s',
  (boundMs, isGrowing, _, alarm, facts = {}) => {
    expect(lossBy(alarm, facts)).toEqual({ boundMs, isGrowing });
  },
);

type By = Parameters<typeof confirmation>[0];
type Verdict = Parameters<typeof confirmation>[1];
const gone = { primaryApi: 'down' } as const;
const target = { lossBoundMs: 27, recoveryPoint: ago(70.027) };
test.each<
  [told: number | undefined, why: string, views: Partial<Record<By, Verdict>>, facts?: object, badSince?: number]
>([
  [10_027, 'until the first check that found the primary gone', { ownReach: 'down', primaryApi: 'down' }],
  [
    undefined,
    'its Region responds to an observer, so it may be serving clients',
    { ownReach: 'down', primaryApi: 'up' },
  ],
  [undefined, 'it is reached again', { ownReach: 'up', clientView: 'unknown' }],
  [10_027, 'its Region responds, and clients fail', { primaryApi: 'up', clientView: 'down' }],
  [10_027, 'an alarm that has not changed state is weak evidence', { ...gone, clientView: 'up' }],
  [undefined, 'only a test write fails: there may be a network partition', { ownReach: 'down' }],
  [undefined, 'nothing confirms the outage', {}],
  [4027, 'the shard that is behind did not accept writes for 6 s', gone, { unwritableMs: 6000 }],
  [25_027, 'no test write was tried for 15 s after that check', gone, { untestedMs: 15_000 }],
  [300_000, 'it was seen to serve for longer', gone, { lossBoundMs: 300_000 }],
  [undefined, 'it is unknown what has replicated', gone, { recoveryPoint: undefined }],
  [27, 'by its own clock, which is ahead, it was gone before', gone, { recoveryPoint: ago(50) }],
  [undefined, 'clients can write according to this check', gone, { lossGrows: true }],
  [undefined, 'its cache has lost its keys', gone, { faults: ['shard 1 is empty'], faultCodes: ['NoKeys'] }],
  [undefined, 'the bound is unknown', gone, { lossBoundMs: undefined }],
  [undefined, 'no check found it gone: it accepts writes until it is demoted', gone, {}, 0],
])('the reported possible loss is %s ms: %s', (told, _, views, facts = {}, badSince = ago(60)) => {
  const confirmations = Object.entries(views).map(([by, verdict]) => confirmation(by as By, verdict));
  const evidence = { confirmations, target: { faults: [], ...target, ...facts }, badSince: badSince || undefined };
  expect(getReportedLossMs(evidence)).toBe(told);
});

test('no period counts as free of writes while a shard has no heartbeat', () => {
  const local = { reach: 'alive' as const, shards: [shardLook({ heartbeat: undefined })] };
  expect(getUnwritableMs(primaryLost({ touchResult: answered(touchAnswer({ local })) }))).toBe(0);
});

test.each([
  [undefined, 9],
  [ago(60), 10],
])('clients recover from an alarm without a period after ten good minutes: at %s, after %i', (servedAt, minutes) => {
  const recent = [true, ...Array<boolean>(minutes).fill(false), true].map((breaches, index) => ({
    at: new Date(ago(60 * index)),
    value: 1,
    breaches,
  }));
  const clientAlarms = [
    { region: outside, alarm: answered(metricAlarm('errors', { periodSeconds: undefined, recent })) },
  ];
  expect(findLastAvailableTime(primaryLost({ clientAlarms }), { since: ago(3600), verdict: 'down' })).toBe(servedAt);
});

test.each<[isKnown: boolean, what: string, beatAt: number]>([
  [true, 'was written after this Region had written its last one', ago(61)],
  [false, 'is the last one that this Region wrote as the primary', ago(60)],
])('the loss is known: %s, if the local heartbeat %s', (isKnown, _, beatAt) => {
  const probe = probeMemory({ shards: probeMemory().shards.map((shard) => ({ ...shard, beatAt })) });
  const { recoveryPoint: point, lossBoundMs } = assessCandidate(primaryLost({ probe }));
  expect([point !== undefined, lossBoundMs !== undefined]).toEqual([isKnown, isKnown]);
});

test.each<[isKnown: boolean, what: string, publishedAt: number]>([
  [false, 'was written by the run that published this Region', ago(61)],
  [true, 'arrived long after that run', ago(600)],
  [true, 'arrived before that run', ago(59)],
])('the loss is known: %s, if the local heartbeat %s', (isKnown, _, publishedAt) => {
  const observation = primaryLost(noted(intent(2, { publishedAt: new Date(publishedAt).toISOString() })));
  expect(assessCandidate(observation).recoveryPoint !== undefined).toBe(isKnown);
});
