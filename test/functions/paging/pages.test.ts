import { expect, test } from '@jest/globals';
import { withCode } from '../../../functions/contract/error-code.ts';
import type { Confirmation, Evidence, OutageVerdict } from '../../../functions/contract/evidence.ts';
import type { Outcome } from '../../../functions/contract/execution.ts';
import { Acknowledgement } from '../../../functions/contract/operator-parameters.ts';
import { FailoverRequest } from '../../../functions/contract/request.ts';
import type { RunState } from '../../../functions/contract/run-state.ts';
import { buildApprovalRequest, proposePromotion } from '../../../functions/decision/approval.ts';
import { assessClientAlarms } from '../../../functions/decision/client-alarms.ts';
import { buildPlanChangedError } from '../../../functions/decision/recheck.ts';
import type { Availability } from '../../../functions/health/availability.ts';
import { determineSituation } from '../../../functions/health/situation.ts';
import { buildApprovalRequestPage } from '../../../functions/paging/pages/approval.ts';
import { buildSeparationCommand } from '../../../functions/paging/pages/lines.ts';
import type { Message } from '../../../functions/paging/pages/page.ts';
import { buildProblemPage, buildPromotionCompletedPage } from '../../../functions/paging/pages/problem-pages.ts';
import { buildPromotionCommand, buildRunFailurePage } from '../../../functions/paging/pages/run-failed.ts';
import { buildRunOutcomePage } from '../../../functions/paging/pages/run-outcome.ts';
import { buildReconcileFailingPage, buildUnavailablePage } from '../../../functions/paging/pages/unavailable.ts';
import { assessmentOf, confirmation, nothingBeside } from '../../support/evidence.ts';
import { composed, messageOf, printed, saying } from '../../support/printed.ts';
import { aProblem } from '../../support/problem.ts';
import { approvalIn, aRun } from '../../support/run.ts';
import { ago, east, instant, now, outside, sessions, west } from '../../support/sessions.ts';
import { intent } from '../../support/standing.ts';

/** These tests check the facts and commands that a page must contain, not its exact wording. */

const datastore = 'sessions';
const outage = instant(ago(120));
const facts = { datastore, region: west, outage, extraObservations: nothingBeside };
const served: Availability = { state: 'served', detail: 'every shard in us-west-2 accepts writes' };
const unserved: Availability = { state: 'unserved', detail: 'us-west-2 cannot reach us-east-1' };
const outcomeWith = (parts: Partial<Outcome>): Outcome => ({
  datastore,
  outcome: 'lossy',
  degraded: [],
  reason: 'r',
  region: west,
  objections: [],
  closedAt: instant(now),
  ...parts,
});
const ended = (parts: Partial<Outcome>, otherRegions?: string[], state?: Partial<RunState>): Message =>
  messageOf(
    buildRunOutcomePage({
      outcome: outcomeWith(parts),
      state: { run: aRun(), ...(parts.outcome === 'held' && { assessment: assessmentOf() }), ...state },
      availability: unserved,
      otherRegions,
      outage,
    }),
  );
const caught = ({ name, message }: Error) => ({ Error: name, Cause: JSON.stringify({ errorMessage: message }) });
const help = (parts: Partial<Parameters<typeof buildRunFailurePage>[0]> = {}): Message =>
  messageOf(
    buildRunFailurePage({
      region: west,
      execution: 'arn',
      datastore,
      error: { Error: 'PublicationFailed', Cause: '{"errorMessage":"throttled"}' },
      remedy: 'Do this.',
      state: {},
      intent: undefined,
      now: new Date(now),
      ...parts,
    }),
  );
const difference = (reason: string, detail = 'd'): Message =>
  messageOf(buildProblemPage({ datastore, region: west, availability: served }, aProblem(reason, { detail })));
