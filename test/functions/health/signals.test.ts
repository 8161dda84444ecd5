import { expect, test } from '@jest/globals';
import type { Confirmation, Evidence } from '../../../functions/contract/evidence.ts';
import type { ProbeMemory } from '../../../functions/contract/journal.ts';
import { assessTestWrite } from '../../../functions/decision/confirmations.ts';
import { assessObservation } from '../../../functions/health/assess-observation.ts';
import type { Availability } from '../../../functions/health/availability.ts';
import { evaluateAvailability } from '../../../functions/health/availability.ts';
import { getSignalsFromEvidence, getSignalsFromObservation } from '../../../functions/health/signals.ts';
import { getSignalsAtClose, type LaterChecks } from '../../../functions/health/signals-at-close.ts';
import { getCutoverEpoch } from '../../../functions/shared/epoch.ts';
import { formatTime } from '../../../functions/shared/time.ts';
import type { Observation } from '../../../functions/state/observation.ts';
import { assessmentOf, confirmation, justPromotable } from '../../support/evidence.ts';
import { answered, primaryLost, probeMemory, recordOf, shardLook, touchAnswer } from '../../support/readings.ts';
import { ago, east, endpointOf, groupView, instant, now, sessions, west } from '../../support/sessions.ts';
import { lostForThird, third, threeView } from '../../support/three-regions.ts';

/** Builds the confirmation for a test write that the published primary rejected. */
const refusing = (refusal: string) =>
  assessTestWrite(
    primaryLost({ touchResult: answered(touchAnswer({ remote: { reach: 'alive', wrote: false, refusal } })) }),
  );
const arriving: Partial<Evidence> = {
  badSince: undefined,
  dataArriving: { verdict: 'arriving', detail: 'data arrived 1 s ago' },
};
const clientsFine = [confirmation('ownReach', 'unknown'), confirmation('clientView', 'up')];

test.each<[state: Availability['state'], what: string, facts: Partial<Evidence>]>([
  ['unserved', 'nothing arrives, and a write fails', {}],
  ['served', 'data arrives', arriving],
  [
    'unknown',
    'data arrives, and the last write that was answered failed',
    { ...arriving, confirmations: [], hasUnwritableShard: true },
  ],
  ['unserved', 'data arrives, and the primary rejects writes', { ...arriving, confirmations: [refusing('READONLY')] }],
  [
    'unknown',
    'data arrives, the published primary rejects writes, and the request specifies another one',
    { ...arriving, confirmations: [refusing('READONLY')], roles: { ...justPromotable.roles, requested: east } },
  ],
  [
    'unknown',
    "a write succeeds, but through a parameter that does not point to the request's primary",
    {
      ...arriving,
      confirmations: [confirmation('ownReach', 'up')],
      roles: { ...justPromotable.roles, requested: east, published: third },
    },
  ],
  [
    'unknown',
    'data has arrived at some time since an old check',
    { ...arriving, confirmations: [], dataArriving: { verdict: 'arriving', isUndated: true, detail: '' } },
  ],
  [
    'unknown',
    'the primary of this parameter rejects writes, and another Region has since published itself',
    { confirmations: [refusing('READONLY')], highestEpoch: { counter: 2, region: third } },
  ],
  [
    'unknown',
    'data arrives while another Region may be taking over',
    { ...arriving, confirmations: [], change: { status: 'modifying', since: now } },
  ],
  [
    'served',
    'data arrives, and the primary rejects our credentials',
    { ...arriving, confirmations: [refusing('NOAUTH')] },
  ],
  ['unknown', 'nothing arrives, and clients are fine', { confirmations: clientsFine }],
  [
    'unknown',
    'the same alongside an API that fails',
    { confirmations: [...clientsFine, confirmation('primaryApi', 'down')] },
  ],
])('clients are %s: %s', (state, _, facts) => {
  expect(evaluateAvailability(getSignalsFromEvidence({ ...justPromotable, ...facts })).state).toBe(state);
});

test.each<[state: Availability['state'], record: string]>([
  ['unserved', west],
  ['unknown', east],
])('clients are %s if every parameter points to a secondary and the DNS record points to %s', (state, region) => {
  const name = sessions.dns === 'none' ? '' : sessions.dns.record;
  const outdated = answered(recordOf(west, 1));
  const observation = primaryLost({
    published: new Map([east, west].map((each) => [each, outdated])),
    touchResult: answered(touchAnswer({ names: [{ name, outcome: 'found', cname: endpointOf(region), txt: [] }] })),
  });
  expect(assessObservation(observation, undefined).health.availability.state).toBe(state);
});

