import { expect, test } from '@jest/globals';
import { allPages } from '../functions/paging/a-page-of-each-kind.ts';
import { composed, messageOf } from '../support/printed.ts';
import { cachePlots, provenAndMoved, sparePlots } from './data-plots.ts';
import { verbOf } from './epilogue.ts';
import { judge, listKinds, runAndJudge } from './explore.ts';
import type { StoryClass } from './fault-model.ts';
import { found } from './found.ts';
import { foundInCaches } from './found-in-caches.ts';
import { foundInIncidents } from './found-in-incidents.ts';
import { openStories } from './open.ts';
import { isDelayedSwitch } from './pager.ts';
import { configIn, play, type World } from './play.ts';
import { rarePages } from './rare-pages.ts';
import { offersIn } from './readings/offers.ts';
import { findUnmatchedReadings, wrapOutput } from './readings/reading.ts';
import { deletableIn } from './readings/words.ts';
import { downtimeIsNotUnderstated } from './rules/downtime-is-not-understated.ts';
import { generateSequence, type Sequence, type Step } from './sequence.ts';

const regressions = [
  ...found.map(({ shape = 'two', profile, ...story }) => ({
    ...story,
    world: { shape, profile },
  })),
  ...foundInCaches.map(({ shape, ...story }) => ({
    ...story,
    world: { shape, profile: 'economy' as const },
  })),
  ...foundInIncidents.map((story) => ({ ...story, allowed: undefined })),
];

const step = (act: string, seconds = 0): Step => ({ act, region: 1, after: 'the beginning', seconds, minutes: 0 });

/** A rollout after a switchover is rolled back. */
const stuckRestart: Sequence = {
  automation: 'auto',
  ecsServices: true,
  lastsMinutes: 8,
  onCall: 'follows',
  steps: [step('tasks-fail'), step('switchover')],
};

/**
 * After a switchover, the service in the new primary Region has no tasks, and the other service cannot reach the
 * primary.
 */
const unpeered: Sequence = {
  ...stuckRestart,
  lastsMinutes: 10,
  steps: [step('tasks-unpeered'), step('scale-to-zero'), step('switchover', 90)],
};

/** The old host returns after the rollout has ended. */
const reverted: Sequence = {
  ...stuckRestart,
  steps: [step('switchover'), step('task-definition-old-host', 480)],
};

/** An operator wants to move a serverless cache, which is allowed only after a test. Most of its keys then expire. */
const provenFirst: Sequence = {
  automation: 'approve',
  answers: { serverlessExport: 'several' },
  lastsMinutes: 14,
  onCall: 'follows',
  steps: provenAndMoved,
};

/** A Region with three caches goes down. An operator restores them in two attempts and later fails them back. */
const lostRegion: Sequence = {
  automation: 'approve',
  before: [
    {
      steps: [{ ...step('region-down'), region: 0 }, step('ctrl-c/starting/retry-later')],
      lastsMinutes: 20,
      onCall: 'follows',
    },
  ],
  steps: [step('fail-back-all')],
  lastsMinutes: 10,
  onCall: 'follows',
};
/** The keys of a backup expire, and the engine is upgraded, before the cache dies. */
const expiredAndUpgraded: Sequence = {
  automation: 'approve',
  lastsMinutes: 12,
  onCall: 'follows',
  steps: [...cachePlots.expiry.slice(0, 2), ...cachePlots.upgradedAndDies],
};
/** The operator deletes a restored cluster that clients were never moved to. */
const neverMoved: Sequence = {
  automation: 'approve',
  lastsMinutes: 6,
  onCall: 'follows',
  steps: sparePlots.neverMoved,
};
/** gdf is killed while it creates the clusters. The service has no tasks in the target Region. */
const killedMove: Sequence = {
  automation: 'approve',
  ecsServices: true,
  before: [
    {
      steps: [
        step('scale-to-zero'),
        step('stop-move/kill/restoring/retry-later'),
        step('move/all/writers-stopped/yes', 60),
      ],
      lastsMinutes: 1,
      onCall: 'follows',
    },
  ],
  steps: [step('cleanup/every-id')],
  lastsMinutes: 1,
};
/** The datastore is switched over without the caches that share its service. */
const pagedSplit: Sequence = {
  automation: 'approve',
  ecsServices: true,
  steps: [step('switchover')],
  lastsMinutes: 22,
  onCall: 'follows',
};
/** After a rollback, a job that writes once a minute keeps the old host. */
const forgottenJob: Sequence = {
  automation: 'approve',
  dns: 'none',
  fixedHost: 'forgets-job',
  steps: cachePlots.rolledBack,
  lastsMinutes: 10,
  onCall: 'follows',
};
/** A Region is lost and returns, and the engineer then follows `gdf status`. */
const failedOver: Sequence = {
  automation: 'auto',
  steps: [{ ...step('region-down'), region: 0 }],
  lastsMinutes: 20,
  onCall: 'follows',
  epilogue: true,
};
const restored: Sequence = { ...failedOver, automation: 'approve' };
/** Each sequence is played in only one world. */
const stayedAway: Sequence = { ...restored };
const isolated = { shape: 'isolated', profile: 'economy' } as const;
const application = { shape: 'application', profile: 'economy' } as const;
const spares = { shape: 'spares', profile: 'economy' } as const;
const caches = { shape: 'caches', profile: 'economy' } as const;
const serverless = { shape: 'serverless', profile: 'economy' } as const;
const unconnected = { shape: 'default', profile: 'economy' } as const;
const two = { shape: 'two', profile: 'economy' } as const;

