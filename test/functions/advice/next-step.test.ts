import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { canAllWrite } from '../../../cli/inspect/datastore/clients.ts';
import { isReady, listRegionReadiness } from '../../../cli/inspect/datastore/datastore-readiness.ts';
import { collectStatusFacts } from '../../../cli/inspect/datastore/facts.ts';
import { findNextStep } from '../../../cli/inspect/datastore/next-step.ts';
import type { Status } from '../../../cli/inspect/datastore/read-status.ts';
import { formatStep } from '../../../cli/inspect/status/steps.ts';
import { getExtraObservations } from '../../../functions/advice/extra-observations.ts';
import type { Facts } from '../../../functions/advice/facts.ts';
import { buildFactsFromAvailability } from '../../../functions/advice/facts-from-availability.ts';
import { buildFactsFromEvidence } from '../../../functions/advice/facts-from-evidence.ts';
import { getFailoverTarget, getNextStep } from '../../../functions/advice/next-step.ts';
import type { StepCode } from '../../../functions/advice/step.ts';
import { describeStep, describeStepIfAny } from '../../../functions/advice/step-text.ts';
import { decide } from '../../../functions/decision/decide.ts';
import { buildRunOutcome } from '../../../functions/failover/outcome.ts';
import { assessObservation } from '../../../functions/health/assess-observation.ts';
import { buildRunOutcomePage } from '../../../functions/paging/pages/run-outcome.ts';
import { buildUnavailablePage } from '../../../functions/paging/pages/unavailable.ts';
import type { CallResult, GroupView } from '../../../functions/views.ts';
import { assessmentOf } from '../../support/evidence.ts';
import { printed } from '../../support/printed.ts';
import { answered, failed, primaryLost, recordOf } from '../../support/readings.ts';
import { aRun } from '../../support/run.ts';
import { config, east, groupView, instant, now, outside, sessions, west } from '../../support/sessions.ts';
import { third } from '../../support/three-regions.ts';
import { calm, observePrimary, observeWorld, parts, type World, worlds } from './a-world.ts';

const always = <T>(values: fc.Arbitrary<T>, rule: (value: T) => void, numRuns = 400): Promise<void> =>
  fc.assert(fc.property(values, rule), { seed: Number(process.env.SEED ?? 42), numRuns });

const losingData: readonly StepCode[] = ['FailOver', 'FailOverIfLost', 'DeferTo'];
const passesReady = (status: Status): boolean =>
  listRegionReadiness({ target: () => ({}) as never }, status).every((each) => isReady(each, now));

const describeNextStep = (status: Status) => {
  const options = { config, flags: '', awsFlags: '' };
  const step = findNextStep(status, options);
  return step && formatStep(step, options)[0];
};

test.each([true, false])('advice on rejected credentials says whether a failover is blocked too: %s', (isDown) => {
  const step = getNextStep({
    ...buildFactsFromAvailability({ state: 'unknown', detail: 'WRONGPASS' }, undefined),
    isAuthRejected: true,
    standby: { region: west, isDown, precededBy: undefined },
  });
  expect(step.code).toBe('CorrectLogin');
  expect(printed(describeStepIfAny(step) ?? '').includes('A failover to us-west-2 would currently be')).toBe(isDown);
});

test.each([
  ['unserved', west, /^A failover to us-west-2 was declined\. Reconsider that if you cannot wait/],
  ['unknown', west, /^A failover to us-west-2 was declined\. Reconsider that if clients cannot write/],
  ['unserved', third, /^Decide whether to fail over to us-west-2/],
] as const)('if clients are %s and a failover to %s was declined, the advice is %s', (state, declinedTarget, text) => {
  const step = getNextStep({
    ...buildFactsFromAvailability({ state, detail: 'd' }, undefined),
    isPrimaryUnresponsive: true,
    standby: { region: west, isDown: false, precededBy: undefined },
    declinedTarget,
  });
  expect(printed(describeStepIfAny(step) ?? '')).toMatch(text);
});

