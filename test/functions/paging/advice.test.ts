import { expect, test } from '@jest/globals';
import type { Evidence } from '../../../functions/contract/evidence.ts';
import type { Outcome, Run } from '../../../functions/contract/execution.ts';
import type { Guard } from '../../../functions/contract/request.ts';
import type { RunState } from '../../../functions/contract/run-state.ts';
import { assessObservation } from '../../../functions/health/assess-observation.ts';
import type { Availability } from '../../../functions/health/availability.ts';
import { formatExpectedLoss } from '../../../functions/paging/pages/lines.ts';
import type { Page } from '../../../functions/paging/pages/page.ts';
import { getAdviceAfterStop, moveAnywayLabel } from '../../../functions/paging/pages/run-advice.ts';
import { buildRunFailurePage } from '../../../functions/paging/pages/run-failed.ts';
import { buildRunOutcomePage } from '../../../functions/paging/pages/run-outcome.ts';
import { buildUnavailablePage } from '../../../functions/paging/pages/unavailable.ts';
import { assessmentOf, confirmation, nothingBeside } from '../../support/evidence.ts';
import { composed, printed, saying } from '../../support/printed.ts';
import { answered, primaryLost } from '../../support/readings.ts';
import { aRun } from '../../support/run.ts';
import { ago, configWithPath, east, groupView, instant, memberView, now, west } from '../../support/sessions.ts';
import { intent } from '../../support/standing.ts';

/** The wording does not matter. A situation has its own advice if the advice differs from every other row. */
const expectDistinct = (texts: readonly string[]): void => expect([...new Set(texts)]).toEqual(texts);
const clients = (state: Availability['state']): Availability => ({ state, detail: 'd' });
const modesOf = (requests: Page['requests'] = []) => requests.map(({ input }) => input.mode ?? 'failover');

type Failure = Partial<Parameters<typeof buildRunFailurePage>[0]>;
const help = (name: string, parts: Failure = {}): Page =>
  buildRunFailurePage({
    region: west,
    execution: 'arn',
    datastore: 'sessions',
    remedy: 'Do this.',
    state: {},
    intent: intent(2),
    error: { Error: name },
    now: new Date(now),
    manualPromotion: 'promote',
    lastResort: 'separate',
    ...parts,
  });
const planned = { run: aRun({ trigger: 'planned' }) };
const denied = { promotionError: { Error: 'AccessDenied' } };
const promotion = {
  outcome: 'requested',
  epoch: intent(2).epoch,
  from: east,
  calledAt: instant(now),
  evidenceReadAt: instant(now),
} as const;

const failures: [what: string, page: Page, modes: string[], commands: string[]][] = [
  ['a promotion timed out', help('PromotionTimedOut'), ['failover'], ['promote', 'separate']],
  ['IAM denied a failover', help('PromotionRefused', { state: denied }), ['failover'], ['promote']],
  ['IAM denied a switchover', help('PromotionRefused', { state: { ...planned, ...denied } }), ['switchover'], []],
  ['a switchover timed out', help('PromotionTimedOut', { state: planned }), ['switchover'], []],
  ['a switchover lost the keys', help('PrimaryCameBackEmpty', { state: planned }), ['failover'], []],
  [
    'the journal lost the call',
    help('PromotionNotCalled', { state: { promotion }, intent: undefined }),
    ['failover'],
    [],
  ],
  ['the outage was over', help('PromotionTimedOut', { recoveredAt: instant(now) }), [], []],
];
test.each(failures)('the page for a failed run offers only what helps if %s', (_, page, modes, commands) => {
  expect(modesOf(page.requests)).toEqual(modes);
  expect(page.commands?.slice(1).map(({ command }) => command)).toEqual(commands);
});

test('no second promotion is offered while ElastiCache works on the first', () => {
  const { requests, commands } = help('PromotionTimedOut', { state: { promotion } });
  expect(requests).toMatchObject([{ label: 'To publish the endpoint in us-west-2 once it is the primary' }]);
  expect(commands?.slice(1)).toMatchObject([{ command: 'separate' }]);
});

