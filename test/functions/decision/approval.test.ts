import { expect, test } from '@jest/globals';
import type { Approval, ApprovalRequest, ApprovalTerms } from '../../../functions/contract/approval.ts';
import type { Decision, Evidence } from '../../../functions/contract/evidence.ts';
import type { Run } from '../../../functions/contract/execution.ts';
import type { Guard } from '../../../functions/contract/request.ts';
import {
  applyRecentDecline,
  buildApprovalRequest,
  isSeparationRequested,
  parseApproval,
  proposePromotion,
  proposeSeparation,
  validateApproval,
  withLossMargin,
} from '../../../functions/decision/approval.ts';
import { checkTwoPersonRule, parsePrincipal } from '../../../functions/state/principal.ts';
import { justPromotable } from '../../support/evidence.ts';
import { aRun, arnOf } from '../../support/run.ts';
import { ago, east, instant, now, west } from '../../support/sessions.ts';

const asked: ApprovalTerms = {
  action: 'promote',
  datastore: 'sessions',
  target: west,
  epoch: 5,
  waives: ['NotPreferred', 'LossAboveLimit'],
  lossBoundMs: 61_000,
};
const request = (parts: Partial<ApprovalRequest> = {}): ApprovalRequest => ({
  ...buildApprovalRequest(asked, { owner: aRun().execution.id, now: new Date(ago(900)), seconds: 900 }),
  ...parts,
});
const byHand = (requestedBy?: string): Run => aRun({ trigger: 'manual', requestedBy });

test('the approval request includes the next epoch, the objections, and each waiver that may lose data', () => {
  const against = (...guards: Guard[]) => guards.map((guard) => ({ guard, reason: 'r' }));
  const objections = against('LossAboveLimit', 'NotPreferred');
  const decision = { action: 'ask', reason: 'r', objections, waived: against('TargetUnfit', 'DataUnknown') } as const;
  const proposed = (parts: Partial<Evidence>) =>
    proposePromotion('sessions', { decision: { ...decision }, evidence: { ...justPromotable, ...parts } });
  const waives = ['DataUnknown', 'NotPreferred', 'LossAboveLimit'];

  expect(proposed({ proposedEpoch: { counter: 9, region: west } })).toEqual({
    ...asked,
    epoch: 9,
    waives,
    lossBoundMs: 60_000,
  });
  expect(proposed({ target: { faults: [] } })).toEqual({ ...asked, waives, lossBoundMs: 'unknown' });
});

test.each([
  [60_000, justPromotable.target],
  ['unknown', { faults: [] }],
] as const)(
  "the approval request for a separation includes the promotion's epoch and a loss of %s",
  (lossBoundMs, target) => {
    const evidence = { ...justPromotable, target: { ...target, faults: [] } };
    expect(proposeSeparation('sessions', { epoch: { counter: 5, region: west }, evidence })).toEqual({
      ...asked,
      action: 'separate',
      waives: [],
      lossBoundMs,
    });
  },
);

const target = { faults: [], lossBoundMs: 60_000 };
test.each<[lossBoundMs: number | 'unknown', why: string, parts: Partial<Evidence>]>([
  [61_000, 'the loss to expect, and the second that the policy accepts', {}],
  [
    91_000,
    'the first check that found the primary gone came later',
    { target: { ...target, recoveryPoint: ago(210) } },
  ],
  ['unknown', 'no check found the primary gone: it accepts writes until it is demoted', { badSince: undefined }],
])('the approval request allows a loss of %s ms: %s', (lossBoundMs, _, parts) => {
  const evidence = { ...justPromotable, ...parts };
  const proposed = proposeSeparation('sessions', { epoch: { counter: 5, region: west }, evidence });
  expect(withLossMargin(proposed, { lossLimit: 1 })).toEqual({ ...proposed, lossBoundMs });
});

