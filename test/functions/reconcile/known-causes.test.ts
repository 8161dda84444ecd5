import { expect, test } from '@jest/globals';
import { opensIncident } from '../../../functions/problems/problem.ts';
import { getProblemCause, isOnlyStandbyReplaced, withKnownCauses } from '../../../functions/reconcile/known-causes.ts';
import { aProblem } from '../../support/problem.ts';
import { answered, probeMemory, recordOf } from '../../support/readings.ts';
import { ago, east, instant } from '../../support/sessions.ts';
import { memory, observation, seen } from '../../support/standing.ts';

const at = (seconds: number) => instant(ago(seconds));
const cacheThat = (reach: string) => ({ touchResult: answered({ local: { reach, shards: [] } }) });
const lastRead = (seconds: number, wasPrimary = true) => ({
  probe: probeMemory({ shards: [{ shard: '0001', readAt: ago(seconds), wasPrimary }] }),
});

/** us-east-1 replaced this Region five minutes ago. */
const parameter = recordOf(east, 2, { promotedAt: at(300) });
const replaced = observation({ own: seen(east), other: seen(east), mine: parameter, theirs: parameter });

const isWaking = (reason: Parameters<typeof aProblem>[0], { facts = {}, isPaged = false }) =>
  withKnownCauses({
    problems: [aProblem(reason)],
    observation: { ...replaced, ...cacheThat('unreachable'), ...lastRead(600), ...facts } as never,
    state: { ...memory(1), standing: isPaged ? [{ reason, lastSeenAt: at(60), pagedAt: at(86_400) }] : [] },
  }).some(opensIncident);

test.each([
  [false, 'the cache has not responded since it was replaced', {}],
  [true, 'it is still down when the page is repeated', { isPaged: true }],
  [true, 'it has responded since', { facts: lastRead(240) }],
  [true, 'it was a standby all along', { facts: lastRead(600, false) }],
  [true, 'it responds, and rejects the credentials', { facts: cacheThat('alive') }],
  [true, 'no failover is known', { facts: { published: new Map() } }],
  [true, 'no check is recorded', { facts: { probe: undefined } }],
])('StandbyDown opens an incident: %s, if %s', (expected, _, given) => {
  expect(isWaking('StandbyDown', given)).toBe(expected);
});

test.each([
  ['pause', 'the other Region is paused', [['AutomationOff']]],
  ['NotFollowing', 'a third Region reports no cause', [['AutomationOff'], []]],
  ['NotFollowing', 'the paused Region itself finds it', []],
])('the cause of NotFollowing is %s, if %s', (expected, _, theirs) => {
  const blockers = new Map(
    theirs.map((all, index) => [`region-${index}`, all.map((reason) => ({ reason, detail: 'd' }))]),
  );
  expect(
    getProblemCause(aProblem('NotFollowing'), { observation: replaced, causes: { gameDayPause: undefined, blockers } })
      ?.name,
  ).toBe(expected);
});

test.each([
  [true, 'it has not returned', 'over', 2],
  [false, 'it has returned, and is lost again', 'follows', 2],
  [false, 'there is a third member', 'over', 3],
])('only the replaced Region is missing: %s, if %s', (expected, _, topic, size) => {
  const outage = { since: at(90_000), replaced: east, told: [{ topic, at: at(89_000) }], revision: 1 };
  expect(isOnlyStandbyReplaced({ groups: { size }, incident: { outage } } as never)).toBe(expected);
});