const ask = (
  facts: Partial<Evidence>,
  { action = 'promote' as 'promote' | 'separate', detail = undefined as string | undefined, run = aRun() } = {},
) => {
  const assessment = assessmentOf(facts, 'ask');
  const asked = { ...proposePromotion(datastore, assessment), action };
  const request = buildApprovalRequest(asked, { owner: 'me', now: new Date(now), seconds: 900 });
  const page = buildApprovalRequestPage({ run, assessment, request, region: west, token: 'AQC+/==', detail, outage });
  return { asked, request, ...messageOf(page) };
};
/** Returns the requests in a page that an operator can paste. Each is on its own line. */
const requestsIn = ({ body }: Message) =>
  body.split('\n').flatMap((line) => (line.trim().startsWith('{') ? [FailoverRequest.parse(JSON.parse(line))] : []));

const nasty = `line\r\nbreak \u001b[31mred\u0007 \u202e Ünicode ${'long '.repeat(50)}`;
test.each<[string, Message]>([
  ['an outcome', ended({ reason: nasty, degraded: [nasty], switchNote: nasty, approvedBy: nasty })],
  ['a HELP page', help({ error: { Error: nasty, Cause: nasty } })],
  ['a difference', difference(nasty, nasty)],
  ['an approval request', ask({ dataArriving: { verdict: 'unknown', detail: nasty } })],
  ['an approval request about separation', ask({}, { action: 'separate', detail: nasty })],
])('text quoted in %s cannot forge a line, and SNS accepts the subject', (_, { subject, body }) => {
  expect(subject).toMatch(/^[\x20-\x7e]{1,100}$/);
  expect(body).toMatch(/^[^\p{Cc}\p{Bidi_Control}]*(\n[^\p{Cc}\p{Bidi_Control}]*)*$/u);
  expect(body).not.toMatch(/^break/m);
});

const point = Date.parse('2026-11-23T11:59:00Z');
const known = { faults: ['it is empty'], lossBoundMs: 1500, recoveryPoint: point };
const overriding: Partial<Evidence> = {
  trigger: 'manual',
  override: ['NotPersistent', 'LossAboveLimit'],
  badSince: undefined,
};
const unseen = { here: 'SECONDARY' as const, disagree: [] };
const byHand = aRun({ trigger: 'manual', requestedBy: 'ada' });
const byNobody = aRun({ trigger: 'manual', requestedBy: undefined });
test.each<[what: string, page: ReturnType<typeof ask>, facts: string[]]>([
  ['the evidence', ask({ roles: { ...unseen, disagree: ['x sees none'] } }), ['unclear', 'x sees none']],
  [
    'what is overridden',
    ask({ ...overriding, target: { faults: [] } }, { run: byHand }),
    ['unknown', 'LossAbove', 'ada'],
  ],
  ['the loss to expect', ask({ target: known }), ['it is empty', 'about 2 s', '11:59:00']],
  ['a loss of all keys', ask({ target: { ...known, faultCodes: ['NoKeys'] } }), ['loss: everything that is']],
  ['a loss that grows', ask({ badSince: undefined }), ['may still be accepting writes']],
  ['a separation', ask({}, { action: 'separate', detail: 'it is late' }), ['It is late', 'cannot be undone', east]],
  ['one from an unknown primary', ask({ roles: unseen }, { action: 'separate', run: byNobody }), ['cannot be undone']],
])('an approval request has the commands to approve and decline: %s', (_, { asked, body }, facts) => {
  expect(approvalIn(body, 'ada')).toEqual({ approvedBy: 'ada', ...asked });
  expect(body).toContain("aws stepfunctions send-task-success --region us-west-2 --task-token 'AQC+/=='");
  expect(body).toContain("aws stepfunctions send-task-failure --region us-west-2 --task-token 'AQC+/=='");
  for (const fact of facts) expect(body).toContain(fact);
});