test.each([
  ['arriving', clients('unknown'), []],
  ['arriving', { ...clients('unserved'), refusal: 'READONLY' }, []],
  ['stopped', clients('unknown'), ['failover']],
] as const)(
  'while the datastore changes and data is %s, a standby that finds %j offers %j',
  (verdict, availability, modes) => {
    const { dataArriving } = assessmentOf().evidence;
    const assessed = assessmentOf({
      change: { status: 'modifying', since: now },
      dataArriving: { ...dataArriving, verdict },
    });
    const place = { datastore: 'sessions', region: west, outage: instant(now), availability };
    expect(modesOf(buildUnavailablePage({ extraObservations: nothingBeside, ...place, ...assessed }).requests)).toEqual(
      modes,
    );
  },
);

const heldAfter = (code: Evidence['confirmations'][number]['code']): Page =>
  buildUnavailablePage({
    extraObservations: nothingBeside,
    ...{ datastore: 'sessions', region: west, outage: instant(now), availability: clients('unknown') },
    ...assessmentOf({ confirmations: [{ ...confirmation('ownReach', 'unknown'), code }] }),
  });

test('an authentication failure points to the secret, not to a failover', () => {
  const { action, requests } = heldAfter('LoginRefused');
  expect([action, requests]).toEqual([saying('Check their secret'), undefined]);
});

test('a write that fails from within the primary Region rules out a network partition', () => {
  const warns = [heldAfter(undefined), heldAfter('FailsThere')].map(({ facts }) =>
    /only a network partition/.test(facts.join()),
  );
  expect(warns).toEqual([true, false]);
});

test('a write that fails from within the primary Region may be a slow command or a lockout', () => {
  const warns = [heldAfter(undefined), heldAfter('FailsThere')].map(({ facts }) =>
    /only be blocked or overloaded/.test(facts.join()),
  );
  expect(warns).toEqual([false, true]);
});

test.each([
  [undefined, true],
  ['CLUSTERDOWN', true],
  ['NOREPLICAS', false],
])('while data arrives and a write fails with %s, operators are warned of an empty shard: %s', (refusal, isWarned) => {
  const assessed = assessmentOf({
    badSince: undefined,
    dataArriving: { verdict: 'arriving', detail: 'd' },
    confirmations: [{ ...confirmation('ownReach', 'up'), code: 'WritesRefused', refusal }],
  });
  const place = { datastore: 'sessions', region: west, outage: instant(now), availability: clients('unserved') };
  expect(
    /Risk of waiting/.test(
      buildUnavailablePage({ extraObservations: nothingBeside, ...place, ...assessed })
        .facts.map(printed)
        .join(),
    ),
  ).toBe(isWarned);
});

test('each of these failures has its own advice', () => {
  expectDistinct(failures.map(([, page]) => printed(composed(page).action)));
});

test.each<[isOffered: boolean, name: string, cause: string | undefined]>([
  [true, 'SeparationRefused', undefined],
  [false, 'SeparationNotCalled', 'PlanChanged'],
  [false, 'SeparationNotCalled', 'ThrottlingException'],
])('a manual separation is offered: %s, after %s with the cause %s', (isOffered, name, cause) => {
  const { commands } = help(name, { state: { separationError: cause === undefined ? undefined : { Error: cause } } });
  expect(commands?.some(({ command }) => command === 'separate')).toBe(isOffered);
});

test('after a promotion that did not restore writes, a failed run distinguishes who may be able to write', () => {
  const lost = { assessment: assessmentOf() };
  const after: Failure[] = [{ state: lost }, {}, { intent: intent(2, { kind: 'adopt' }) }, { intent: 'unreadable' }];
  expectDistinct(
    [...after.map((parts) => help('PrimaryTakesNoWrites', parts)), help('PrimaryCameBackEmpty')].map(
      (page) => composed(page).line,
    ),
  );
});

