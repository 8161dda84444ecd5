import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import type { Evidence } from '../../../functions/contract/evidence.ts';
import { Outcome } from '../../../functions/contract/execution.ts';
import type { Fence } from '../../../functions/contract/fence.ts';
import { FailoverRequest, guards } from '../../../functions/contract/request.ts';
import type { RunState } from '../../../functions/contract/run-state.ts';
import { decide } from '../../../functions/decision/decide.ts';
import { buildRunOutcome } from '../../../functions/failover/outcome.ts';
import { mayOverrideLoseData } from '../../../functions/failover/override.ts';
import { assessmentOf, confirmation, justPromotable, policy } from '../../support/evidence.ts';
import { aFence } from '../../support/fence.ts';
import { recordOf } from '../../support/readings.ts';
import { aRun } from '../../support/run.ts';
import { ago, east, instant, now, west } from '../../support/sessions.ts';

const tell = (parts: Partial<RunState> = {}) =>
  buildRunOutcome({ run: aRun(), ...parts }, { region: west, closedAt: instant(now) });
const epoch = { counter: 2, region: west };
const requested = {
  outcome: 'requested',
  epoch,
  from: east,
  calledAt: instant(now),
  evidenceReadAt: instant(now),
} as const;
const check = { done: true, epoch, detail: 'every shard accepts writes' };
const done: Partial<RunState> = {
  promotion: requested,
  check,
  verification: { verifiedAt: instant(now), differences: [] },
  assessment: assessmentOf(),
};
const unseen = { verdict: 'stopped', detail: 'nothing arrived' } as const;
const arrived = { recoveryPoint: instant(ago(170)) };
const known = { faults: [], lossBoundMs: 800, recoveryPoint: ago(170) };

test.each<[what: string, parts: Partial<RunState>, expected: object]>([
  ['its time counts from the last sign of data', {}, { outcome: 'lossy', epoch, rtoMs: 150_000, rpoBoundMs: 60_000 }],
  [
    'its time counts from the first failed check',
    { assessment: assessmentOf({ dataArriving: unseen }) },
    { rtoMs: 120_000 },
  ],
  [
    'the recovery point, and the loss until then',
    { assessment: assessmentOf({ target: known }) },
    { rpoBoundMs: 50_000, ...arrived },
  ],
  [
    'the loss comes from the last check, not from the approval request',
    { assessment: assessmentOf({ target: known }), check: { ...check, loss: { boundMs: 200_000 } } },
    { rpoBoundMs: 200_000 },
  ],
  ['what is left to do', { verification: { verifiedAt: instant(now), differences: ['dns'] } }, { degraded: ['dns'] }],
  ['the check of an older deployment', { check: Object({ done: true, epoch }) }, { reason: 'promoted' }],
  ['a separation', { check: { ...check, separated: true } }, { outcome: 'separated', rpoBoundMs: 60_000 }],
  ['an adoption', { promotion: { ...requested, outcome: 'already-primary' } }, { outcome: 'adopted', epoch }],
])('the outcome of a run has its figures: %s', (_, parts, expected) => {
  expect(tell({ ...done, ...parts })).toMatchObject(expected);
});

test('an unknown figure is left out, and a run without a promotion reports no loss', () => {
  const blind = { target: { faults: [] }, dataArriving: unseen, badSince: undefined };
  for (const figure of ['rpoBoundMs', 'rtoMs', 'recoveryPoint']) {
    expect(tell({ ...done, assessment: assessmentOf(blind) })).not.toHaveProperty(figure);
    expect(tell({ ...done, assessment: undefined })).not.toHaveProperty(figure);
    expect(tell({ ...done, promotion: { ...requested, outcome: 'already-primary' } })).not.toHaveProperty(figure);
  }
});

test('data that arrived from a primary with a lost shard does not determine the start of its outage', () => {
  const refused = { ...confirmation('ownReach', 'up'), code: 'WritesRefused' } as const;
  const times = [confirmation('ownReach', 'up'), refused].map(
    (write) => tell({ ...done, assessment: assessmentOf({ badSince: undefined, confirmations: [write] }) }).rtoMs,
  );
  expect(times).toEqual([150_000, undefined]);
});

