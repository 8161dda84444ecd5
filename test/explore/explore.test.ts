import { expect, test } from '@jest/globals';
import { judged } from './explore.ts';
import { found } from './found.ts';
import { type Finding, findingsIn } from './judge.ts';
import { shapeOf } from './play.ts';
import { sequenceOf } from './sequence.ts';
import type { SeenPage, Story } from './story.ts';

test.each(found)('corrected: $fault', async ({ profile, shape = 'two', sequence }) => {
  expect((await judged(sequence, { shape, profile })).findings).toEqual([]);
});

// One seed for each shape of `shapeOf`.
test.each([1, 2, 3])('sequence %i of random events ends with clients served and no broken promise', async (seed) => {
  expect((await judged(sequenceOf(seed, 2), { shape: shapeOf(seed), profile: 'economy' })).findings).toEqual([]);
});

const minute = 60_000;
const regions = ['us-east-1', 'us-west-2'];

/** Half an hour in which clients in both Regions write to us-east-1, except from minute `from` to minute `to`. */
const story = ({ from = 0, to = 0, ...more }: Partial<Story> & { from?: number; to?: number } = {}): Story => ({
  regions,
  policy: { persistence: 20, lossLimit: 30, approval: 900 } as Story['policy'],
  ...{ beganAt: 0, healedAt: 10 * minute, endedAt: 30 * minute },
  events: [{ at: 0, what: 'us-east-1 is dark', by: 'fault' }],
  writes: Array.from({ length: 30 * 30 }, (_, n) => n * 2_000)
    .filter((at) => at < from * minute || at >= to * minute)
    .flatMap((at) => regions.map((region) => ({ at, from: region, by: 'us-east-1', tag: `${region}:${at}` }))),
  ...{ promotions: [], pages: [], alerts: [], emptiedAt: {}, byPeople: new Set(), problems: [] },
  looks: Array.from({ length: 180 }, (_, n) => ({
    ...{
      at: n * 10_000,
      writer: 'us-east-1',
      taking: ['us-east-1'],
      keys: {},
      canTell: true,
      byDns: ['us-east-1', 'us-east-1'],
    },
  })),
  ...more,
});

const page = (at: number, subject: string, message = ''): SeenPage => ({
  ...{ at: at * minute, region: 'us-west-2', subject, message },
  truth: { lossMs: 0, idleMs: 0, running: [], keys: 0, leadsRight: false },
});

const alert = { at: 0, region: 'us-west-2', key: 'HELD', state: 'ALARM', subject: 'HELD', isForPeople: false };

test.each<[kind: string, what: string, story: Story]>([
  ['nothing', 'clients are served all the time', story()],
  ['nothing', 'an outage is told', story({ from: 5, to: 20, pages: [page(9, 'ALARM: sessions')] })],
  ['told: silence at first', 'nobody hears of an outage', story({ from: 5, to: 20 })],
  ['served: not after silence', 'clients are never served again', story({ problems: ['no Region takes writes'] })],
  ['harmless: no writes in perfect health', 'people do it', story({ from: 5, to: 9, events: [] })],
  ['pager: HELD stays open', 'nothing resolves an incident', story({ alerts: [alert] })],
  ['nothing', 'a person resolves it', story({ alerts: [{ ...alert, isForPeople: true }] })],
  ['over: last word is HELP', 'nobody hears that it is over', story({ pages: [page(9, 'HELP: sessions')] })],
  [
    'true: "cannot write", and they can',
    'a page is wrong',
    story({ pages: [page(9, 'HELD: sessions', 'Clients cannot write: no.'), page(10, 'OK: sessions')] }),
  ],
])('the judge reports %s if %s', (kind, _, told) => {
  const kinds = new Set(findingsIn(told).map((finding: Finding) => finding.kind));
  expect([...kinds]).toEqual(kind === 'nothing' ? [] : [kind]);
});
