import { expect, test } from '@jest/globals';
import { classify, type StoryClass } from './fault-model.ts';
import { found } from './found.ts';
import { foundInCaches } from './found-in-caches.ts';
import { openStories } from './open.ts';
import { configIn, type World } from './play.ts';
import { getAct } from './plots.ts';
import { chaptersOf, generateSequence, type Step } from './sequence.ts';

const step = (act: string, more: Partial<Step> = {}): Step => ({
  ...{ act, region: 0, after: 'the beginning', seconds: 0, minutes: 0 },
  ...more,
});
const twoFaults = [step('region-down'), step('ssm-fails')];
const brief = [step('region-down'), step('ssm-fails', { minutes: 2 })];

test.each<[StoryClass, string, readonly (readonly Step[])[]]>([
  ['ordinary', 'two faults', [twoFaults]],
  [
    'ordinary',
    'commands, drift and the runbook',
    [[...twoFaults, ...['switchover', 'key-evicted', 'record-changed', 'break-glass'].map((act) => step(act))]],
  ],
  ['ordinary', 'a third fault after the second has ended', [[...brief, step('partition', { seconds: 120 })]]],
  ['ordinary', 'a third fault in another chapter', [[step('partition')], twoFaults]],
  ['compound', 'a third fault before the second has ended', [[...brief, step('partition', { seconds: 119 })]]],
  [
    'compound',
    'a third fault that waits for an event',
    [[...brief, step('partition', { after: 'a page came', seconds: 300 })]],
  ],
  [
    'compound',
    'a third fault that lasts from an earlier chapter',
    [[step('partition', { minutes: 'lasting' })], twoFaults],
  ],
  ['tampering', 'an edited parameter', [[step('plain-url-edited')]]],
  ['tampering', 'an edited key', [[step('key-high-epoch')]]],
  [
    'tampering',
    'a lost journal item, whatever else fails',
    [[...twoFaults, step('partition'), step('journal-loses-probe')]],
  ],
])('a story is %s if it has %s', (storyClass, _, chapters) => {
  expect(classify(chapters.map((steps) => ({ steps, lastsMinutes: 10 })))).toBe(storyClass);
});

const draw = (world: Omit<World, 'profile'>) => {
  const config = configIn({ ...world, profile: 'economy' });
  return Array.from({ length: 400 }, (_, seed) => chaptersOf(generateSequence(seed, config)));
};

test.each<Omit<World, 'profile'>>([{ shape: 'default' }, { shape: 'two', ecsServices: true }, { shape: 'caches' }])(
  'about 70% of the stories are ordinary, and 15% each are compound and tampering: %j',
  (world) => {
    const { ordinary = [], compound = [], tampering = [] } = Object.groupBy(draw(world), classify);
    const errors = [ordinary.length / 4 - 70, compound.length / 4 - 15, tampering.length / 4 - 15];
    expect(Math.max(...errors.map(Math.abs))).toBeLessThan(5);
  },
);

test('ordinary stories contain the events of a normal year', () => {
  const acts = draw({ shape: 'sharded-backups' })
    .filter((chapters) => classify(chapters) === 'ordinary')
    .flatMap((chapters) => chapters.flatMap(({ steps }) => steps))
    .flatMap(({ act, of }) => (of === 'sessions' ? act : []));
  const events = [
    ...['node-failover', 'cache-full', 'add-shard', 'connections-exhausted', 'replication-lag', 'flapping-partition'],
    ...['clock-ahead', 'lambda-throttled', 'redeploy', 'lockout', 'break-glass'],
  ];
  expect(events.filter((act) => !acts.includes(act))).toEqual([]);
});

test.each([
  ['two', []],
  ['sharded-spares', ['cluster-deleted', 'dynamodb-throttles-writes']],
] as const)('ordinary stories in the shape %s often have faults that affect incidents', (shape, more) => {
  const stories = draw({ shape })
    .filter((chapters) => classify(chapters) === 'ordinary')
    .map((chapters) => chapters.flatMap(({ steps }) => steps.map(({ act }) => act)));
  const wanted = ['pager-rejects', 'pager-rejects-resolutions', 'pager-delays', 'redeploy', ...more];
  expect(wanted.filter((act) => stories.filter((acts) => acts.includes(act)).length < 8)).toEqual([]);
});

test('every act of a saved story exists', () => {
  const steps = [...found, ...foundInCaches, ...openStories]
    .flatMap(({ sequence }) => chaptersOf(sequence))
    .flatMap((chapter) => chapter.steps);
  expect(steps.map(({ act }) => getAct(act).id)).toEqual(steps.map(({ act }) => act));
});