test('a failed run mentions the error of each step of the publication', () => {
  const publication: RunState['publication'] = [{ failed: { Error: 'First' } }, { failed: { Error: 'Second' } }];
  const page = help('PublicationFailed', { state: { publication }, intent: intent(2, { verifiedAt: instant(now) }) });
  expect(page.facts.map(printed).join()).toMatch(/First.*Second/);
});

type Ended = Parameters<typeof getAdviceAfterStop>[0];
const heldBy = (guard: Guard, parts: Partial<Ended> = {}): Ended => ({
  datastore: 'sessions',
  outcome: 'held',
  degraded: [],
  reason: 'r',
  region: west,
  closedAt: instant(now),
  objections: [{ guard, reason: 'r' }],
  stoppedBy: undefined,
  ...parts,
});
const switchover = { mode: 'switchover', trigger: 'planned' } as const;
const manual = { mode: 'failover', trigger: 'manual' } as const;
const overrideWith = { datastore: 'sessions' };

const automatic = { mode: 'failover', trigger: 'automatic' } as const;
const requestsOf = (...asked: Parameters<typeof getAdviceAfterStop>) => getAdviceAfterStop(...asked).requests;
const stopped = (parts: Partial<Ended>) => heldBy('DataUnknown', { overrideWith, ...parts });

test.each<[step: string, Ended, Pick<Run, 'mode' | 'trigger'>, Availability['state'], modes: string[]]>([
  ['SwitchOverElsewhere', heldBy('AlreadyPrimary'), switchover, 'served', []],
  ['Publish', heldBy('AlreadyPrimary'), switchover, 'unknown', ['failover']],
  ['FailOver', heldBy('OutageInProgress'), switchover, 'unserved', ['failover']],
  ['RemoveCause', heldBy('OutageInProgress'), switchover, 'served', []],
  ['RemoveCause', heldBy('OutageInProgress'), switchover, 'unknown', []],
  ['SwitchOverLater', heldBy('ChangeInProgress'), switchover, 'served', []],
  ['TryAgain', heldBy('LagTooHigh', { stoppedBy: 'EvidenceTooOld' }), switchover, 'served', []],
  ['SwitchOverInstead', heldBy('DataStillArriving', { overrideWith }), manual, 'served', ['switchover', 'failover']],
  ['OverrideIfWrong', stopped({}), manual, 'served', ['failover']],
  ['Nothing', stopped({ heldBy: 'Unanswered' }), manual, 'served', []],
  ['Nothing', stopped({}), automatic, 'served', []],
  ['FailOver', stopped({ heldBy: 'ApprovalDeclined' }), manual, 'unserved', ['failover']],
  ['FailOverIfLost', stopped({ heldBy: 'PlanChanged' }), automatic, 'unknown', ['dry-run']],
  ['AwaitOtherRun', heldBy('DataUnknown', { heldBy: 'ClaimRefused' }), manual, 'unserved', []],
  ['SeeStatus', stopped({ heldBy: 'ClaimLost' }), manual, 'unserved', []],
])('a stopped run advises %s, and offers only what helps (row %#)', (...[code, outcome, run, state, modes]) => {
  const { step, requests } = getAdviceAfterStop(outcome, run, { availability: clients(state), ...assessmentOf() });
  expect([step.code, modesOf(requests)]).toEqual([code, modes]);
});

const members = groupView(east).members.map((it) => (it.region === west ? { ...it, status: 'disassociating' } : it));
const leaving = { groups: new Map([[west, answered({ status: 'modifying', members })]]) };
const alone = {
  member: answered({ ...memberView(west, 'SECONDARY'), role: undefined, globalReplicationGroupId: undefined }),
};
const byRun = { incident: { datastore: 'sessions', intent: intent(2, { separateCalledAt: instant(now) }) } };

test.each([
  ['is leaving', true, leaving],
  ['has left', true, alone],
  ['is separated by a run from', false, { ...alone, ...byRun }],
])('a cluster that %s its Global Datastore is left to an operator, without an override: %s', (_, isLeft, seen) => {
  const { evidence } = assessObservation(primaryLost(seen), undefined);
  const { step, requests } = getAdviceAfterStop(stopped({}), manual, { availability: clients('unserved'), evidence });
  expect([step.code === 'PublishByHand', requests.length === 0]).toEqual([isLeft, isLeft]);
});