test('the loss is unknown after a slow promotion, even if the response to its call was lost', () => {
  const late = instant(ago(360));
  const record = recordOf(west, 2, { promotedAt: late });
  const published: Partial<RunState> = { publication: [{ record, version: 2, nudged: [] }, { outcome: 'already-so' }] };
  expect(tell({ ...done, promotion: { ...requested, calledAt: late } })).not.toHaveProperty('rpoBoundMs');
  expect(tell({ ...done, ...published, promotion: undefined })).not.toHaveProperty('rpoBoundMs');
});

test('the outcome of a dry run has the decision, the objections and the planned calls', () => {
  const plan = [{ call: 'c', before: 'b', after: 'a' }];
  const assessment = { ...assessmentOf({ badSince: undefined }), plan };
  expect(tell({ run: aRun({ mode: 'dry-run' }), assessment })).toMatchObject({
    outcome: 'planned',
    reason: expect.stringContaining('hold: NotPersistent'),
    objections: [{ guard: 'NotPersistent' }],
    plan,
  });
});

test('the outcome includes the waivers, the approvals and the automation switch', () => {
  const yes = { action: 'promote', datastore: 'sessions', target: west, epoch: 2, waives: [], lossBoundMs: 1 } as const;
  const byPeople = {
    trigger: 'manual',
    override: ['NotPersistent'],
    badSince: undefined,
    switchNote: 'by ada',
  } as const;
  const state = {
    ...done,
    assessment: assessmentOf({ ...byPeople, override: [...byPeople.override] }),
    approval: { ...yes, waives: [], approvedBy: 'grace' },
    separationApproval: { ...yes, waives: [], action: 'separate', approvedBy: 'barbara' },
    publication: [
      { record: recordOf(west, 2, { promotedAt: instant(ago(5)) }), version: 2, nudged: [] },
      { outcome: 'changed' },
    ],
  } satisfies Partial<RunState>;
  expect(tell(state)).toMatchObject({
    waived: [{ guard: 'NotPersistent' }],
    approvedBy: 'grace',
    switchNote: 'by ada',
    promotedAt: instant(ago(5)),
  });
  expect(tell({ ...state, check: { ...check, separated: true } }).approvedBy).toBe('barbara');
  expect(tell({ ...state, approval: { ...state.approval, approvedBy: 'YOUR NAME' } }).approvedBy).toMatch(/no name/);
  const failed = { failed: { Error: 'PublicationFailed' } };
  expect(tell({ ...state, publication: [failed, failed] })).not.toHaveProperty('promotedAt');
});

const refused = { run: aRun({ claim: 'refused' }) };
const stopped = (name: string) => ({ stopped: { Error: name, Cause: '{"errorMessage":"data arrives"}' } });
test.each<[heldBy: string | undefined, told: string, parts: Partial<RunState>]>([
  [undefined, 'NotPersistent', { assessment: assessmentOf({ badSince: undefined }) }],
  ['PlanChanged', 'data arrives', stopped('PlanChanged')],
  ['ClaimLost', 'data arrives', { ...stopped('ClaimLost'), ...refused }],
  [undefined, 'Odd: data arrives', stopped('Odd')],
  ['Unanswered', 'was not answered in time', { unapproved: { Error: 'States.Timeout' } }],
  ['ApprovalDeclined', 'not now', { unapproved: { Error: 'ApprovalDeclined', Cause: 'not now' } }],
  ['ApprovalDeclined', 'no reason', { unapproved: { Error: 'ApprovalDeclined' } }],
  ['ClaimRefused', 'run-9', { run: aRun({ claim: 'refused', claimedBy: 'run-9' }) }],
  ['ClaimRefused', 'unknown', refused],
  [undefined, 'nothing was assessed', {}],
  [undefined, 'nothing was assessed', { run: aRun({ mode: 'dry-run' }) }],
  [undefined, 'nothing was assessed', { check }],
  [undefined, 'nothing was assessed', { verification: done.verification }],
])('a held run reports the guard %s, with the reason "%s"', (heldBy, told, parts) => {
  const { objections, ...outcome } = tell(parts);
  expect(outcome).toMatchObject({ outcome: 'held', reason: expect.stringContaining(told) });
  expect(outcome.heldBy).toBe(heldBy);
});

