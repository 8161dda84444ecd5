import { expect, test } from '@jest/globals';
import type { ReconcileMemory } from '../../../functions/contract/journal.ts';
import type { NodeState, WritePause } from '../../../functions/contract/write-pause.ts';
import { assessObservation } from '../../../functions/health/assess-observation.ts';
import type { Problem } from '../../../functions/problems/problem.ts';
import { buildPassState } from '../../../functions/reconcile/pass-state.ts';
import { withWritePause } from '../../../functions/reconcile/pause-problems.ts';
import {
  findLocalAddress,
  getEndedRecord,
  hasObsoleteRecord,
  isAliveForWitness,
  isSharedWithRun,
  listCutovers,
  listFormerSecondaries,
  listReleasedNodes,
  mayNeedPause,
  planPause,
} from '../../../functions/reconcile/write-pause.ts';
import { detectNotDemoted } from '../../../functions/reconcile/writes-at-risk.ts';
import { findPauseLimit } from '../../../functions/shared/pause-limits.ts';
import type { Observation } from '../../../functions/state/observation.ts';
import { markVerified } from '../../../functions/state/targets.ts';
import { findActivePause, hasNewReplica, hasSilentShard } from '../../../functions/state/write-pause.ts';
import {
  answered,
  failed,
  probeMemory,
  recordOf,
  shardLook,
  touchAnswer,
  witnessAnswer,
} from '../../support/readings.ts';
import { ago, aloneView, east, endpointOf, groupView, instant, now, sessions, west } from '../../support/sessions.ts';
import { type Facts, intent, memory, observation, seen } from '../../support/standing.ts';

/* us-west-2 is the published primary under epoch 2, and has seen us-east-1 as its secondary. */

const [own, later] = [recordOf(west, 2), recordOf(east, 3)];
const published = intent(2, { calledAt: instant(ago(7200)), publishedAt: instant(ago(7200)) });
type Given = Facts & { readonly known?: Partial<ReconcileMemory>; readonly writePause?: WritePause };

const passOf = ({ known, writePause, rest, ...given }: Given = {}) => {
  const incident = { datastore: 'sessions', epoch: own.epoch, intent: published, writePause };
  const datastore = { ...sessions, announcePrimary: true };
  const regions = { own: seen(west), other: seen(west), mine: own, theirs: own };
  const observed = observation({ ...regions, ...given, rest: { datastore, incident, ...rest } });
  const state = { ...memory(1), secondaries: [east], ...known };
  return {
    ...({ owner: 'unknown', intentOwner: 'unknown', isLocked: false, ineligibilities: [] } as const),
    observation: observed,
    assessment: assessObservation(observed, state),
    action: { kind: 'settled', parameter: undefined } as const,
    readiness: { isTtlTooLong: false, blockers: [], checkedAt: undefined },
    copies: { isOutOfSync: false },
    state,
    stored: state,
  };
};

const replaced = { other: seen(east), theirs: later };
const at = { host: endpointOf(west), port: 6379, tls: false, cluster: false };
const primary = { process: 'p1', stream: 's1' };
const node: NodeState = { shard: '0', primary, usedMemory: 100, maxMemory: 1000, clients: 5, maxClients: 100 };
const cutover = { reason: 'replaced', to: east, cutover: `3 ${east}` } as const;
const pause: WritePause = {
  ...cutover,
  since: instant(ago(60)),
  until: now + 90_000,
  at,
  nodes: [{ shard: '0', ...primary, usedMemory: 100 }],
};

const markOf = (machine: string, region = east) => `arn:aws:states:${region}:111122223333:execution:${machine}:a-run/1`;
const fenced = (parts = {}): NodeState => ({
  ...node,
  fence: { ...primary, mark: markOf('failover'), raisedAt: ago(60), usedMemory: 50, ...parts },
});
const switchover = { reason: 'switchover', to: east, cutover: markOf('failover') } as const;
const switchoverPause = { ...pause, ...switchover };
const shards = (...readings: Parameters<typeof shardLook>[0][]): Partial<Observation> => ({
  touchResult: answered(touchAnswer({ local: { reach: 'alive', shards: readings.map(shardLook) }, remote: undefined })),
});
const hung = shards({ role: 'unknown' });
const modifying = { own: answered({ ...groupView(west), status: 'modifying' }), other: failed('dark') };