test('a page, a stopped run, gdf status and gdf ready agree on the verdict and the next step', () =>
  always(worlds, (world) => {
    const { evidence, beside: extraObservations, availability, status } = observeWorld(world);
    const isServed = world.primary === 'well';
    expect([availability.state === 'served', canAllWrite(status)]).toEqual([isServed, isServed]);
    const isPair = world.membership === 'associated' && world.preferred === 'none';
    if (isPair) expect(passesReady(status)).toBe(isServed && !world.isStandbyDown);
    if (isServed) return;
    const decision = decide(evidence, sessions.policy, now);
    const page = buildUnavailablePage({
      datastore: 'sessions',
      region: west,
      outage: instant(now),
      availability,
      evidence,
      decision,
      extraObservations,
    });
    const state = { run: aRun({ trigger: 'manual' }), assessment: { ...assessmentOf(), evidence, decision } };
    const outcome = buildRunOutcome(state, { region: west, closedAt: instant(now) });
    // gdf also has the checks from the primary Region, so it may have information that the standby does not.
    expect([status.availability.state, 'unknown']).toContain(availability.state);
    // The operator who starts a run has already chosen its Region, so the run does not defer to another Region.
    const { code } = getNextStep(buildFactsFromEvidence(evidence, { availability, extraObservations }));
    if (code !== 'DeferTo') expect(buildRunOutcomePage({ outcome, state, availability }).action).toEqual(page.action);
    // gdf recommends the best-placed Region. That Region's page is not part of a world.
    const isFit = world.membership === 'associated' && !world.isStandbyDown;
    if (world.preferred === 'well' || (world.preferred === 'unable' && !isFit))
      return expect(collectStatusFacts(status)).toMatchObject({
        standby: { region: third },
        detachingRegion: undefined,
      });
    if (world.preferred === 'disassociating' && world.membership !== 'associated')
      return expect(collectStatusFacts(status)).toMatchObject({ standby: undefined, detachingRegion: third });
    expect(describeNextStep(status)?.slice(0, printed(page.action).length)).toBe(page.action && printed(page.action));
  }));

const buildPrimaryPage = (world: World, status: Status) => {
  const pass = observePrimary(world, status);
  const decision = decide(pass.evidence, sessions.policy, now);
  return buildUnavailablePage({ datastore: 'sessions', region: east, outage: instant(now), decision, ...pass });
};

test('the primary Region gives the same advice as gdf, and so as the standby, but offers no run of its own', () =>
  always(worlds, (drawn) => {
    const world = { ...drawn, membership: 'associated', change: 'none' } as const;
    // The primary Region does not know that a standby is unable to take over for any reason but its cache.
    if (['well', 'Region lost'].includes(world.primary) || ['unread', 'unable'].includes(world.preferred)) return;
    const { status } = observeWorld(world);
    const { action, requests = [], move } = buildPrimaryPage(world, status);
    expect(describeNextStep(status)?.slice(0, printed(action).length)).toBe(printed(action));
    expect([requests, move]).toEqual([[], undefined]);
  }));

test('the primary Region advises a repair if no standby has reported, and otherwise offers it as the alternative', () => {
  const world = { ...calm, primary: 'nodes lost' } as const;
  const unreported = buildPrimaryPage(world, observeWorld(world, [[west, 'state']]).status);
  expect(printed(unreported.action)).toMatch(/^Repair the cluster in us-east-1/);
  const { facts } = buildPrimaryPage(world, observeWorld(world).status);
  expect(facts.map((fact) => printed(fact)).join('\n')).toMatch(
    /gdf status sessions\n.*repair the cluster in us-east-1/,
  );
});

const unreadParts = fc.array(fc.tuple(fc.constantFrom(east, west), fc.constantFrom(...parts)), {
  minLength: 1,
  maxLength: 12,
});