const asPrimary = { primary: west, here: 'PRIMARY', disagree: ['x'] } as const;
const named = { override: ['DataUnknown'], requestedBy: 'YOUR NAME' };
const unread = { verdict: 'unknown', detail: 'not read' } as const;
test.each<[what: string, facts: Partial<Evidence>, override: object]>([
  ['the primary that it replaces', {}, { expectedPrimary: east }],
  [
    'a guard that applies to operators',
    { badSince: undefined },
    { override: ['NotPersistent'], expectedPrimary: east },
  ],
  [
    'no guard that applies only to automatic runs',
    { automation: 'off', lastPromotedAt: now },
    { expectedPrimary: east },
  ],
  ['a name, if data may be lost', { dataArriving: unread }, { ...named, expectedPrimary: east }],
  ['no primary if none is known', { roles: { here: 'SECONDARY', disagree: [] } }, { override: ['RolesUnclear'] }],
  ['no other primary than this one', { roles: { ...asPrimary, disagree: ['x'] } }, { override: ['RolesUnclear'] }],
])('the suggested override names %s', (_, facts, override) => {
  const reason = expect.any(String);
  expect(tell({ assessment: assessmentOf(facts) }).overrideWith).toEqual({
    requestedBy: 'YOUR NAME',
    datastore: 'sessions',
    reason,
    ...override,
  });
});

test('a run that another run took over suggests no override', () => {
  expect(tell({ assessment: assessmentOf(), ...stopped('ClaimLost') }).overrideWith).toBeUndefined();
  expect(tell({ assessment: assessmentOf(), ...stopped('PlanChanged') }).overrideWith).toBeDefined();
});

test.each(['Exclusion', 'ClaimLost', 'Superseded', 'PlanChanged', '*', ''])('a request cannot waive %j', (guard) => {
  expect(FailoverRequest.safeParse({ datastore: 'sessions', override: [guard] }).success).toBe(false);
});

/** Arbitrary evidence. */
const anyEvidence = fc.record({
  trigger: fc.constantFrom('automatic', 'manual'),
  override: fc.subarray([...guards]),
  automation: fc.constantFrom('auto', 'approve', 'observe', 'off', 'unreadable'),
  roles: fc.record({
    primary: fc.constantFrom(undefined, east, west),
    here: fc.constantFrom('SECONDARY', 'PRIMARY', 'unknown'),
    disagree: fc.subarray(['us-east-1 sees no PRIMARY']),
    expected: fc.constantFrom(undefined, east, west),
    requested: fc.constantFrom(undefined, east, west),
  }),
  dataArriving: fc.record({ verdict: fc.constantFrom('arriving', 'stopped', 'unknown'), detail: fc.string() }),
  badSince: fc.constantFrom(undefined, ago(1), ago(500)),
  confirmations: fc.subarray([confirmation('ownReach', 'down'), confirmation('primaryApi', 'down')]),
  target: fc.record({ faults: fc.subarray(['it is empty']), lossBoundMs: fc.constantFrom(undefined, 1, 99_999) }),
  change: fc.constantFrom(undefined, { status: 'modifying', since: ago(1) }, { status: 'modifying', since: ago(999) }),
  preferred: fc.constantFrom(undefined, east, west),
  lastPromotedAt: fc.constantFrom(undefined, ago(1)),
} as const);

test('the suggested override is a valid request that waives exactly the objections', async () => {
  await fc.assert(
    fc.property(anyEvidence, (facts) => {
      const evidence: Evidence = { ...justPromotable, ...facts };
      const outcome = tell({ assessment: assessmentOf(evidence) });
      expect(Outcome.safeParse(outcome).success).toBe(true);
      const { override, expectedPrimary } = FailoverRequest.parse(JSON.parse(JSON.stringify(outcome.overrideWith)));
      const roles = { ...evidence.roles, expected: expectedPrimary, requested: expectedPrimary };
      const { action } = decide({ ...evidence, trigger: 'manual', override, roles }, policy, now);
      const isPrimary = evidence.roles.here === 'PRIMARY';
      expect(action).toBe(isPrimary ? 'adopt' : mayOverrideLoseData(outcome.overrideWith) ? 'ask' : 'promote');
    }),
    { numRuns: 300 },
  );
});

