import type { World } from './play.ts';
import type { Sequence } from './sequence.ts';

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
    id: 'scaled-to-zero-during-restart',
    fault:
      'A service is scaled to zero during its restart, as gdf move advises, and a page says that it has no tasks while an old one is draining. DescribeServices does not count such a task, and Restart does not list tasks.',
    world: { shape: 'application', profile: 'economy' },
    sequence: {
      automation: 'approve',
      before: [
        {
          steps: [{ act: 'region-down', of: 'catalog', region: 0, after: 'the beginning', seconds: 0, minutes: 0 }],
          lastsMinutes: 16,
          onCall: 'follows',
        },
      ],
      steps: [
        { act: 'fail-back-all', of: 'catalog', region: 0, after: 'the beginning', seconds: 30, minutes: 0 },
        { act: 'tasks-unpeered', of: 'sessions', region: 0, after: 'a service was restarted', seconds: 0, minutes: 0 },
      ],
      lastsMinutes: 14,
      ecsServices: true,
      onCall: 'follows',
    },
    kinds: ['services follow: "follow", and an old task runs'],
  },
  {
    id: 'serverless-cache-loaded-in-part',
    fault:
      "If AWS loads only part of a serverless cache's backup, the cache stays unproven, which blocks its failback. gdf status keeps listing the failback, because the list does not know about the proof.",
    world: { shape: 'serverless', profile: 'economy' },
    sequence: {
      automation: 'auto',
      before: [],
      steps: [{ act: 'region-down', of: 'catalog', region: 0, after: 'the beginning', seconds: 0, minutes: 0 }],
      lastsMinutes: 20,
      wakeOnCompositeAlarms: false,
      deployment: 'staging',
      fewerWakes: 'grouped',
      answers: {
        serverlessExport: 'several',
        showsExporting: true,
        serverlessStates: 'lower',
        unknownServerlessSnapshot: 'empty',
        serverlessFromS3: 'first-file',
      },
      epilogue: true,
      onCall: 'approves',
    },
    kinds: ['cache, a recovery ends: gdf move stays on the list'],
  },
  {
    id: 'cleanup-offered-by-a-blocked-move',
    fault:
      "A blocked gdf move offers gdf cleanup without a dry run, so the only warning about the old cluster's writes is the one before its confirmation.",
    world: { shape: 'caches', profile: 'economy' },
    sequence: {
      dns: 'none',
      automation: 'approve',
      before: [],
      steps: [{ act: 'region-down', of: 'catalog', region: 0, after: 'the beginning', seconds: 0, minutes: 0 }],
      lastsMinutes: 16,
      wakeOnCompositeAlarms: false,
      deployment: 'staging',
      fewerWakes: 'grouped',
      answers: {
        serverlessExport: 'several',
        showsExporting: false,
        serverlessStates: 'lower',
        unknownServerlessSnapshot: 'empty',
        serverlessFromS3: 'first-file',
      },
      epilogue: true,
      onCall: 'approves',
    },
    kinds: [
      'cache, a recovery ends: a deletion loses writes without saying so',
      'cache, a recovery ends: gdf move stays on the list',
    ],
  },
  {
    id: 'recovery-complete-without-tasks',
    fault:
      "The last page says that the recovery is complete while NoTasksAfterMove is open, because its sender cannot read the other Region's restart record. The simulated engineer never scales the service up.",
    world: { shape: 'application', profile: 'economy' },
    sequence: {
      dns: 'none',
      automation: 'auto',
      before: [
        {
          lastsMinutes: 4,
          onCall: 'follows',
          steps: [
            {
              act: 'move/named/keep-writing/typed',
              of: 'catalog',
              region: 1,
              after: 'the beginning',
              seconds: 0,
              minutes: 0,
            },
            {
              act: 'stop-move/ctrl-c/switching-over/no-retry',
              of: 'sessions',
              region: 1,
              after: 'the beginning',
              seconds: 0,
              minutes: 0,
            },
          ],
        },
      ],
      steps: [{ act: 'region-down', of: 'sessions', region: 0, after: 'the beginning', seconds: 0, minutes: 0 }],
      lastsMinutes: 10,
      deployment: 'staging',
      compact: true,
      ecsServices: true,
      epilogue: true,
      onCall: 'approves',
    },
    kinds: ['over: last word is DIFFERENCE', 'pager: DIFFERENCE/NoTasksAfterMove stays open'],
  },
  {
    id: 'stale-record-hidden-by-a-failed-check',
    fault:
      "The DNS record is stale, Route 53 cannot be read, and the recovery Region's checks fail too. gdf status then says only that it could not read some data, and exits with 0.",
    world: { shape: 'cache', profile: 'economy' },
    sequence: {
      automation: 'approve',
      before: [
        {
          steps: [
            { act: 'region-down', of: 'catalog', region: 0, after: 'the beginning', seconds: 120, minutes: 'lasting' },
          ],
          lastsMinutes: 20,
          onCall: 'follows',
        },
      ],
      steps: [
        { act: 'secretsmanager-fails', of: 'catalog', region: 0, after: 'a page came', seconds: 0, minutes: 5 },
        { act: 'scale-to-zero', of: 'catalog', region: 1, after: 'the beginning', seconds: 1, minutes: 10 },
        {
          act: 'task-definition-old-host',
          of: 'catalog',
          region: 1,
          after: 'a service was restarted',
          seconds: 60,
          minutes: 'lasting',
        },
      ],
      lastsMinutes: 8,
      wakeOnCompositeAlarms: false,
      deployment: 'staging',
      fewerWakes: 'grouped',
      ecsServices: true,
      epilogue: true,
      onCall: 'declines',
    },
    kinds: ['cache, status is true: it exits with 0, and clients of DNS cannot write'],
  },
  {
    id: 'loss-overstated-without-connections',
    fault:
      'While the primary has no free connections, no heartbeat is written. If its Region then fails, the page counts all of that time as lost writes.',
    world: { shape: 'default', profile: 'economy' },
    sequence: {
      automation: 'approve',
      before: [
        {
          steps: [
            {
              act: 'connections-exhausted',
              of: 'sessions',
              region: 0,
              after: 'the beginning',
              seconds: 0,
              minutes: 'lasting',
            },
          ],
          lastsMinutes: 20,
          onCall: 'approves',
        },
      ],
      steps: [
        { act: 'region-down', of: 'sessions', region: 0, after: 'the beginning', seconds: 0, minutes: 'lasting' },
      ],
      lastsMinutes: 20,
      wakeOnCompositeAlarms: false,
      deployment: 'staging',
      fewerWakes: 'grouped',
      onCall: 'follows',
    },
    kinds: ['true: loss told too great'],
  },
];
