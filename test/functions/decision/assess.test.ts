import { expect, test } from '@jest/globals';
import type { TestWrite } from '../../../functions/contract/touch.ts';
import type { AssessmentContext } from '../../../functions/decision/assess.ts';
import { assessEvidence, listUnreachableMembers } from '../../../functions/decision/assess.ts';
import { decide } from '../../../functions/decision/decide.ts';
import { findGuardViolations } from '../../../functions/decision/guards.ts';
import type { Observation } from '../../../functions/state/observation.ts';
import type { GroupView } from '../../../functions/views.ts';
import {
  answered,
  failed,
  primaryLost,
  probeMemory,
  recordOf,
  shardLook,
  touchAnswer,
  witnessAnswer,
} from '../../support/readings.ts';
import { ago, east, groupView, instant, now, sessions, west } from '../../support/sessions.ts';
import { intent, memory, noted } from '../../support/standing.ts';

const assessWith = (parts: Partial<Observation> = {}, asked: Partial<AssessmentContext> = {}) =>
  assessEvidence(primaryLost(parts), { trigger: 'automatic', override: [], ...asked });
const actionOf = (parts: Partial<Observation> = {}) => decide(assessWith(parts), sessions.policy, now).action;
const views = (own: GroupView, other?: GroupView) => ({
  groups: new Map([[west, answered(own)], ...(other ? [[east, answered(other)] as const] : [])]),
});
const witness = (status: string) => ({ witness: new Map([[east, answered(witnessAnswer({ api: 'alive', status }))]]) });
const memberOf = (region: string) => ({ region, replicationGroupId: region, role: 'SECONDARY', status: 'associated' });
const written = { touchResult: answered(touchAnswer({ remote: { reach: 'alive', wrote: true } })) };

test.each<[promoted: boolean, without: string, parts: Partial<Observation>]>([
  [true, 'nothing', {}],
  [true, 'the witness', { witness: new Map() }],
  [true, 'the client alarm', { clientAlarms: [] }],
  [false, 'the local view', { groups: new Map([[west, failed('unknown')]]) }],
  [false, 'the local cluster', { member: failed('unknown') }],
  [false, 'TouchCache', { touchResult: failed('unknown') }],
  [false, 'the Probe memory', { probe: undefined }],
  [false, 'the automation switch', { automation: 'unreadable' }],
])('a promotion follows the loss of the primary Region: %s, with %s missing', (promoted, _, parts) => {
  expect(actionOf(parts) === 'promote').toBe(promoted);
});

/** A test write that was delegated to us-east-1, because there is no network path to it. */
const delegatedWrite = (write: Pick<TestWrite, 'reach' | 'wrote'>) => ({
  touchResult: answered(touchAnswer({ remote: { ...write, delegatedTo: east } })),
  datastore: { ...sessions, network: {} },
});

test('a write that fails from within the primary Region is not a second confirmation', () => {
  const evidence = assessWith({ ...delegatedWrite({ reach: 'unreachable', wrote: false }), clientAlarms: [] });
  expect(findGuardViolations(evidence, sessions.policy, now).map(({ guard }) => guard)).toEqual([
    'TooFewConfirmations',
  ]);
});

test('an operator decides if a write succeeds in the primary Region while clients fail, regardless of the loss limit', () => {
  const passes = delegatedWrite({ reach: 'alive', wrote: true });
  const policy = { ...sessions.policy, lossLimit: 3600 };
  expect(decide(assessWith(passes), policy, now)).toMatchObject({ action: 'ask', code: 'LossAboveLimit' });
  expect(decide(assessWith({ ...passes, clientAlarms: [] }), policy, now).action).toBe('hold');
});

test('under approve, a run waits for a second confirmation only if one is configured', () => {
  const silent = { ...delegatedWrite({ reach: 'unknown', wrote: false }), hasWitness: true, clientAlarms: [] };
  const probe = probeMemory({ badSince: ago(sessions.policy.persistence) });
  const asking = { ...silent, probe, automation: 'approve' } as const;
  expect(actionOf(asking)).toBe('wait');
  expect(actionOf({ ...asking, datastore: { ...silent.datastore, clientAlarms: [] } })).toBe('ask');
});

test('the evidence shows how long the lagging shard did not accept writes', () => {
  const shards = probeMemory().shards.map((shard) => ({ ...shard, unwritable: { from: ago(50), to: ago(20) } }));
  expect(assessWith({ probe: probeMemory({ shards }) })).toMatchObject({
    hasUnwritableShard: true,
    target: { unwritableMs: 30_000 },
  });
});

