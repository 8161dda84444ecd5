import { expect, test } from '@jest/globals';
import type { Evidence } from '../../../functions/contract/evidence.ts';
import type { Run } from '../../../functions/contract/execution.ts';
import type { Guard } from '../../../functions/contract/request.ts';
import type { RunState } from '../../../functions/contract/run-state.ts';
import type { Availability } from '../../../functions/health/availability.ts';
import type { Page } from '../../../functions/paging/pages/page.ts';
import { requestsOf, todoOf, toMoveAnyway } from '../../../functions/paging/pages/run-advice.ts';
import { helpPage } from '../../../functions/paging/pages/run-failed.ts';
import { unservedPage } from '../../../functions/paging/pages/unavailable.ts';
import { assessmentOf } from '../../support/evidence.ts';
import { aRun } from '../../support/run.ts';
import { ago, east, instant, now, west } from '../../support/sessions.ts';
import { intent } from '../../support/standing.ts';

/** The wording is free. A situation has advice of its own if it differs from that of every other row. */
const expectDistinct = (texts: readonly string[]): void => expect([...new Set(texts)]).toEqual(texts);
const clients = (state: Availability['state']): Availability => ({ state, detail: 'd' });
const modesOf = (requests: Page['requests'] = []) => requests.map(({ input }) => input.mode ?? 'failover');