const played = new Map<Sequence, ReturnType<typeof runAndJudge>>();

/**
 * Runs each sequence only once, because the readings test needs the same stories. Whatever its class, everything must
 * hold in it.
 */
const judgedOnce = (sequence: Sequence, world: World): ReturnType<typeof runAndJudge> => {
  const result = played.get(sequence) ?? runAndJudge(sequence, world, 'ordinary');
  played.set(sequence, result);
  return result;
};

test.each(regressions)('regression: $fault', async ({ sequence, world, allowed = [] }) => {
  expect((await judgedOnce(sequence, world)).findings.filter(({ kind }) => !allowed.includes(kind))).toEqual([]);
});

// `test.each` rejects an empty list.
for (const story of openStories)
  test(`the open story ${story.id} still has the findings that were saved with it`, async () => {
    expect(listKinds(await runAndJudge(story.sequence, story.world))).toEqual(story.kinds);
  });

const lost = { ...step('region-down'), region: 0 };
const cache = { shape: 'cache', profile: 'economy' } as const;

test.each<[string, World, StoryClass, readonly Step[]]>([
  ['a datastore whose lost Region has no journal', two, 'ordinary', [{ ...step('dynamodb-fails'), region: 0 }, lost]],
  ['a datastore whose standby has no journal', two, 'compound', [step('dynamodb-fails'), step('ssm-fails'), lost]],
  ['a backed-up cache whose checks have stopped', cache, 'tampering', [step('watch-caches-stops'), lost]],
])('the judge objects if nobody is paged about the outage of %s', async (_, world, storyClass, steps) => {
  const lastsMinutes = storyClass === 'ordinary' ? 12 : 23;
  const run = await play({ automation: 'approve', steps, lastsMinutes }, world);
  expect(listKinds(judge(run, storyClass))).toEqual([]);
  const silent = { ...run, stories: run.stories.map((story) => ({ ...story, alerts: [], serviceAlerts: [] })) };
  expect(listKinds(judge(silent, storyClass))).toContainEqual(
    expect.stringMatching(storyClass === 'ordinary' ? /^woken: nobody/ : /silence: no incident is open/),
  );
});

test.each([
  ['a stuck restart', stuckRestart, two, 'us-west-2'],
  ['a rollback that renews the date', { ...stuckRestart, rollbackRenewsDate: true as const }, two, 'us-west-2'],
  ['a reverted task definition', reverted, two, 'us-west-2'],
  ['a missing path', unpeered, unconnected, 'us-east-1'],
])(
  'an incident opens for %s, and the service picks up the new endpoint once it is repaired',
  async (_, sequence, world, region) => {
    const { findings, stories } = await judgedOnce(sequence, world);
    expect(findings).toEqual([]);
    const alerts = stories[0]?.serviceAlerts?.filter((alert) => !isDelayedSwitch(alert));
    expect(alerts).toMatchObject(['ALARM', 'OK'].map((state) => ({ region, state })));
  },
);

test("the judge objects to a report that ends the services' downtime with the cache's", async () => {
  const { findings, stories } = await judgedOnce(reverted, two);
  const [story] = stories;
  const shortened = story?.reports?.map((report) => ({
    ...report,
    serviceWaits: report.waits.map(({ from, until = from }) => ({ region: report.region, from, until })),
  }));
  expect(findings).toEqual([]);
  expect(story && downtimeIsNotUnderstated({ ...story, reports: shortened ?? [] })).toMatchObject([
    { kind: 'it is too short' },
  ]);
});

