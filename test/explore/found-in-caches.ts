import type { World } from './play.ts';
import type { Chapter, Sequence, Step } from './sequence.ts';

const step = (act: string, region: number, more: Partial<Step> = {}): Step => ({
  ...{ act, region, after: 'the beginning', seconds: 0, minutes: 0 },
  ...more,
});
const chapter = (lastsMinutes: number, ...steps: Step[]): Chapter => ({ steps, lastsMinutes, onCall: 'follows' });
const story = (...chapters: Chapter[]): Sequence => ({
  ...{ automation: 'approve', before: chapters.slice(0, -1) },
  ...(chapters.at(-1) as Chapter),
});

const [inUse, other] = [0, 1];
const lasting = { minutes: 'lasting' } as const;
const lost = chapter(14, step('@ is dark', inUse));
const staleSecret = step('the password is rotated, but not the secret in @', other, lasting);
const deletion = chapter(3, step('people delete the cluster in @ if no parameter names it', other));

/** Fixed bugs in backups and restores, each with a short story that reproduced it. None may produce a finding. */
export const foundInCaches: readonly (Pick<World, 'shape'> & {
  readonly fault: string;
  readonly sequence: Sequence;
})[] = [
  {
    fault: 'A restore does not move clients off a dead cache in a healthy Region.',
    shape: 'cache',
    sequence: story(chapter(14, step('the cache of @ is down', inUse))),
  },
  {
    fault:
      'A restore does not move clients off a resharded cluster with one dead shard, when the Regions have a network path.',
    shape: 'cache-both-ways',
    sequence: story(
      chapter(14, step('a shard is added in @', inUse), step('the first shard of @ is down', inUse, { seconds: 120 })),
    ),
  },
  {
    fault: 'DNS clients are left behind without a page, and all clients are then failed back to an empty cache.',
    shape: 'cache',
    sequence: story(
      chapter(20, step('@ is dark, and returns with new nodes', inUse)),
      chapter(3, step('people move the clients to the cluster in @', other)),
    ),
  },
  {
    fault: 'A page offers to resume a stopped restore that has already moved the clients.',
    shape: 'spares',
    sequence: story(
      chapter(
        10,
        step('the cache of @ is down', inUse),
        step('in the next restore, PublishCache dies after its effect, and is stopped', inUse),
        step('the cache of @ is down', inUse, { seconds: 720 }),
      ),
    ),
  },
  {
    fault: 'After a restore, gdf ready passes although no Region could restore the cache.',
    shape: 'cache',
    sequence: { ...story(lost, deletion), readinessOf: 'catalog' },
  },
  {
    fault: 'An isolated Region backs up the cluster that clients have left, and a restore uses that backup.',
    shape: 'cache-both-ways',
    sequence: story(
      chapter(
        4,
        step("Route 53's control plane is down", inUse),
        step('no link leads from @ to other Regions', inUse),
        step('a restore is started in the console of @', other, { seconds: 300 }),
        step('a backup is started in @', inUse, { seconds: 900 }),
      ),
      deletion,
      lost,
    ),
  },
  {
    fault: 'gdf ready passes with an old password in the secret, and the restored cluster rejects its clients.',
    shape: 'cache',
    sequence: { ...story(chapter(1, staleSecret)), readinessOf: 'catalog' },
  },
  {
    fault: 'A Region with an old password never resolves an outage, and its incident masks the next outage.',
    shape: 'cache',
    sequence: story(chapter(6, staleSecret, step('no link leads from @ to other Regions', inUse)), {
      ...lost,
      onCall: 'declines',
    }),
  },
  {
    fault: 'A Region without a parameter does not page when the other Region goes down.',
    shape: 'cache',
    sequence: story(chapter(14, step('@ is dark', inUse), step('the parameter in @ is deleted', other))),
  },
  {
    fault: 'WatchCaches stops, and nobody is paged.',
    shape: 'cache',
    sequence: story(chapter(16, step('WatchCaches stops in @', inUse))),
  },
  {
    fault: 'A forged parameter is treated as repaired because its Region stops responding.',
    shape: 'cache',
    sequence: story(
      { steps: [step('the parameter in @ is forged', other)], lastsMinutes: 6 },
      { steps: [step('no link leads from @ to other Regions', other)], lastsMinutes: 5 },
    ),
  },
  {
    fault:
      'During a network partition, a Region repairs a forged parameter by moving the clients to a leftover cluster.',
    shape: 'cache',
    sequence: story(
      chapter(
        5,
        step('people restore the cache if the dry run passes', inUse),
        step('the parameter in @ is forged', other, { seconds: 360 }),
        step('no link leads from @ to other Regions', other, { seconds: 480 }),
      ),
    ),
  },
  {
    fault: 'An outage is reported as resolved although clients are using a forged parameter.',
    shape: 'cache',
    sequence: story(
      chapter(3, step('the cache of @ is full', inUse), step('the parameter in @ is forged', other, { seconds: 300 })),
      chapter(1),
    ),
  },
  {
    fault: "A run is stopped after it has moved the clients, and no page advises restarting the old cluster's clients.",
    shape: 'spares',
    sequence: story(
      chapter(
        8,
        step('people restore a good backup beside the active cluster', inUse),
        step('in the next restore, CloseRestore dies before its effect, and is stopped', inUse, { seconds: 360 }),
        step('people move the clients to the other cluster of @', inUse, { seconds: 390 }),
      ),
    ),
  },
  {
    fault:
      'The page that resolves StandbyAway reports that clients can write, although their cluster has become unreachable.',
    shape: 'spares',
    sequence: story(
      chapter(
        12,
        step('no link leads from @ to other Regions', inUse),
        step('a restore is started in the console of @', other, { seconds: 300 }),
        step('@ is dark', other, { after: 'it was published', seconds: 1, minutes: 2 }),
      ),
    ),
  },
  {
    fault:
      'During a network partition, a page offers to move clients off a full cache that still has its data, and gdf does not block the move.',
    shape: 'sharded-backups',
    sequence: {
      automation: 'auto',
      steps: [
        { act: 'the cache of @ is full', region: 0, minutes: 0, after: 'the beginning', seconds: 0, of: 'catalog' },
        {
          act: 'people restore the cache if the dry run passes',
          region: 0,
          minutes: 0,
          after: 'the beginning',
          seconds: 360,
          of: 'catalog',
        },
        {
          act: 'no link leads from @ to other Regions',
          of: 'catalog',
          region: 1,
          after: 'a promotion was called',
          seconds: 90,
          minutes: 5,
        },
      ],
      lastsMinutes: 12,
      onCall: 'follows',
    },
  },
  {
    fault:
      'The search does not restart a service whose record was lost before its Region recovered, although the documented limit leaves that to the operator.',
    shape: 'cache',
    sequence: {
      automation: 'approve',
      steps: [
        { act: '@ is dark', region: 0, after: 'the beginning', seconds: 0, minutes: 0, of: 'catalog' },
        {
          act: 'the note of Restart in @ is lost',
          region: 0,
          after: 'a service was restarted',
          seconds: 0,
          minutes: 0,
          of: 'catalog',
        },
      ],
      lastsMinutes: 20,
      onCall: 'follows',
      ecsServices: true,
    },
  },
  {
    fault: 'During a network partition, an edited parameter is not paged.',
    shape: 'cache',
    sequence: story(
      chapter(
        12,
        step('no link leads from @ to other Regions', inUse),
        step("the parameter in @ gets a stranger's host under a higher epoch", other, { seconds: 60 }),
      ),
    ),
  },
  {
    fault: 'The search misses a move whose parameter is edited a second later.',
    shape: 'cache',
    sequence: {
      ...story(
        chapter(25, step('people roll back in @', inUse, { seconds: 360 })),
        chapter(
          8,
          step('people move to @ with a fresh backup', other, { seconds: 420 }),
          step('the parameter in @ is forged', other, { after: 'it was published', seconds: 1 }),
        ),
      ),
      dns: 'none',
      ecsServices: true,
    },
  },
  {
    fault:
      'The search mistakes real data loss for a false alarm if it is paged seconds after a cutover to that cluster.',
    shape: 'cache-both-ways',
    sequence: {
      automation: 'approve',
      before: [
        {
          steps: [
            { act: 'a backup is due in @', region: 0, minutes: 0, after: 'the beginning', seconds: 0, of: 'catalog' },
            {
              act: 'people roll back in @',
              region: 0,
              minutes: 0,
              after: 'the beginning',
              seconds: 360,
              of: 'catalog',
            },
            {
              act: 'the cache of @ restarts empty',
              of: 'catalog',
              region: 0,
              after: 'it was published',
              seconds: 0,
              minutes: 0,
            },
          ],
          lastsMinutes: 12,
          onCall: 'follows',
        },
        {
          steps: [
            {
              act: 'the first shard of @ is down',
              of: 'catalog',
              region: 0,
              after: 'the beginning',
              seconds: 0,
              minutes: 0,
            },
          ],
          lastsMinutes: 20,
          onCall: 'follows',
        },
      ],
      steps: [
        {
          act: 'people move the clients to the cluster in @',
          of: 'catalog',
          region: 1,
          after: 'it was published',
          seconds: 0,
          minutes: 0,
        },
      ],
      lastsMinutes: 20,
      onCall: 'follows',
      dns: 'none',
    },
  },
  {
    fault: 'After an empty restore whose run crashed, no restore can end the next outage.',
    shape: 'spares',
    sequence: story(
      chapter(
        12,
        step('in the next restore, PublishCache dies after its effect, and keeps dying', inUse),
        step('people restore the cache without data', inUse),
      ),
      lost,
    ),
  },
  {
    fault: 'Two edits that specify the same host at different times restart a service.',
    shape: 'serverless',
    sequence: {
      ...story(
        chapter(4, step('the plain parameter configuration of @ is overwritten', inUse)),
        chapter(6, step("the parameter in @ gets a stranger's host", inUse)),
      ),
      ecsServices: true,
    },
  },
];
