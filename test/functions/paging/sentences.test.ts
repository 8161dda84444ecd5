import { expect, test } from '@jest/globals';
import { unnamedDeployment } from '../../../functions/contract/deployment.ts';
import type { Evidence } from '../../../functions/contract/evidence.ts';
import type { Outcome, Run } from '../../../functions/contract/execution.ts';
import type { Fence } from '../../../functions/contract/fence.ts';
import type { RunState } from '../../../functions/contract/run-state.ts';
import { buildApprovalRequest, proposePromotion } from '../../../functions/decision/approval.ts';
import { buildRunOutcome } from '../../../functions/failover/outcome.ts';
import type { Availability } from '../../../functions/health/availability.ts';
import { getSituationFromEvidence } from '../../../functions/health/situation.ts';
import { formatClientsLine } from '../../../functions/paging/lead/headline.ts';
import { buildApprovalRequestPage } from '../../../functions/paging/pages/approval.ts';
import { toGdfCommand } from '../../../functions/paging/pages/gdf-command.ts';
import { buildOverrideRequest } from '../../../functions/paging/pages/lines.ts';
import {
  buildApprovalReminderPage,
  buildDataLossPage,
  buildOutageEndedPage,
} from '../../../functions/paging/pages/outage.ts';
import type { Page } from '../../../functions/paging/pages/page.ts';
import {
  buildProblemPage,
  buildPromotionCompletedPage,
  buildWritableAfterFailurePage,
} from '../../../functions/paging/pages/problem-pages.ts';
import { buildProblemsResolvedPage } from '../../../functions/paging/pages/problems-resolved.ts';
import { buildRunFailurePage } from '../../../functions/paging/pages/run-failed.ts';
import { buildRunOutcomePage } from '../../../functions/paging/pages/run-outcome.ts';
import { buildTestPage } from '../../../functions/paging/pages/test-page.ts';
import { buildReconcileFailingPage, buildUnavailablePage } from '../../../functions/paging/pages/unavailable.ts';
import { namePlaceholder } from '../../../functions/state/principal.ts';
import { assessmentOf, confirmation, nothingBeside } from '../../support/evidence.ts';
import { aFence } from '../../support/fence.ts';
import { composed, messageOf, printed } from '../../support/printed.ts';
import { aProblem } from '../../support/problem.ts';
import { aRun } from '../../support/run.ts';
import { ago, east, instant, now, outside, sessions, west } from '../../support/sessions.ts';
import { intent } from '../../support/standing.ts';
import { catalog } from '../backups/a-backup.ts';

/** A situation, its page, and text that the page must and must not contain. `todo` is the start of line 2. */
type Row = [what: string, page: Page, says: { subject?: RegExp; action?: string; has?: string; lacks?: string }];

const expectWords = (...[, page, { subject = /./, action = '', has = '', lacks = 'undefined' }]: Row): void => {
  const message = messageOf(page);
  expect(message.subject).toMatch(subject);
  expect(printed(composed(page).action).slice(0, action.length)).toBe(action);
  expect(message.body).toContain(has);
  expect(message.body).not.toContain(lacks);
};

const here = { datastore: 'sessions', region: west };
const inOutage = { ...here, outage: instant(ago(120)) };
const served: Availability = { state: 'served', detail: 'a test write succeeded' };
const unserved: Availability = { state: 'unserved', detail: 'us-west-2 cannot reach us-east-1' };
const unknown: Availability = { state: 'unknown', detail: 'no check' };
const stranded: Availability = {
  ...served,
  dns: { endpoint: 'new.host', record: { name: 'a.name', state: 'elsewhere' } },
};
const forDns = 'Point the clients that use a.name to new.host';
const secondary: Evidence['roles'] = { here: 'SECONDARY', primary: east, disagree: [] };
const changing = (calledAt?: number) => ({ change: { status: 'modifying', since: now, calledAt } });

test.each<[line: string, Partial<Availability>]>([
  ['The cache accepted writes at the last check: a test write succeeded.', { isDoubtful: true }],
  [
    'at the last check: a test write succeeded. Clients that read only the parameter in us-east-1 cannot reach',
    { isDoubtful: true, misled: [east] },
  ],
])('line 1 says "%s" for %j', (line, parts) => {
  expect(formatClientsLine({ ...served, ...parts })).toContain(line);
});

const difference = (reason: string, availability: Availability, isDaily = false): Page =>
  buildProblemPage({ ...here, availability }, aProblem(reason, { isDaily }));