test('if an edit removes the epoch of a reverted promotion, a page reports it, and its command moves the clients', async () => {
  const steps = [
    { ...step('promotions-reverted'), minutes: 5 },
    step('rehearse-failover'),
    { ...step('endpoint-first-value', 60), after: 'a promoted Region takes writes' as const },
  ];
  const { findings, limited, stories } = await runAndJudge(
    { automation: 'approve', dns: 'none', steps, lastsMinutes: 12, onCall: 'follows' },
    unconnected,
  );
  expect([findings, limited]).toEqual([[], []]);
  expect(stories[0]?.alerts.map(({ key }) => key).join()).toMatch(/PromotionUndone/);
});

test('a node failover, resharding and a deployment lose nothing and wake nobody, and a switchover still works', async () => {
  const acts = ['node-failover', 'add-shard', 'redeploy'].map((act, index) => ({
    ...step(act, index * 120),
    region: 0,
  }));
  const { findings, stories } = await runAndJudge(
    { automation: 'auto', steps: [...acts, step('switchover', 480)], lastsMinutes: 4 },
    { shape: 'shards', profile: 'economy' },
  );
  expect(findings).toEqual([]);
  expect(stories[0]?.emptiedAt).toEqual({});
  expect(stories[0]?.events.filter(({ isInVain }) => isInVain)).toEqual([]);
  expect(stories[0]?.alerts.filter(({ state }) => state !== 'OK')).toEqual([]);
  expect(stories[0]?.looks.at(-1)?.writer).toBe('us-west-2');
});

test('a planned move of a serverless cache starts only once a test has proven it', async () => {
  const { findings, stories } = await judgedOnce(provenFirst, serverless);
  expect(findings).toEqual([]);
  const moves = stories[0]?.commands.filter(({ line }) => line.includes('--fresh'));
  expect(moves?.map(({ at }) => at > Number(stories[0]?.serverless?.provenAt))).toEqual([false, true]);
  expect(moves?.map(({ status }) => status)).toEqual([1, 0]);
});

test('the caches of a failed Region are restored despite Ctrl-C, and are failed back', async () => {
  const { findings, stories } = await judgedOnce(lostRegion, caches);
  expect(findings).toEqual([]);
  const restores = stories[0]?.commands.filter(({ line }) => line.startsWith('gdf restore'));
  expect(restores?.map(({ shared, status }) => shared?.status ?? status)).toEqual([130, 0, 0]);
  expect(stories.map(({ restored }) => restored.map(({ id }) => id))).toEqual([
    ['catalog-usw2', 'catalog-use1-b'],
    ['legacy-usw2', 'legacy-use1-b'],
    ['carts-usw2', 'carts-use1-b'],
  ]);
  expect(stories.map(({ looks }) => looks.at(-1)?.writer)).toEqual(['us-east-1', 'us-east-1', 'us-east-1']);
}, 300_000);

test('a dead cache is restored with its new engine, and with no more keys than were reported', async () => {
  const { findings, limited, stories } = await judgedOnce(expiredAndUpgraded, spares);
  expect([findings, limited]).toEqual([[], []]);
  expect(stories[0]?.restored).toMatchObject([{ isWhole: true, runs: { engineVersion: expect.stringMatching(/^9/) } }]);
});

test('after a kill, --yes takes new backups, and a clean-up then deletes only the unused clusters', async () => {
  const { findings, stories } = await judgedOnce(killedMove, application);
  expect(findings).toEqual([]);
  // The second attempt waits in vain for a task, and prints the command that starts one.
  expect(stories[0]?.attempts.map(({ status }) => status)).toEqual([137, 1, 0]);
  expect(stories[1]?.deletions.map(({ id }) => id).toSorted()).toEqual(['catalog-use1', 'catalog-usw2']);
  expect(stories[1]?.looks.at(-1)?.cluster).toBe('catalog-usw2-b');
});

test('the move that the page about a split offers reunites the caches', async () => {
  const { findings, stories } = await judgedOnce(pagedSplit, application);
  expect(findings).toEqual([]);
  expect(stories[0]?.attempts.at(-1)?.status).toBe(0);
  expect(new Set(stories.map(({ looks }) => looks.at(-1)?.writer)).size).toBe(1);
});

test('a forgotten job opens one incident, which is resolved after its owner has changed the host', async () => {
  const { findings, stories } = await judgedOnce(forgottenJob, isolated);
  expect(findings).toEqual([]);
  expect(stories[0]?.oldClusterAlerts.map(({ state }) => state)).toEqual(['ALARM', 'OK']);
});