test('the page for a switchover that only DNS blocks offers to move anyway', () => {
  const outcome = heldBy('TargetUnfit', { overrideWith: { mode: 'switchover', allowStaleDns: true } });
  const known = { availability: clients('served'), evidence: undefined };
  expect(requestsOf(outcome, { mode: 'switchover', trigger: 'planned' }, known)).toEqual([
    { label: moveAnywayLabel, region: west, input: outcome.overrideWith },
  ]);
});

test('after a failover, the page advises checking the old primary unless it was confirmed to be down', () => {
  const { evidence } = assessmentOf();
  const outcome = heldBy('DataUnknown', { outcome: 'lossy' });
  const todoWith = (seen: Evidence) =>
    composed(
      buildRunOutcomePage({
        outcome,
        state: { run: aRun(), assessment: assessmentOf(seen) },
        availability: clients('served'),
      }),
    ).action;
  expect(todoWith(evidence)).toEqual(saying(/^Restart your applications/));
  expect(printed(todoWith({ ...evidence, confirmations: [] }))).toContain('still write to the old primary');
});

test('a replaced primary offers its override only for the loss of its successor', () => {
  const roles: Evidence['roles'] = { primary: west, here: 'PRIMARY', disagree: [] };
  const evidence = { ...assessmentOf().evidence, roles, successor: { epoch: { counter: 3, region: east } } };
  expect(
    requestsOf(heldBy('RolesUnclear', { overrideWith }), manual, { availability: clients('unknown'), evidence }),
  ).toMatchObject([{ label: expect.stringContaining(`only if ${east}`) }]);
});

test('a primary that no client can write to gets specific advice for each cause, and no request to fail over to itself', () => {
  const roles: Evidence['roles'] = { primary: west, here: 'PRIMARY', disagree: [] };
  const unserved = (parts: Partial<Evidence>, { isAlone = false, availability = clients('unserved') } = {}): Page =>
    buildUnavailablePage({
      datastore: 'sessions',
      region: west,
      outage: instant(ago(120)),
      availability,
      extraObservations: { ...nothingBeside, isAlone },
      ...assessmentOf({ roles, ...parts }),
    });
  const change = { status: 'modifying', since: now };
  const pages = [
    unserved({}),
    unserved({}, { isAlone: true }),
    unserved({}, { availability: clients('unknown') }),
    unserved({ change }),
    unserved({ change: { ...change, status: 'primary-only' } }),
    unserved({ separated: east }, { availability: clients('unknown') }),
    unserved({ roles: { ...roles, disagree: ['a sees b'] } }),
  ];
  expectDistinct(pages.map(({ action }) => printed(action)));
  expect(pages.flatMap(({ requests = [] }) => requests)).toEqual([]);
});

test.each<[mode: Run['mode'], cooldowns: number]>([
  ['failover', 1],
  ['switchover', 0],
])('the page for a %s warns about the next apply and mentions %i cooldown', (mode, cooldowns) => {
  const outcome = heldBy('DataUnknown', { outcome: 'lossy', promotedAt: '2026-11-23T12:00:00.000Z' });
  const state = { run: aRun({ mode }), assessment: assessmentOf() };
  const { facts } = composed(
    buildRunOutcomePage({ outcome, state, availability: clients('served'), cooldownSeconds: 600 }),
  );
  expect(facts).toContainEqual(saying('review the plan before the next apply'));
  expect(facts.filter((fact) => printed(fact).includes('until 12:10:00 UTC'))).toHaveLength(cooldowns);
});

test('the page for a late decline opens no incident, and has no outdated evidence', () => {
  const closedAt = '2026-11-23T12:05:00.000Z';
  const outcome = heldBy('TooFewConfirmations', { heldBy: 'ApprovalDeclined', closedAt });
  const state = { run: aRun({ trigger: 'automatic' }), assessment: assessmentOf() };
  const page = buildRunOutcomePage({ outcome, state, availability: clients('unserved') });
  expect({ opensIncident: page.opensIncident, resolvesKeys: page.resolvesKeys }).toEqual({ opensIncident: false });
  expect(page.details).toEqual([]);
  expect(page.facts).toContainEqual(expect.stringContaining('you will be asked again after'));
});

