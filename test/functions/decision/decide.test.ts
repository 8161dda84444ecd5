import { expect, test } from '@jest/globals';
import type { Decision, Evidence } from '../../../functions/contract/evidence.ts';
import type { Guard } from '../../../functions/contract/request.ts';
import { guards } from '../../../functions/contract/request.ts';
import { chooseNextState, decide } from '../../../functions/decision/decide.ts';
import { dataLosingGuards } from '../../../functions/decision/guards.ts';
import { confirmation, justPromotable, policy } from '../../support/evidence.ts';
import { ago, east, now, outside, west } from '../../support/sessions.ts';

const judge = (facts: Partial<Evidence>): Decision => decide({ ...justPromotable, ...facts }, policy, now);
const guardsOf = (all: Decision['objections']): Guard[] => all.map(({ guard }) => guard);
const { roles } = justPromotable;
const down = (...by: Evidence['confirmations'][number]['by'][]) => by.map((each) => confirmation(each, 'down'));
const onlyHere = [...down('ownReach'), confirmation('clientView', 'down', false)];
const changing = (seconds: number) => ({ change: { status: 'modifying', since: ago(seconds) } });
/**
 * One minute after `persistence`, the run stops waiting for missing evidence. It waits two minutes for data to stop
 * arriving.
 */
const minuteOn = { badSince: ago(180) };
const arriving = { dataArriving: { verdict: 'arriving', detail: 'it moves' }, badSince: ago(240) } as const;
const unread = { dataArriving: { verdict: 'unknown', detail: 'not read' }, ...minuteOn } as const;
const unfit = { target: { faults: ['it is loading'], lossBoundMs: 1 }, ...minuteOn };

/** An operator requested a switchover. */
const planned = { trigger: 'planned' } as const;

/**
 * Each row has one fact beyond its limit, with the resulting action, the guard, and the text that the reason must
 * contain.
 */
const rules: readonly (readonly [action: Decision['action'], guard: Guard, told: string, facts: Partial<Evidence>])[] =
  [
    ['hold', 'AutomationOff', 'observe (by ada)', { automation: 'observe', switchNote: 'by ada' }],
    ['hold', 'AutomationOff', 'off', { automation: 'off' }],
    ['hold', 'AutomationOff', '(denied)', { automation: 'unreadable', switchNote: 'denied' }],
    ['hold', 'Separated', east, { separated: east }],
    ['hold', 'Separated', west, { separated: west }],
    ['hold', 'RolesUnclear', 'exactly one PRIMARY', { roles: { here: 'SECONDARY', disagree: [], expected: east } }],
    ['hold', 'RolesUnclear', 'its own role', { roles: { ...roles, here: 'unknown' } }],
    ['hold', 'RolesUnclear', 'a sees b', { roles: { ...roles, disagree: ['a sees b'] } }],
    ['hold', 'UnexpectedPrimary', outside, { roles: { ...roles, expected: outside } }],
    ['hold', 'JournalBehind', '9 us-west-2', { unjournaled: { counter: 9, region: west } }],
    ['hold', 'TargetUnfit', 'it is loading', unfit],
    ['hold', 'CoolingDown', '60 min ago', { lastPromotedAt: ago(3599.9) }],
    ['hold', 'CoolingDown', 'for another 10 min', { lastPromotedAt: ago(3000) }],
    ['hold', 'CoolingDown', 'was 0 s ago', { lastPromotedAt: ago(-5) }],
    ['hold', 'CoolingDown', 'names x', { lastPromotedAt: ago(10), acknowledgement: { problem: 'names x' } }],
    ['hold', 'DataStillArriving', 'it moves', arriving],
    ['wait', 'DataStillArriving', 'it moves', { ...arriving, badSince: ago(239.999) }],
    ['hold', 'DataUnknown', 'not read', unread],
    ['hold', 'TooFewConfirmations', '0 of 2', { confirmations: [], ...minuteOn }],
    ['hold', 'TooFewConfirmations', '1 of 2', { confirmations: down('primaryApi'), ...minuteOn }],
    ['hold', 'TooFewConfirmations', 'outside', { confirmations: onlyHere, ...minuteOn }],
    ['wait', 'ChangeInProgress', 'modifying', changing(179.999)],
    ['ask', 'ChangeInProgress', 'modifying', changing(180)],
    ['wait', 'NotPersistent', '119 s of the required 120 s', { badSince: ago(119.9) }],
    ['hold', 'NotPersistent', 'did not find the primary completely down', { badSince: undefined }],
    ['wait', 'NotPreferred', 'should take over first', { preferred: outside, badSince: ago(599.999) }],
    ['ask', 'NotPreferred', 'has not done so within 10 min', { preferred: outside, badSince: ago(600) }],
    ['ask', 'NotPreferred', 'it is dark', { preferred: outside, preferredUnable: 'it is dark' }],
    ['ask', 'NotPreferred', 'no Region', { preferred: undefined }],
    ['ask', 'LossAboveLimit', '61 s', { target: { faults: [], lossBoundMs: 60_100, recoveryPoint: ago(180) } }],
    ['ask', 'LossAboveLimit', 'unknown', { target: { faults: [] } }],
  ];