test('an owner who changes the host when the lost Region returns is not paged about the old cluster', async () => {
  const sequence = { ...forgottenJob, fixedHost: 'follows', steps: [lost], lastsMinutes: 25 } as const;
  const { findings, stories } = await runAndJudge(sequence, isolated);
  expect(findings).toEqual([]);
  expect(stories[0]?.strayWrites).not.toEqual([]);
  expect(stories[0]?.oldClusterAlerts).toEqual([]);
});

test.each([
  ['a datastore', failedOver, two, ['gdf move']],
  ['a backed-up cache', restored, spares, ['gdf move', 'gdf cleanup']],
])('the advice of gdf status finishes the recovery of %s', async (_, sequence, world, verbs) => {
  const { findings, stories } = await judgedOnce(sequence, world);
  expect(findings).toEqual([]);
  const lines = stories[0]?.epilogue?.commands.map(({ line }) => line) ?? [];
  expect(lines.filter((line) => !/status|--dry-run/.test(line)).map(verbOf)).toEqual(verbs);
});

test('the engineer stops where gdf asks for the restore settings of the home Region', async () => {
  const { findings, stories } = await judgedOnce(stayedAway, cache);
  expect(findings).toEqual([]);
  expect(stories[0]?.epilogue?.story.looks.at(-1)?.writer).toBe('us-west-2');
});

// When run alone, this test simulates all the stories itself.
test('an operator follows gdf ready to gdf cleanup, which offers the cluster that was never published', async () => {
  const { findings, stories } = await judgedOnce(neverMoved, spares);
  expect(findings).toEqual([]);
  expect(stories[0]?.commands.flatMap(deletableIn)).toMatchObject([{ id: 'catalog-use1-b' }]);
});

test('each reading matches some real product output', async () => {
  const real = [...allPages.map(([, page]) => page), ...rarePages].map((page) =>
    wrapOutput({ page: composed(page), text: messageOf(page).body }),
  );
  for (const { sequence, world } of [
    ...regressions,
    { sequence: stuckRestart, world: two },
    { sequence: unpeered, world: unconnected },
    { sequence: provenFirst, world: serverless },
    { sequence: lostRegion, world: caches },
    { sequence: expiredAndUpgraded, world: spares },
    { sequence: neverMoved, world: spares },
    { sequence: killedMove, world: application },
    { sequence: pagedSplit, world: application },
    { sequence: forgottenJob, world: isolated },
    { sequence: restored, world: spares },
    { sequence: stayedAway, world: cache },
  ])
    for (const story of (await judgedOnce(sequence, world)).stories) {
      const { pages, commands, tried } = story.epilogue?.story ?? story;
      real.push(...pages, ...commands, ...tried);
    }
  played.clear();
  expect(findUnmatchedReadings([...real, ...real.flatMap(offersIn)])).toEqual([]);
}, 900_000);

test('an operator rolls back as gdf instructs, and the next restore keeps that data', async () => {
  const sequence = {
    automation: 'approve',
    steps: cachePlots.lostAfterRollback,
    lastsMinutes: 11,
    onCall: 'follows',
  } as const;
  const { findings, stories } = await runAndJudge(sequence, { shape: 'cache-both-ways', profile: 'economy' });
  expect(findings).toEqual([]);
  expect(stories[0]?.restored).toMatchObject(
    ['us-east-1', 'us-west-2'].map((region) => ({ region, isWhole: true, corruption: undefined })),
  );
});

test('an operator rolls back alongside the active cluster, and moves the clients there and back', async () => {
  const sequence = { automation: 'approve', steps: sparePlots.andBack, lastsMinutes: 6, onCall: 'follows' } as const;
  const { findings, stories } = await runAndJudge(sequence, { shape: 'spares', profile: 'economy' });
  expect(findings).toEqual([]);
  const used = stories[0]?.looks.map(({ cluster, contents }) => `${cluster} ${contents?.corruption ? 'bad' : 'good'}`);
  expect(used?.filter((each, index) => each !== used[index - 1]).slice(-3)).toEqual([
    'catalog-use1 bad',
    'catalog-use1-b good',
    'catalog-use1 bad',
  ]);
});

test.each([
  ['default', 1],
  ['cache', 2],
  ['cache-both-ways', 3],
] as const)('a random story in the shape %s has no findings', async (shape, seed) => {
  const world = { shape, profile: 'economy' } as const;
  expect((await runAndJudge(generateSequence(seed, configIn(world)), world)).findings).toEqual([]);
});