test('a full sync from the primary blocks a promotion, even though no heartbeat or offset advances', () => {
  const local = { reach: 'alive' as const, shards: [shardLook({ copying: true })] };
  const evidence = assessWith({ touchResult: answered(touchAnswer({ local })) });
  expect(evidence.badSince).toBe(assessWith().badSince);
  const against = (trigger: 'automatic' | 'planned') =>
    findGuardViolations({ ...evidence, trigger }, sessions.policy, now).map(({ guard }) => guard);
  expect(against('automatic')).toEqual(['TargetUnfit', 'DataStillArriving']);
  expect(against('planned')).toContain('TargetUnfit');
});

test('a Region that left the Global Datastore is not waited for', () => {
  const third = 'eu-central-1';
  const gone = failed('refused');
  const still = { ...groupView(east), members: [...groupView(east).members, memberOf(third)] };
  const darkOf = (view: GroupView) =>
    listUnreachableMembers(
      primaryLost({
        groups: new Map([
          [west, answered(view)],
          [third, gone],
        ]),
      }),
    );
  expect(darkOf(groupView(east))).toEqual([]);
  expect(darkOf(still)).toEqual([third]);
});

test('sources that could not be read add nothing to the evidence', () => {
  const none = { groups: new Map(), witness: new Map(), published: new Map(), probe: undefined, clientAlarms: [] };
  const unread = { member: failed('unknown'), touchResult: failed('unknown'), recordEpoch: failed('unknown') };
  const evidence = assessWith({ ...none, ...unread, incident: { datastore: 'sessions' }, automation: 'unreadable' });
  const { dataArriving, confirmations, roles, ...rest } = evidence;
  expect([dataArriving, ...confirmations].map(({ verdict }) => verdict)).toEqual(Array(4).fill('unknown'));
  expect(roles).toEqual({ here: 'unknown', disagree: [] });
  const known = ['automation', 'here', 'override', 'proposedEpoch', 'readAt', 'readFrom', 'target', 'trigger'];
  expect(Object.keys(rest).sort()).toEqual(known);
});

const incident = { datastore: 'sessions', epoch: { counter: 9, region: west } };
const promotedAt = instant(ago(100));
const record = recordOf(east, 4, { separated: true, promotedAt });
const acknowledged = answered({ value: JSON.stringify({ epoch: 4, region: east, promotedAt, by: 'ada' }), version: 1 });
const published = new Map([
  [east, answered(record)],
  [west, answered(recordOf(west, 3, { promotedAt: instant(ago(200)) }))],
]);
const epoch8 = { counter: 8, region: east };
const unjournaled = { counter: 3, region: west };
const byHand: Partial<AssessmentContext> = { trigger: 'manual', override: ['TargetUnfit'] };
const modifying = groupView(east, 'modifying');

test.each<[what: string, expected: object, parts: Partial<Observation>, asked?: Partial<AssessmentContext>]>([
  ['when the first reading began', { readFrom: ago(4), readAt: now }, { readFrom: ago(4) }],
  ["the operator's request", { ...byHand, roles: { expected: west } }, {}, { ...byHand, expectedPrimary: west }],
  ['the published primary alongside the requested one', { roles: { published: east } }, {}, { expectedPrimary: west }],
  ['the published primary as the expected one', { roles: { expected: east } }, {}],
  ["the operator's note on the automation switch", { switchNote: 'by ada' }, { switchNote: 'by ada' }],
  ['what other Regions published', { lastPromotedAt: ago(100), separated: east, unjournaled }, { published }],
  [
    'who acknowledged the last promotion',
    { acknowledgement: { by: 'ada' } },
    { published, acknowledged: new Map([[east, acknowledged]]) },
  ],
  ['the highest epoch, from the journal', { highestEpoch: { counter: 9 } }, { incident }],
  ['the epoch of the DNS record', { highestEpoch: { counter: 8 } }, { recordEpoch: answered(epoch8) }],
  ['the next epoch, above what an unread Region may have taken', { proposedEpoch: { counter: 2, region: west } }, {}],
  ['the start of the failed checks', { badSince: ago(50) }, { probe: probeMemory({ lookedAt: ago(30) }) }],
  ['the start of the change to the datastore', { change: { status: 'modifying', since: now } }, views(modifying)],
  [
    'the time at which this run first saw that change',
    { change: { since: ago(30) } },
    views(modifying),
    { changeSince: ago(30) },
  ],
  ['a change that only the primary sees', { change: { status: 'modifying' } }, views(groupView(east), modifying)],
  ['a change that only the witness sees', { change: { status: 'modifying' } }, witness('modifying')],
])('the evidence includes %s', (_, expected, parts, asked = {}) => {
  expect(assessWith(parts, asked)).toMatchObject(expected);
});

