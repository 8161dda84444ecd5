import { expect, test } from '@jest/globals';
import type { Intent, ReconcileMemory } from '../../../functions/contract/journal.ts';
import { assessObservation } from '../../../functions/health/assess-observation.ts';
import {
  detectTwoPrimaries,
  listRegionsToWitness,
  listUndemotedRegions,
} from '../../../functions/reconcile/two-primaries.ts';
import type { Observation } from '../../../functions/state/observation.ts';
import { answered, failed, recordOf } from '../../support/readings.ts';
import { ago, aloneView, east, groupView, instant, west } from '../../support/sessions.ts';
import { type Facts, intent, memory, noted, observation, promoted, seen } from '../../support/standing.ts';

type Known = Partial<ReconcileMemory>;

const pass = (facts: Facts, known: Known = {}) => {
  const state = { ...memory(1), undemoted: [east], ...known };
  return { observation: observation(facts), assessment: assessObservation(observation(facts), state), state };
};
/** us-west-2 has replaced us-east-1, and cannot reach it. */
const cutOff = (rest: Partial<Observation> = {}): Facts => ({ ...promoted, mine: recordOf(west, 2), rest });
const at = instant(ago(60));
const paged = { standing: [{ reason: `TwoPrimaries (${east})`, lastSeenAt: at, pagedAt: at }] };
const rejoined = (writable: string[]): Facts => ({
  ...cutOff({ demotions: new Map([[east, answered({ writable, isDone: false })]]) }),
  other: seen(west),
});
const withoutEast = answered({
  ...groupView(west),
  members: groupView(west).members.filter(({ region }) => region === west),
});
const switchedOver = (parts: Partial<Intent>) => cutOff(noted(intent(2, { kind: 'switchover', ...parts })));
const outage = { since: at, told: [{ topic: 'over', at }], replaced: east, revision: 1 };
const awaited = cutOff({ incident: { datastore: 'sessions', outage } });
const [none, lost]: [Known, Known] = [{ undemoted: [] }, { undemoted: undefined }];

test.each<[isListed: boolean, when: string, Facts, Known]>([
  [true, 'it is the primary', {}, none],
  [true, 'only the local API reports it as a secondary', cutOff(), {}],
  [true, 'it still reports itself as the primary', { ...cutOff(), other: seen(east) }, {}],
  [true, 'its nodes accept a test write', rejoined(['0']), none],
  [true, 'the switchover from it has not been published', switchedOver({}), {}],
  [true, 'a switchover has replaced a third Region', switchedOver({ publishedAt: at, from: 'eu-central-1' }), {}],
  [true, 'nothing is stored, but the outage record says that it was replaced', awaited, lost],
  [false, 'nothing is stored and no Region was replaced', cutOff(), lost],
  [false, 'it reports itself as a secondary', rejoined([]), {}],
  [false, 'it did so before the partition, with nodes that could not be read', awaited, none],
  [false, 'it has left the Global Datastore', { ...cutOff(), own: withoutEast }, {}],
  [false, 'the switchover from it has been published', switchedOver({ publishedAt: at }), {}],
])('a Region may act as a primary: %s, if %s', (isListed, _, facts, known) => {
  expect(listUndemotedRegions(pass(facts, known))).toEqual(isListed ? [east] : []);
});

test.each<[isAsked: boolean, when: string, Facts, Known]>([
  [true, 'the replaced Region is unreachable', cutOff(), {}],
  [false, 'all is healthy', {}, {}],
  [false, 'a standby cannot reach the primary', { other: failed('dark') }, {}],
  [false, 'the primary cannot reach a standby', cutOff(), none],
  [false, 'the replaced Region responds with an error', { ...cutOff(), other: failed('refused') }, {}],
  [false, 'the local role cannot be read', { ...cutOff(), own: failed('dark') }, {}],
  [false, 'the problem has been paged', cutOff(), paged],
])('the witness is asked: %s, if %s', (isAsked, _, facts, known) => {
  expect(listRegionsToWitness(pass(facts, known))).toEqual(isAsked ? [east] : []);
});

test('TwoPrimaries needs the witness, and says whose writes are lost and where to look for them', () => {
  expect(detectTwoPrimaries(pass(cutOff()))).toEqual([]);
  expect(detectTwoPrimaries(pass(cutOff()), [east])).toMatchObject([
    {
      reason: 'TwoPrimaries',
      of: east,
      action: expect.stringMatching(/console.*SetTypeCmds metric of sessions-use1.*to us-west-2 before you stop them/),
      facts: expect.arrayContaining([expect.stringMatching(/^Writes to us-east-1 .* will be lost/)]),
    },
  ]);
});

const successor = { counter: 3, region: east };
const copied = { ...cutOff(), mine: recordOf(east, 3) };

test.each<[lasts: boolean, when: string, Facts]>([
  [true, 'the witness reports nothing', cutOff()],
  [true, 'the local API cannot be read', { ...cutOff(), own: failed('dark') }],
  [true, 'the old primary reports itself as a secondary, but accepts writes', rejoined(['0'])],
  [true, 'only an edited parameter says that this Region was replaced', { ...copied, rest: noted(intent(2)) }],
  [false, 'the old primary is a secondary', rejoined([])],
  [false, 'the old primary has left', { ...cutOff(), own: withoutEast }],
  [false, 'this Region is a secondary', { ...cutOff(), own: seen(east) }],
  [false, 'this Region has left', cutOff({ member: answered(aloneView(west)) })],
  [false, 'DNS shows that this Region was replaced', cutOff({ recordEpoch: answered(successor) })],
])('a paged TwoPrimaries lasts: %s, if %s', (lasts, _, facts) => {
  expect(detectTwoPrimaries(pass(facts, paged))).toHaveLength(lasts ? 1 : 0);
});
