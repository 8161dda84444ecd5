import { expect, test } from '@jest/globals';
import type { Incident, Outage } from '../../../functions/contract/journal.ts';
import { buildApprovalRequest } from '../../../functions/decision/approval.ts';
import type { Topic } from '../../../functions/paging/outage-log.ts';
import { isPageDue } from '../../../functions/paging/repeat.ts';
import { getAlertName } from '../../../functions/problems/problem.ts';
import { hold } from '../../../functions/reconcile/action.ts';
import { findObsoleteRequestOwner } from '../../../functions/reconcile/approval-request.ts';
import { getDueOutagePage, getNextOutageRecord } from '../../../functions/reconcile/outage.ts';
import { detectKeyLossSincePromotion } from '../../../functions/reconcile/outage-ended.ts';
import { planOngoingOutagePage } from '../../../functions/reconcile/outage-ongoing.ts';
import type { AppliedPass, DuePage } from '../../../functions/reconcile/pass.ts';
import { buildPassState, getIntentProgress } from '../../../functions/reconcile/pass-state.ts';
import { listPassProblems, listReadinessWarnings } from '../../../functions/reconcile/problems.ts';
import { formatTime } from '../../../functions/shared/time.ts';
import { isApprovalObsolete } from '../../../functions/state/lock.ts';
import type { Observation } from '../../../functions/state/observation.ts';
import type { CallResult, GroupView } from '../../../functions/views.ts';
import { passOver } from '../../support/pass.ts';
import { aProblem } from '../../support/problem.ts';
import {
  answered,
  failed,
  primaryLost,
  probeMemory,
  recordOf,
  shardLook,
  touchAnswer,
} from '../../support/readings.ts';
import { claimBy } from '../../support/run.ts';
import { ago, east, groupView, instant, now, west } from '../../support/sessions.ts';
import type { Facts } from '../../support/standing.ts';
import { intent, memory, observation, seen, writing } from '../../support/standing.ts';
import { third, threeSessions, threeView } from '../../support/three-regions.ts';

const at = (seconds: number): string => instant(ago(seconds));
const paged = (topic: Topic, seconds: number) => ({ topic, at: at(seconds) });
/** It began ten minutes ago. */
const down = (...told: Outage['told']): Outage => ({ since: at(600), downSince: at(600), told, revision: 1 });
const over = (...told: Outage['told']): Outage => ({ since: at(600), servedSince: at(60), told, revision: 1 });
const journal = (parts: Partial<Incident>) => ({ incident: { datastore: 'sessions', ...parts } });

const duePage = (...given: Parameters<typeof getDueOutagePage>): DuePage | undefined => {
  const due = getDueOutagePage(...given);
  return typeof due === 'string' ? undefined : due;
};
const lost = (parts: Partial<Observation> = {}, rest: Partial<AppliedPass> = {}) => passOver(primaryLost(parts), rest);
const groups = (mine: CallResult<GroupView>, theirs = mine) => ({
  groups: new Map([
    [west, mine],
    [east, theirs],
  ]),
});
const knowing = (reason: string, seconds: number) => ({
  problems: [aProblem(reason)],
  state: { ...memory(1), standing: [{ reason, firstSeenAt: at(seconds), lastSeenAt: at(0), pagedAt: at(100) }] },
});

const asking = journal({
  claim: claimBy('run-1', { yielding: true }),
  approval: buildApprovalRequest(
    { action: 'promote', datastore: 'sessions', target: west, epoch: 2, waives: [], lossBoundMs: 0 },
    { owner: 'run-1', now: new Date(ago(500)), seconds: 900 },
  ),
});
const notAMember = (seconds: number) => lost(journal({ outage: down() }), knowing('NotAMember', seconds));
const elsewhere = { ...groups(seen(east)), published: new Map([[west, answered(recordOf(west, 1))]]) };
const disputed = { ...elsewhere, ...groups(seen(east), seen(west)) };
const unpublished = 'held:PrimaryUnpublished';