test.each(rules)(
  'an automatic run results in %s for %s, because "%s", whatever the override',
  (action, guard, told, facts) => {
    const decision = judge(facts);
    expect(decision).toMatchObject({
      action,
      objections: [{ guard, reason: expect.stringContaining(told) }],
      waived: [],
    });
    expect(decision.objections).toHaveLength(1);
    expect(decision.reason).toContain(told);
    expect(judge({ ...facts, override: [...guards] })).toEqual(decision);
  },
);

const automaticOnly: readonly Guard[] = ['AutomationOff', 'CoolingDown', 'NotPreferred'];
test.each(rules.filter(([, guard]) => !automaticOnly.includes(guard)))(
  'a manual run needs a waiver where an automatic run results in %s for %s (%s)',
  (action, guard, _, facts) => {
    const asked = { ...facts, trigger: 'manual' } as const;
    expect(judge(asked).action).toBe(action === 'wait' ? 'wait' : 'hold');
    expect(judge({ ...asked, override: guards.filter((name) => name !== guard) }).action).not.toBe('promote');
    const waived = judge({ ...asked, override: [guard] });
    expect(waived.reason).toContain(guard);
    expect([guardsOf(waived.waived), waived.objections]).toEqual([[guard], []]);
    expect(waived.action).toBe(dataLosingGuards.includes(guard) ? 'ask' : 'promote');
  },
);

test.each<[action: string, why: string, facts: Partial<Evidence>]>([
  ['promote', 'every fact is exactly at its limit', {}],
  ['promote', 'there was no promotion before', { lastPromotedAt: undefined }],
  [
    'promote',
    'an operator acknowledged the last promotion',
    { lastPromotedAt: ago(10), acknowledgement: { by: 'ada' } },
  ],
  ['promote', 'no primary is expected', { roles: { ...roles, expected: undefined } }],
  ['promote', 'an operator starts the run, although automation is off', { trigger: 'manual', automation: 'off' }],
  ['promote', 'an operator starts the run during the cooldown', { trigger: 'manual', lastPromotedAt: ago(10) }],
  ['promote', 'an operator starts the run in a Region that is not preferred', { trigger: 'manual', preferred: east }],
  [
    'promote',
    "the move is planned, and the primary's mark has replicated",
    { ...planned, move: { dark: [], lag: 300 } },
  ],
  [
    'hold',
    'the move is planned, and nothing shows that the primary is serving clients',
    { ...planned, move: { dark: [] } },
  ],
  ['hold', 'a hold wins over a wait', { automation: 'off', badSince: ago(1) }],
  ['wait', 'a wait wins over an approval request', { badSince: ago(119), change: changing(999).change }],
  ['ask', 'the policy requests approval', { automation: 'approve' }],
  ['ask', 'the policy requests approval, and data is unknown', { automation: 'approve', ...unread }],
  [
    'ask',
    'the policy requests approval, and too few sources confirm the outage',
    { automation: 'approve', confirmations: [], ...minuteOn },
  ],
  ['hold', 'the policy requests approval, and data arrives', { automation: 'approve', ...arriving }],
  ['hold', 'the policy requests approval, within the cooldown', { automation: 'approve', lastPromotedAt: ago(10) }],
])('the decision is %s: %s', (action, _, facts) => {
  expect(judge(facts).action).toBe(action);
});

test.each<[what: string, facts: Partial<Evidence>]>([
  ['a cache that loads', unfit],
  ['data that cannot be evaluated', unread],
  ['confirmations that are missing', { confirmations: [], ...minuteOn }],
])(
  'for one minute after the persistence period, an automatic run waits for %s, but a manual run is held',
  (_, facts) => {
    const young = { ...facts, badSince: ago(179.999) };
    expect([judge(young).action, judge({ ...young, trigger: 'manual' }).action]).toEqual(['wait', 'hold']);
  },
);

test('a decision lists every objection, in the order of the guards', () => {
  const { objections } = judge({
    automation: 'off',
    separated: west,
    roles: { ...roles, here: 'unknown', expected: outside },
    unjournaled: { counter: 9, region: west },
    target: { faults: ['it is empty'] },
    lastPromotedAt: now,
    ...arriving,
    confirmations: [],
    ...changing(1),
    badSince: undefined,
    preferred: undefined,
  });
  expect(guardsOf(objections)).toEqual(guards.filter((guard) => guard !== 'DataUnknown'));
});

