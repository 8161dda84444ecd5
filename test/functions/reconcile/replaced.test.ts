import { expect, test } from '@jest/globals';
import type { ReconcileMemory } from '../../../functions/contract/journal.ts';
import { decide } from '../../../functions/decision/decide.ts';
import { assessObservation } from '../../../functions/health/assess-observation.ts';
import type { PlannedPass } from '../../../functions/reconcile/pass.ts';
import { buildPassState, updateRoleState } from '../../../functions/reconcile/pass-state.ts';
import { listPassProblems } from '../../../functions/reconcile/problems.ts';
import { getFencingEpoch, mayBeReplacedUndetected, withSuccessor } from '../../../functions/reconcile/replaced.ts';
import { toHoldProblem } from '../../../functions/reconcile/unresolved.ts';
import { passOver } from '../../support/pass.ts';
import { printed, saying } from '../../support/printed.ts';
import { answered, failed, recordOf, shardLook, touchAnswer } from '../../support/readings.ts';
import { east, groupView, instant, now, outside, sessions, west } from '../../support/sessions.ts';
import { type Facts, intent, memory, observation, promoted, seen, step } from '../../support/standing.ts';

/**
 * us-west-2 was published under epoch 2 and is isolated. Each test adds one piece of evidence that us-east-1 has taken
 * over.
 */
const [own, later] = [recordOf(west, 2), recordOf(east, 3)];
const incident = { datastore: 'sessions', epoch: own.epoch, intent: intent(2, { publishedAt: instant(now) }) };
const datastore = { ...sessions, announcePrimary: true };
type Given = Facts & { readonly known?: Partial<ReconcileMemory> };

const passOf = ({ known, ...given }: Given): PlannedPass => {
  const facts = { ...promoted, mine: own, ...given, rest: { datastore, incident, ...given.rest } };
  const stored = { ...memory(1), ...known };
  return {
    observation: observation(facts),
    assessment: assessObservation(observation(facts), stored),
    action: step(facts, { state: stored }),
    state: stored,
    stored,
    owner: 'unknown',
    intentOwner: 'unknown',
    isLocked: false,
    readiness: { isTtlTooLong: false, blockers: [], checkedAt: undefined },
    ineligibilities: [],
    copies: { isOutOfSync: false },
  };
};

const problemsIn = (given: Given, announced?: typeof own.epoch) => {
  const pass = passOf(given);
  const unresolved = pass.action.kind === 'hold' ? toHoldProblem(pass.observation, pass.action) : undefined;
  return withSuccessor(pass, { problems: listPassProblems(pass, { unresolved, now: new Date(now) }), announced });
};

const inDns = { recordEpoch: answered(later.epoch) };
const shard = (parts: object) => answered(touchAnswer({ local: { reach: 'alive', shards: [shardLook(parts)] } }));
const inKey = { touchResult: shard({ role: 'master', wrote: true, announcement: { epoch: later.epoch } }) };
const value = JSON.stringify({ epoch: 3, region: east, promotedAt: instant(now), by: 'ada' });
const acknowledged = new Map([[west, answered({ value, version: 1 })]]);
const inThird = { published: new Map([...passOf({}).observation.published, [outside, answered(later)]]) };
const changing = answered(groupView(west, 'modifying'));
const demotions = new Map([[west, answered({ writable: ['0'], isDone: false })]]);
const demoted = { demotedUnder: own.epoch };

test.each<[string, Given]>([
  ['the epoch in DNS', { rest: inDns }],
  ["the successor's parameter", { theirs: later }],
  ["the successor's parameter, ahead of its API", { theirs: later, other: changing }],
  ['a copy that its journal vouches for', { mine: later, rest: { incident: { ...incident, epoch: later.epoch } } }],
  ['the epoch in DNS, although its API says SECONDARY already', { own: seen(east), rest: inDns, known: memory(3) }],
  ['the epoch in DNS, while its API is down', { own: failed('dark'), rest: inDns }],
])('a replaced primary names its successor in the key and in its page, on %s', (_, given) => {
  expect(getFencingEpoch(passOf(given))).toEqual(later.epoch);
  expect(passOf(given).assessment.health.availability.state).not.toBe('served');
  expect(problemsIn(given)[0]).toMatchObject({
    action: saying(/^Keep writers away from us-west-2/),
    requests: [],
    isMuted: false,
  });
});

test.each<[string, Given]>([
  ['an acknowledgement', { rest: { acknowledged } }],
  ['the key', { rest: inKey }],
  ["a third Region's copy", { rest: inThird }],
])('%s is indirect evidence: it sends a page and blocks a publication, but does not change the key', (_, given) => {
  const pass = passOf(given);
  const { evidence, health } = pass.assessment;
  expect(getFencingEpoch(pass)).toBeUndefined();
  expect(health.availability.state).toBe('unknown');
  expect(printed(problemsIn(given)[0]?.action)).toMatch(/^Find out whether us-east-1 is PRIMARY/);
  expect(problemsIn(given).map(({ reason }) => reason)).not.toContain('AcknowledgementIgnored');
  expect(decide({ ...evidence, trigger: 'manual' }, sessions.policy, now).code).toBe('RolesUnclear');
});