interface Facts {
  readonly run?: Run;
  readonly noted?: Partial<ApprovalRequest> | 'nothing';
  readonly pendingChange?: Partial<ApprovalTerms>;
  readonly at?: number;
}
const unknown = { lossBoundMs: 'unknown' } as const;

test.each<[result: string, what: string, answer: Partial<Approval>, facts?: Facts]>([
  ['covered', 'the JSON from the page with a name, at the last millisecond', {}],
  ['covered', 'its guards in another order, and a reason', { waives: ['LossAboveLimit', 'NotPreferred'], reason: 'r' }],
  ['covered', 'less loss than was requested', {}, { pendingChange: { lossBoundMs: 1 } }],
  ['covered', 'any loss, where an operator approved that', unknown, { noted: { asked: { ...asked, ...unknown } } }],
  ['covered', 'a manual run, approved by someone else', {}, { run: byHand('ada') }],
  ['InvalidRequest', 'another epoch', { epoch: 4 }],
  ['InvalidRequest', 'another Region', { target: east }],
  ['InvalidRequest', 'another datastore', { datastore: 'carts' }],
  ['InvalidRequest', 'another action', { action: 'separate' }],
  ['InvalidRequest', 'another loss', { lossBoundMs: 999_999 }],
  ['InvalidRequest', 'fewer guards', { waives: [] }],
  ['InvalidRequest', 'more guards', { waives: [...asked.waives, 'TooFewConfirmations'] }],
  ['covered', 'no approver name, for an automatic run: clients are waiting', { approvedBy: 'YOUR NAME' }],
  ['InvalidRequest', 'no approver name, for a manual run', { approvedBy: 'YOUR NAME' }, { run: byHand('ada') }],
  ['InvalidRequest', 'no approver name, for a separation', { approvedBy: 'YOUR NAME', action: 'separate' }],
  ['InvalidRequest', 'the person who started the run', { approvedBy: ' ADA' }, { run: byHand('ada') }],
  ['InvalidRequest', 'an anonymous manual run', {}, { run: byHand() }],
  ['PlanChanged', 'no request is recorded', {}, { noted: 'nothing' }],
  ['PlanChanged', 'another run requested approval', {}, { noted: { owner: arnOf('other') } }],
  ['PlanChanged', 'it was declined', {}, { noted: { declinedAt: instant(now) } }],
  ['PlanChanged', 'it was used before', {}, { noted: { usedAt: instant(now) } }],
  ['PlanChanged', 'it expired', {}, { at: now + 1 }],
  ['PlanChanged', 'the next epoch is different', {}, { pendingChange: { epoch: 6 } }],
  ['PlanChanged', 'something else is about to be done', {}, { pendingChange: { action: 'separate' } }],
  ['PlanChanged', 'another Region is to be promoted', {}, { pendingChange: { target: east } }],
  ['PlanChanged', 'another datastore is meant', {}, { pendingChange: { datastore: 'carts' } }],
  ['PlanChanged', 'the loss grew beyond the requested limit', {}, { pendingChange: { lossBoundMs: 61_001 } }],
  ['PlanChanged', 'the loss has become unknown', {}, { pendingChange: unknown }],
])(
  "the operator's answer is %s: %s",
  (result, _, answer, { run = aRun(), noted = {}, pendingChange = {}, at = now } = {}) => {
    const open = noted === 'nothing' ? undefined : request(noted);
    const cover = () =>
      validateApproval(
        { ...asked, approvedBy: 'grace', ...answer },
        { run, request: open, pendingChange: { ...asked, ...pendingChange }, now: new Date(at) },
      );
    if (result === 'covered') expect(cover()).toEqual(open);
    else expect(cover).toThrow(expect.objectContaining({ name: result }));
  },
);

