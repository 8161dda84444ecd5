/** Simulates outages and moves while some Regions still run a release and others run this version. */
import { expect } from '@jest/globals';
import {
  epochIn,
  untilApprovalRequested,
  untilKey,
  untilPaged,
  untilPublished,
  untilSettled,
} from '../scenarios/moves.ts';
import type { Code } from '../simulation/functions/handlers.ts';
import { simulateRun } from '../simulation.ts';
import type { Scenario, Shape, Stage } from '../stage/stage.ts';
import { promotionsOf } from '../stage/verdict.ts';
import { skipped, withRelease } from './played.ts';
import { isBefore, newestRelease, type Release, releasedHandlers } from './released.ts';

const minute = 60_000;

type Member = 'home' | 'target';

interface Upgrade {
  readonly name: string;
  /** The member Regions that initially run the release. */
  readonly old: readonly Member[];
  readonly release: Release;
  readonly takeover?: true;
  /** For a release without `Restart`, the upgrade turns the setting on. */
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

const approveAfterUpgrade =
  (times: number): Upgrade['play'] =>
  async (stage, upgrade) => {
    const questions = (): number =>
      stage.see.pages().filter(({ detail }) => String(detail?.subject).startsWith('APPROVE?')).length;
    await stage.people.setAutomationSwitch(stage.preferred, 'approve');
    loseHome(stage);
    for (let question = 1; question <= times; question += 1) {
      await stage.until('a question', () => questions() >= question, { within: 10 * minute });
      if (question === 1) for (const region of stage.regions) upgrade(region);
      await stage.people.approve(stage.preferred, 'ann');
    }
    await promoted(stage);
  };

/** Runs a switchover, and returns the counter that the parameter and every key contain afterwards. */
const switchOver = async (stage: Stage, to: string): Promise<number> => {
  await stage.advance(3 * minute);
  await untilSettled(stage);
  await stage.people.start(to, { mode: 'switchover' });
  await untilPublished(stage, to, 5 * minute);
  for (const region of stage.regions) await untilKey(stage, { region, value: epochIn(stage, to), within: 2 * minute });
  return stage.see.published(to)?.epoch.counter ?? 0;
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

const restoreBothWays = (release: Release): Upgrade[] =>
  inEitherRegion((old) => ({
    name: `each Region restores a backup from the other, while the ${old} Region runs the release`,
    release,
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
      }
    },
  }));

const failOver = (release: Release): Upgrade[] =>
  inEitherRegion((old) => ({
    name: `the home Region is lost while the ${old} Region runs the release, and the target Region is upgraded afterwards`,
    release,
    play: async (stage, upgrade) => {
      loseHome(stage);
      await promoted(stage);
      upgrade(stage.preferred);
    },
  }));

const failOverAndBack = (release: Release): Upgrade[] =>
  inEitherRegion((old) => ({
    name: `a failover and a failback while the ${old} Region runs the release, and a switchover after the upgrade`,
    release,
    promotions: 3,
    play: async (stage, upgrade) => {
      loseHome(stage);
      await promoted(stage);
      await untilKey(stage, { region: stage.preferred, value: epochIn(stage, stage.preferred), within: 2 * minute });
      stage.network.heal(stage.primary);
      const back = await switchOver(stage, stage.primary);
      for (const region of stage.regions) upgrade(region);
      const next = await switchOver(stage, stage.preferred);
      // A move is dated only if every Region supports that.
      const isDated = (counter: number): boolean => counter >= 1_000_000;
      if (!(isBefore(release, '0.4.0') ? back === 4 : isDated(back)) || !isDated(next) || next <= back)
        throw new Error(`the counters were ${back} and ${next}`);
    },
  }));

const takeOver = (release: Release): Upgrade[] =>
  inEitherRegion((old) => ({
    name: `with a takeover, the home Region is lost, and the ${old} Region runs the release`,
    release,
    takeover: true,
    play: async (stage) => {
      loseHome(stage);
      await promoted(stage);
      await stage.advance(minute);
      if (stage.flag.isRaised() !== (old === 'home' || !isBefore(release, '0.2.0')))
        throw new Error('the takeover Region must raise the flag if and only if its version supports that');
    },
  }));