const seen = {
  witness: confirmation('primaryApi', 'down'),
  write: confirmation('ownReach', 'down'),
  alarm: confirmation('clientView', 'down'),
  noPath: { ...confirmation('ownReach', 'unknown'), isDelegated: true },
  noAlarm: assessClientAlarms(Object({ clientAlarms: [] })),
  noWitness: {
    ...confirmation('primaryApi', 'unknown'),
    detail: `unreachable from ${west}, and no witness is configured`,
  },
};
const unconfirmable = (...confirmations: Confirmation[]) => ({ confirmations, isUnconfirmable: true });
const byWitness = unconfirmable(seen.noPath, seen.witness, seen.noAlarm);
const witnessSilent = unconfirmable(seen.noPath, confirmation('primaryApi', 'unknown'), seen.noAlarm);
const checked = (facts: Partial<Evidence>) => assessmentOf({ automation: 'approve', ...facts }, 'ask');
const afterApproving = (asked: Partial<Evidence>, beforeCall = asked): string => {
  const assessment = checked(asked);
  const state = { assessment, promotion: Object({ lastCheck: checked(beforeCall) }) };
  return ended({ approvedBy: 'ada', objections: assessment.decision.objections }, [], state).body;
};

test.each<[isOverride: boolean, what: string, facts: Partial<Evidence>]>([
  [false, 'the witness is the only source', byWitness],
  [false, 'a test write is the only source', unconfirmable(seen.write, seen.noWitness, seen.noAlarm)],
  [false, 'a client alarm is the only source', unconfirmable(seen.noPath, seen.noWitness, seen.alarm)],
  [true, 'the only source is not responding', witnessSilent],
  [true, 'the only source contradicts', unconfirmable(seen.noPath, confirmation('primaryApi', 'up'), seen.noAlarm)],
  [true, 'a write in the primary Region succeeds', unconfirmable({ ...seen.noPath, verdict: 'up' }, seen.witness)],
  [true, 'a client alarm cannot be read', unconfirmable(seen.witness, confirmation('clientView', 'unknown'))],
  [true, 'a second source is configured', { ...byWitness, isUnconfirmable: false }],
  [true, 'no source is configured', unconfirmable(seen.noPath, seen.noWitness, seen.noAlarm)],
])('an approval with too few confirmations reads as an override (%s) if %s', (isOverride, _, facts) => {
  const question = ask({ automation: 'approve', ...facts });
  expect(question.asked.waives).toContain('TooFewConfirmations');
  for (const body of [question.body, afterApproving(facts)]) {
    expect(/(overrides|Overridden:) TooFewConfirmations/.test(body)).toBe(isOverride);
    expect(body.includes('The outage is confirmed')).toBe(!isOverride);
  }
});

test('a run from an earlier release did not store its final check, so its approval is described using the first check', () => {
  const assessment = checked(byWitness);
  const { body } = ended({ approvedBy: 'ada', objections: assessment.decision.objections }, [], { assessment });
  expect(body).toContain('the approval was used instead');
});

test('an approval counts as an override if the only source stopped confirming the outage just before the call', () => {
  expect(afterApproving(byWitness, witnessSilent)).toContain('Overridden: TooFewConfirmations: the outage has 0');
});

/** The two pages on which an operator decides about a failover: the approval request and the held run. */
const decisions = (facts: Partial<Evidence>, run = aRun()): string[] => {
  const outcome = outcomeWith({ outcome: 'held', overrideWith: { datastore } });
  const held = buildRunOutcomePage({
    outcome,
    state: { run, assessment: assessmentOf(facts) },
    availability: unserved,
  });
  return [ask(facts, { run }).body, messageOf(held).body];
};

test.each<
  [risks: string[], what: string, ownReach: OutageVerdict, primaryApi: OutageVerdict, clientView: OutageVerdict]
>([
  [[], 'the primary Region is down', 'down', 'down', 'down'],
  [['waiting'], 'only its cache is down', 'down', 'up', 'down'],
  [['failing over'], 'only replication is broken', 'up', 'up', 'up'],
  [['failing over', 'waiting'], 'the link or the cache may be down', 'down', 'up', 'unknown'],
])('the operator who decides is shown the risks of %j if %s', (risks, _, ...[reach, api, clients]) => {
  const confirmations = [
    confirmation('ownReach', reach),
    confirmation('primaryApi', api),
    confirmation('clientView', clients),
  ];
  for (const body of decisions({ confirmations })) expect(body.match(/(?<=^Risk of )[^:]+/gm) ?? []).toEqual(risks);
});