test.each<[string, Given, boolean]>([
  ['a healthy primary', {}, false],
  ['a replaced primary', replaced, true],
  ['a replaced primary whose test write hangs', { ...replaced, rest: hung }, true],
  ['a replaced primary without its API', { ...replaced, rest: { ...shards(), member: failed('dark') } }, true],
  ['a demoted primary', { ...replaced, rest: shards({ role: 'slave' }) }, false],
  ['a primary whose test write hangs', { rest: hung }, false],
  ['a primary that is being modified', modifying, false],
  ['a primary that is being modified, and whose test write hangs', { ...modifying, rest: hung }, true],
  [
    'the same, with a write through its own parameter',
    { ...modifying, rest: { localParameter: markVerified(own), touchResult: answered(touchAnswer()) } },
    true,
  ],
])('the nodes of %s are inspected: %#', (_, given, expected) => {
  expect(mayNeedPause(passOf(given))).toBe(expected);
});

const withoutWest = { ...groupView(east), members: groupView(east).members.filter(({ region }) => region === east) };

test.each<[string, Given, boolean]>([
  ['its former secondary has published itself', replaced, true],
  [
    'only DNS shows that',
    { other: failed('dark'), theirs: 'dark', rest: { recordEpoch: answered(later.epoch) } },
    true,
  ],
  ['its own API reports it as a secondary', { ...replaced, own: seen(east), known: { secondaries: [] } }, true],
  ['the other Region was never demoted', { ...replaced, known: { secondaries: [] } }, false],
  ['the evidence is indirect', { other: failed('dark'), theirs: 'dark', mine: later }, false],
  ['automation is off', { ...replaced, rest: { automation: 'off' } }, false],
  ['announcePrimary is off', { ...replaced, rest: { datastore: { ...sessions, announcePrimary: false } } }, false],
  ['it has separated', { ...replaced, rest: { member: answered(aloneView(west)) } }, false],
  ['its successor no longer lists it', { ...replaced, other: answered(withoutWest) }, false],
  ['its successor has separated', { ...replaced, theirs: { ...later, separated: true } }, false],
])('a primary counts as replaced, or not, if %s', (_, given, isReplaced) => {
  expect(listCutovers(passOf(given), [node])).toEqual(isReplaced ? [cutover] : []);
});

test('a Region remembers its secondaries until it becomes one', () => {
  const list = (given: Given) => listFormerSecondaries(passOf(given));
  expect(list({ known: { secondaries: undefined } })).toEqual([east]);
  expect(list({ ...replaced, own: failed('dark') })).toEqual([east]);
  expect(list({ ...replaced, own: seen(east) })).toEqual([]);
  const outcome = { hasPublished: false, problems: [], retrigger: { attempts: 0 } };
  const causes = { gameDayPause: undefined, blockers: new Map() };
  expect(buildPassState({ ...passOf(), ...outcome, causes }).secondaries).toEqual([east]);
});

const moving = { ...modifying, rest: hung };

test.each<[string, Given, NodeState, boolean]>([
  ['is held once the API reports a change', moving, fenced(), true],
  ['is held in a named deployment', moving, fenced({ mark: markOf('staging-failover') }), true],
  [
    'is held in a Region without an intent',
    { ...moving, rest: { ...hung, incident: { datastore: 's' } } },
    fenced(),
    true,
  ],
  ['stays held while the API is ahead of the nodes', { own: seen(east), writePause: switchoverPause }, fenced(), true],
  ['is not held before its call', { rest: hung }, fenced(), false],
  ['is not started again', modifying, fenced(), false],
  ['ends with the change', { writePause: switchoverPause }, fenced(), false],
  ['ends when its run lowers it', moving, node, false],
  ['ends when automation is turned off', { ...moving, rest: { ...hung, automation: 'off' } }, fenced(), false],
  ['ends after 15 minutes', moving, fenced({ raisedAt: ago(900) }), false],
  ['is left to a game day', moving, fenced({ mark: markOf('game-day') }), false],
  ['needs a member as its target', moving, fenced({ mark: markOf('failover', 'eu-west-3') }), false],
  ['needs another Region as its target', moving, fenced({ mark: markOf('failover', west) }), false],
  ['needs the marker of a run', moving, fenced({ mark: 'edited' }), false],
  [
    'ends when a run publishes this Region',
    { ...moving, rest: { ...hung, incident: { datastore: 'sessions', intent: intent(3) } } },
    fenced(),
    false,
  ],
])("a switchover's pause %s", (_, given, state, isHeld) => {
  const expected = { ...switchover, cutover: state.fence?.mark };
  expect(listCutovers(passOf(given), [state])).toEqual(isHeld ? [expected] : []);
});

