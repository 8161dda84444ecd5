import { expect, test } from '@jest/globals';
import type { Incident, Intent } from '../../../functions/contract/journal.ts';
import { evaluateAvailability } from '../../../functions/health/availability.ts';
import { getSignalsFromProbes, withCorrectedViews } from '../../../functions/health/probe-signals.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { getReportedPrimary } from '../../../functions/state/roles.ts';
import type { GroupView } from '../../../functions/views.ts';
import {
  answered,
  dark,
  datastore,
  east,
  now,
  recordOf,
  reportOf,
  separated,
  takingOver,
  west,
} from '../../support/region-reports.ts';

const lost = { ...reportOf(east), group: dark, published: dark, probe: dark, incident: dark };
const stopped = { shards: [{ shard: '0', heartbeatMovedAt: now - 60_000 }], badSince: now - 50_000 };

/** A full cache: its offset still advances with every replica ping, but its heartbeat does not. */
const full = {
  shards: [{ shard: '0', readAt: now - 5000, heartbeatMovedAt: now - 1_800_000, offsetMovedAt: now - 5000 }],
};

const refusedAt = (msAgo: number) => ({
  shards: [{ shard: '0', offsetMovedAt: now - 5000, unwritable: { from: now - 60_000, to: now - msAgo } }],
});

/** Clients are pointed to us-west-2. */
const ledWest = {
  ...reportOf(west),
  published: answered(recordOf(west)),
};

const instant = new Date(now).toISOString();
const intent = takingOver.intent as Intent;
const noting = (region: string, parts: Partial<Incident>) => ({
  ...reportOf(region),
  incident: answered({ ...takingOver, ...parts }),
});

test.each([
  ['served', 'a test write to us-east-1 succeeded', [reportOf(west), reportOf(east)]],
  ['unknown', 'some shards have not accepted a write for 30 min', [reportOf(west), reportOf(east, full)]],
  ['unserved', 'not every shard in us-east-1 accepts writes', [reportOf(west, refusedAt(5000)), reportOf(east, full)]],
  ['unknown', 'when it was last reached', [reportOf(west, refusedAt(15_000))]],
  [
    'unserved',
    'us-west-2 cannot reach the cache in us-east-1',
    [reportOf(west, { ...stopped, primaryReachedAt: now - 55_000 })],
  ],
  ['unknown', 'no test write succeeded in us-east-1', [reportOf(east, { shards: stopped.shards })]],
  ['served', 'data arrived from us-east-1', [reportOf(west), { ...lost, group: reportOf(east).group }]],
  ['unserved', 'no data has arrived for 60 s', [lost, reportOf(west, stopped)]],
  // A secondary's observation from a few seconds ago proves nothing if the primary Region is not responding.
  ['unknown', 'us-east-1 is unreachable from here', [lost, reportOf(west)]],
  ['unknown', 'no health check has run recently', [reportOf(east, { lookedAt: now - 90_000 })]],
  [
    'unknown',
    'us-west-2 is taking over from us-east-1',
    [reportOf(east), { ...reportOf(west), incident: answered(takingOver) }],
  ],
  // An operator promoted us-west-2, and ElastiCache does not show it yet.
  [
    'unknown',
    'its changes may be local writes',
    [
      { ...lost, group: reportOf(east).group },
      reportOf(west, { shards: [{ shard: '0', offsetMovedAt: now - 5000, isWritable: true }] }),
    ],
  ],
  ['unknown', 'journal in us-east-1 could not be read', [{ ...reportOf(east), probe: dark }]],
  ['unknown', 'us-east-1 reports us-east-1 as the primary', [reportOf(east), { ...ledWest, probe: dark }]],
  ['unknown', 'no published endpoint can be read', [lost]],
  ['unknown', 'nothing has been published yet', [{ ...reportOf(east), published: answered(undefined) }]],
  ['served', 'a test write to the separated cluster in us-west-2 succeeded', [reportOf(east), separated]],
  ['unknown', 'no test write succeeded there', [{ ...separated, probe: reportOf(west).probe }]],
  ['unknown', 'no data has been received yet', [reportOf(west, { shards: [{ shard: '0' }] })]],
  ['unknown', 'no data has arrived for 60 s', [reportOf(west, { ...stopped, badSince: undefined })]],
  ['unserved', 'is taking over', [lost, noting(west, { outage: { since: instant, told: [], revision: 1 } })]],
  ['served', 'data arrived', [noting(west, { intent: { ...intent, refusedAt: instant } })]],
  // A new primary's heartbeat has not advanced yet.
  [
    'served',
    'a test write to us-east-1 succeeded',
    [{ ...noting(east, { intent: { ...intent, publishedAt: instant } }), probe: reportOf(east, full).probe }],
  ],
])('clients are %s: %s', (state, detail, reports) => {
  expect(evaluateAvailability(getSignalsFromProbes(reports, { datastore, now }))).toMatchObject({
    state,
    detail: expect.stringContaining(detail),
  });
});

