import { expect, test } from '@jest/globals';
import { getLastPagedAt } from '../../../functions/problems/active-alerts.ts';
import type { FailureStreak } from '../../../functions/reconcile/pass.ts';
import { addFailedPass, withFailure } from '../../../functions/reconcile/pass-state.ts';
import { instant, now } from '../../support/sessions.ts';
import { memory } from '../../support/standing.ts';

test.each([
  [[0, 60], undefined],
  [[0, 120], 120],
  [[0, 55, 110], 110],
])('passes that failed at %j s count as paged once the alarm has fired: at %s s', (seconds, pagedAfter) => {
  const failing = seconds.reduce<FailureStreak | undefined>(
    (before, second) => addFailedPass(before, { error: new RangeError('why'), now: now + second * 1000 }),
    undefined,
  );
  expect(getLastPagedAt(withFailure(memory(1), failing), 'RangeError')).toBe(
    pagedAfter && instant(now + pagedAfter * 1000),
  );
});
