import type { World } from './play.ts';
import type { Chapter, Sequence, Step } from './sequence.ts';

/** A finding that is not corrected yet, with the shortest sequence that reproduces it. */
export interface OpenStory {
  readonly id: string;
  /** What is wrong, and what the product lacks. */
  readonly fault: string;
  readonly world: World;
  readonly sequence: Sequence;
  /** All its kinds of finding, sorted. `explore.test.ts` fails if they change or disappear. */
  readonly kinds: readonly string[];
}

const at = (minute: number, act: string, minutes = 0, region = 0): Step => ({
  ...{ act, region, minutes },
  ...{ after: 'the beginning', seconds: minute * 60 },
});
const chapter = (lastsMinutes: number, ...steps: Step[]): Chapter => ({ steps, lastsMinutes });
const story = (...chapters: Chapter[]): Sequence => ({
  ...{ automation: 'approve', before: chapters.slice(0, -1) },
  ...(chapters.at(-1) as Chapter),
});

const cache = { shape: 'cache', profile: 'economy' } as const;
const secondOutage = chapter(10, at(0, 'cache-hangs', 9));
const onlyOlderIncident = 'cache, woken: only an older incident, for clients of the parameters';

export const openStories: readonly OpenStory[] = [
  {
    id: 'flushed-before-cutover',
    fault:
      'A dry run passes although the cluster that it would reuse has been flushed. Only the real run counts its keys, and stops.',
    world: { shape: 'sharded-spares', profile: 'economy' },
    sequence: {
      automation: 'auto',
      before: [
        {
          steps: [
            { act: 'restore-in-console', of: 'catalog', region: 1, after: 'the beginning', seconds: 0, minutes: 0 },
            { act: 'flush', of: 'catalog', region: 1, after: 'the beginning', seconds: 420, minutes: 0 },
          ],
          lastsMinutes: 8,
          onCall: 'follows',
        },
      ],
      steps: [
        {
          act: 'region-down-nodes-replaced',
          of: 'catalog',
          region: 0,
          after: 'the beginning',
          seconds: 0,
          minutes: 10,
        },
      ],
      lastsMinutes: 20,
      onCall: 'follows',
    },
    kinds: ['cache, advice works: gdf restore does not end the outage'],
  },
  {
    id: 'rejected-resolution',
    fault: 'A resolution that the pager topic rejects is not sent again, so the next outage joins the old incident.',
    world: cache,
    sequence: story(chapter(6, at(0, 'cache-hangs', 6), at(5, 'pager-rejects-resolutions', 5)), secondOutage),
    kinds: [
      'cache, the pager catches up: a page joins a stale incident',
      'cache, the pager catches up: a resolution is lost',
      onlyOlderIncident,
    ],
  },
  {
    id: 'rejected-trigger',
    fault: 'An approval request that the pager topic rejects is not sent again.',
    world: { shape: 'default', profile: 'economy' },
    sequence: story(chapter(13, at(0, 'cache-hangs', 12), at(0, 'pager-rejects', 5, 1))),
    kinds: ['the pager catches up: a trigger is lost'],
  },
  {
    id: 'all-shards-after-one',
    fault: 'A backed-up cache loses all its shards while the incident about one shard is open, and no other opens.',
    world: { shape: 'sharded-spares', profile: 'economy' },
    sequence: story(chapter(9, at(0, 'shard-down'), at(6, 'cache-down'))),
    kinds: ['cache, woken again: nobody, when all shards are down'],
  },
  {
    id: 'deleted-after-timeout',
    fault: 'A cluster is deleted while the incident about a connect timeout is open, and no other opens.',
    world: { shape: 'spares', profile: 'economy' },
    sequence: story(chapter(16, at(0, 'lockout'), at(6, 'cluster-deleted'))),
    kinds: ['cache, woken again: nobody, when the cluster is deleted', onlyOlderIncident],
  },
  {
    id: 'unpaged-flush',
    fault: 'A key loss is not stored before it is paged, so it is forgotten if its page fails and the cache refills.',
    world: cache,
    sequence: story(chapter(8, at(0, 'sns-fails', 5), at(0.5, 'flush'), at(3, 'store-keys'))),
    kinds: ['cache, a key loss is paged: it is forgotten'],
  },
  {
    id: 'home-region-cannot-page',
    fault: 'The recovery Region leaves the page about a dead cache to the home Region, whose pager topic rejects it.',
    world: cache,
    sequence: story(chapter(19, at(0, 'pager-rejects'), at(0, 'cache-down'))),
    kinds: ['cache, an incident is open: none opens'],
  },
  {
    id: 'cold-start-after-journal-failure',
    fault: 'A cold start forgets an ALARM that was paged without the journal, so the next outage joins its incident.',
    world: cache,
    sequence: story(chapter(2, at(0, 'cache-hangs', 6), at(0, 'dynamodb-fails', 6), at(6, 'redeploy')), secondOutage),
    kinds: [onlyOlderIncident],
  },
  {
    id: 'empty-restart-without-journal',
    fault: 'One empty restart opens an incident at every check while the journal rejects writes.',
    world: cache,
    sequence: story(chapter(8, at(0, 'dynamodb-throttles-writes', 5), at(0.5, 'cache-restarts-empty'))),
    kinds: ['cache, a key loss is paged: it opens several incidents', 'cache, true: told too often'],
  },
];
