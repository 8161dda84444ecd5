/** Simulates outages and moves while some Regions still run the newest release and others run this version. */
import { expect } from '@jest/globals';
import { getEpochTime } from '../../functions/shared/epoch.ts';
import {
  epochIn,
  untilApprovalRequested,
  untilKey,
  untilPaged,
  untilPublished,
  untilSettled,
} from '../scenarios/moves.ts';
import { simulateRun } from '../simulation.ts';
import type { Scenario, Shape, Stage } from '../stage/stage.ts';
import { promotionsOf } from '../stage/verdict.ts';
import { skipped, withRelease } from './played.ts';
import { newestRelease, releasedHandlers } from './released.ts';

const minute = 60_000;

type Member = 'home' | 'target';

interface Upgrade {
  readonly name: string;
  /** The member Regions that initially run the release. */
  readonly old: readonly Member[];
  readonly takeover?: true;
  readonly ecsServices?: true;
  /** @default 1 */
  readonly promotions?: number;
  /** @default two */
  readonly shape?: Shape;
  readonly play: (stage: Stage, upgrade: (region: string) => void) => Promise<void>;
}

const promoted = ({ until, see, preferred }: Stage): Promise<void> =>
  until('published', () => see.published(preferred)?.primaryRegion === preferred, { within: 15 * minute });

const loseHome = ({ network, primary }: Stage): void => network.blackout(primary);

/** Clients may have seen an epoch that no Region can read, which only an epoch from the clock outranks. */
const expectEpochFromClock = ({ see, now }: Stage, region: string): void => {
  const epoch = see.published(region)?.epoch;
  if (!epoch || now() - getEpochTime(epoch) > 10 * minute)
    throw new Error(`the epoch ${epoch?.counter} in ${region} is not from the clock`);
};

/** Runs a switchover, and waits until the parameter and every key contain its epoch. */
const switchOver = async (stage: Stage, to: string): Promise<void> => {
  await stage.advance(3 * minute);
  await untilSettled(stage);
  await stage.people.start(to, { mode: 'switchover' });
  await untilPublished(stage, to, 5 * minute);
  for (const region of stage.regions) await untilKey(stage, { region, value: epochIn(stage, to), within: 2 * minute });
  expectEpochFromClock(stage, to);
};

/** Starts a workflow for the cache, and waits for it and for S3 replication to finish. */
const runFor = async (
  stage: Stage,
  [region, workflow]: readonly [string, string],
  more: object = {},
): Promise<void> => {
  await stage.people.start(region, { datastore: undefined, cache: 'catalog', ...more }, { workflow });
  await stage.advance(7 * minute);
};

const expectRestarts = ({ regions, ecs }: Stage, count: number): void => {
  const counts = regions.map((region) => ecs.restarts(region).length);
  if (counts.some((each) => each !== count)) throw new Error(`the Regions made ${counts} restarts, not ${count}`);
};

/** One story for each member Region that can be the one that still runs the release. */
const inEitherRegion = (story: (old: Member) => Omit<Upgrade, 'old'>): Upgrade[] =>
  (['home', 'target'] as const).map((old) => ({ ...story(old), old: [old] }));

const restoreBothWays: readonly Upgrade[] = inEitherRegion((old) => ({
  name: `each Region restores a backup from the other, while the ${old} Region runs the release`,
  shape: 'cache-both-ways',
  promotions: 0,
  play: async (stage) => {
    const [home, away] = ['us-east-1', 'us-west-2'];
    for (const [from, to] of [
      [home, away],
      [away, home],
    ] as const) {
      await stage.caches.write(from, from);
      await runFor(stage, [from, 'backup'], { accept: true });
      await stage.people.deleteCluster(from);
      await stage.advance(6 * minute);
      await runFor(stage, [to, 'restore']);
      if (stage.see.published(from)?.primaryRegion !== to || !stage.see.holds(to, from))
        throw new Error(`clients did not get the data of ${from} in ${to}`);
      expectEpochFromClock(stage, to);
    }
  },
}));

const failOver: readonly Upgrade[] = inEitherRegion((old) => ({
  name: `the home Region is lost while the ${old} Region runs the release, and the target Region is upgraded afterwards`,
  play: async (stage, upgrade) => {
    loseHome(stage);
    await promoted(stage);
    upgrade(stage.preferred);
  },
}));

const failOverAndBack: readonly Upgrade[] = inEitherRegion((old) => ({
  name: `a failover and a failback while the ${old} Region runs the release, and a switchover after the upgrade`,
  promotions: 3,
  play: async (stage, upgrade) => {
    loseHome(stage);
    await promoted(stage);
    expectEpochFromClock(stage, stage.preferred);
    await untilKey(stage, { region: stage.preferred, value: epochIn(stage, stage.preferred), within: 2 * minute });
    stage.network.heal(stage.primary);
    await switchOver(stage, stage.primary);
    for (const region of stage.regions) upgrade(region);
    await switchOver(stage, stage.preferred);
  },
}));

const takeOver: readonly Upgrade[] = inEitherRegion((old) => ({
  name: `with a takeover, the home Region is lost, and the ${old} Region runs the release`,
  takeover: true,
  play: async (stage) => {
    loseHome(stage);
    await promoted(stage);
    await stage.advance(minute);
    if (!stage.flag.isRaised()) throw new Error('the takeover Region did not raise the flag');
  },
}));