const leaving = groupView(east).members.map((it) => (it.region === west ? { ...it, status: 'disassociating' } : it));
test.each<[member: string, why: string, parts: Partial<Observation>]>([
  ['badSince', 'a write succeeds through the published primary', written],
  ['badSince', 'Probe has stopped checking', { probe: probeMemory({ lookedAt: ago(131) }) }],
  ['change', 'a snapshot does not count as a change', witness('snapshotting')],
  ['change', 'the witness reports a healthy Region', witness('available')],
  ['lastPromotedAt', 'no promotion is published', {}],
  ['preferredUnable', 'this Region itself is the preferred one', views({ ...groupView(east), members: leaving })],
])('the evidence has no %s if %s', (member, _, parts) => {
  expect(assessWith(parts)).not.toHaveProperty(member);
});

const called = (parts: Parameters<typeof intent>[1] = {}) => noted(intent(2, { calledAt: instant(ago(10)), ...parts }));
test.each<[action: string, what: string, parts: Partial<Observation>]>([
  ['hold', 'our promotion is in progress', called()],
  ['hold', 'the change was first seen after our call', { ...called(), state: { ...memory(1), changingSince: ago(5) } }],
  ['ask', 'no run requested a promotion', {}],
  ['ask', 'the change is older than our call', { ...called(), state: { ...memory(1), changingSince: ago(20) } }],
  ['ask', 'our call was throttled', called({ refusedAt: instant(now) })],
  ['ask', 'our promotion has worked', called({ verifiedAt: instant(now) })],
  ['ask', 'Reconcile has published our promotion', called({ publishedAt: instant(now) })],
  [
    'ask',
    'a higher epoch was copied since',
    { incident: { ...called().incident, epoch: { counter: 3, region: east } } },
  ],
  [
    'hold',
    'our own writes have restarted the series of failed checks',
    { ...called(), probe: probeMemory({ badSince: ago(5) }) },
  ],
  ['hold', 'our switchover is in progress', called({ kind: 'switchover' })],
])('a change that outlasts the grace period results in %s if %s', (action, _, parts) => {
  const evidence = assessWith({ ...views(modifying), ...parts }, { changeSince: ago(600) });
  const decision = decide(evidence, sessions.policy, now);
  expect(decision).toMatchObject({ action, code: 'ChangeInProgress' });
  expect(decision.reason.includes('was requested at 11:59:50 UTC')).toBe(action === 'hold');
});

const nodes = (...roles: ('master' | 'slave')[]) => ({
  touchResult: answered(touchAnswer({ local: { reach: 'alive', shards: roles.map((role) => shardLook({ role })) } })),
});
const overdue = (parts: Parameters<typeof intent>[1] = {}) => called({ calledAt: instant(ago(4000)), ...parts });
const separating = { separateCalledAt: instant(ago(60)) };
test.each<[action: string, what: string, parts: Partial<Observation>]>([
  ['ask', 'the nodes are still replicas', overdue()],
  ['ask', 'only one shard is promoted', { ...overdue(), ...nodes('master', 'slave') }],
  ['hold', 'the cache is promoted', { ...overdue(), ...nodes('master') }],
  [
    'hold',
    'the cache is promoted, and the change is older than our call',
    { ...overdue(), ...nodes('master'), state: { ...memory(1), changingSince: ago(5000) } },
  ],
  ['hold', 'a separation may have been called', overdue(separating)],
  ['ask', 'that separation was rejected', overdue({ ...separating, separateRefusedAt: instant(now) })],
  ['ask', 'that separation is an hour old', overdue({ separateCalledAt: instant(ago(3600)) })],
])('if the policy allows a separation, an overdue promotion results in %s if %s', (action, _, parts) => {
  const evidence = assessWith({ ...views(modifying), ...parts }, { changeSince: ago(600) });
  const decision = decide(evidence, { ...sessions.policy, separation: 'approve' }, now);
  expect(decision).toMatchObject({ action, code: 'ChangeInProgress' });
});

test('the evidence for a switchover includes the unreachable members and the result of the trial', () => {
  expect(assessEvidence(primaryLost(), { trigger: 'planned', override: [], trial: { lag: 20 } }).move).toEqual({
    dark: [east],
    lag: 20,
  });
});
