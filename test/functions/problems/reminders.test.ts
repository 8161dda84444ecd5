import { expect, test } from '@jest/globals';
import type { Availability } from '../../../functions/contract/availability.ts';
import type { ActiveAlert } from '../../../functions/contract/journal.ts';
import { markPaged, reviewAlerts } from '../../../functions/problems/active-alerts.ts';
import { getAlertName, type Problem } from '../../../functions/problems/problem.ts';
import { hourMs, minuteMs } from '../../../functions/shared/time.ts';
import { aProblem } from '../../support/problem.ts';
import { east, instant, now } from '../../support/sessions.ts';

const served: Availability = { state: 'served', detail: 'd' };

/** Returns the hours between the pages of a problem that every pass finds. */
const listWaits = (problem: Problem, days: number, availability?: Availability): readonly number[] => {
  const pagedAt: number[] = [];
  let alerts: readonly ActiveAlert[] = [];
  for (let ms = 0; ms <= days * 24 * hourMs; ms += 7.5 * minuteMs) {
    const at = new Date(now + ms);
    const { activeAlerts, due } = reviewAlerts(alerts, {
      problems: [{ ...problem, afterMs: 0 }],
      now: at,
      availability,
    });
    alerts = due.length > 0 ? markPaged(activeAlerts, getAlertName(problem), at) : activeAlerts;
    if (due.length > 0) pagedAt.push(ms / hourMs);
  }
  return pagedAt.slice(1).map((hour, index) => Math.round(hour - Number(pagedAt[index])));
};

test('while clients can write, the reminders of a difference back off from an hour to a day', () => {
  expect(listWaits(aProblem('SwitchUnreadable'), 5, served)).toEqual([1, 1, 1, 2, 2, 3, 5, 8, 12, 17, 24, 24]);
});

test('the reminders of a finding back off from a day to a week', () => {
  expect(listWaits(aProblem('NotRedundant'), 30)).toEqual([24, 24, 24, 36, 54, 81, 122, 168, 168]);
});

test.each(['StandbyDown', 'RestoreWouldFail'])('%s is a blocker, so it is repeated daily', (name) => {
  expect(listWaits(aProblem(name), 6, served)).toEqual(Array(6).fill(24));
});

test.each<[string, Problem, Availability | undefined]>([
  ['clients cannot write', aProblem('RunAtWork'), { ...served, state: 'unserved' }],
  ['it is unknown whether they can', aProblem('RunAtWork'), { ...served, state: 'unknown' }],
  ['that was not checked', aProblem('RunAtWork'), undefined],
  ['a Region publishes another primary', aProblem('RunAtWork'), { ...served, misled: [east] }],
  ['DNS may point elsewhere', aProblem('RunAtWork'), { ...served, dns: { endpoint: 'host' } }],
  ['writes are being lost', aProblem('OldClusterInUse'), served],
  ['a service has the old host', aProblem('RestartStuck'), served],
  ['a finding has stopped a repair', aProblem('RecordConflict', { isDaily: false }), served],
])('reminders stay hourly if %s', (_, problem, availability) => {
  expect(listWaits(problem, 0.5, availability)).toEqual(Array(12).fill(1));
});

test('a reminder that has backed off is due as soon as clients cannot write', () => {
  const [firstSeenAt, pagedAt] = [instant(now - 48 * hourMs), instant(now - hourMs)];
  const alerts = [{ reason: 'RunAtWork', firstSeenAt, lastSeenAt: instant(now), pagedAt }];
  const countDue = (state: Availability['state']): number =>
    reviewAlerts(alerts, { problems: [aProblem('RunAtWork')], now: new Date(now), availability: { ...served, state } })
      .due.length;
  expect([countDue('served'), countDue('unserved')]).toEqual([0, 1]);
});
