import { expect, test } from '@jest/globals';
import type { ActiveAlert, Outage } from '../../../functions/contract/journal.ts';
import { escalateStandbyLoss } from '../../../functions/paging/io/standby-loss.ts';
import { hasAlertedSince } from '../../../functions/paging/standby-loss.ts';
import { opensIncident } from '../../../functions/problems/problem.ts';
import { type Stage, stage } from '../../support/ports.ts';
import { aProblem } from '../../support/problem.ts';
import { ago, config, instant, sessions } from '../../support/sessions.ts';

const at = (seconds: number): string => instant(ago(seconds));
const missing = (seconds: number): ActiveAlert[] => [
  { reason: 'NoStandby', detail: 'd', firstSeenAt: at(seconds), lastSeenAt: at(30) },
];
const misses =
  (datastore: string, standing: ActiveAlert[] | undefined) =>
  ({ ports }: Stage) =>
    ports.journal.writeReconcile({ datastore, sawItselfSecondary: false, attempts: 0, standing });
const lost =
  (seconds: number, told: Outage['told']) =>
  ({ ports }: Stage) =>
    ports.journal.updateOutage('last', { from: undefined, to: { since: at(seconds), told, revision: 1 } });
const question = { topic: 'question', at: at(480) };

const isWaking = async (it: Stage, { seconds = 600, ...more } = {}): Promise<boolean> => {
  const datastores = { first: sessions, sessions, last: sessions };
  const round = { name: 'sessions', problems: [aProblem('NoStandby')], activeAlerts: missing(seconds), ...more };
  return (await escalateStandbyLoss(it.ports, { ...round, config: { ...config, datastores } })).some(opensIncident);
};

test.each<[wakes: boolean, what: string, happen: (it: Stage) => unknown]>([
  [true, 'nothing else has noticed it', () => {}],
  [false, 'an earlier datastore has lost it too', misses('first', missing(630))],
  [true, 'only a later one has', misses('last', missing(630))],
  [true, 'an earlier one lost its standby hours before', misses('first', missing(7200))],
  [true, 'an earlier one has it back', misses('first', [{ reason: 'NoStandby', detail: 'd', lastSeenAt: at(30) }])],
  [false, "another datastore's outage opened an incident at that time", lost(630, [question])],
  [true, 'that outage did not open an incident', lost(630, [{ ...question, isQuiet: true }])],
  [true, 'that outage is hours older', lost(7200, [question])],
])('the loss of the last standby opens an incident: %s, if %s', async (expected, _, happen) => {
  const it = stage();
  await happen(it);
  expect(await isWaking(it)).toBe(expected);
});

test.each([
  [false, 630],
  [true, 7200],
])('it opens an incident: %s, if clients were moved out of the home Region %s s ago', async (expected, seconds) => {
  expect(await isWaking(stage(), { movedAt: at(seconds) } as never)).toBe(expected);
});

test('it does not open an incident before its page is due', async () => {
  expect(await isWaking(stage(), { seconds: 60 })).toBe(false);
});

const pagedAgo = (seconds: number) => missing(87_000).map((one) => ({ ...one, pagedAt: at(seconds) }));

test.each([
  [true, 'it is new', {}],
  [false, 'a failover has replaced that Region', { isReplaced: true }],
  [false, 'its page is the daily reminder', { activeAlerts: pagedAgo(86_400) }],
  [true, 'the last page was about an earlier loss', { activeAlerts: pagedAgo(99_000) }],
])('it opens an incident: %s, if %s', async (expected, _, round) => {
  expect(await isWaking(stage(), { seconds: 600, ...round })).toBe(expected);
});

test.each([
  [true, 'began'],
  [false, 'over'],
])(
  'a quiet page for a backed-up cache shows that a grouped page has opened an incident: %s, for %s',
  (expected, topic) => {
    const outage = { since: at(630), told: [{ topic, at: at(450), isQuiet: true }], revision: 1 };
    expect(hasAlertedSince(outage, { since: at(600), isBackedUp: true })).toBe(expected);
  },
);