test('a Region that is not preferred defers to the preferred Region, unless that Region cannot act or an operator has chosen', () => {
  const defers = (body: string) => body.includes(`First check for a page from ${outside}`);
  expect(decisions({ preferred: outside }).map(defers)).toEqual([true, true]);
  expect(decisions({ preferred: outside, preferredUnable: 'it is dark' }).map(defers)).toEqual([false, false]);
  expect(decisions({ preferred: outside }, byHand).map(defers)).toEqual([false, false]);
});

test.each([
  [true, 'heartbeats stopped before the data did', 200_000],
  [false, 'replication lagged', 390_000],
])('a page qualifies its loss estimate: %s, if %s', (isDoubted, _, lossBoundMs) => {
  const facts: Partial<Evidence> = {
    badSince: ago(120),
    target: { faults: [], lossBoundMs, recoveryPoint: ago(520) },
  };
  for (const body of decisions(facts)) expect(body.includes('may be much smaller')).toBe(isDoubted);
  expect(ask(facts).body).toMatch(/Expected loss: about 6\.7 min.*LossAboveLimit: up to 6\.7 min/s);
});

test('the page for an approved failover lists its objections as overridden', () => {
  const objections = [{ guard: 'LossAboveLimit' as const, reason: 'r' }];
  expect(ended({ objections, approvedBy: 'bob' }).body).toContain('Overridden: LossAboveLimit');
});

test('the page for a held run lists each objection, and the request that overrides them', () => {
  const overrideWith = { datastore, override: ['DataUnknown'], reason: 'r', requestedBy: 'ada' };
  const objections = [{ guard: 'DataUnknown' as const, reason: 'not read' }];
  const page = ended({
    outcome: 'held',
    objections,
    waived: [{ guard: 'TargetUnfit', reason: 'empty' }],
    overrideWith,
  });
  expect(requestsIn(page)).toMatchObject([{ override: ['DataUnknown'] }]);
  for (const fact of ['DataUnknown: not read', 'TargetUnfit: empty', 'a second person must approve'])
    expect(page.body).toContain(fact);
  expect(requestsIn(ended({ outcome: 'held', heldBy: 'ClaimLost' }))).toEqual([]);
  const plan = [{ call: 'c', before: 'b', after: 'a' }];
  expect(ended({ outcome: 'planned', plan, overrideWith: { datastore } }).body).toContain('c: b -> a');
});

test('an approval that comes after the Region was promoted manually does not lead to another decision', () => {
  const stopped = caught(buildPlanChangedError('hold', { code: 'AlreadyPrimary', reason: 'r' }));
  const page = ended({ outcome: 'held', heldBy: 'PlanChanged', overrideWith: { datastore } }, [], { stopped });
  expect(page.body).toContain('The situation has changed');
  expect(requestsIn(page)).toEqual([]);
});

test('a run that its final check stopped offers a dry run instead of overriding outdated guards', () => {
  const stopped = caught(buildPlanChangedError('hold', { code: 'TargetUnfit', reason: 'r' }));
  const objections = [{ guard: 'TooFewConfirmations' as const, reason: 'r' }];
  const page = ended({ outcome: 'held', heldBy: 'PlanChanged', objections, overrideWith: { datastore } }, [], {
    stopped,
  });
  expect(requestsIn(page)).toMatchObject([{ mode: 'dry-run' }]);
  expect(page.body).not.toMatch(/TooFewConfirmations|Replication from/i);
});

const epoch = { counter: 2, region: west };
const published = { epoch, promotedAt: instant(now) };
const acknowledgementIn = ({ body }: Message) =>
  /--region (\S+) --name \S+acknowledged .*--value '([^']+)'/.exec(body) ?? [];