const proven = { ...aFence, demotedAt: instant(ago(5)) };
test.each<[outcome: string, rtoMs: number | undefined, what: string, Fence | undefined, parts?: Partial<RunState>]>([
  ['lossless', 40_000, 'writes were paused until the demotion', proven],
  ['lossless', 40_000, 'the response to the call was lost', proven, { promotion: undefined }],
  ['lossy', 40_000, 'the demotion was not seen', aFence],
  ['lossy', undefined, 'the pause was broken', { ...proven, broken: 'a node restarted' }],
  ['lossy', 0, 'only the call is known', undefined],
  ['lossy', undefined, 'neither the pause nor the call is known', undefined, { promotion: undefined }],
  ['lossy', undefined, 'no pause was requested', undefined, { run: aRun({ mode: 'switchover', fence: false }) }],
])('a switchover is %s, and took %s ms, if %s', (...[outcome, rtoMs, , fence, parts]) => {
  const verification = { verifiedAt: instant(now), differences: [], fence };
  const told = tell({ ...done, run: aRun({ mode: 'switchover' }), verification, ...parts });
  expect([told.outcome, told.rtoMs]).toEqual([outcome, rtoMs]);
});

test('a run that waited and then promoted reports no objections', () => {
  expect(tell({ ...done, assessment: assessmentOf({ badSince: ago(119) }) }).objections).toEqual([]);
});

test('after an approval request about separation, the outage ends when the promotion became visible', () => {
  const late = { separationError: { Error: 'States.Timeout' }, check: { ...check, visibleAt: instant(ago(50)) } };
  expect(tell({ ...done, ...late }).rtoMs).toBe(100_000);
});

test('the wait in a switchover that was published ahead of the API ends at publication', () => {
  const rtoWith = (last: object) =>
    tell({ ...done, run: aRun({ mode: 'switchover' }), branches: [{}, {}, { ...check, ...last }] }).rtoMs ?? 0;
  const visibleAt = instant(Date.parse(done.verification?.verifiedAt ?? '') - 20_000);
  expect(rtoWith({ visibleAt }) - rtoWith({ visibleAt, isAhead: true })).toBe(20_000);
});

const stranding = { move: { dark: [], lag: 20, dns: { obstacle: 'r', isAllowed: false } } };
const anyway = { datastore: 'sessions', mode: 'switchover', allowStaleDns: true, requestedBy: 'YOUR NAME' };
test.each<[what: string, facts: Partial<Evidence>, asked: object, override: object | undefined]>([
  ['DNS', {}, {}, anyway],
  ['DNS, with more in its request', {}, { fence: false, reason: 'r' }, { ...anyway, fence: false, reason: 'r' }],
  ['DNS and the automation switch', { automation: 'off' }, {}, undefined],
  ['its cluster', { move: { dark: [], lag: 20 }, target: { faults: ['empty'] } }, {}, undefined],
])('the override of a switchover that is held by %s', (_, facts, asked, override) => {
  const run = aRun({ mode: 'switchover', trigger: 'planned', expectedPrimary: east, ...asked });
  const assessment = assessmentOf({ ...stranding, trigger: 'planned', ...facts });
  expect(tell({ run, assessment }).overrideWith).toEqual(override);
});

const arrivedAt = (lastMovedAt: number) => ({
  badSince: undefined,
  confirmations: [],
  dataArriving: { verdict: 'arriving', lastMovedAt, detail: 'data arrived' } as const,
});
const [early, late] = [arrivedAt(ago(600)), arrivedAt(ago(5))];
const target = { faults: [] };

test.each<[string, Partial<Evidence>, Partial<Evidence> | undefined, number | undefined]>([
  ['excludes the wait if data kept arriving', early, late, 5000],
  [
    'excludes the wait if the primary accepted a test write after it',
    early,
    { ...early, readFrom: ago(3), confirmations: [confirmation('ownReach', 'up')] },
    3000,
  ],
  ['starts at a failure during the wait', early, { ...arrivedAt(ago(70)), badSince: ago(60) }, 70_000],
  ['includes the wait in an outage', { ...early, badSince: ago(590) }, { ...early, badSince: ago(60) }, 600_000],
  ['includes the wait if a shard is down', { ...early, hasUnwritableShard: true }, late, 600_000],
  [
    'includes the wait if a client alarm has fired',
    { ...early, confirmations: [confirmation('clientView', 'down')] },
    late,
    600_000,
  ],
  ['is unknown if the last check of a healthy primary was lost', early, undefined, undefined],
])('after an approval, the downtime %s', (_, first, last, rtoMs) => {
  const promotion = { ...requested, ...(last && { lastCheck: assessmentOf({ ...last, target }) }) };
  expect(tell({ ...done, approval: {}, assessment: assessmentOf({ ...first, target }), promotion }).rtoMs).toBe(rtoMs);
});