test('a switchover still justifies the pause once its target is published', () => {
  expect(listCutovers(passOf({ ...moving, theirs: later }), [fenced()])).toEqual([cutover, switchover]);
});

const off = { automation: 'off' } as const;

test.each<[string, Given, WritePause, readonly NodeState[], boolean]>([
  ['a node has a recent fence', {}, pause, [fenced()], true],
  ['the nodes of a switchover do not respond', {}, switchoverPause, [], true],
  ['automation is off, and the run can reach the cache', { rest: off }, switchoverPause, [fenced()], true],
  ['the switch is unreadable', { ...modifying, rest: { automation: 'unreadable' } }, pause, [fenced()], true],
  ['automation is turned off during a partition', { ...modifying, rest: off }, switchoverPause, [fenced()], false],
  ['the fence is 15 minutes old', {}, switchoverPause, [fenced({ raisedAt: ago(900) })], false],
  ['no node has a fence', {}, pause, [node], false],
])('a pause is left to a run, or not, if %s', (_, given, held, nodes, expected) => {
  expect(isSharedWithRun(passOf(given).observation, { pause: held, nodes })).toBe(expected);
});

test('the witness must reach the Region, and find a successor to be the primary', () => {
  const alive = witnessAnswer({ api: 'alive', status: 'available' });
  const responses = [undefined, witnessAnswer(), witnessAnswer({ api: 'alive' }), alive, { ...alive, role: 'PRIMARY' }];
  expect(responses.map((each) => isAliveForWitness(cutover, each))).toEqual([false, false, false, false, true]);
  expect(responses.map((each) => isAliveForWitness(switchover, each))).toEqual([false, false, false, true, true]);
});

test('without its API, a Region uses only a parameter that points to itself', () => {
  const find = (rest: Partial<Observation>) => findLocalAddress(passOf({ rest }).observation);
  expect(find({})).toEqual(at);
  expect(find({ member: failed('dark'), localParameter: markVerified(own) })).toEqual(at);
  expect(find({ member: failed('dark'), localParameter: markVerified(later) })).toBeUndefined();
});

const plan = (
  nodes: readonly NodeState[],
  previous?: WritePause,
  cause: Parameters<typeof planPause>[0]['cutover'] = cutover,
) => planPause({ cutover: cause, previous, nodes, at, now: new Date(now) });

test('a renewal keeps the start of the pause, the memory use at that time, and a node that does not respond', () => {
  const previous = { ...pause, nodes: [...pause.nodes, { shard: '1', process: 'p2', stream: 's2', usedMemory: 7 }] };
  expect(plan([node])).toEqual({ kind: 'pause', pause: { ...pause, since: instant(now), until: now + 150_000 } });
  expect(plan([{ ...node, usedMemory: 199 }], previous)).toEqual({
    kind: 'pause',
    pause: { ...previous, until: now + 150_000 },
  });
});

test.each<[string, ReturnType<typeof plan>, string | undefined]>([
  ['memory use has grown by a tenth of the limit', plan([{ ...node, usedMemory: 200 }], pause), 'memory'],
  ["it has since a switchover's fence", plan([{ ...fenced(), usedMemory: 150 }], undefined, switchover), 'memory'],
  ['half of the connections are in use', plan([{ ...node, clients: 50 }], pause), 'clients'],
  ['the memory use is unknown', plan([{ ...node, usedMemory: undefined }], pause), undefined],
  ['no node is a primary', plan([{ shard: '0' }], pause), undefined],
  ['the node has no marker', plan([node], undefined, switchover), undefined],
])('writes are resumed if %s', (_, result, limit) => {
  expect(result).toEqual({ kind: 'resume', limit });
});

test('a node without limits can be paused, up to half of the connections that ElastiCache allows', () => {
  expect(findPauseLimit({})).toBeUndefined();
  expect(findPauseLimit({ usedMemory: 9e9, maxMemory: 0 }, 0)).toBeUndefined();
  expect(findPauseLimit({ clients: 32_500 })).toBe('clients');
});