const settled = (reasons: string[], remaining: string[] = [], availability = served): Page =>
  buildProblemsResolvedPage({ ...here, clients: availability, runbookSections: ['Differences'] })(reasons, remaining);

test.each<Row>([
  [
    'a reminder',
    difference('NoStandby', served, true),
    { has: 'succeeded. Problem: no standby Region is responding.\n' },
  ],
  ['an error', difference('AccessDenied', served), { has: 'Problem: Reconcile failed with AccessDenied.\n' }],
  ['an unchanged DNS record', difference('RecordNotChanged', stranded), { action: forDns }],
  [
    'a reminder while DNS clients cannot write',
    difference('StandbyAway', stranded, true),
    { action: forDns, has: 'To fix this problem: Check the AWS Health Dashboard' },
  ],
  ['a reminder of why they cannot', difference('RecordConflict', stranded, true), { action: 'Make the DNS record' }],
  [
    'its end, alongside another',
    settled(['NoStandby'], ['RunAtWork']),
    { action: 'Still open: RunAtWork. See the earlier page' },
  ],
  ['its end, alongside two', settled(['NoStandby'], ['RunAtWork', 'ManyShards']), { has: 'See the earlier pages' }],
  ['its end, while DNS clients cannot write', settled(['NoStandby'], [], stranded), { action: forDns }],
  ['the end of an error', settled(['AccessDenied']), { has: 'Reconcile has recovered' }],
  [
    'the end of a failed run',
    buildWritableAfterFailurePage({ ...here, availability: served, failure: 'X' }),
    { action: 'This page requires no action', has: 'only if the primary is not where you want it' },
  ],
  [
    'the same, with DNS elsewhere',
    buildWritableAfterFailurePage({ ...here, availability: stranded, failure: 'X' }),
    { action: forDns },
  ],
])('the page for a difference: %s', expectWords);

const over = (parts: Partial<Parameters<typeof buildOutageEndedPage>[0]>): Page =>
  buildOutageEndedPage({ ...inOutage, availability: served, until: instant(now), ...parts });
const emptied = { ...here, availability: served, at: now, shards: ['0', '2'], shardCount: 3 };

test.each<Row>([
  [
    'an emptied cache',
    over({ emptiedPart: 'the cache' }),
    { subject: /^OK: .* but the cache is empty$/, action: 'The cache came back empty. Repopulate it' },
  ],
  [
    'the same, with DNS elsewhere',
    over({ emptiedPart: 'the cache', availability: stranded }),
    { action: 'The cache came back empty', has: forDns },
  ],
  ['a separation', over({ remaining: ['Separated'] }), { action: 'Keep clients off', has: '2. Create a new Global' }],
  [
    'emptied shards',
    buildDataLossPage(emptied),
    { subject: /^DATA LOST: .* 2 of 3 shards/, has: 'all keys were gone from shard 0, 2' },
  ],
  [
    'a loss that may be a flush or a restart',
    buildDataLossPage({ ...emptied, isCauseUnknown: true }),
    { subject: /lost keys$/, has: 'The cause is unknown', lacks: 'all keys were gone' },
  ],
  [
    'emptied shards with backups',
    buildDataLossPage({
      ...emptied,
      backups: {
        name: emptied.datastore,
        cache: catalog,
        settingsPath: 'backups.catalog',
        backupRegion: emptied.region,
      },
    }),
    { has: 'backups', lacks: 'failover' },
  ],
  [
    'a switchover that Reconcile finished',
    buildPromotionCompletedPage(
      { name: 'sessions', datastore: sessions, localRegion: west, readAt: now },
      intent(2, { kind: 'switchover', fence: aFence }),
    ),
    { subject: /^SWITCHED OVER/, has: 'acknowledged after about 11:59:20 UTC', lacks: 'approval' },
  ],
])('the page after an outage: %s', expectWords);

const down = (evidence: Partial<Evidence>, parts: Partial<Parameters<typeof buildUnavailablePage>[0]> = {}): Page =>
  buildUnavailablePage({
    extraObservations: nothingBeside,
    ...inOutage,
    ...assessmentOf(evidence),
    availability: unserved,
    ...parts,
  });