test.each<[topic: string | undefined, what: string, AppliedPass, outage?: Outage]>([
  ['held', 'nobody was paged', lost(), { ...down(), downSince: undefined }],
  [undefined, 'a run failed recently', lost(), down(paged('failed:X', 500))],
  ['held', 'a run failed an hour ago', lost(), down(paged('failed:X', 3600))],
  ['question', 'an approval request is open', lost(asking)],
  ['held', 'the run that asked was stopped', lost(asking, { owner: 'dead' })],
  [undefined, 'an open approval request was paged', lost(asking), down(paged('question', 500))],
  [
    'held',
    'the approval request belongs to an outage that has ended',
    lost(journal({ ...asking.incident, claim: claimBy('run-1', { yielding: true, mootAt: at(400) }) })),
  ],
  [undefined, 'NotAMember was paged during this outage', notAMember(500)],
  ['held', 'NotAMember was paged before this outage', notAMember(700)],
  [undefined, 'the primary pages its own difference', lost(groups(seen(west)), { problems: [aProblem('X')] })],
  [unpublished, 'another Region is the primary but is not published', lost(elsewhere)],
  [undefined, 'the unpublished primary was paged', lost(elsewhere), down(paged(unpublished, 500))],
  ['held', 'the Regions disagree about the primary', lost(disputed)],
  [
    'held',
    'the published Region is separated',
    lost({ ...elsewhere, published: new Map([[west, answered(recordOf(west, 2, { separated: true }))]]) }),
  ],
])('during an outage, a pass pages %s if %s', (...[topic, , applied, outage = down()]) => {
  const found = duePage(applied, { outage, now })?.topic;
  expect(found === unpublished ? found : found?.split(':')[0]).toBe(topic);
});

const worse = (seconds: number): Outage => ({
  ...down(paged('held:', 500)),
  worst: { gravity: 4, since: at(seconds) },
});
const expired = (isLocked: boolean) => {
  const approval = asking.incident.approval && { ...asking.incident.approval, expiresAt: at(1) };
  return lost({ automation: 'approve', ...journal({ ...asking.incident, approval }) }, { isLocked });
};
const moving = lost({ automation: 'observe', ...groups(answered(groupView(east, 'modifying'))) });
const off = (parts: Partial<AppliedPass> = {}) => lost({ automation: 'observe' }, parts);

test.each<[page: Partial<DuePage> | undefined, what: string, AppliedPass, Outage]>([
  [{ opensNewIncident: true }, 'it has been worse for the persistence', off(), worse(120)],
  [undefined, 'it has only just become worse', off(), worse(5)],
  [undefined, 'it is worse, and a run is about to act', lost(), worse(120)],
  [
    { opensNewIncident: true, topic: 'question' },
    'it is worse while an approval request is open',
    lost(asking),
    worse(400),
  ],
  [{ topic: 'held:AutomationOff' }, 'a run would hold', off(), { ...down(), downSince: at(120) }],
  [undefined, 'an approval request has just expired', expired(true), down(paged('question', 500))],
  [{ topic: 'held:' }, 'its run has ended too', expired(false), down(paged('question', 500))],
  [undefined, 'a change is in progress and is not overdue', moving, { ...down(), downSince: at(130) }],
  [{ opensNewIncident: true }, 'it is worse during a change', moving, worse(120)],
  [undefined, 'a run has just been started', off({ retrigger: { attempts: 1, lastAttemptAt: at(0) } }), down()],
])('a pass pages %j if %s', (page, _, applied, outage) => {
  expect(duePage(applied, { outage, now })).toEqual(page && expect.objectContaining(page));
});

/** us-west-2 is the primary, and accepts writes. */
const served = (facts: Facts = {}, parts: Partial<AppliedPass> = {}) => {
  const mine = recordOf(west, 2);
  return passOver(observation({ own: seen(west), other: seen(west), mine, theirs: mine, ...facts }), parts);
};
const returned = (isDone: boolean) =>
  served({ rest: { demotions: new Map([[east, answered({ writable: [], isDone })]]) } });

test.each<[run: string | undefined, what: string, parts: Partial<Incident>, isServed?: false]>([
  ['run-1', 'clients have been able to write for a minute', { outage: over() }],
  [undefined, 'clients have been able to write for 29 s', { outage: { ...over(), servedSince: at(29) } }],
  [undefined, 'they fail again', { outage: over() }, false],
  [undefined, 'no outage is known', {}],
  [undefined, 'it was asked after the outage', { outage: { ...over(), servedSince: at(540) } }],
  [undefined, 'another run has the claim', { outage: over(), claim: claimBy('run-2', { yielding: true }) }],
  [undefined, 'that is noted', { outage: over(), claim: claimBy('run-1', { yielding: true, mootAt: at(9) }) }],
])('a pass treats the approval request of %s as obsolete if %s', (...[run, , parts, isServed = true]) => {
  const rest = journal({ ...asking.incident, ...parts });
  expect(findObsoleteRequestOwner(isServed ? served({ rest }) : lost(rest), now)).toBe(run);
});