test.each<[string, Given]>([
  ['the standby is only unreachable', {}],
  ["someone edited this Region's parameter", { mine: later }],
  ['the other Region calls itself a secondary', { rest: inDns, other: seen(west) }],
  ["the other Region's parameter refutes an acknowledgement", { rest: { acknowledged }, theirs: own }],
  ['an operator promoted this Region again', { rest: inDns, known: memory(3) }],
  ['operators are promoting this Region again', { theirs: later, other: changing, known: demoted }],
  ['its key is from its time as a secondary', { rest: inKey, known: demoted }],
  ['it was never published', { mine: later, theirs: later, rest: { incident: { datastore: 'sessions' } } }],
  ['the epoch does not belong to a member', { rest: { recordEpoch: answered({ counter: 3, region: outside }) } }],
  ['no epoch can be read', { mine: 'none', rest: { incident: { ...incident, epoch: undefined } } }],
])('a primary has no successor if %s', (_, given) => {
  expect(passOf(given).assessment.evidence.successor).toBeUndefined();
  expect(getFencingEpoch(passOf(given))).toBeUndefined();
});

test.each<[string, Given]>([
  ['its nodes are replicas', { own: seen(east), rest: { ...inDns, touchResult: shard({}) } }],
  ['NotDemoted says it', { own: seen(east), rest: { ...inDns, demotions } }],
  ['this pass copies the parameter', { theirs: later, other: seen(east) }],
  [
    'the page about a separation says it',
    { mine: { ...later, separated: true }, theirs: { ...later, separated: true } },
  ],
])('a successor needs no page of its own if %s', (_, given) => {
  expect(problemsIn(given).filter(({ action }) => printed(action).includes('will keep its data'))).toEqual([]);
});

test('a replaced primary whose cache is down keeps writers away too, and does not offer to publish itself', () => {
  const touchResult = answered(touchAnswer({ local: { reach: 'unreachable', shards: [] } }));
  expect(problemsIn({ rest: { ...inDns, touchResult } })[0]).toMatchObject({
    reason: 'RolesUnclear',
    action: saying(/^Keep writers away from us-west-2/),
    requests: [],
  });
});

test('a muted problem stays muted while the cache of a replaced primary is down', () => {
  const touchResult = answered(touchAnswer({ local: { reach: 'unreachable', shards: [] } }));
  const problems = [{ reason: 'RolesUnclear', detail: 'd', isMuted: true }] as const;
  expect(withSuccessor(passOf({ rest: { ...inDns, touchResult } }), { problems, announced: undefined })).toEqual(
    problems,
  );
});

test('the key stays without announcePrimary, and while automation is off', () => {
  expect(
    getFencingEpoch(passOf({ rest: { ...inDns, datastore: { ...sessions, announcePrimary: false } } })),
  ).toBeUndefined();
  expect(getFencingEpoch(passOf({ rest: { ...inDns, automation: 'off' } }))).toBeUndefined();
});

test.each([
  ['auto', later.epoch, 'points to us-east-1, so clients that follow it do not write to us-west-2.'],
  ['auto', own.epoch, 'still points to us-west-2.'],
  ['off', own.epoch, 'still points to us-west-2, because the automation switch is off.'],
] as const)('the page says what the key contains after the pass: %s, %j', (automation, announced, words) => {
  expect(problemsIn({ rest: { ...inDns, automation } }, announced)[0]?.facts).toContain(
    `The key failover:primary in us-west-2 ${words}`,
  );
});

test('the successor is stored for gdf status, along with its endpoint so that an override can change the DNS record', () => {
  const pass = passOver(passOf({ rest: inDns }).observation);
  expect(buildPassState(pass).successor).toEqual({ epoch: later.epoch });
  expect(buildPassState(pass).knownHosts).toContain(later.primary);
});

test('a Region that was a secondary since its publication takes a new epoch, although it has read no other', () => {
  const known = updateRoleState(undefined, passOf({ own: seen(east) }).observation);
  expect([passOf({}).action.kind, passOf({ known }).action.kind]).toEqual(['settled', 'adopt']);
});

test('a primary watches for a successor only while a Region is unreachable, and none is known', () => {
  const watches = (given: Given) => mayBeReplacedUndetected(passOf(given).observation);
  expect([{}, { theirs: own }, { rest: inDns }].map(watches)).toEqual([true, false, false]);
});