const cooling = { lastPromotedAt: ago(60) };
const noOutageSeen = { badSince: undefined, dataArriving: { verdict: 'unknown', detail: 'd' } } as const;
const failsThere = { ...confirmation('ownReach', 'unknown'), code: 'FailsThere' } as const;
const failing = (evidence: Partial<Evidence>): Page => {
  const assessment = assessmentOf(evidence);
  const failure = { since: inOutage.outage, reason: 'InternalServerError', detail: 'd' };
  const health = getSituationFromEvidence(assessment.evidence, unserved);
  return buildReconcileFailingPage({
    extraObservations: nothingBeside,
    ...here,
    ...assessment,
    health,
    failure,
    settings: sessions,
  });
};

test.each<Row>([
  [
    'a promotion is in progress',
    down(changing(ago(599))),
    { subject: /promotion in progress$/, action: 'Wait: the promotion' },
  ],
  ['it has taken ten minutes', down(changing(ago(600))), { action: 'Contact AWS Support' }],
  ['another change is in progress', down(changing()), { subject: /change in progress$/ }],
  ['people declined', down({}, { declinedAt: instant(now) }), { has: 'The failover was declined at 12:00:00' }],
  ['they have already decided', down({}, { declinedAt: instant(now) }), { lacks: 'ecide whether' }],
  ['nobody has declined', down({}), { lacks: 'declined' }],
  ['another Region comes first', down({ preferred: outside }), { action: `First check for a page from ${outside}` }],
  [
    'our credentials are rejected',
    down(cooling, { extraObservations: { ...nothingBeside, unread: 'WRONGPASS' }, availability: unknown }),
    { action: 'Repair the cache', has: 'could not be read: WRONGPASS' },
  ],
  [
    'no outside source was checked',
    down({ ...noOutageSeen, confirmations: [] }),
    { has: 'DataUnknown,TooFewConfirmations', lacks: 'TooFewConfirmations:' },
  ],
  [
    'the standby cannot read its cache',
    down(cooling, { extraObservations: { ...nothingBeside, unread: 'WRONGPASS' } }),
    { action: 'Repair the cache', lacks: 'gdf failover' },
  ],
  [
    'a test write fails in the primary Region',
    down({ confirmations: [failsThere] }),
    { has: 'does not count as a confirmation' },
  ],
  [
    'no primary is known',
    down({ roles: { ...secondary, primary: undefined }, preferred: undefined, confirmations: [] }),
    { has: 'clients in the primary Region are still writing' },
  ],
  [
    'Reconcile fails in the primary Region',
    failing({ roles: { ...secondary, here: 'PRIMARY', primary: west } }),
    { action: 'Repair the cluster', lacks: 'To promote' },
  ],
])('the page during an outage: %s', expectWords);

type Closing = Partial<Parameters<typeof buildRunOutcomePage>[0]>;
/** Returns the page for a run that ends in this state. */
const closed = (parts: Partial<RunState>, more: Closing = {}, also: Partial<Outcome> = {}): Page => {
  const state = { run: aRun(), ...parts };
  const outcome = { ...buildRunOutcome(state, { region: west, closedAt: instant(now) }), ...also };
  return buildRunOutcomePage({ outcome, state, availability: unserved, ...more });
};
const held = (evidence: Partial<Evidence>, run: Partial<Run> = {}, more: Closing = {}): Page =>
  closed({ run: aRun(run), assessment: assessmentOf(evidence) }, more);
const byHand = { trigger: 'manual' } as const;
const arriving = { dataArriving: { verdict: 'arriving', detail: 'd' }, badSince: undefined } as const;
const declined = { assessment: assessmentOf(), unapproved: { Error: 'ApprovalDeclined' } };

test.each<Row>([
  ['clients can write again', held(cooling, {}, { availability: served }), { action: 'This page requires no action' }],
  ['only DNS clients cannot write', held(cooling, {}, { availability: stranded }), { action: forDns }],
  [
    'an operator declined, and DNS is elsewhere',
    closed({ ...declined, run: aRun(byHand) }, { availability: stranded }),
    { action: forDns },
  ],
  [
    'it is unknown whether clients can write',
    held(cooling, {}, { availability: unknown }),
    { action: 'First find out' },
  ],
  [
    'availability is unknown, and an operator started the run',
    held(noOutageSeen, byHand, { availability: unknown }),
    { action: 'First find out' },
  ],
  ['change in progress', held(changing()), { subject: /change in progress$/, action: 'Wait a few minutes' }],
  ['another run is in progress', closed({ run: aRun({ claim: 'refused' }) }), { subject: /another run is active$/ }],
  ['nothing was assessed', closed({}), { lacks: 'fail over' }],
  ['confirmations are missing', held({ ...arriving, confirmations: [] }, byHand), { has: 'Replication from' }],
  ['it is a dry run', held(cooling, { mode: 'dry-run' }), { has: 'A real run would stop.\nCoolingDown: the last' }],
])('the page for a run that changed nothing: %s', expectWords);