test('an approval request becomes obsolete through the record on its claim, not through a page, and a later request from the run does not', () => {
  const noted = (seconds: number) => ({ claim: claimBy('run-1', { yielding: true, mootAt: at(seconds) }) });
  const parts = [noted(400), noted(600), { outage: over(paged('over', 400)) }];
  expect(parts.map((part) => isApprovalObsolete({ ...asking.incident, ...part }))).toEqual([true, false, false]);
});

const ofCall = (parts: Parameters<typeof intent>[1] = {}) =>
  journal({ intent: intent(2, { calledAt: at(100), ...parts }), epoch: { counter: 2, region: west } });
const wasAhead = ofCall({ aheadAt: at(50), publishedAt: at(50) });
const isAhead = { ahead: { from: east, aheadAt: at(0) } };
const emptyHold = { action: hold('CameBackEmpty', 'd') };

test.each<[noted: string[], what: string, AppliedPass]>([
  [[], 'there is no intent', lost()],
  [['aheadAt'], 'the cache is ahead of the API', served({ rest: { ...ofCall(), ...isAhead } })],
  [[], 'that is recorded', served({ rest: { ...wasAhead, ...isAhead } })],
  [['rolesShownAt'], 'the API has caught up', served({ rest: wasAhead })],
  [['foundEmptyAt'], 'the new primary is empty', served({ rest: ofCall() }, emptyHold)],
  [[], 'it was empty before', served({ rest: ofCall({ foundEmptyAt: at(60) }) }, emptyHold)],
  [['refusedAt'], 'the call of a run that has ended had no effect', lost(ofCall(), { intentOwner: 'dead' })],
  [[], 'that run still waits', lost(ofCall(), { intentOwner: 'alive' })],
])('a pass records %j on the intent if %s', (noted, _, pass) => {
  expect(Object.keys(getIntentProgress(pass))).toEqual(noted);
});

test.each([
  ['PromotionUndone', 'no endpoint is published', undefined],
  ['PromotionUndone', 'this Region is still published', recordOf(west, 2)],
  ['PromotionUndone', 'the old primary has published itself again', recordOf(east, 3, { promotedAt: at(5) })],
  ['PromotionUndone', 'the value from before the promotion was restored', recordOf(east, 1)],
  ['X', 'an operator has switched back', recordOf(east, 3)],
])('if the change ends with the old primary after an early publication, %s is paged when %s', (reason, _, record) => {
  const pass = lost({ ...wasAhead, published: new Map([[west, answered(record)]]) });
  const [difference] = listPassProblems(pass, { unresolved: aProblem('X'), now: new Date(now) });
  expect(difference && getAlertName(difference)).toBe(reason);
});

test('with automation off, the command for an outage overrides the confirmations that are unavailable', () => {
  const unconfirmed = { automation: 'off', witness: new Map(), clientAlarms: [], hasWitness: false } as const;
  const datastore = { ...primaryLost().datastore, clientAlarms: [] };
  const [difference] = listPassProblems(lost({ ...unconfirmed, datastore }), {
    unresolved: undefined,
    now: new Date(now),
  });
  expect(difference?.requests?.[0]?.input).toMatchObject({ override: ['TooFewConfirmations'] });
});

test('a pass that cannot read the status keeps the start of a change', () => {
  const before = { state: { ...memory(1), changingSince: ago(90) } };
  const passes = [lost(groups(failed('dark')), before), lost({}, before)];
  expect(passes.map((pass) => buildPassState(pass).changingSince)).toEqual([ago(90), undefined]);
});

const began = paged('began', 590);
const byRun = { rest: journal({ intent: intent(2, { calledAt: at(300), publishedAt: at(200) }) }) };
const leadsEast = {
  own: seen(east),
  other: seen(east),
  theirs: recordOf(east, 3),
  rest: { writeToHighest: { reach: 'alive', wrote: true } },
} as const;
const ended = { ...over(began, paged('over', 50)), replaced: east };