/** us-east-1 is the primary, and data arrives. The Regions that `publish` something publish us-east-1. */
const healthy = (...publish: readonly string[]) =>
  primaryLost({
    groups: new Map([east, west].map((region) => [region, answered(groupView(east))])),
    published: new Map(
      [east, west].map((region) => [region, answered(publish.includes(region) ? recordOf(east, 1) : undefined)]),
    ),
    touchResult: answered(
      touchAnswer({ local: { reach: 'alive', shards: [shardLook({ heartbeat: { writtenAt: ago(1), count: 8 } })] } }),
    ),
    probe: probeMemory({ badSince: undefined }),
  });

test('a datastore that was never published counts as served while data arrives', () => {
  expect(assessObservation(healthy(), undefined).health.availability).toMatchObject({ state: 'served' });
  expect(assessObservation(healthy(), undefined).health.availability).not.toHaveProperty('misled');
});

test.each([
  ['served', 'an hour', 3600],
  ['unserved', 'ten seconds', 10],
])(
  'clients are %s if data arrived 2 s ago, and a write from here last reached the primary %s ago',
  (state, _, seconds) => {
    const [shard] = probeMemory().shards;
    const shards = [{ ...shard, shard: '0', heartbeatMovedAt: ago(2), offsetMovedAt: ago(2) }];
    const probe = probeMemory({ lookedAt: ago(2), badSince: undefined, primaryReachedAt: ago(seconds), shards });
    const observation = { ...healthy(east, west), touchResult: answered(touchAnswer()), probe };
    expect(assessObservation(observation, undefined).health.availability.state).toBe(state);
  },
);

test('clients that read only this Region are misled if its parameter is lost', () => {
  expect(assessObservation(healthy(east), undefined).health.availability).toMatchObject({
    state: 'served',
    misled: [west],
  });
  expect(assessObservation(healthy(west), undefined).health.availability).not.toHaveProperty('misled');
});

test.each<[isDoubtful: boolean, ...Parameters<typeof confirmation>]>([
  [true, 'ownReach', 'down'],
  [true, 'primaryApi', 'unknown'],
  [true, 'clientView', 'down'],
  [true, 'ownReach', 'unknown'],
  [false, 'ownReach', 'up'],
])('arriving data is treated as uncertain evidence that clients can write: %s, if %s is %s', (isDoubtful, ...seen) => {
  const availability = evaluateAvailability(
    getSignalsFromEvidence({ ...justPromotable, ...arriving, confirmations: [confirmation(...seen)] }),
  );
  expect([availability.state, availability.isDoubtful === true]).toEqual(['served', isDoubtful]);
});

test('at the end of a run, data that arrived before a failed write proves nothing', () => {
  const assessment = { ...assessmentOf(), evidence: { ...justPromotable, ...arriving }, assessedAt: instant(now) };
  expect(
    evaluateAvailability(getSignalsAtClose(assessment, { recoveredAt: undefined, now: new Date(now) })).state,
  ).not.toBe('served');
});

const failsThere = { ...confirmation('ownReach', 'unknown'), code: 'FailsThere' } as const;

test.each<[Availability['state'], string, Partial<Evidence>]>([
  ['unserved', 'no data arrives', {}],
  ['served', 'data arrives', arriving],
])("a write that fails in the primary's own Region means %s if %s", (state, _, facts) => {
  const confirmations = [failsThere, confirmation('primaryApi', 'up')];
  expect(evaluateAvailability(getSignalsFromEvidence({ ...justPromotable, ...facts, confirmations })).state).toBe(
    state,
  );
});

const outage = { since: instant(ago(120)), downSince: instant(ago(120)), told: [], revision: 1 };
const later = now + 600_000;
const checked = (parts: Partial<ProbeMemory> = {}) => ({
  outage,
  probe: probeMemory({ lookedAt: later, badSince: ago(120), ...parts }),
});
const outOfMemory = { ...arriving, confirmations: [refusing('OOM')] };