test.each(['CoolingDown: any words', 'other words'])(
  'a guard that decided has one line, if the reason is "%s"',
  (reason) => {
    const { facts } = closed({ assessment: assessmentOf(cooling) }, {}, { reason });
    expect(facts.map(printed)).toEqual([
      expect.stringMatching(/^Expected loss/),
      expect.stringMatching(/^CoolingDown: the last promotion/),
    ]);
  },
);

const switchover = (run: Partial<Run>): Page =>
  closed({ run: aRun({ mode: 'switchover', requestedBy: undefined, ...run }) }, {}, { outcome: 'lossy' });
const failover = (also: Partial<Outcome>, more: Closing = {}, state: Partial<RunState> = {}): Page =>
  closed(state, more, { outcome: 'lossy', ...also });
const withoutDns: Partial<RunState> = {
  assessment: assessmentOf({ automation: 'off' }),
  verification: { verifiedAt: instant(now), differences: ['d'], differenceCodes: ['RecordNotChanged'] },
};

test.each<Row>([
  ['a switchover has no proof', switchover({}), { has: 'for an unknown time.\nAcknowledged writes may be lost' }],
  [
    'it has a reason',
    switchover({ requestedBy: 'ada', reason: 'a test' }),
    { has: 'planned switchover, requested by ada: a test.' },
  ],
  [
    'the old primary still served',
    failover({ rtoMs: 5000 }, {}, { assessment: assessmentOf(arriving) }),
    { has: 'for at most 5 s' },
  ],
  [
    'the approver gave no name',
    failover({ approvedBy: namePlaceholder }),
    { has: 'Approved anonymously', lacks: namePlaceholder },
  ],
  ['DNS is left, and automation is off', failover({}, {}, withoutDns), { has: 'will not retry until' }],
])('the page for a run that moved the primary: %s', expectWords);

const assessment = assessmentOf({}, 'ask');
const asking = { owner: 'me', now: new Date(now), seconds: 900 };
const request = buildApprovalRequest(proposePromotion('sessions', assessment), asking);
const { epoch } = intent(2);
const promotion = {
  outcome: 'requested',
  epoch,
  from: east,
  calledAt: instant(now),
  evidenceReadAt: instant(now),
} as const;
const timedOut = {
  ...here,
  execution: 'arn',
  error: { Error: 'PromotionTimedOut' },
  remedy: 'Wait.',
  now: new Date(now),
};

test.each<Row>([
  [
    'an approval request from an anonymous requester',
    buildApprovalRequestPage({
      ...here,
      run: aRun({ ...byHand, requestedBy: undefined }),
      assessment,
      request,
      token: 't',
    }),
    { has: 'An operator started this run' },
  ],
  [
    'an approval request about a large loss, with another standby',
    buildApprovalRequestPage({
      ...here,
      run: aRun(),
      assessment: assessmentOf({ target: { faults: [], lossBoundMs: 1_200_000 } }, 'ask'),
      request,
      token: 't',
      hasOtherStandby: true,
    }),
    { action: 'First check whether another standby has more recent data' },
  ],
  [
    'an approval request during an overdue promotion',
    buildApprovalRequestPage({
      ...here,
      run: aRun(),
      assessment: assessmentOf(changing(now - 400_000)),
      request,
      token: 't',
    }),
    { action: 'The promotion requested at 11:53:20 UTC is overdue. Contact AWS Support or approve a second attempt' },
  ],
  [
    'a promotion that is late',
    buildRunFailurePage({ ...timedOut, state: { promotion }, intent: intent(2) }),
    { has: 'was accepted' },
  ],
  [
    'a test without a sender',
    buildTestPage({ deployment: unnamedDeployment, region: west, requestedBy: undefined, now: new Date(now) }),
    { action: 'Let the sender know' },
  ],
])('the page for %s', expectWords);

const separation = buildApprovalRequest({ ...request.asked, action: 'separate' }, asking);
test.each<[what: string, page: Page, troubles: Partial<Page>]>([
  [
    'a reminder of a separation',
    buildApprovalReminderPage({ ...inOutage, availability: unserved, request: separation }),
    { opensKey: 'SEPARATE' },
  ],
  [
    'the resolution of a Reconcile error',
    settled(['AccessDenied']),
    { resolvesKeys: ['DIFFERENCE/AccessDenied', 'HELP'] },
  ],
])('%s opens or ends its own incident', (_, page, troubles) => {
  expect(page).toMatchObject(troubles);
});

