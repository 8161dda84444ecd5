import { expect, test } from '@jest/globals';
import type { ApprovalRequest } from '../../../functions/contract/approval.ts';
import { getApprovalRequestId, parseConsoleResponse } from '../../../functions/contract/approval-response.ts';
import type { Incident } from '../../../functions/contract/journal.ts';
import { parseRequest } from '../../../functions/contract/problems.ts';
import { FailoverRequest } from '../../../functions/contract/request.ts';
import { buildApprovalRequest, proposePromotion } from '../../../functions/decision/approval.ts';
import {
  checkSecondApprover,
  requireOpenRequest,
  toTaskResponse,
} from '../../../functions/decision/approval-response.ts';
import { assessmentOf } from '../../support/evidence.ts';
import { instant, now, west } from '../../support/sessions.ts';

const datastore = 'sessions';
const requestedTerms = proposePromotion(datastore, assessmentOf());
const request = buildApprovalRequest(requestedTerms, { owner: 'me', now: new Date(now), seconds: 900 });
const claim = { owner: 'me', since: instant(now), yielding: true };
const named = (changed: Partial<ApprovalRequest>, rest: Partial<Incident> = {}): ApprovalRequest =>
  requireOpenRequest(
    { datastore, claim, approval: { ...request, ...changed }, ...rest },
    { id: getApprovalRequestId(request), region: west, now },
  );
const waitingRun = { claim: { ...claim, owner: 'another' } };

test('an id identifies its promotion request, even while another run is waiting', () => {
  expect([named({}), named({}, waitingRun)]).toEqual([request, request]);
});

test.each<[string, Partial<ApprovalRequest>, Partial<Incident>, string]>([
  ['the same run has requested approval again', { askedAt: instant(now + 1) }, {}, 'not the id of the open request'],
  ['another run is requesting approval', { owner: 'another' }, waitingRun, 'not the id of the open request'],
  [
    'no run is requesting approval',
    {},
    { approval: undefined },
    'No run in us-west-2 is currently requesting approval',
  ],
  ['it was approved', { usedAt: instant(now) }, {}, 'already been approved'],
  ['it was declined', { declinedAt: instant(now) }, {}, 'already declined'],
  ['it has expired', { expiresAt: instant(now) }, {}, 'expired at'],
  ['a run is in progress', {}, { claim: { ...claim, yielding: false } }, 'can no longer be answered'],
  [
    'a separation has lost its lock',
    { asked: { ...requestedTerms, action: 'separate' } },
    waitingRun,
    'can no longer be answered',
  ],
])('an answer is rejected if %s', (_, changed, rest, words) => {
  expect(() => named(changed, rest)).toThrow(words);
});

test('the operator who started a run can decline it, but only someone else can approve it', () => {
  const question = { run: { trigger: 'manual', requestedBy: 'ada' }, requestedTerms } as const;
  const answers = [{ by: 'ADA' }, { by: 'ada', decline: true }, { by: 'bob' }];
  expect(answers.map((answer) => checkSecondApprover(question, answer) === undefined)).toEqual([false, true, true]);
});

test('a placeholder is recorded neither as a reason nor as a name', () => {
  const [by, reason] = ['ada', 'YOUR REASON'];
  expect(toTaskResponse(requestedTerms, { by, reason })).toEqual({
    output: JSON.stringify({ approvedBy: by, ...requestedTerms }),
  });
  expect(toTaskResponse(requestedTerms, { by, reason, decline: true })).toMatchObject({ cause: 'ada' });
  expect(toTaskResponse(requestedTerms, { by, reason: 'it is back', decline: true })).toMatchObject({
    cause: 'ada: it is back',
  });
  expect(parseRequest(FailoverRequest, { datastore, reason, requestedBy: 'Your name ' })).toEqual(
    FailoverRequest.parse({ datastore }),
  );
});

const line = { datastore, request: '0a1b2c3d', by: 'Ada' };

test('capitals and spaces that a phone inserts do not change an answer', () => {
  const typed = { Datastore: 'Sessions ', 'request ': ' 0A1B2C3D', By: 'Ada ', Decline: 'Yes ' };
  expect(parseConsoleResponse(typed)).toEqual({ ...line, decline: true });
});

test.each<[unknown, string]>([
  [{ Comment: 'Insert your JSON here' }, 'Paste the line'],
  [null, 'Paste the line'],
  [{ ...line, by: undefined }, 'by: expected your name'],
  [{ ...line, approve: false }, '"approve"'],
  [{ ...line, decline: 'it is back' }, 'decline: expected true or false'],
  [{ ...line, decline: '' }, 'decline: expected true or false'],
  [{ ...line, Decline: true, decline: false }, 'decline: specified more than once'],
])('%j is not a valid answer', (input, words) => {
  expect(() => parseConsoleResponse(input)).toThrow(words);
});
