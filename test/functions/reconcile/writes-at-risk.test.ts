import { expect, test } from '@jest/globals';
import type { Intent, ReconcileMemory } from '../../../functions/contract/journal.ts';
import type { WritePause } from '../../../functions/contract/write-pause.ts';
import { assessObservation } from '../../../functions/health/assess-observation.ts';
import { listFailoverBlockers, listOpenAlerts, reviewAlerts } from '../../../functions/problems/active-alerts.ts';
import type { PlannedPass } from '../../../functions/reconcile/pass.ts';
import { listPassProblems } from '../../../functions/reconcile/problems.ts';
import { detectNotDemoted, detectPendingPromotion } from '../../../functions/reconcile/writes-at-risk.ts';
import type { Observation } from '../../../functions/state/observation.ts';
import { aFence } from '../../support/fence.ts';
import { answered, failed, recordOf, touchAnswer } from '../../support/readings.ts';
import { ago, aloneView, east, groupView, instant, memberView, now, west } from '../../support/sessions.ts';
import { type Facts, intent, memory, noted, observation, seen, writing } from '../../support/standing.ts';

const pass = (facts: Facts, known: Partial<ReconcileMemory> = {}): PlannedPass => ({
  observation: observation(facts),
  assessment: assessObservation(observation(facts), undefined),
  owner: 'unknown',
  intentOwner: 'unknown',
  state: { ...memory(1), ...known },
  stored: undefined,
  isLocked: false,
  readiness: { isTtlTooLong: false, blockers: [{ reason: 'ShardNotReplicated', detail: 'd' }], checkedAt: undefined },
  ineligibilities: [],
  copies: { isOutOfSync: false },
  action: { kind: 'settled', parameter: undefined },
});
const at = instant(ago(60));
const paged = (reason: string) => ({
  standing: [{ reason, detail: 'as before', firstSeenAt: at, lastSeenAt: at, pagedAt: at }],
});
const nodes = (writable: string[], isDone = false) => ({
  demotions: new Map([[west, answered({ writable, isDone })]]),
});
const twoShards = { ...memberView(west, 'SECONDARY'), shards: ['1', '2'].map((id) => ({ id, status: 'available' })) };
const eastWrites = { touchResult: answered(touchAnswer({ remote: { reach: 'alive', wrote: true } })) };
const saying = (words: string | undefined) => words && expect.stringContaining(words);

test.each<[what: string, Facts, words: string | undefined]>([
  ['lasts while the cache accepts writes', { rest: nodes(['0']) }, 'the cache in us-west-2'],
  ['identifies a single shard', { rest: { ...nodes(['b']), member: answered(twoShards) } }, 'shard b in'],
  ['lasts while the nodes cannot be read', { rest: { touchResult: failed('unknown') } }, 'as before'],
  ['lasts while the API cannot be read', { own: failed('dark'), rest: { member: failed('dark') } }, 'as before'],
  ['ends once the nodes reject a write', { rest: nodes([], true) }, undefined],
  ['ends once they are replicas', { rest: eastWrites }, undefined],
  ['ends if the Region is the primary again', { own: seen(west) }, undefined],
  ['ends with a separation', { rest: { member: answered(aloneView(west)) } }, undefined],
])('NotDemoted %s', (_, facts, words) => {
  expect(detectNotDemoted(pass(facts, paged('NotDemoted')))?.detail).toEqual(saying(words));
});

test('NotDemoted advises a restart only if the parameter here leads to the new primary', () => {
  const todoWith = (region: string) =>
    detectNotDemoted(pass({ mine: recordOf(region, 1), rest: { ...nodes(['0']), ...eastWrites } }))?.action;
  expect([east, west].map(todoWith)).toEqual([saying('Restart'), saying('Keep writers away')]);
});

const eastFails = { reach: 'unreachable', wrote: false } as const;

test.each<[what: string, Facts, words: string]>([
  ['accepts a test write', { other: failed('dark'), rest: eastWrites }, 'Restart'],
  ['fails a test write', { rest: { touchResult: answered(touchAnswer({ remote: eastFails })) } }, 'cannot confirm'],
  ['fails it before it is published here', { mine: recordOf(west, 1), rest: { writeToHighest: eastFails } }, 'cannot'],
  ['is unreachable', { mine: recordOf(west, 1), other: failed('dark') }, 'cannot confirm that us-east-1 accepts'],
])('NotDemoted sends applications only to a working primary: it %s', (_, facts, words) => {
  expect(detectNotDemoted(pass({ ...facts, rest: { ...facts.rest, ...nodes(['0']) } }))?.action).toContain(words);
});