const memberless = answered({ status: 'modifying', members: [] });
test.each([
  ['unknown', 'cannot read the Global Datastore', [{ ...reportOf(west), group: dark }]],
  ['unknown', 'reports no primary during a change', [{ ...reportOf(west), group: memberless }]],
  [
    'served',
    'has no readable parameter',
    [
      { ...reportOf(east), probe: dark },
      { ...reportOf(west), published: dark },
    ],
  ],
  ['unknown', 'is published, and was a secondary then', [reportOf(east, { ...full, role: 'SECONDARY' })]],
  [
    'unknown',
    'tests an older primary',
    [
      { ...ledWest, probe: dark },
      { ...reportOf(east), group: memberless },
    ],
  ],
])('clients are %s if the only Region with a check %s', (state, _, reports) => {
  expect(evaluateAvailability(getSignalsFromProbes(reports, { datastore, now })).state).toBe(state);
});

test('a Region whose cache is ahead of the API counts as the primary, but only according to its own journal', () => {
  const lagging = valueOrUndefined(ledWest.group) as GroupView;
  const stateWith = (parts: Partial<Intent>) => {
    const incident = {
      datastore: 'sessions',
      epoch: intent.epoch,
      intent: { ...intent, publishedAt: instant, ...parts },
    };
    const probe = reportOf(east).probe;
    const report = {
      ...ledWest,
      probe,
      group: answered({ ...lagging, status: 'modifying' }),
      incident: answered(incident),
    };
    return evaluateAvailability(getSignalsFromProbes([report, { ...lost, group: report.group }], { datastore, now }))
      .state;
  };
  expect([{ aheadAt: instant }, {}].map(stateWith)).toEqual(['served', 'unknown']);
});

const before = new Date(now - 61_000).toISOString();
const viewOf = (primary: string, status = 'modifying') =>
  answered({
    status,
    members: [{ region: primary, replicationGroupId: primary, role: 'PRIMARY', status: 'associated' }],
  });
const wayBack = answered({ intent: { ...intent, epoch: { counter: 3, region: east }, from: west, to: east } });

test.each<[string, string, Partial<Intent>, object?]>([
  [west, 'the roles have just shown', { verifiedAt: before, aheadAt: before, rolesShownAt: instant }],
  [west, 'the run has not seen them yet', { verifiedAt: before, aheadAt: before }],
  [west, 'the run has not seen a write yet', {}],
  [east, 'they showed more than a minute ago', { verifiedAt: before }],
  [east, 'it was a failover', { kind: 'promote' }],
  [east, 'the call was rejected', { refusedAt: instant }],
  [east, 'the old Region reports no change in progress', {}, { group: viewOf(east, 'available') }],
  [east, 'the old Region has made a newer call', {}, { incident: wayBack }],
])('after a switchover, the old Region counts as pointing to %s if %s', (primary, _, parts, old = {}) => {
  const incident = answered({ datastore: 'sessions', intent: { ...intent, kind: 'switchover' as const, ...parts } });
  const reports = [
    { ...reportOf(east), group: viewOf(east), ...old },
    { ...reportOf(west), group: viewOf(west), incident },
  ];
  expect(withCorrectedViews(reports, now).map(({ group }) => getReportedPrimary(group))).toEqual([primary, west]);
});

test.each([
  ['served', 'the run has verified the new primary', { verifiedAt: instant, publishedAt: instant }],
  ['unknown', 'the journal has no test write', { publishedAt: instant }],
])('checks from before a failover do not apply to the new primary: clients are %s if %s', (state, _, progress) => {
  const members = [{ region: west, replicationGroupId: west, role: 'PRIMARY', status: 'associated' }];
  const following = (region: string) => ({
    ...reportOf(west, { ...stopped, primaryReachedAt: now - 55_000 }),
    ...{ region, group: answered({ status: 'modifying', members }), published: answered(recordOf(west)) },
  });
  const promoted = { ...following(west), incident: answered({ ...takingOver, intent: { ...intent, ...progress } }) };
  const signs = getSignalsFromProbes([lost, promoted, following('eu-central-1')], { datastore, now });
  expect(evaluateAvailability(signs).state).toBe(state);
});

test('a primary that could not read its role in one check is not reported as new', () => {
  const signs = getSignalsFromProbes([reportOf(east, { role: 'unknown' })], { datastore, now });
  expect(evaluateAvailability(signs).detail).not.toContain('new primary');
});