test('missing data never leads to an all-clear, a failover away from a healthy primary, or a failover to a dead standby', () =>
  always(
    fc.tuple(worlds, unreadParts),
    ([world, unread]) => {
      const { status } = observeWorld(world, unread);
      const { code } = getNextStep(collectStatusFacts(status));
      expect(code).not.toBe('Nothing');
      const hasStandby =
        (world.membership === 'associated' && !world.isStandbyDown) || ['well', 'unable'].includes(world.preferred);
      const mayHelp = !['well', 'OOM', 'MAXCLIENTS'].includes(world.primary) && hasStandby;
      if (!mayHelp) expect(losingData).not.toContain(code);
    },
    600,
  ));

test('if gdf cannot read anything, it suggests a longer timeout', () => {
  const all = [east, west].flatMap((region) => parts.map((part) => [region, part] as const));
  const { status } = observeWorld(calm, all);
  expect(describeNextStep(status)).toMatch(/could not be read.*--timeout/);
});

/** Most facts are usually absent. Otherwise, the first rules would hide the later ones. */
const seldom = <const T>(...values: T[]) =>
  fc.oneof({ arbitrary: fc.constant(undefined), weight: 5 }, fc.constantFrom(...values));
const rarely = fc.constantFrom(false, false, false, false, false, true);
const seldomSome = (...lists: string[][]) => seldom(...lists).map((list) => list ?? []);
const region = west;
const anyFacts: fc.Arbitrary<Facts> = fc.record({
  availability: fc.record({
    state: fc.constantFrom('served', 'unserved', 'unknown'),
    detail: fc.constant('d'),
    refusal: seldom('OOM', 'MAXCLIENTS', 'LOADING'),
    misled: seldom([east]),
    cutOff: seldom(west),
    dns: seldom({ endpoint: 'e', record: { name: 'n', state: 'elsewhere' } }),
  }),
  primary: fc.constantFrom(east, undefined),
  isPrimaryUnresponsive: fc.boolean(),
  standby: fc.constantFrom(
    undefined,
    { region, isDown: false, precededBy: undefined },
    { region, isDown: true, precededBy: undefined },
    { region, isDown: false, precededBy: outside },
  ),
  otherRegions: fc.constantFrom(undefined, 'none', 'silent'),
  regionWithUnknownRole: seldom(west),
  separated: seldom(west),
  successor: seldom(west),
  detachingRegion: seldom(west),
  declinedTarget: seldom(west),
  isAuthRejected: rarely,
  isContested: rarely,
  isDeleted: rarely,
  unpublished: seldom(west),
  regionsAwaitingApproval: seldomSome([west], [west, east]),
  activity: seldom<Facts['activity']>(
    { kind: 'run', region },
    { kind: 'checks', region },
    { kind: 'takeover' },
    { kind: 'gameDay' },
    ...[0, 600_000].flatMap(
      (ageMs) =>
        [
          { kind: 'change', ageMs },
          { kind: 'promotion', region, calledAt: now, ageMs },
        ] as const,
    ),
  ),
  problem: seldom(...['NotDemoted', 'JournalBehind', 'StandbyDown'].map((reason) => ({ reason, region }))),
  paused: seldom(west),
  caveat: seldom<Facts['caveat']>(
    { code: 'EndCooldown', until: now },
    { code: 'CheckClients', reason: 'writes-fail', region },
    ...['probe-ran', 'primary-down'].map((reason) => ({ code: 'ReadAlarm', reason, region }) as const),
  ),
  deploymentState: seldom('nothing', 'unpublished'),
  unreadable: seldomSome([east]),
  stopped: fc.option(
    fc.record({
      region: fc.constant(region),
      request: fc.constantFrom('automatic', 'failover', 'switchover'),
      cause: fc.constantFrom(
        'otherRun',
        'overtaken',
        'slow',
        'people',
        'alreadyPrimary',
        'change',
        'arrivingData',
        'guard',
      ),
    }),
    { nil: undefined, freq: 2 },
  ),
});