test.each<[Availability['state'], string, LaterChecks, Partial<Evidence>]>([
  ['unserved', 'every check since has failed', checked(), {}],
  ['unserved', 'data was never seen to arrive', checked({ shards: [] }), {}],
  [
    'unserved',
    'the cache is still full',
    checked({ badSince: undefined, failedWrite: { to: east, refusal: 'OOM' } }),
    outOfMemory,
  ],
  ['unknown', 'the cache is no longer full', checked({ badSince: undefined }), outOfMemory],
  ['unknown', 'the checks have failed again', checked({ badSince: later - 1000 }), {}],
  ['unknown', 'the checks have stopped', checked({ lookedAt: later - 100_000 }), {}],
  ['unknown', 'this Region was promoted', checked({ role: 'PRIMARY' }), {}],
  ['unknown', 'the journal was not read', {}, {}],
  ['unknown', 'it was not known then either', checked(), { confirmations: [] }],
  [
    'unknown',
    "the primary's Region is back during a network partition",
    { ...checked(), outage: { ...outage, worst: { gravity: 4, since: outage.since, easedSince: instant(later) } } },
    {},
  ],
])('ten minutes after its last check, a run says %s if %s', (state, _, checks, facts) => {
  const close = { ...checks, recoveredAt: undefined, now: new Date(later) };
  expect(evaluateAvailability(getSignalsAtClose(assessmentOf(facts), close)).state).toBe(state);
});

test.each<[string, Partial<ProbeMemory>, Partial<Evidence>]>([
  ['no data arrives', {}, {}],
  ['the cache is full', { badSince: undefined, failedWrite: { to: east, refusal: 'OOM' } }, outOfMemory],
])('a run that relies on the last check of Probe names its time, if %s', (_, parts, facts) => {
  const lookedAt = later - 50_000;
  const close = { ...checked({ ...parts, lookedAt }), recoveredAt: undefined, now: new Date(later) };
  expect(evaluateAvailability(getSignalsAtClose(assessmentOf(facts), close)).detail).toContain(
    `(last check at ${formatTime(lookedAt)})`,
  );
});

test('a write to the published primary proves availability, even if this Region still reports the old primary', () => {
  const lost = primaryLost();
  const published = new Map([...lost.published, [third, answered(recordOf(third, 2))]]);
  const writeToHighest = { reach: 'alive', wrote: true } as const;
  expect(assessObservation({ ...lost, published }, undefined).health.availability.state).toBe('unknown');
  expect(assessObservation({ ...lost, published, writeToHighest }, undefined).health.availability.state).toBe('served');
});

test("the regular test write proves availability if the local parameter is up to date and the old primary's parameter is unreadable", () => {
  const published = new Map([
    [east, { outcome: 'dark', detail: 'no answer' } as const],
    ...[west, third].map((region) => [region, answered(recordOf(third, 2))] as const),
  ]);
  const touchResult = answered(touchAnswer({ remote: { reach: 'alive', wrote: true } }));
  expect(assessObservation(primaryLost({ published, touchResult }), undefined).health.availability.state).toBe(
    'served',
  );
});

test.each<[outcome: string, parts: Partial<Confirmation>]>([
  ['inconclusive', { verdict: 'down', code: 'NoSuchHost' }],
  ['refused', { verdict: 'unknown', code: 'FailsThere' }],
  ['passedThere', { isDelegated: true }],
])('a test write counts as %s with %j', (outcome, parts) => {
  const confirmations = [{ ...confirmation('ownReach', 'up'), ...parts }];
  expect(getSignalsFromEvidence({ ...justPromotable, confirmations }).write?.outcome).toBe(outcome);
});

test('a client alarm in this Region says nothing about clients elsewhere', () => {
  const signs = getSignalsFromEvidence({
    ...justPromotable,
    confirmations: [confirmation('clientView', 'down', false)],
  });
  expect(evaluateAvailability(signs)).toMatchObject({ state: 'unserved', where: west });
});

const ledHere = {
  published: new Map([east, west].map((region) => [region, answered(recordOf(west, 2))])),
  datastore: { ...sessions, dns: 'none' as const },
};
const ownNode = (parts: Parameters<typeof shardLook>[0]) => ({
  touchResult: answered(touchAnswer({ remote: undefined, local: { reach: 'alive', shards: [shardLook(parts)] } })),
});
const full = ownNode({ role: 'master', wrote: false, refusal: 'OOM' });
test.each<
  [state: Availability['state'], what: string, parts: Partial<Observation>, roles?: Partial<Evidence['roles']>]
