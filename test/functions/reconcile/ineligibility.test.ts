import { expect, test } from '@jest/globals';
import type { Evidence } from '../../../functions/contract/evidence.ts';
import type { Ineligibility } from '../../../functions/contract/journal.ts';
import { findIneligibilityReason, findPersistentIneligibility } from '../../../functions/decision/candidate.ts';
import { assessObservation } from '../../../functions/health/assess-observation.ts';
import { getLocalIneligibility, getPreferredIneligibility } from '../../../functions/reconcile/ineligibility.ts';
import { getOutagePageDelayMs } from '../../../functions/reconcile/outage-ongoing.ts';
import type { Observation } from '../../../functions/state/observation.ts';
import { justPromotable } from '../../support/evidence.ts';
import { answered, failed, primaryLost, touchAnswer } from '../../support/readings.ts';
import { ago, east, groupView, now, sessions, west } from '../../support/sessions.ts';

const third = 'eu-central-1';

/** `Reconcile` first and last observed the inability this many seconds ago. */
const noted = (region: string, [first, last]: readonly [number, number]) => ({
  ...{ datastore: 'sessions', sawItselfSecondary: true, attempts: 0 },
  inabilities: [{ region, detail: 'it was unfit', seenAt: ago(last), countsFrom: ago(first - 45) }],
});
const told = (found: Ineligibility | undefined, region: string) =>
  findPersistentIneligibility({ inabilities: found ? [found] : [] }, { region, now });

const cacheOf = (local: { reach: 'alive' | 'unreachable'; refusal?: string }) => ({
  touchResult: answered(touchAnswer({ local: { ...local, shards: [] } })),
});
const dead = cacheOf({ reach: 'unreachable' });

test.each<[what: string, parts: Partial<Observation>, seenSecondsAgo: number, reported: string | undefined]>([
  ['its cache is dead', dead, 60, 'its cache is not responding'],
  [
    'its credentials are rejected',
    cacheOf({ reach: 'alive', refusal: 'WRONGPASS' }),
    60,
    'its cache rejects the credentials from TouchCache: WRONGPASS',
  ],
  ['its automation is off', { automation: 'off' }, 60, 'automation is set to off'],
  ['its cache has been dead for only some seconds', dead, 10, undefined],
  ['its cache is dead, as it was once long ago', dead, 600, undefined],
  ['it has recovered', {}, 60, undefined],
  ['it has taken over', { ...dead, groups: new Map([[west, answered(groupView(west))]]) }, 60, undefined],
])("a Region's report on itself if %s", (_, parts, seconds, reported) => {
  const state = noted(west, [seconds, seconds]);
  const { evidence } = assessObservation(primaryLost(parts), state);
  expect(told(getLocalIneligibility(evidence, { state, policy: sessions.policy }), west)).toBe(reported);
});

test.each<[what: string, facts: Partial<Evidence>, obstacle: string, reported: string | undefined]>([
  [
    'its replication broke earlier',
    { target: { faults: [], lossBoundMs: 1_200_000 } },
    'ReplicationStopped',
    'no data',
  ],
  [
    'one shard got no data earlier',
    { target: { faults: [], lossBoundMs: 1_200_000 } },
    'ShardNotReplicated',
    'no data',
  ],
  [
    'its replication broke only seconds earlier',
    { target: { faults: [], lossBoundMs: 1000 } },
    'ReplicationStopped',
    undefined,
  ],
  [
    'it would lose much for another reason',
    { target: { faults: [], lossBoundMs: 1_200_000 } },
    'NotRedundant',
    undefined,
  ],
  [
    'its Probe has stopped',
    { dataArriving: { verdict: 'arriving', isUndated: true, detail: 'no check' } },
    'NotRedundant',
    'no check',
  ],
])('the report of a standby with a working cache if %s', (_, facts, reason, reported) => {
  const state = { ...noted(west, [60, 60]), obstacles: [{ reason, detail: 'no data' }] };
  expect(told(getLocalIneligibility({ ...justPromotable, ...facts }, { state, policy: sessions.policy }), west)).toBe(
    reported,
  );
});

type Answer = Parameters<typeof getPreferredIneligibility>[0];

test.each<[what: string, answer: Answer, before: [number, number] | undefined, known: RegExp | undefined]>([
  ['reports that it is ineligible', answered('it is empty'), undefined, /it is empty/],
  ['has recovered', answered(undefined), [120, 60], undefined],
  ['fails to respond once', failed('unknown'), undefined, undefined],
  ['fails to respond again', failed('unknown'), [60, 60], /Reconcile function is not responding/],
  ['was ineligible a minute ago, and cannot be asked', undefined, [120, 60], /it was unfit/],
  ['was ineligible three minutes ago, and cannot be asked', undefined, [300, 180], undefined],
])('the known state of a preferred Region that %s', (_, answer, before, known) => {
  const found = getPreferredIneligibility(answer, { state: before && noted(west, before), region: west, now });
  expect(told(found, west)).toEqual(known && expect.stringMatching(known));
});

const dark = { groups: new Map([[third, failed('dark')]]) };

test.each<[what: string, parts: Partial<Observation>, why: RegExp | undefined]>([
  ['is known to be ineligible', { state: noted(third, [120, 60]) }, /it was unfit/],
  ['is unreachable, and no witness is configured', { ...dark, hasWitness: false }, /No witness is configured/],
  ['is unreachable, and the witness does not confirm that', { ...dark, hasWitness: true }, undefined],
  ['was ineligible long ago', { state: noted(third, [600, 300]) }, undefined],
  ['responds, while this Region was ineligible', { state: noted(west, [120, 60]), hasWitness: false }, undefined],
])('whether a run waits for a preferred Region that %s', (_, parts, why) => {
  expect(findIneligibilityReason(primaryLost(parts), third)).toEqual(why && expect.stringMatching(why));
});

test.each<[what: string, facts: { preferred: string; preferredUnable?: string }, minutes: number]>([
  ['is this one', { preferred: west }, 2],
  ['may page first', { preferred: third }, 4],
  ['is ineligible', { preferred: third, preferredUnable: 'it is empty' }, 2],
  ['is unreachable', { preferred: east }, 2],
])('when Reconcile pages an outage, if the preferred Region %s', (_, facts, minutes) => {
  const observation = primaryLost();
  const evidence = { ...assessObservation(observation, undefined).evidence, ...facts };
  expect(getOutagePageDelayMs(observation, evidence)).toBe(sessions.policy.persistence * 1000 + minutes * 60_000);
});