test('gdf shows NotDemoted before its page, and its shard is not paged a second time', () => {
  const planned = pass({ rest: { ...nodes(['0']), ...eastWrites } });
  const found = listPassProblems(planned, { unresolved: undefined, now: new Date(now) });
  expect(found).toMatchObject([{ reason: 'NotDemoted' }, { reason: 'ShardNotReplicated', isMuted: true }]);
  const { activeAlerts, due } = reviewAlerts([], { problems: found.slice(0, 1), now: new Date(now) });
  const shown = [{ reason: 'NotDemoted' }];
  expect([due, listOpenAlerts(activeAlerts), listFailoverBlockers({ standing: activeAlerts })]).toMatchObject([
    [],
    shown,
    shown,
  ]);
});

/** us-west-2 is the published primary during a change, and us-east-1 is unreachable. */
const alone = (rest: Partial<Observation> = {}): Facts => ({
  own: answered(groupView(west, 'modifying')),
  other: failed('dark'),
  mine: recordOf(west, 2),
  theirs: 'dark',
  rest,
});
const switching = (parts: Partial<Intent>, rest: Partial<Observation> = eastWrites): Facts => ({
  own: answered(groupView(east, 'modifying')),
  rest: { ...noted(intent(2, { kind: 'switchover', calledAt: at, fence: aFence, ...parts })), ...rest },
});
const outage = { since: at, told: [{ topic: 'over', at }], replaced: east, revision: 1 };
const endedPause: WritePause = {
  reason: 'switchover',
  to: east,
  cutover: aFence.mark,
  since: at,
  until: ago(30),
  at: aFence.at,
  nodes: [],
};

test.each<[what: string, Facts, words: string | undefined]>([
  ['is found if a secondary is unreachable during a change', alone(), 'cannot reach us-east-1'],
  [
    'says that the pause of a switchover has ended',
    alone({ incident: { datastore: 'sessions', writePause: endedPause } }),
    'the write pause for the switchover to us-east-1 has ended',
  ],
  ['is found in a failback', alone(noted(intent(2, { publishedAt: instant(ago(200)) }))), 'cannot reach'],
  ['is not found while the local promotion settles', alone(noted(intent(2))), undefined],
  ['is not found for a Region that is still lost', alone({ incident: { datastore: 'sessions', outage } }), undefined],
  ['is not found if the successor is known', alone({ recordEpoch: answered({ counter: 3, region: east }) }), undefined],
  ['is not found while the primary is not accepting writes', alone({ touchResult: writing(false) }), undefined],
  ['is not found while all Regions respond', { ...alone(), other: seen(west) }, undefined],
  ['is found if the pause of a switchover has ended', switching({}), 'us-east-1 is accepting writes again'],
  ['is not found while that pause lasts', switching({}, {}), undefined],
  ['is not found by a write from before the call', switching({ calledAt: instant(now) }), undefined],
  ['is not found if no pause was wanted', switching({ fence: undefined }), undefined],
])('PromotionPending %s', (_, facts, words) => {
  expect(detectPendingPromotion(pass(facts))?.detail).toEqual(saying(words));
});

test.each<[lasts: boolean, what: string, Facts]>([
  [true, 'the secondary responds again', { other: seen(west) }],
  [true, 'the API cannot be read', { own: failed('unknown') }],
  [false, 'the change has ended', { own: seen(west) }],
  [false, 'the primary has moved', { own: answered(groupView(east, 'modifying')) }],
])('a paged PromotionPending lasts: %s, if %s', (lasts, _, facts) => {
  expect(detectPendingPromotion(pass({ ...alone(), ...facts }, paged('PromotionPending'))) !== undefined).toBe(lasts);
});

test('a standby that is ineligible during a full resync is not paged a second time', () => {
  const planned = pass({ rest: eastWrites });
  const blockers = ['ReplicationStopped', 'StandbyUnfit'].map((reason) => ({ reason, detail: 'd' }));
  const found = listPassProblems(
    { ...planned, readiness: { ...planned.readiness, blockers } },
    { unresolved: undefined, now: new Date(now) },
  );
  expect(found.map(({ isMuted }) => isMuted)).toEqual([false, true]);
});
