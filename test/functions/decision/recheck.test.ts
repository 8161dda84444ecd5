import { expect, test } from '@jest/globals';
import { type ErrorCode, parseCause } from '../../../functions/contract/error-code.ts';
import type { Guard } from '../../../functions/contract/request.ts';
import { buildPlanChangedError } from '../../../functions/decision/recheck.ts';

test.each<[action: 'hold' | 'wait', guard: Guard, code: ErrorCode | undefined]>([
  ['hold', 'DataStillArriving', 'NoLongerNeeded'],
  ['wait', 'DataStillArriving', undefined],
  ['wait', 'ChangeInProgress', 'ChangeInProgress'],
  ['hold', 'AutomationOff', undefined],
])(
  'if the last check says %s for %s, the next state gets the code %s, and a message without it',
  (action, guard, code) => {
    const { name, message } = buildPlanChangedError(action, { code: guard, reason: 'r' });
    const caught = parseCause({ Error: name, Cause: JSON.stringify({ errorMessage: message }) });
    expect(caught).toEqual({ code, message: expect.stringMatching(/^the final check [^:]*\. R\.$/) });
  },
);

test('an operator who declines cannot supply a code', () => {
  const Cause = '[NoLongerNeeded] I think';
  expect(parseCause({ Error: 'ApprovalDeclined', Cause })).toEqual({ message: Cause });
});