const recoverEarly: readonly Upgrade[] = inEitherRegion((old) => ({
  name: `the home Region is lost and recovers before the API reports the roles; the ${old} Region runs the release`,
  play: async (stage) => {
    stage.elasticache.delays.promotionVisible = 4 * minute;
    loseHome(stage);
    await stage.advance(2 * minute);
    stage.network.heal(stage.primary);
    await promoted(stage);
  },
}));

const upgradeInOutage = (seconds: number): Upgrade => ({
  name: `both are upgraded ${seconds} s after the home Region is lost`,
  old: ['home', 'target'],
  play: async (stage, upgrade) => {
    loseHome(stage);
    await stage.advance(seconds * 1000);
    for (const region of stage.regions) upgrade(region);
    await promoted(stage);
  },
});

const switchOverWithoutLoss: readonly Upgrade[] = inEitherRegion((old) => ({
  name: `a switchover while the ${old} Region runs the release`,
  play: async (stage) => {
    await stage.people.start(stage.preferred, { mode: 'switchover' });
    await untilPaged(stage, 'No acknowledged writes were lost.', 5 * minute);
  },
}));

const failOverWithoutPath: Upgrade = {
  name: 'without a path, the home Region runs the release: it makes the test write, and is lost',
  old: ['home'],
  shape: 'default',
  play: async (stage) => {
    stage.caches.kill(stage.primary);
    await untilApprovalRequested(stage);
    await untilPaged(stage, 'test writes from within us-east-1 are failing', minute);
    await stage.people.approve(stage.preferred, 'ann');
    await promoted(stage);
    stage.caches.restart(stage.primary);
  },
};

const approveOnce: Upgrade = {
  name: 'both are upgraded while approval is pending: the approval counts',
  old: ['home', 'target'],
  play: async (stage, upgrade) => {
    await stage.people.setAutomationSwitch(stage.preferred, 'approve');
    loseHome(stage);
    const isAsked = (): boolean =>
      stage.see.pages().some(({ detail }) => String(detail?.subject).startsWith('APPROVE?'));
    await stage.until('a question', isAsked, { within: 10 * minute });
    // The simulated upgrade kills a running function, and this one has only just sent its page.
    await stage.advance(5000);
    for (const region of stage.regions) upgrade(region);
    await stage.people.approve(stage.preferred, 'ann');
    await promoted(stage);
  },
};

const restartServices: readonly Upgrade[] = inEitherRegion((old) => ({
  name: `each move restarts the services once, and the upgrade of the ${old} Region does not restart them`,
  ecsServices: true,
  promotions: 2,
  play: async (stage, upgrade) => {
    await switchOver(stage, stage.preferred);
    await stage.advance(3 * minute);
    expectRestarts(stage, 1);
    for (const region of stage.regions) upgrade(region);
    await stage.advance(3 * minute);
    expectRestarts(stage, 1);
    await switchOver(stage, stage.primary);
    await stage.advance(3 * minute);
    expectRestarts(stage, 2);
  },
}));

export const upgrades: Readonly<Record<'quick' | 'slow', readonly Upgrade[]>> = {
  quick: [...restoreBothWays, ...failOverAndBack],
  slow: [
    ...failOver,
    ...takeOver,
    ...recoverEarly,
    ...[5, 20, 40].map(upgradeInOutage),
    ...switchOverWithoutLoss,
    ...restartServices,
    failOverWithoutPath,
    approveOnce,
  ],
};

const runUpgrade = async (upgrade: Upgrade): Promise<readonly string[]> => {
  const { name, old, play, takeover, ecsServices, shape = 'two', promotions = 1 } = upgrade;
  const code = await releasedHandlers(newestRelease);
  const upgraded = new Set<string>();
  const scenario: Scenario = {
    name,
    about: name,
    profile: 'fast',
    takeover,
    ecsServices,
    shape,
    play: (stage) =>
      play(stage, (region) => {
        upgraded.add(region);
        stage.functions.redeploy(region);
      }),
  };
  const isOld = (region: string): boolean =>
    !upgraded.has(region) &&
    ((region === 'us-east-1' && old.includes('home')) || (region === 'us-west-2' && old.includes('target')));
  const run = await simulateRun({ seed: 1, scenario, codeIn: (region) => (isOld(region) ? code : undefined) });
  const made = promotionsOf(run);
  // Each version must be able to read what the other version wrote. The error for rejected input identifies the member.
  const refused = run.history.filter(
    ({ kind, detail }) => kind === 'function' && /ZodError|invalid_type|unrecognized/i.test(String(detail?.error)),
  );
  return [
    ...(run.failure ? [String(run.failure)] : []),
    ...(made === promotions ? [] : [`${made} promotions`]),
    ...refused.map(({ name: each, region, detail }) => `${each} in ${region}: ${detail?.error}`),
    ...run.differences,
  ];
};

/** Registers a test for each story. It fails unless each move happens once, and everything converges. */
export const testUpgrades = (stories: readonly Upgrade[]): void => {
  for (const story of stories)
    withRelease(`${newestRelease}: ${story.name}${skipped}`, async () => expect(await runUpgrade(story)).toEqual([]));
};