test.each<[what: string, AppliedPass, Outage, news: Partial<DuePage> | undefined]>([
  ['its end is paged', served(), over(began), { topic: 'over' }],
  [
    'its end is paged while no parameter can be read',
    served({ mine: 'dark', theirs: 'dark' }),
    over(began),
    { topic: 'over' },
  ],
  ['a promotion that was not paged is mentioned', served(byRun), over(began), { topic: 'over', replaced: east }],
  [
    'a promotion is mentioned once',
    served(byRun),
    over(paged('over', 150), paged('began', 100)),
    { page: expect.objectContaining({ kind: 'over' }) as never },
  ],
  [
    'a replaced Region is mentioned once',
    served(byRun),
    { ...over(began), replaced: east },
    { page: expect.objectContaining({ kind: 'over' }) as never },
  ],
  ['its end waits for a Region that misleads clients', served({ theirs: recordOf(east, 1) }), over(began), undefined],
  ['its end waits for the local parameter', served(leadsEast), over(began), undefined],
  ['its end waits for no paged difference', served(leadsEast, knowing('X', 100)), over(began), { topic: 'over' }],
  ['a failure alone ends once all is settled', served(), over(paged('failed:X', 600)), { topic: 'over' }],
  ['a failure alone lasts with a difference', served({}, knowing('X', 100)), over(paged('failed:X', 600)), undefined],
  ['the return of the replaced Region is paged', returned(true), ended, { topic: 'follows' }],
  ['its return after an earlier outage is paged', returned(true), { ...ended, since: at(40) }, { topic: 'follows' }],
  ['its nodes must be replicas', returned(false), ended, undefined],
  [
    'its end waits for the page about writes at risk',
    served({}, { problems: [aProblem('NotDemoted')] }),
    over(began),
    undefined,
  ],
  ['a replaced Region that does not follow is awaited', served({ theirs: recordOf(east, 1) }), ended, undefined],
])('after an outage, %s', (_, applied, outage, news) => {
  expect(duePage(applied, { outage, now })).toEqual(news && expect.objectContaining(news));
});

test('the end of an outage warns that a pending promotion would discard new writes', () => {
  const news = duePage(served({}, knowing('PromotionPending', 100)), { outage: over(began), now });
  expect(news?.page).toMatchObject({ headline: 'but new writes may be lost', open: ['PromotionPending'] });
});

test.each([
  [true, [began]],
  [false, [paged('over', 150), paged('began', 100)]],
])('the end of an outage mentions the time of a promotion that only the parameter shows: %s', (isNamed, told) => {
  const mine = recordOf(west, 2, { promotedAt: at(283) });
  const news = duePage(served({ mine, theirs: mine }), { outage: over(...told), now });
  expect(JSON.stringify(news?.page).includes(formatTime(at(283)))).toBe(isNamed);
});

test.each([
  [false, touchAnswer({ local: { reach: 'alive', shards: [shardLook({ keys: undefined })] } })],
  [false, touchAnswer({ local: undefined })],
  [true, touchAnswer({ local: { reach: 'alive', shards: [shardLook({ keys: 0, heartbeat: undefined })] } })],
])('only keys that were counted show a loss since the promotion: %s', (isEmptied, answer) => {
  expect(detectKeyLossSincePromotion(primaryLost({ touchResult: answered(answer) }), intent(2)) !== undefined).toBe(
    isEmptied,
  );
});

const changing = (seconds: number) =>
  lost(groups(answered(groupView(east, 'modifying'))), { state: { ...memory(1), changingSince: ago(seconds) } });
const switching = journal({ claim: claimBy('run-1'), intent: intent(2, { kind: 'switchover' }) });
const separated = {
  touchResult: writing(false),
  ...groups(failed('refused'), failed('dark')),
  published: new Map([[west, answered(recordOf(west, 2, { separated: true }))]]),
};

const unpublishedHere = observation({ mine: 'none', theirs: 'none', rest: { probe: undefined } });

test.each<[isNoted: boolean, what: string, AppliedPass]>([
  [true, 'the primary is lost', lost()],
  [false, 'a switchover is in progress here', lost(switching, { isLocked: true })],
  [true, 'the run of a switchover has died', lost(switching)],
  [false, 'a change began three minutes ago, and every Region responds', changing(180)],
  [true, 'that change takes longer', changing(181)],
  [true, 'that change is no longer a move', changing(271)],
  [true, 'this Region is separated, and is not accepting writes', lost(separated)],
  [false, 'nothing was ever published, and nothing has failed', passOver(unpublishedHere)],
  [
    true,
    'nothing was ever published, and the pass is held',
    passOver(unpublishedHere, { action: hold('Unconfirmed', 'd') }),
  ],
  [true, 'nothing was ever published, and checks fail', lost({ published: unpublishedHere.published })],
])('an outage is recorded: %s, if %s', (isRecorded, _, applied) => {
  expect(getNextOutageRecord(applied, now) !== undefined).toBe(isRecorded);
});

