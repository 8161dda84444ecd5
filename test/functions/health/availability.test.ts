import { expect, test } from '@jest/globals';
import {
  type AvailabilitySignals,
  evaluateAvailability,
  type TestWriteSignal,
} from '../../../functions/health/availability.ts';
import { east, west } from '../../support/sessions.ts';

const write = (outcome: TestWriteSignal['outcome']): TestWriteSignal => ({ outcome, detail: `the write: ${outcome}` });
const data = (verdict: 'arriving' | 'stopped' | 'unknown') => ({ verdict, detail: `the data: ${verdict}` });
const judged = (signs: Partial<AvailabilitySignals>) =>
  evaluateAvailability({ localRegion: west, primary: east, ...signs });
const stopped = { data: data('stopped') };

test.each<[answer: object, what: string, signs: Partial<AvailabilitySignals>]>([
  [{ state: 'unknown' }, 'nothing is known', {}],
  [
    { state: 'unknown', timeout: 'connect' },
    'nothing is published, and connections time out',
    { testWriteReason: 'no parameter', timeout: 'connect' },
  ],
  [
    { state: 'served' },
    'a write succeeds, and only replication is broken',
    { ...stopped, write: write('passedThere') },
  ],
  [{ state: 'served', isDoubtful: true }, 'data arrived, and no write was attempted', { data: data('arriving') }],
  [
    { state: 'served', isDoubtful: true },
    "data arrived, and a write in the primary's own Region fails",
    { data: data('arriving'), write: { outcome: 'inconclusive', detail: 'it fails' } },
  ],
  [{ state: 'unserved', refusal: 'OOM' }, 'the cache is full', { write: { ...write('refused'), errorCode: 'OOM' } }],
  [
    { state: 'unknown' },
    'another cluster may serve',
    { write: write('refused'), otherClusterReason: 'the record differs' },
  ],
  [{ state: 'unserved' }, 'the witness confirms an unreachable Region', { ...stopped, api: 'dark' }],
  [{ state: 'unknown' }, 'there is a network partition or a Region outage', { ...stopped, api: 'darkHere' }],
  [{ state: 'unknown' }, 'a write fails in the Region itself', { ...stopped, write: write('inconclusive') }],
  [{ state: 'unserved', where: west }, 'only this network is isolated', { ...stopped, write: write('cutOff') }],
  [
    { state: 'unknown' },
    'clients fail although a write succeeds in that Region',
    { ...stopped, write: write('passedThere'), api: 'dark', clients: 'failing' },
  ],
])('the result is %j if %s', (answer, _, signs) => {
  const { writer, ...found } = judged(signs);
  expect(found).toEqual({ ...answer, detail: expect.any(String) });
  expect(writer !== undefined).toBe(found.state === 'served' && !found.isDoubtful);
});

/** Every value of every signal. */
const values = {
  write: (['passed', 'passedThere', 'refused', 'cutOff', 'inconclusive'] as const).map(write),
  data: (['arriving', 'stopped', 'unknown'] as const).map(data),
  api: ['answers', 'unread', 'darkHere', 'dark'],
  clients: ['fine', 'failingHere', 'failing'],
} as const;
const sources = Object.keys(values) as (keyof typeof values)[];
const everyCombination = sources.reduce<Partial<AvailabilitySignals>[]>(
  (all, source) => all.flatMap((signs) => [signs, ...values[source].map((value) => ({ ...signs, [source]: value }))]),
  [{}, { testWriteReason: 'roles change' }, { otherClusterReason: 'the record differs' }],
);

/** 0: not known. 1: known for one Region. 2: known. */
const certainty = (signs: Partial<AvailabilitySignals>): number => {
  const { state, where } = judged(signs);
  return state === 'unknown' ? 0 : where ? 1 : 2;
};

/** Two signals that contradict each other, so neither is trusted. */
const areContradicting = ({ write: seen, data: flow, api, clients }: Partial<AvailabilitySignals>): boolean =>
  (seen?.outcome === 'passedThere' && clients?.startsWith('failing') === true) ||
  (seen?.outcome === 'refused' && flow?.verdict === 'arriving') ||
  (api === 'dark' && clients === 'fine');

test('less evidence never makes the result more certain, unless two signals contradicted each other', () => {
  const surer = everyCombination
    .filter((signs) => !areContradicting(signs))
    .flatMap((signs) =>
      sources.flatMap((without) =>
        certainty({ ...signs, [without]: undefined }) > certainty(signs) ? [{ signs, without }] : [],
      ),
    );
  expect(surer).toEqual([]);
});

test('"served" always requires a write or arriving data, and "unserved" requires an observed failure', () => {
  for (const signs of everyCombination) {
    const { outcome = '' } = signs.write ?? {};
    const isProven = outcome.startsWith('passed') || signs.data?.verdict === 'arriving';
    const isSeen =
      ['refused', 'cutOff'].includes(outcome) || signs.api === 'dark' || /^failing/.test(signs.clients ?? '');
    if (!{ served: isProven, unserved: isSeen, unknown: true }[judged(signs).state])
      throw new Error(JSON.stringify(signs));
  }
});