type Failure = Partial<Parameters<typeof helpPage>[0]>;
const help = (name: string, parts: Failure = {}): Page =>
  helpPage({
    region: west,
    execution: 'arn',
    datastore: 'sessions',
    remedy: 'Do this.',
    state: {},
    intent: intent(2),
    error: { Error: name },
    now: new Date(now),
    byHand: 'promote',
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
  ['the outage was over', help('PromotionTimedOut', { servedSince: instant(now) }), [], []],
];
test.each(failures)('the page of a failed run offers only what helps if %s', (_, page, modes, commands) => {
  expect(modesOf(page.requests)).toEqual(modes);
  expect(page.commands?.slice(1).map(({ command }) => command)).toEqual(commands);
});

test('each of these failures has its own advice', () => {
  expectDistinct(failures.map(([, page]) => page.todo));
});

test.each<[isOffered: boolean, name: string, cause: string | undefined]>([
  [true, 'SeparationRefused', undefined],
  [false, 'SeparationNotCalled', 'PlanChanged'],
  [false, 'SeparationNotCalled', 'ThrottlingException'],
])('separation by hand is offered: %s, after %s with the cause %s', (isOffered, name, cause) => {
  const { commands } = help(name, { state: { separationError: cause === undefined ? undefined : { Error: cause } } });
  expect(commands?.some(({ command }) => command === 'separate')).toBe(isOffered);
});

test('a failed run tells apart who may write after a promotion that led to no writes', () => {
  const lost = { assessment: assessmentOf() };
  const after: Failure[] = [{ state: lost }, {}, { intent: intent(2, { kind: 'adopt' }) }, { intent: 'unreadable' }];
  expectDistinct(
    [...after.map((parts) => help('PrimaryTakesNoWrites', parts)), help('PrimaryCameBackEmpty')].map(
      (page) => page.clients,
    ),
  );
});

test('a failed run names the error of each step of the publication', () => {
  const publication: RunState['publication'] = [{ failed: { Error: 'First' } }, { failed: { Error: 'Second' } }];
  const page = help('PublicationFailed', { state: { publication }, intent: intent(2, { verifiedAt: instant(now) }) });
  expect(page.facts.join()).toMatch(/First.*Second/);
});

type Ended = Parameters<typeof requestsOf>[0];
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

const holds: [what: string, Ended, Pick<Run, 'mode' | 'trigger'>, Availability['state'], modes: string[]][] = [
  ['this Region is the primary', heldBy('AlreadyPrimary'), switchover, 'served', []],
  ['this primary may be unpublished', heldBy('AlreadyPrimary'), switchover, 'unknown', ['failover']],
  ['a switchover meets an outage', heldBy('OutageInProgress'), switchover, 'unserved', ['failover']],
  ['a switchover meets a change', heldBy('ChangeInProgress'), switchover, 'served', []],
  ['a switchover meets a lag', heldBy('LagTooHigh'), switchover, 'served', []],
  ['data arrives', heldBy('DataStillArriving', { overrideWith }), manual, 'served', ['switchover', 'failover']],
  [
    'nobody approved a needless run',
    heldBy('DataUnknown', { heldBy: 'Unanswered', overrideWith }),
    manual,
    'served',
    [],
  ],
  [
    'people declined',
    heldBy('DataUnknown', { heldBy: 'ApprovalDeclined', overrideWith }),
    manual,
    'unserved',
    ['failover'],
  ],
  ['another run holds the claim', heldBy('DataUnknown', { heldBy: 'ClaimRefused' }), manual, 'unserved', []],
  ['another run took the claim', heldBy('DataUnknown', { heldBy: 'ClaimLost' }), manual, 'unserved', []],
];
test.each(holds)('the page of a hold offers only what helps if %s', (...[, outcome, run, state, modes]) => {
  expect(modesOf(requestsOf(outcome, run, { availability: clients(state), evidence: undefined }))).toEqual(modes);
});

test('the page of a switchover that only DNS holds offers to move anyway', () => {
  const outcome = heldBy('TargetUnfit', { overrideWith: { mode: 'switchover', allowStaleDns: true } });
  const known = { availability: clients('served'), evidence: undefined };
  expect(requestsOf(outcome, { mode: 'switchover', trigger: 'planned' }, known)).toEqual([
    { why: toMoveAnyway, region: west, input: outcome.overrideWith },
  ]);
});

test('after a failover, people check the old primary unless it was seen to be gone', () => {
  const { evidence } = assessmentOf();
  const todoWith = (seen: Evidence) =>
    todoOf(heldBy('DataUnknown', { outcome: 'lossy' }), manual, { availability: clients('served'), evidence: seen });
  expect(todoWith(evidence)).toBe('Nothing to do now.');
  expect(todoWith({ ...evidence, confirmations: [] })).toContain('keep writers away');
});

test('a replaced primary offers its override only for the loss of its successor', () => {
  const roles: Evidence['roles'] = { primary: west, here: 'PRIMARY', disagree: [] };
  const evidence = { ...assessmentOf().evidence, roles, successor: { epoch: { counter: 3, region: east } } };
  expect(
    requestsOf(heldBy('RolesUnclear', { overrideWith }), manual, { availability: clients('unknown'), evidence }),
  ).toMatchObject([{ why: expect.stringContaining(`only if ${east}`) }]);
});

test('each of these holds has its own advice', () => {
  expectDistinct(
    holds.map(([, outcome, run, state]) => todoOf(outcome, run, { availability: clients(state), evidence: undefined })),
  );
});

test('a primary that serves nobody gets its own advice for each cause, and no request to fail over to itself', () => {
  const roles: Evidence['roles'] = { primary: west, here: 'PRIMARY', disagree: [] };
  const unserved = (parts: Partial<Evidence>, { isAlone = false, availability = clients('unserved') } = {}): Page =>
    unservedPage({
      datastore: 'sessions',
      region: west,
      outage: instant(ago(120)),
      availability,
      isAlone,
      ...assessmentOf({ roles, ...parts }),
    });
  const change = { status: 'modifying', since: now };
  const pages = [
    unserved({}),
    unserved({}, { isAlone: true }),
    unserved({}, { availability: clients('unknown') }),
    unserved({ change }),
    unserved({ change }, { isAlone: true }),
    unserved({ change: { ...change, status: 'primary-only' } }),
    unserved({ separated: west }),
    unserved({ roles: { ...roles, disagree: ['a sees b'] } }),
  ];
  expectDistinct(pages.map(({ todo }) => todo));
  expect(pages.flatMap(({ requests = [] }) => requests)).toEqual([]);
});