const stillArriving = { guard: 'DataStillArriving', reason: 'the last data arrived 0 s ago' } as const;

test.each<[what: string, afterSeconds: number, Partial<Outcome>, Availability['state']]>([
  ['a late decline', 360, { heldBy: 'ApprovalDeclined' }, 'unserved'],
  ['no response', 900, { heldBy: 'Unanswered' }, 'unserved'],
  ['an override', 900, { heldBy: 'Unanswered', objections: [], waived: [stillArriving] }, 'unknown'],
  ['a lost claim', 5, { heldBy: 'ClaimLost' }, 'unknown'],
  ['the end of the outage', 5, { heldBy: 'ApprovalDeclined' }, 'served'],
])('after %s, the evidence is listed under the time of its check', (_, afterSeconds, parts, verdict) => {
  const closedAt = instant(ago(-afterSeconds));
  const outcome = heldBy('DataStillArriving', { objections: [stillArriving], closedAt, ...parts });
  const state = { run: aRun(), assessment: assessmentOf() };
  const { facts } = buildRunOutcomePage({ outcome, state, availability: clients(verdict) });
  const [present, past] = facts.map(printed).join('\n').split('at 12:00:00 UTC');
  expect(present).not.toMatch(/Expected loss|0 s ago/);
  expect(past).toMatch(/Expected loss.*0 s ago/s);
});

test('fresh evidence is not dated', () => {
  const outcome = heldBy('DataStillArriving', { closedAt: instant(now) });
  const state = { run: aRun(), assessment: assessmentOf() };
  const { facts } = buildRunOutcomePage({ outcome, state, availability: clients('unserved') });
  expect(facts.map(printed).join()).not.toContain('last check');
});

test('a primary is not described as accepting writes if its own Region cannot write to it', () => {
  const failsThere = { by: 'ownReach', verdict: 'unknown', outside: false, code: 'FailsThere', detail: 'd' } as const;
  const lossWith = (...confirmations: Evidence['confirmations']) =>
    formatExpectedLoss(assessmentOf({ confirmations }).evidence)
      .map((line) => printed(line))
      .join();
  expect([lossWith(), lossWith(failsThere)].map((line) => line.includes('may still be accepting writes'))).toEqual([
    true,
    false,
  ]);
});

test.each<[isWarned: boolean, what: string, reachesOthers: boolean, Evidence['confirmations']]>([
  [true, 'no path is configured', false, [{ ...confirmation('ownReach', 'up'), isDelegated: true }]],
  [false, 'there is a path', true, [confirmation('ownReach', 'up')]],
  [false, 'the old Region is lost', false, [{ ...confirmation('primaryApi', 'down'), isDelegated: true }]],
])(
  'the plan and the page for a switchover warn of stranded applications: %s, if %s',
  (isWarned, _, reachesOthers, confirmations) => {
    const state = { run: aRun({ mode: 'switchover' }), assessment: assessmentOf({ confirmations }) };
    const warned = (['planned', 'lossless'] as const).map((outcome) => {
      const page = buildRunOutcomePage({
        outcome: heldBy('DataUnknown', { outcome }),
        state,
        availability: clients('served'),
      });
      return composed(page, configWithPath(reachesOthers)).facts.some((fact) =>
        printed(fact).includes('reachesOthers'),
      );
    });
    expect(warned).toEqual([isWarned, isWarned]);
  },
);

test('the page for a failover says how to resume automation if the automation switch is off', () => {
  const outcome = heldBy('DataUnknown', { outcome: 'lossy', switchNote: 'by ada' });
  const state = { run: aRun(), assessment: assessmentOf({ automation: 'off' }) };
  expect(printed(composed(buildRunOutcomePage({ outcome, state, availability: clients('served') })).action)).toContain(
    'gdf resume sessions',
  );
});