const recoverEarly = (release: Release): Upgrade[] =>
  inEitherRegion((old) => ({
    name: `the home Region is lost and recovers before the API reports the roles; the ${old} Region runs the release`,
    release,
    play: async (stage) => {
      stage.elasticache.delays.promotionVisible = 4 * minute;
      loseHome(stage);
      await stage.advance(2 * minute);
      stage.network.heal(stage.primary);
      await promoted(stage);
    },
  }));

const upgradeInOutage = (release: Release, seconds: number): Upgrade => ({
  name: `both are upgraded ${seconds} s after the home Region is lost`,
  release,
  old: ['home', 'target'],
  play: async (stage, upgrade) => {
    loseHome(stage);
    await stage.advance(seconds * 1000);
    for (const region of stage.regions) upgrade(region);
    await promoted(stage);
  },
});

const switchOverWithoutLoss = (release: Release): Upgrade[] =>
  inEitherRegion((old) => ({
    name: `a switchover while the ${old} Region runs the release`,
    release,
    play: async (stage) => {
      // With timestamps in the stream, a Region that runs 0.1.0 cannot prove that nothing was lost.
      if (isBefore(release, '0.2.0')) stage.caches.behaviour.timestamps = false;
      await stage.people.start(stage.preferred, { mode: 'switchover' });
      // The target Region sends the page, and older releases have their own wording.
      const hasOldWording = old === 'target' && isBefore(release, '0.6.0');
      const lossless = hasOldWording ? 'No acknowledged write was lost.' : 'No acknowledged writes were lost.';
      await untilPaged(stage, lossless, 5 * minute);
    },
  }));

const failOverWithoutPath = (release: Release): Upgrade => ({
  name: 'without a path, the home Region runs the release: it makes the test write, and is lost',
  release,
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
});

const approveOnce = (release: Release): Upgrade => ({
  name: 'both are upgraded while approval is pending: the approval counts',
  release,
  old: ['home', 'target'],
  play: approveAfterUpgrade(1),
});