test('outside an outage, a request with overrides is not called a failover', () => {
  expect(buildOverrideRequest(west, { datastore: 'sessions', override: ['CoolingDown'] }).label).toBe(
    'To override the guards',
  );
});

test('a request without overrides does not claim to override a guard', () => {
  expect(buildOverrideRequest(west, { datastore: 'sessions' }).label).toBe('To start the run again');
});

test('a request value that is not a string appears as JSON in its gdf command', () => {
  const command = toGdfCommand({ region: west, stateMachine: 'restore', input: { cache: 'catalog', backup: 7 } });
  expect(printed(command)).toBe('gdf restore catalog --region us-west-2 --backup 7');
});

const demoted = { ...aFence, demotedAt: instant(now), broken: 'b' };
const counted = { ...demoted, brokenBy: 'Count', changes: {} } as const;
const moved = (fence: Fence | undefined, seconds = 60): Page =>
  closed({
    run: aRun({ mode: 'switchover', openedAt: instant(now - seconds * 1000) }),
    check: { done: true, epoch: intent(2).epoch, detail: 'd', loss: { recoveryPoint: now - 60_000 } },
    verification: { verifiedAt: instant(now), differences: [], fence },
  });
const finished = (fence: Fence | undefined, seconds = 60): Page =>
  buildPromotionCompletedPage(
    { name: 'sessions', datastore: sessions, localRegion: west, readAt: now + seconds * 1000 },
    intent(2, { kind: 'switchover', fence }),
  );

test.each([
  ['This run could not confirm that its writes stay paused', {}],
  ['writes may have been lost', { broken: 'b' }],
])('a switchover that ends before the demotion says "%s" given %j', (words, breach) => {
  expect(printed(composed(moved({ ...aFence, areRolesTrue: true, ...breach })).action)).toContain(words);
});

test.each<[wakes: boolean, what: string, Page]>([
  [true, 'its pause ended early', moved({ ...demoted, hasLapsed: true })],
  [true, 'a paused node was replaced', moved({ ...demoted, brokenBy: 'Replaced' })],
  [true, 'its mark is lost', moved({ ...demoted, isMarkLost: true })],
  [true, 'the old primary accepted writes', moved({ ...counted, areRolesTrue: true })],
  [true, 'the old primary is not demoted', moved({ ...aFence, areRolesTrue: true })],
  [false, 'secondaries say master', moved({ ...counted, demotedAt: undefined })],
  [false, 'the nodes reported no count', moved({ ...counted, areRolesTrue: true, changes: undefined })],
  [false, 'the demotion restarted a node', moved({ ...demoted, areRolesTrue: true, brokenBy: 'Restarted' })],
  [false, 'no pause was wanted', moved(undefined)],
  [true, 'it took ten minutes without a pause', moved(undefined, 600)],
  [true, 'its run died', finished(aFence)],
  [false, 'its run died, and no pause was wanted', finished(undefined)],
  [true, 'its run died, and it took ten minutes without a pause', finished(undefined, 600)],
])('a lossy switchover opens an incident: %s, if %s', (wakes, _, page) => {
  expect([page.opensIncident === true, printed(composed(page).action).includes('Notify the data owners')]).toEqual([
    wakes,
    wakes,
  ]);
});

test('a lossy switchover says since when writes are at risk, unless older ones may be lost too', () => {
  expect(moved(demoted).facts.map(printed).join()).toContain('accepted after 11:59:00 UTC');
  expect(
    moved({ ...demoted, isMarkLost: true })
      .facts.map(printed)
      .join(),
  ).not.toContain('accepted after');
});

test('the resolution of a false epoch still advises restarting its clients', () => {
  const { action } = composed(settled(['PrimaryNotAnnounced (false epoch)']));
  expect(action).toContain('restart the clients that follow the key');
});

test('while Reconcile fails, a cluster that has left its Global Datastore reports no expected loss', () => {
  const reportsLoss = (evidence: Partial<Evidence>) =>
    JSON.stringify(failing(evidence).facts).includes('Expected loss');
  expect([reportsLoss({}), reportsLoss({ isLeaving: true })]).toEqual([true, false]);
});