test('the page for a failover has its figures, the open tasks, and the command that ends the cooldown without the lost Region', () => {
  const page = ended(
    { ...published, degraded: ['the DNS record stays'], rtoMs: 31_000, rpoBoundMs: 800, recoveryPoint: instant(point) },
    [east],
  );
  for (const fact of ['about 31 s', 'About 1 s of acknowledged writes', '11:59:00 UTC', 'The DNS record stays.'])
    expect(page.body).toContain(fact);
  expect(page.subject).toContain('DEGRADED');
  const [, region, value = ''] = acknowledgementIn(page);
  expect(region).toBe(west);
  expect(Acknowledgement.parse(JSON.parse(value))).toMatchObject({ epoch: 2, region: west, promotedAt: instant(now) });
});

test('the page for a failover says that Reconcile repeats the DNS change, and not the change of the group', () => {
  const verification = { verifiedAt: instant(now), differences: ['d'] };
  const repeats = (differenceCodes?: ['RecordNotChanged']) =>
    ended({ ...published, degraded: ['d'] }, [], { verification: { ...verification, differenceCodes } }).body.includes(
      'Reconcile will retry',
    );
  expect([repeats(['RecordNotChanged']), repeats()]).toEqual([true, false]);
});

test.each<[string, Message]>([
  ['no other Region may take over', ended(published, [])],
  ['no time was published', ended({ epoch }, [east])],
  [
    'a higher epoch is published',
    ended(published, [east], { publication: [{ failed: { Error: 'Other' } }, { failed: { Error: 'Superseded' } }] }),
  ],
  ['nothing was published', ended({ promotedAt: instant(now) }, [east])],
  ['the Region is separated, and an operator must rebuild', ended({ ...published, outcome: 'separated' }, [east])],
])('a page has no command to end the cooldown if %s', (_, page) => {
  expect(acknowledgementIn(page)).toEqual([]);
});

const called = intent(2);
const failed = { failed: { Error: 'Superseded' } };
const changed = { outcome: 'changed' as const };
const half = { intent: called, state: { publication: [failed, changed] } } satisfies Parameters<typeof help>[0];
test.each<[done: RegExp, parts: Parameters<typeof help>[0]]>([
  [/did not promote a cluster or publish an endpoint/, {}],
  [/journal cannot be read/, { intent: 'unreadable' }],
  [/Promotion of us-west-2.*epoch 2 .*\n.*none has passed.*\n.*not changed.*\n.*not changed/, { intent: called }],
  [/was already the primary/, { intent: { ...called, kind: 'adopt' } }],
  [/Separation of us-west-2: the call at 12:00:00/, { intent: { ...called, separateCalledAt: instant(now) } }],
  [/passed at 11:58.*\n.*published at 12:00/, { intent: { ...called, verifiedAt: outage, publishedAt: instant(now) } }],
  [/Parameter: failed \(Superseded\).\n.*record: changed/, half],
  [/record: failed \(Superseded\)/, { intent: called, state: { publication: [failed, failed] } }],
])('a HELP page says what was done: %s', (done, parts) => {
  expect(help(parts).body).toMatch(done);
});

test('after a promotion call, a HELP page does not use older evidence to say that the cache accepts writes', () => {
  const state = {
    assessment: assessmentOf({
      confirmations: [confirmation('ownReach', 'up')],
      dataArriving: { verdict: 'arriving', detail: 'data arrived' },
      badSince: undefined,
    }),
  };
  const first = (parts: Parameters<typeof help>[0]): string =>
    help({ ...parts, state })
      .body.split('\n', 1)
      .join();
  expect(first({})).toMatch(/^The cache accepts writes/);
  for (const noted of ['unreadable', called] as const)
    expect(first({ intent: noted })).toMatch(/^Cannot confirm that clients can write/);
});

test('after a switchover was reverted, the page does not call this Region the primary', () => {
  const { body } = help({ intent: { ...called, verifiedAt: instant(now) }, error: { Error: 'AnotherRegionPromoted' } });
  expect(body).toMatch(/^Cannot confirm that clients can write: us-west-2 accepted writes, but another Region is/);
});