test('for any facts, a failover requires evidence of an outage and a readable standby, and an all-clear requires proof', () =>
  always(
    anyFacts,
    (facts) => {
      const { availability, standby, isPrimaryUnresponsive, separated, unreadable, problem, paused, caveat } = facts;
      const { state, misled, dns, cutOff } = availability;
      const step = getNextStep(facts);
      if (losingData.includes(step.code) || getFailoverTarget(facts)) {
        expect(state === 'unserved' || (state === 'unknown' && isPrimaryUnresponsive)).toBe(true);
        expect([standby?.isDown, separated ?? facts.detachingRegion ?? facts.unpublished]).toEqual([false, undefined]);
      }
      if (describeStepIfAny(step) === undefined)
        expect([state, misled ?? dns ?? cutOff ?? unreadable[0] ?? problem ?? paused ?? caveat]).toEqual([
          'served',
          undefined,
        ]);
    },
    5000,
  ));

const unserved = { state: 'unserved', detail: 'd' } as const;
const served = { state: 'served', detail: 'd' } as const;

test.each<[StepCode, what: string, Partial<Facts>]>([
  [
    'AnswerThoughServed',
    'a run requests approval, and a test write succeeds',
    { regionsAwaitingApproval: [west], availability: served },
  ],
  [
    'Answer',
    'a run requests approval, and the only objection is stale data',
    { regionsAwaitingApproval: [west], availability: { ...served, isDoubtful: true } },
  ],
  ['KeepWritersAway', 'the primary is replaced', { successor: west }],
  [
    'Correct',
    'a problem keeps the primary unpublished',
    { unpublished: west, problem: { reason: 'JournalBehind', region } },
  ],
  ['Publish', 'the only other problem is a reminder', { unpublished: west, problem: { reason: 'NoStandby', region } }],
])('the next step is %s if %s', (code, _, facts) => {
  const standby = { region, isDown: false, precededBy: undefined };
  expect(getNextStep({ ...buildFactsFromAvailability(unserved, undefined), standby, ...facts }).code).toBe(code);
});

test('data that arrives while the Regions report different primaries is attributed to a takeover', () => {
  const { evidence } = observeWorld({ ...calm, change: 'scaling' });
  const contested = { ...evidence, roles: { ...evidence.roles, disagree: [outside] } };
  expect([evidence, contested].map((each) => buildFactsFromEvidence(each).activity?.kind)).toEqual([
    'change',
    'takeover',
  ]);
});

test('no run recommends a failover to a standby whose keys and heartbeat are both unreadable', () => {
  const { evidence } = assessmentOf({ target: { faults: ['it rejects the credentials'], faultCodes: ['Unread'] } });
  const targets = (['unknown', 'stopped'] as const).map((verdict) =>
    getFailoverTarget(buildFactsFromEvidence({ ...evidence, dataArriving: { ...evidence.dataArriving, verdict } })),
  );
  expect(targets).toEqual([undefined, west]);
});

test('READONLY indicates a takeover only if the parameter points to the primary', () => {
  const { evidence } = observeWorld({ ...calm, change: 'scaling' });
  const availability = { ...unserved, refusal: 'READONLY' };
  const kinds = [east, west].map(
    (expected) =>
      buildFactsFromEvidence(
        { ...evidence, roles: { ...evidence.roles, expected } },
        { availability, extraObservations: undefined },
      ).activity?.kind,
  );
  expect(kinds).toEqual(['takeover', 'change']);
});

test.each([
  ['answers', east],
  ['does not respond', undefined],
])('a pass reports the primary as unpublished only while it responds (it %s)', (_, unpublished) => {
  const groups = new Map([east, west].map((each) => [each, answered(groupView(east))] as const));
  const dark = unpublished ? [] : [[east, failed('dark')] as const];
  const published = new Map([[west, answered(recordOf(west, 2))]]);
  const observation = primaryLost({ groups: new Map<string, CallResult<GroupView>>([...groups, ...dark]), published });
  expect(getExtraObservations(observation, assessObservation(observation, undefined)).unpublished).toBe(unpublished);
});

test.each([
  [true, /^us-west-2 has taken over/],
  [false, /^If us-west-2 has taken over/],
])('a takeover is stated as a fact only if it is confirmed: %s', (isConfirmed, text) => {
  expect(printed(describeStep({ code: 'KeepWritersAway', region: west, isConfirmed }))).toMatch(text);
});