const restartServices = (release: Release): Upgrade[] =>
  inEitherRegion((old) => ({
    name: `each move restarts the services once, and the upgrade of the ${old} Region does not restart them`,
    release,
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

/** Stories about something that only one release does or lacks. */
const particular: readonly Upgrade[] = [
  {
    name: 'the upgrade turns ecsServices on, after a move that operators handled manually: only the next move restarts',
    old: ['home', 'target'],
    release: '0.4.0',
    shape: 'plain',
    ecsServices: true,
    promotions: 2,
    play: async (stage, upgrade) => {
      const { regions, ecs, people } = stage;
      await people.start(stage.preferred, { mode: 'switchover' });
      await stage.advance(3 * minute);
      for (const region of regions) ecs.killTasks(ecs.web(region));
      for (const region of regions) upgrade(region);
      await stage.advance(3 * minute);
      await untilSettled(stage);
      expectRestarts(stage, 0);
      await people.start(stage.primary, { mode: 'switchover' });
      await stage.advance(3 * minute);
      expectRestarts(stage, 1);
    },
  },
  {
    name: 'a spare is not used until the other Region is upgraded',
    old: ['target'],
    release: '0.4.0',
    shape: 'spares',
    promotions: 0,
    play: async (stage, upgrade) => {
      const [home, away] = ['us-east-1', 'us-west-2'];
      const isOnSpare = (): boolean => stage.see.published(away)?.primary?.includes('catalog-use1-b') === true;
      await runFor(stage, [home, 'backup']);
      stage.caches.kill(home);
      await runFor(stage, [home, 'restore']);
      if (stage.see.record()?.includes('catalog-use1-b'))
        throw new Error('clients got a spare that one Region does not support');
      upgrade(away);
      await runFor(stage, [home, 'restore']);
      if (!isOnSpare()) throw new Error('the other Region did not follow to the spare');
      stage.caches.restart({ region: home, id: 'catalog-use1' });
    },
  },
  ...inEitherRegion((old) => ({
    name: `the key is not created until the ${old} Region is upgraded`,
    release: '0.2.0',
    play: async (stage, upgrade) => {
      const expectKey = (value: string | undefined): void => {
        const found = stage.regions.map(stage.see.announced);
        if (found.some((each) => each !== value)) throw new Error(`the keys contain ${found}, not ${value}`);
      };
      expectKey(undefined);
      await stage.people.start(stage.preferred, { mode: 'switchover' });
      await promoted(stage);
      await stage.advance(3 * minute);
      expectKey(undefined);
      for (const region of stage.regions) upgrade(region);
      await stage.advance(minute);
      expectKey('2 us-west-2');
    },
  })),
  {
    // The release did not store an address for the test write, so the approved run lacks a confirmation and is held.
    name: 'both are upgraded while approval is pending: approval is requested again',
    release: '0.1.0',
    old: ['home', 'target'],
    play: approveAfterUpgrade(2),
  },
];

/** Every general story runs against the newest release. Most also run against an earlier one that behaves differently. */
export const upgrades: Readonly<Record<'quick' | 'newest' | 'earlier', readonly Upgrade[]>> = {
  quick: [...restoreBothWays(newestRelease), ...failOverAndBack(newestRelease)],
  newest: [
    ...failOver(newestRelease),
    ...takeOver(newestRelease),
    ...recoverEarly(newestRelease),
    ...[5, 20, 40].map((seconds) => upgradeInOutage(newestRelease, seconds)),
    ...switchOverWithoutLoss(newestRelease),
    ...restartServices(newestRelease),
    failOverWithoutPath(newestRelease),
    approveOnce(newestRelease),
  ],
  earlier: [
    ...restoreBothWays('0.4.0'),
    ...failOver('0.1.0-early'),
    ...failOverAndBack('0.3.0'),
    ...takeOver('0.1.0'),
    ...recoverEarly('0.2.0'),
    upgradeInOutage('0.1.0', 5),
    upgradeInOutage('0.1.0-early', 20),
    upgradeInOutage('0.1.0', 40),
    ...switchOverWithoutLoss('0.1.0'),
    failOverWithoutPath('0.1.0'),
    approveOnce('0.1.0-early'),
    ...particular,
  ],
};

const runUpgrade = async (upgrade: Upgrade): Promise<readonly string[]> => {
  const { name, release, old, play, takeover, ecsServices, shape = 'two', promotions = 1 } = upgrade;
  const code = await loadRelease(release);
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
    ...run.differences.filter(
      (each) => !['us-east-1', 'us-west-2'].some((region) => isOld(region) && isExpectedGap(each, { release, region })),
    ),
  ];
};

/** Whether a difference is due to something that the release in a Region does not write yet. */
const isExpectedGap = (difference: string, { release, region }: { release: Release; region: string }): boolean =>
  // No Region creates the key while one of them does not support it.
  (isBefore(release, '0.3.0') && /^the key .* nothing$/.test(difference)) ||
  (isBefore(release, '0.6.0') && new RegExp(`/(url|address) in ${region} contains nothing,`).test(difference));

/** Releases before 0.5.0 have no `Restart`, but run under the templates of this version. */
const loadRelease = async (release: Release): Promise<ReadonlyMap<string, Code>> => {
  const handlers = await releasedHandlers(release);
  const notDeployed: Code = { inWorld: () => async () => ({}) };
  return isBefore(release, '0.5.0') ? new Map([...handlers, ['Restart', notDeployed]]) : handlers;
};

/** Registers a test for each story. It fails unless each move happens once, and everything converges. */
export const testUpgrades = (stories: readonly Upgrade[]): void => {
  for (const story of stories)
    withRelease(`${story.release}: ${story.name}${skipped}`, async () => expect(await runUpgrade(story)).toEqual([]));
};