test.each<[string, WritePause, readonly NodeState[], number]>([
  ['is the same primary', pause, [node], 0],
  ['does not respond', pause, [], 0],
  ['is a replica', pause, [{ shard: '0' }], 1],
  ['has been promoted again', pause, [{ ...node, primary: { ...primary, stream: 's2' } }], 1],
  ["has lost its switchover's marker", switchoverPause, [node], 1],
])('a paused node that %s is released, or not', (_, held, nodes, count) => {
  expect(listReleasedNodes(held, nodes)).toHaveLength(count);
});

test('a record stands for a pause only during its lease, and stays until its cutover is over', () => {
  const [expired, limited] = [{ ...pause, until: now }, { ...pause, endedBy: 'memory' } as const];
  expect([pause, expired, limited].map((writePause) => findActivePause({ writePause }, now))).toEqual([
    pause,
    undefined,
    undefined,
  ]);
  const cases = [{}, { writePause: pause }, { ...replaced, writePause: limited }, { writePause: limited }];
  expect(cases.map((given) => hasObsoleteRecord(passOf(given)))).toEqual([false, false, false, true]);
});

test('a check notices a replica only if it was a primary at the previous check', () => {
  const touch = answered(touchAnswer());
  const states = [
    undefined,
    probeMemory(),
    probeMemory({ role: 'PRIMARY' }),
    probeMemory({ shards: [{ shard: '0', wasPrimary: true }] }),
  ];
  expect(states.map((previous) => hasNewReplica(previous, touch))).toEqual([false, false, true, true]);
  expect(hasSilentShard()).toBe(false);
});

test('a paused cluster is never reported as down or as serving', () => {
  const evaluate = (writePause: WritePause) =>
    passOf({ writePause, rest: shards({ role: 'master' }) }).assessment.health.availability;
  expect(evaluate(pause)).toEqual({
    state: 'unknown',
    detail: 'us-east-1 has taken over, and writes to us-west-2 are paused',
  });
  expect(evaluate(switchoverPause)).toEqual({
    state: 'unserved',
    detail: 'writes to us-west-2 are paused for a switchover to us-east-1',
  });
});

test('a paused node that is still a primary is NotDemoted', () => {
  const demotions = new Map([[west, answered({ writable: ['0'], isDone: false })]]);
  const pass = passOf({ ...replaced, own: seen(east), writePause: pause, rest: { demotions } });
  expect(detectNotDemoted(pass)?.detail).toContain('is paused but is still a primary');
});

const status = { label: 'a label', command: 'a command' };
const problems: readonly Problem[] = [
  { reason: 'RolesUnclear', detail: 'd', facts: ['a fact'], commands: [status] },
  { reason: 'TakesNoWrites', detail: 'd' },
  { reason: 'NotDemoted', detail: 'd' },
  { reason: 'NoStandby', detail: 'd' },
];
const report = (given: Given) => withWritePause(passOf(given).observation, problems);
const resumeCommand = { condition: 'if', gdf: { value: 'pause sessions --region us-west-2' } };

test('the pages of a paused old primary say so, and give the command that resumes only its writes', () => {
  const fact = expect.stringContaining('Writes to us-west-2 have been paused since');
  expect(report({ writePause: pause })).toMatchObject([
    { reason: 'RolesUnclear', facts: [fact, 'a fact'], commands: [resumeCommand, status] },
    { reason: 'NotDemoted', facts: [fact], commands: [resumeCommand] },
    problems[3] ?? {},
  ]);
});

test("a switchover's pause is paged only while its target does not respond", () => {
  expect(report({ writePause: switchoverPause }).map(({ reason }) => reason)).not.toContain('WritesPaused');
  expect(report({ ...modifying, writePause: switchoverPause })[0]).toMatchObject({
    reason: 'WritesPaused',
    commands: [resumeCommand],
  });
});

test("an ended pause keeps its record only if it hit a limit or was a switchover's", () => {
  const end = { limit: undefined, at: now };
  expect(getEndedRecord(pause, end)).toBeUndefined();
  expect(getEndedRecord(pause, { ...end, limit: 'memory' })).toEqual({ ...pause, endedBy: 'memory' });
  expect(getEndedRecord(switchoverPause, end)).toEqual({ ...switchoverPause, until: now });
});

test('the pages say if a limit has ended the pause', () => {
  const fact = expect.stringContaining('resumed because half of its connections are in use');
  expect(report({})).toEqual(problems);
  expect(report({ writePause: { ...pause, endedBy: 'clients' } }).map(({ facts }) => facts)).toEqual([
    [fact, 'a fact'],
    undefined,
    [fact],
    undefined,
  ]);
});