test.each<[words: string, confirmations: Evidence['confirmations'] | undefined]>([
  ['they could not when this run last checked, at 12:00:00 UTC', undefined],
  ['those in us-west-2 could not', [confirmation('ownReach', 'down')]],
  ['this run last checked at 12:00:00 UTC', []],
])('minutes after its last check, a run does not know who can write: %s', (words, confirmations) => {
  const state = { assessment: assessmentOf(confirmations && { confirmations }) };
  const { body } = help({ state, now: new Date(now + 300_000) });
  expect(body).toMatch(new RegExp(`^Cannot confirm that clients can write: ${words}`));
});

test('a promotion that Reconcile finished says if the new primary came back empty', () => {
  const page = (lost?: string): string =>
    messageOf(
      buildPromotionCompletedPage(
        { name: datastore, datastore: sessions, localRegion: west, readAt: now },
        called,
        lost,
      ),
    ).body;
  expect(page()).toContain('review the plan before the next apply');
  expect(page('it contains no client keys')).toMatch(
    /came back empty\. Repopulate it.*has lost its data: it contains no client keys/s,
  );
});

test('a HELP page has the cause, the remedy and the request to try again', () => {
  const page = help();
  for (const fact of ['throttled', 'Do this.']) expect(page.body).toContain(fact);
  expect(requestsIn(page)).toMatchObject([{ datastore }]);
  expect(requestsIn(help({ datastore: undefined, remedy: undefined }))).toEqual([]);
});

const promote = buildPromotionCommand(sessions, west);
const separate = buildSeparationCommand(sessions, west);
test('the manual AWS commands name the Region and its own replication group', () => {
  expect(printed(promote)).toBe(
    'aws elasticache failover-global-replication-group --region us-west-2 --global-replication-group-id ldgnf-sessions --primary-region us-west-2 --primary-replication-group-id sessions-usw2',
  );
  expect(printed(separate)).toBe(
    'aws elasticache disassociate-global-replication-group --region us-west-2 --global-replication-group-id ldgnf-sessions --replication-group-region us-west-2 --replication-group-id sessions-usw2',
  );
  for (const command of [buildPromotionCommand, buildSeparationCommand])
    expect(printed(command(sessions, outside))).toMatch(/-id $/);
  expect(help({ manualPromotion: promote }).body.split('\n')).toContain(printed(promote));
});

test.each([
  [true, 'PromotionTimedOut'],
  [true, 'PromotionRefused'],
  [true, 'SeparationNotCalled'],
  [true, 'SeparationRefused'],
  // After this failure the separation was already called.
  [false, 'SeparationTimedOut'],
  [false, 'AnotherRegionPromoted'],
  [false, 'PublicationFailed'],
])('a HELP page offers the separation command: %s after %s', (offered, name) => {
  expect(help({ error: { Error: name }, lastResort: separate }).body.includes(printed(separate))).toBe(offered);
});

test.each<[offered: boolean, what: string, name: string, message: string, state: Partial<RunState>]>([
  [false, 'the local API is not responding', 'PromotionTimedOut', withCode('OwnApiUnread', 'm'), {}],
  [false, 'the cluster accepts writes', 'PromotionTimedOut', withCode('TakesWrites', 'm'), {}],
  [false, 'another cluster has left', 'SeparationNotCalled', withCode('SecondSeparation', 'm'), {}],
  [false, 'the promotion was throttled', 'PromotionRefused', 'm', { promotionError: { Error: 'PromotionThrottled' } }],
  [false, 'the separation was throttled', 'SeparationRefused', 'm', { separationError: { Error: 'Throttling' } }],
  [false, 'the last check objected', 'SeparationNotCalled', 'm', { separationError: { Error: 'PlanChanged' } }],
  [
    true,
    "only an operator's text mentions throttling",
    'SeparationNotCalled',
    'ApprovalDeclined: Throttled, I think',
    {},
  ],
])('a HELP page offers the separation: %s if %s, and shows no code', (offered, _, name, message, state) => {
  const { body } = help({ error: caught({ name, message }), state, lastResort: separate });
  expect(body.includes(printed(separate))).toBe(offered);
  expect(body).not.toContain('[');
});