>([
  ['unserved', 'it is a secondary', ownNode({})],
  ['unknown', 'it is a secondary whose nodes are not demoted yet', ownNode({ role: 'master' })],
  ['unserved', 'it is a primary that rejects writes', full, { here: 'PRIMARY' }],
  ['unknown', 'it rejects writes, and Regions disagree', full, { here: 'PRIMARY', disagree: ['a sees b'] }],
])('clients that are pointed to this Region are %s if %s', (...[state, , parts, roles]) => {
  const evidence = { ...justPromotable, roles: { ...justPromotable.roles, ...roles } };
  expect(evaluateAvailability(getSignalsFromObservation(primaryLost({ ...ledHere, ...parts }), evidence)).state).toBe(
    state,
  );
});

test('data from a newer primary is uncertain evidence while its API is unreachable', () => {
  const published = new Map([recordOf(west, 1), recordOf(east, 2)].map((it) => [it.primaryRegion, answered(it)]));
  const signs = getSignalsFromObservation(primaryLost({ published }), { ...justPromotable, ...arriving });
  expect(evaluateAvailability(signs)).toMatchObject({ state: 'served', isDoubtful: true });
});

test.each<[state: Availability['state'], what: string, parts: Partial<Evidence>]>([
  ['unknown', 'this Region has replaced it', {}],
  ['served', 'it is the successor of this Region', { successor: { epoch: { counter: 2, region: east } } }],
  ['served', 'it is separated', { separated: east }],
])('if this Region is PRIMARY, the clients of another Region that accepts writes are %s if %s', (state, _, parts) => {
  const published = new Map([east, west].map((region) => [region, answered(recordOf(east, 2))]));
  const local = { reach: 'alive' as const, shards: [shardLook({ role: 'master', wrote: true })] };
  const touchResult = answered(touchAnswer({ local, remote: { reach: 'alive', wrote: true } }));
  const roles = { ...justPromotable.roles, here: 'PRIMARY', primary: west } as const;
  const signs = getSignalsFromObservation(primaryLost({ published, touchResult }), {
    ...justPromotable,
    roles,
    ...parts,
  });
  expect(evaluateAvailability(signs).state).toBe(state);
});

test.each<[state: Availability['state'], what: string, facts: Partial<Evidence>]>([
  ['served', 'that primary has the highest epoch', {}],
  ['unknown', 'another Region has since published itself', { highestEpoch: { counter: 5, region: third } }],
  ['served', 'this Region has only accepted a higher epoch', { highestEpoch: { counter: 5, region: west } }],
  [
    'unknown',
    'the roles cannot be read, and another Region has since published itself',
    {
      here: east,
      roles: { here: 'unknown', disagree: [], expected: east },
      highestEpoch: { counter: 5, region: west },
    },
  ],
  [
    'unknown',
    'the same Region is known as its successor',
    {
      here: east,
      roles: { here: 'unknown', disagree: [], expected: east },
      highestEpoch: { counter: 5, region: west },
      successor: { epoch: { counter: 5, region: west } },
    },
  ],
])('after a write to the primary of this parameter, a run finds clients %s if %s', (state, _, facts) => {
  const evidence = { ...justPromotable, ...arriving, confirmations: [confirmation('ownReach', 'up')], ...facts };
  expect(evaluateAvailability(getSignalsFromEvidence(evidence)).state).toBe(state);
});

const justNow = getCutoverEpoch(undefined, { region: east, unreadableRegions: [], at: ago(10) }).counter;

test.each<[state: Availability['state'], what: string, { view?: string; own?: string; counter?: number }]>([
  ['unknown', 'that Region confirms it', {}],
  ['served', 'that Region does not confirm it', { view: east }],
  ['served', 'that Region has not learned of the published one', { own: west }],
  ['served', 'the views may still lag behind the published move', { counter: justNow }],
])(
  'if a third Region reports an unpublished primary, clients that write to the published one are %s if %s',
  (state, _, { view = west, own = east, counter = 2 }) => {
    const observation = lostForThird({
      groups: new Map([east, west, third].map((it) => [it, answered(threeView(it === west ? view : west))])),
      published: new Map([
        ...[east, third].map((region) => [region, answered(recordOf(east, counter))] as const),
        [west, answered(recordOf(own, own === east ? counter : 1))],
      ]),
      touchResult: answered(touchAnswer({ remote: { reach: 'alive', wrote: true } })),
    });
    expect(assessObservation(observation, undefined).health.availability.state).toBe(state);
  },
);