type Roles = Partial<Evidence['roles']>;
test.each<[action: string, against: Guard[], why: string, roles: Roles, facts?: Partial<Evidence>]>([
  ['adopt', [], 'all agree', {}],
  ['adopt', [], 'only the published record points to another', { expected: east }],
  ['adopt', [], 'it is the separated Region, rebuilt', {}, { separated: west }],
  ['hold', ['Separated'], 'another Region is separated', {}, { separated: east }],
  ['hold', ['RolesUnclear'], 'another Region disagrees', { disagree: ['x'] }],
  ['hold', ['RolesUnclear'], 'there are two primaries', { primary: undefined }],
  ['hold', ['UnexpectedPrimary'], 'the request specifies another primary', { requested: east }],
  ['hold', ['JournalBehind'], 'its journal was lost', {}, { unjournaled: { counter: 7, region: west } }],
  ['hold', ['TargetUnfit'], 'its cache is down', {}, { target: { faults: ['it is down'], faultCodes: ['CacheDown'] } }],
  ['wait', ['ChangeInProgress'], 'another Region may be taking over', {}, changing(179.999)],
  ['hold', ['ChangeInProgress'], 'a change does not end', {}, changing(180)],
  ['hold', ['Separated', 'RolesUnclear'], 'there are two objections', { disagree: ['x'] }, { separated: east }],
])(
  'in a Region that is PRIMARY already, a manual run results in %s, with the objections %j: %s',
  (action, against, _, parts, facts = {}) => {
    const primary = { ...facts, roles: { primary: west, here: 'PRIMARY' as const, disagree: [], ...parts } };
    const decision = judge({ ...primary, trigger: 'manual' });
    expect([decision.action, guardsOf(decision.objections)]).toEqual([action, against]);
    expect(judge({ ...primary, trigger: 'manual', override: against })).toMatchObject({
      action: 'adopt',
      objections: [],
    });
    // An automatic run is held in this case, because `Reconcile` publishes the primary.
    expect(judge({ ...primary, override: against })).toMatchObject({ action: 'hold', waived: [] });
  },
);

const stays = { obstacle: 'r', isAllowed: false };
const healthy = { ...planned, badSince: undefined, dataArriving: { verdict: 'arriving', detail: 'd' } } as const;
test.each<[against: Guard[], what: string, facts: Partial<Evidence>]>([
  [[], 'the primary is healthy', {}],
  [[], 'the trial write arrived after a failed check', { badSince: ago(5), move: { dark: [], lag: 20 } }],
  [['OutageInProgress'], 'no data arrives', { dataArriving: justPromotable.dataArriving }],
  [['OutageInProgress'], 'the primary is unreachable', { move: { dark: [outside, east], lag: 20 } }],
  [['OutageInProgress'], 'another member is unreachable', { move: { dark: [outside], lag: 20 } }],
  [['LagTooHigh'], 'the trial write is late', { move: { dark: [], lag: 'late' } }],
  [['CacheFull'], 'the cache is full', { move: { dark: [], obstacle: { guard: 'CacheFull', reason: 'r' } } }],
  [['TargetUnfit'], 'DNS could not follow', { move: { dark: [], dns: stays } }],
  [[], 'DNS may stay', { move: { dark: [], dns: { ...stays, isAllowed: true } } }],
  [['LagTooHigh', 'TargetUnfit'], 'DNS is not the only cause', { move: { dark: [], lag: 'late', dns: stays } }],
  [
    ['LagTooHigh'],
    'the request allows only stale DNS',
    { move: { dark: [], lag: 'late', dns: { ...stays, isAllowed: true } } },
  ],
  [['AlreadyPrimary'], 'this Region is the primary', { automation: 'off', roles: { ...roles, here: 'PRIMARY' } }],
])('a switchover is held by %j if %s', (against, _, facts) => {
  const decision = judge({ ...healthy, ...facts });
  expect(guardsOf(decision.objections)).toEqual(against);
  expect(chooseNextState(decision, { mode: 'switchover', claim: 'held' })).toBe(
    against.length > 0 ? 'close' : 'switch',
  );
});

test.each([
  ['hold', 'never', 3600],
  ['hold', 'approve', 299],
  ['ask', 'approve', 300],
] as const)(
  "during this Region's own promotion a run decides to %s, with separation %s and %i s after the call",
  (action, separation, seconds) => {
    const change = { status: 'modifying', since: ago(policy.grace), calledAt: ago(seconds) };
    const decision = decide({ ...justPromotable, change }, { ...policy, separation, promotion: 300 }, now);
    expect(decision).toMatchObject({ action, code: 'ChangeInProgress' });
  },
);