test('a HELP page says that the test write succeeded, and advises no separation, if only the API is late', () => {
  const error = caught({ name: 'PromotionTimedOut', message: withCode('TakesWrites', 'm') });
  const { body } = help({ error, remedy: 'Consider a separation.', intent: intent(2) });
  expect(body).toContain(`Test write in ${west}: passed.`);
  expect(body).not.toContain('separation');
});

test('the page for a separated datastore leads to the rebuild steps, and offers no other run', () => {
  expect(requestsIn(difference('Separated'))).toEqual([]);
  for (const { body } of [difference('Separated'), ended({ outcome: 'separated' })])
    expect(body).toMatch(/new Global Datastore.*\{"datastore": "sessions"\}.*#rebuild-after-a-separation/s);
});

test('during an outage, the page advises waiting for a change, and a primary does not show an expected loss', () => {
  const page = (parts: Partial<Evidence>): string =>
    messageOf(buildUnavailablePage({ ...facts, ...assessmentOf(parts), availability: unserved })).body;
  expect(page({ change: { status: 'modifying', since: now } })).toMatch(/Wait a few minutes.*Expected loss/s);
  expect(page({ change: { status: 'modifying', since: now - 3_600_000 } })).toContain('Decide whether to fail over');
  const roles: Evidence['roles'] = { here: 'PRIMARY', primary: west, disagree: [] };
  expect(page({ roles })).not.toContain('Expected loss');
  expect(page({ roles, change: { status: 'primary-only', since: now } })).toContain('no other Region can take over');
});

test('a Region that cannot read its own role does not assess its own promotion', () => {
  const seen = assessmentOf({ roles: { here: 'unknown', disagree: [] }, preferred: east });
  const { body } = messageOf(buildUnavailablePage({ ...facts, ...seen, availability: unserved }));
  expect(body).toContain('us-west-2 cannot read its own role');
  expect(body).not.toMatch(/Fail over to|NotPreferred|Expected loss/);
});

test.each<[advice: string, state: Availability['state'], preferred: string, published: string]>([
  ['Decide whether to fail over', 'unserved', west, east],
  ['First check for a page from eu-central-1', 'unserved', 'eu-central-1', east],
  ['First find out whether clients can write', 'unknown', west, east],
  ['point clients to us-east-1', 'unserved', west, west],
])(
  'a Region in which Reconcile fails says "%s" (%s, %s preferred, %s published)',
  (advice, ...[state, preferred, published]) => {
    const { evidence } = assessmentOf({ preferred });
    const health = determineSituation({ evidence, published, availability: { state, detail: 'd' } });
    const failure = { since: outage, reason: 'InternalServerError', detail: 'd' };
    const extraObservations = { ...nothingBeside, unpublished: published === west ? east : undefined };
    expect(
      buildReconcileFailingPage({ ...facts, extraObservations, evidence, health, failure, settings: sessions }).action,
    ).toEqual(saying(advice));
  },
);

test('a request that nobody approved is not offered again while clients can write', () => {
  const outcome = outcomeWith({ outcome: 'held', heldBy: 'Unanswered', overrideWith: { datastore } });
  const page = (availability: Availability) =>
    buildRunOutcomePage({ outcome, state: { run: byHand, assessment: assessmentOf() }, availability });
  expect(composed(page(served))).toMatchObject({ action: saying(/^This page requires no action/), requests: [] });
  expect(page(unserved).requests).toHaveLength(1);
});

test('a run that tells operators to wait offers its override only for later', () => {
  const objections = [{ guard: 'ChangeInProgress', reason: 'r' } as const];
  const outcome = outcomeWith({ outcome: 'held', objections, overrideWith: { datastore } });
  const assessment = assessmentOf({ change: { status: 'modifying', since: now } });
  expect(buildRunOutcomePage({ outcome, state: { run: byHand, assessment }, availability: unserved })).toMatchObject({
    action: saying(/^Wait/),
    requests: [{ label: expect.stringContaining('if clients still cannot write') }],
  });
});

test('a switchover that is blocked by an outage offers a failover', () => {
  const outcome = outcomeWith({ outcome: 'held', objections: [{ guard: 'OutageInProgress', reason: 'r' }] });
  const page = (availability: Availability) =>
    buildRunOutcomePage({
      outcome,
      state: { run: aRun({ mode: 'switchover', trigger: 'planned' }), assessment: assessmentOf() },
      availability,
    });
  expect(page(unserved)).toMatchObject({
    action: saying(/^Decide/),
    requests: [{ input: { datastore } }],
  });
  expect(page(served)).toMatchObject({ action: saying(/switchover again/), requests: [] });
  // Clients cannot write during a colleague's promotion either.
  const objections = [...outcome.objections, { guard: 'ChangeInProgress', reason: 'r' } as const];
  const run = aRun({ mode: 'switchover', trigger: 'planned' });
  const assessment = assessmentOf({ change: { status: 'modifying', since: now } });
  expect(
    buildRunOutcomePage({ outcome: { ...outcome, objections }, state: { run, assessment }, availability: unserved })
      .requests,
  ).toEqual([]);
});

test('without a confirmation, a page does not give a loss limit, and shows the risks of both choices', () => {
  const { decision, evidence } = assessmentOf();
  const availability = { state: 'unknown', detail: 'd' } as const;
  const { body } = messageOf(
    buildUnavailablePage({ ...facts, decision, evidence: { ...evidence, confirmations: [] }, availability }),
  );
  expect(body).toMatch(/Expected loss: unknown.*\nRisk of failing over.*\nRisk of waiting/);
});

test.each([
  ['Repair the cache in us-west-2', { faults: ['f'], faultCodes: ['CacheDown' as const] }, {}],
  ['Free memory', { faults: [] }, { refusal: 'OOM' }],
])('if a failover cannot help, a page says "%s" and offers none', (advice, target, cause) => {
  const { decision, evidence } = assessmentOf();
  const known = {
    evidence: { ...evidence, target },
    availability: { state: 'unserved', detail: 'd', ...cause } as const,
  };
  const held = outcomeWith({ outcome: 'held', overrideWith: { datastore } });
  const state = { run: aRun({ trigger: 'manual' }), assessment: assessmentOf(known.evidence) };
  for (const { action, requests = [] } of [
    buildUnavailablePage({ ...facts, decision, ...known }),
    buildRunOutcomePage({ outcome: held, state, availability: known.availability }),
  ])
    expect([action, requests]).toEqual([saying(advice), []]);
});

test.each([
  ['does not report the new roles yet', {}],
  ['reported the new roles at 12:00:00 UTC', { rolesShownAt: instant(now) }],
])('after a publication ahead of the API, the page says that ElastiCache %s', (words, parts) => {
  const check = { done: true, epoch: { counter: 2, region: west }, detail: 'd', isAhead: true as const, ...parts };
  expect(ended({}, [], { check }).body).toContain(words);
});

test.each([
  ['failover', true],
  ['switchover', false],
] as const)('the dry run of a %s advises a first switchover: %s', (mode, isAdvised) => {
  const readiness = [{ reason: 'PromotionUntried', detail: 'none yet' }];
  const { body } = ended({ outcome: 'planned', readiness }, [], { run: { ...aRun(), mode } });
  expect(body.includes('PromotionUntried')).toBe(isAdvised);
});

test.each([
  ['failover', 'fail-over'],
  ['switchover', 'switch-over'],
] as const)('the dry run of a %s without objections links only to %s', (mode, anchor) => {
  const { body } = ended({ outcome: 'planned' }, [], { run: { ...aRun(), mode } });
  expect(body.split('\n')).toContain(`Runbook: docs/runbook.md#${anchor}`);
});