test('after the end was paged, and the return of the replaced Region, the end is not paged again', () => {
  expect(isPageDue(over(paged('follows', 7200)), 'over', now)).toBe(false);
});

test.each([
  [3599, true],
  [3600, undefined],
])('%i s after the page for a failover, a DNS record that did not follow is muted: %s', (seconds, isMuted) => {
  const pass = served({ rest: journal({ outage: over(paged('over', seconds)) }) });
  const [difference] = listPassProblems(pass, { unresolved: aProblem('RecordNotChanged'), now: new Date(now) });
  expect(difference?.isMuted).toBe(isMuted);
});

test("the next pass is given the start time of the change and the time of the last response from the primary's API", () => {
  expect(buildPassState(changing(30))).toMatchObject({ changingSince: ago(30), primaryApiSeenAt: now });
});

test('the primary reminds operators of each Region that is away, if there are three', () => {
  const three = new Map([
    [west, answered(threeView(west))],
    [east, answered(threeView(west))],
    [third, failed('dark')],
  ]);
  expect(listReadinessWarnings(served({ rest: { datastore: threeSessions, groups: three } }))).toMatchObject([
    { reason: 'StandbyAway', of: third, isMuted: false },
  ]);
  const alone = listReadinessWarnings(
    served({ rest: { datastore: threeSessions, groups: three.set(east, failed('dark')) } }),
  );
  expect(alone.map(({ reason, isMuted }) => `${reason} ${isMuted}`)).toEqual([
    'NoStandby false',
    'StandbyAway true',
    'StandbyAway true',
  ]);
});

const since = (seconds: number) => ({ outage: { ...down(), since: at(seconds), downSince: at(seconds) }, now });

test('a standby without its cache pages about an unreachable primary as soon as the persistence period has passed', () => {
  const blind = lost({ touchResult: failed('unknown'), probe: undefined, witness: new Map(), clientAlarms: [] });
  const { persistence } = blind.observation.datastore.policy;
  expect(duePage(blind, since(persistence - 1))).toBeUndefined();
  expect(duePage(blind, since(persistence))?.topic).toMatch(/^held:TargetUnfit/);
});

test('a third Region gives the Region that is taking over time to page that itself', () => {
  const changing = (primary: string) => answered({ ...threeView(primary), status: 'modifying' });
  const views = new Map([
    [east, failed('dark')],
    [west, changing(east)],
    [third, changing(third)],
  ]);
  const applied = lost(
    { datastore: { ...threeSessions, preference: [third, west, east] }, groups: views },
    { state: { ...memory(1), changingSince: ago(240) } },
  );
  const { persistence } = threeSessions.policy;
  expect(duePage(applied, since(persistence + 180))).toBeUndefined();
  expect(duePage(applied, since(persistence + 240))?.topic).toMatch(/^held:RolesUnclear/);
});

test.each([
  ['the cache', ['0', '1']],
  ['a part of the cache', ['1']],
])('the end of an outage says that %s is empty if shards %j lost their keys', (what, emptied) => {
  const ids = ['0', '1'];
  const shards = ids.map((shard) => ({ shard, ...(emptied.includes(shard) && { emptiedAt: ago(90) }) }));
  const touchResult = answered(
    touchAnswer({ local: { reach: 'alive', shards: ids.map((shard) => shardLook({ shard, wrote: true })) } }),
  );
  const applied = served({ rest: { touchResult, probe: probeMemory({ shards }) } });
  expect(duePage(applied, { outage: over(began), now })?.page.headline).toBe(`but ${what} is empty`);
});

test('the next pass learns that a loss of keys was paged', () => {
  expect(buildPassState({ ...served(), emptiedNotedAt: now })).toMatchObject({ emptiedNotedAt: now });
});

test('during a game day, the reminder of an approval request includes the time at which the game day times out', () => {
  const gameDayPause = { gameDay: 'g', since: at(600), until: at(-15), givesUpAt: at(-120) };
  const pass = lost(journal({ ...asking.incident, gameDayPause }));
  expect(planOngoingOutagePage(pass, { outage: down(), now })).toMatchObject({
    page: { action: expect.stringContaining('by 12:02:00 UTC') },
  });
});