interface Declined {
  readonly action?: Decision['action'];
  readonly at?: number;
  readonly trigger?: Run['trigger'];
  readonly asks?: Partial<ApprovalTerms>;
  readonly noted?: Partial<ApprovalRequest>;
}
test.each<[action: string, why: string, facts: Declined]>([
  ['hold', 'an operator declined the same a moment ago', {}],
  ['hold', 'the decline is as old as the approval period', { at: now + 899_999 }],
  ['ask', 'the decline is old enough to request approval again', { at: now + 900_000 }],
  ['ask', 'there are now fewer objections', { asks: { waives: ['LossAboveLimit'] } }],
  ['ask', 'there are now more objections', { asks: { waives: [...asked.waives, 'DataUnknown'] } }],
  ['ask', 'they declined another action', { asks: { action: 'separate' } }],
  ['ask', 'nobody declined', { noted: { declinedAt: undefined } }],
  ['ask', 'an operator starts a run', { trigger: 'manual' }],
  ['promote', 'there is no approval request', { action: 'promote' }],
  ['wait', 'there is no approval request yet', { action: 'wait' }],
])(
  'after an operator declined, the decision is %s: %s',
  (expected, _, { action = 'ask', at = now, trigger = 'automatic', ...facts }) => {
    const declined = request({ declinedAt: instant(now), ...facts.noted });
    const before = { request: declined, terms: { ...asked, ...facts.asks }, trigger, seconds: 900, now: new Date(at) };
    expect(applyRecentDecline({ action, reason: 'r', objections: [], waived: [] }, before).action).toBe(expected);
  },
);

test('only the JSON from the page is accepted as an answer', () => {
  const answer = { ...asked, approvedBy: 'ada' };
  expect(parseApproval(answer)).toEqual(answer);
  for (const wrong of [undefined, 'yes', { ...answer, approvedBy: '' }, { ...answer, and: 'more' }])
    expect(() => parseApproval(wrong)).toThrow(expect.objectContaining({ name: 'InvalidRequest' }));
});

test.each([
  ['  ada ', 'ADA'],
  ['Ada  Lovelace', 'ada\u00a0lovelace'],
  ['\uff41\uff44\uff41', 'ada'],
  ['stra\u00dfe', 'STRASSE'],
  ['jos\u00e9', 'jose\u0301'],
])('the names %j and %j count as one person', (first, second) => {
  expect(parsePrincipal(first)).toEqual(parsePrincipal(second));
  expect(checkTwoPersonRule(first, second)).toEqual(expect.any(String));
  expect(checkTwoPersonRule(first, 'grace')).toBeUndefined();
});

test.each([undefined, '   ', 'ada\n', 'ada\u200b', '\u202eada', '\u3164', 'alarm', ' Reconcile', 'YOUR NAME'])(
  '%j does not count as the name of a person',
  (name) => {
    expect(parsePrincipal(name)).toHaveProperty('problem');
    expect(checkTwoPersonRule(name, 'grace')).toMatch(/^requestedBy: /);
    expect(checkTwoPersonRule('grace', name)).toMatch(/^approvedBy: /);
  },
);

test.each<[isOpen: boolean, parts: Partial<ApprovalRequest>]>([
  [true, {}],
  [false, { asked }],
  [false, { usedAt: instant(ago(5)) }],
  [false, { declinedAt: instant(ago(5)) }],
  [false, { expiresAt: instant(ago(1)) }],
])('a request to separate is open: %s, with %j', (isOpen, parts) => {
  const separation = request({ asked: { ...asked, action: 'separate' }, ...parts });
  expect(isSeparationRequested(separation, new Date(ago(1)))).toBe(isOpen);
});

test.each([
  ['hold', 901],
  ['ask', 899],
])('after a request from 900 s ago was declined, a run will %s in an outage of %i s', (action, seconds) => {
  const before = {
    request: request({ declinedAt: instant(ago(899)) }),
    terms: asked,
    seconds: 900,
    now: new Date(now),
  };
  const decision: Decision = { action: 'ask', reason: 'r', objections: [], waived: [] };
  expect(applyRecentDecline(decision, { ...before, trigger: 'automatic', failingSince: ago(seconds) }).action).toBe(
    action,
  );
});
