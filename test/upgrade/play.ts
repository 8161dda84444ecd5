/**
 * Simulates outages while some Regions still run a release and others run this version. Prints a JSON line with each
 * outage's name and problems. The argument `last` or `earlier` selects the releases.
 */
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
import { firstRelease, fourthRelease, lastRelease, releasedHandlers, thirdRelease } from './released.ts';

const minute = 60_000;

interface Upgrade {
  readonly name: string;
  /** The member Regions that initially run the release. */
  readonly old: readonly ('home' | 'target')[];
  /** @default the second release */
  readonly release?: string;
  readonly takeover?: true;
  /** The upgrade turns the setting on. Until then, `Restart` does nothing. */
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

const upgrades: readonly Upgrade[] = [
  {
    name: 'the upgrade turns ecsServices on, after a move that operators handled manually: only the next move restarts',
    old: ['home', 'target'],
    release: lastRelease,
    shape: 'plain',
    ecsServices: true,
    promotions: 2,
    play: async (stage, upgrade) => {
      const { regions, ecs, people } = stage;
      const expectRestarts = (count: number): void => {
        const counts = regions.map((region) => ecs.restarts(region).length);
        if (counts.some((each) => each !== count)) throw new Error(`the Regions made ${counts} restarts, not ${count}`);
      };
      await people.start(stage.preferred, { mode: 'switchover' });
      await stage.advance(3 * minute);
      for (const region of regions) ecs.killTasks(ecs.web(region));
      for (const region of regions) upgrade(region);
      await stage.advance(3 * minute);
      await untilSettled(stage);
      expectRestarts(0);
      await people.start(stage.primary, { mode: 'switchover' });
      await stage.advance(3 * minute);
      expectRestarts(1);
    },
  },
  ...(['home', 'target'] as const).map(
    (old): Upgrade => ({
      name: `each Region restores a backup from the other, while the ${old} Region runs the last release`,
      old: [old],
      release: lastRelease,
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
    }),
  ),
  ...(['home', 'target'] as const).map(
    (old): Upgrade => ({
      name: `a failover and a failback while the ${old} Region runs the fourth release: only a move after the upgrade is dated`,
      old: [old],
      release: fourthRelease,
      promotions: 3,
      play: async (stage, upgrade) => {
        loseHome(stage);
        await untilKey(stage, { region: stage.preferred, value: '2 us-west-2', within: 15 * minute });
        stage.network.heal(stage.primary);
        const back = await switchOver(stage, stage.primary);
        for (const region of stage.regions) upgrade(region);
        const next = await switchOver(stage, stage.preferred);
        if (back !== 4 || next < 1_000_000) throw new Error(`the counters were ${back} and ${next}`);
      },
    }),
  ),
  {
    name: 'a spare is not used until the other Region, which runs the last release, is upgraded',
    old: ['target'],
    release: lastRelease,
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
      for (const each of ['WatchCaches', 'TouchCache']) stage.functions.kill(away, each);
      await runFor(stage, [home, 'restore']);
      if (!isOnSpare()) throw new Error('the other Region did not follow to the spare');
      stage.caches.restart({ region: home, id: 'catalog-use1' });
    },
  },
  {
    name: 'the home Region runs the first release, and is lost',
    old: ['home'],
    release: firstRelease,
    play: async (stage) => {
      loseHome(stage);
      await promoted(stage);
    },
  },
  {
    name: 'the Region that takes over runs the first release, and is upgraded after it',
    old: ['target'],
    release: firstRelease,
    play: async (stage, upgrade) => {
      loseHome(stage);
      await promoted(stage);
      upgrade(stage.preferred);
    },
  },
  ...(['home', 'target'] as const).map(
    (old): Upgrade => ({
      name: `with a takeover, the home Region is lost, and the ${old} Region runs the release`,
      old: [old],
      takeover: true,
      play: async (stage) => {
        loseHome(stage);
        await promoted(stage);
        await stage.advance(minute);
        if (stage.flag.isRaised() !== (old === 'home'))
          throw new Error('only an upgraded takeover Region raises the flag');
      },
    }),
  ),
  ...(['home', 'target'] as const).map(
    (old): Upgrade => ({
      name: `the home Region is lost and recovers before the API reports the roles; the ${old} Region runs the third release`,
      old: [old],
      release: thirdRelease,
      play: async (stage) => {
        stage.elasticache.delays.promotionVisible = 4 * minute;
        loseHome(stage);
        await stage.advance(2 * minute);
        stage.network.heal(stage.primary);
        await promoted(stage);
      },
    }),
  ),
  ...(['home', 'target'] as const).map(
    (old): Upgrade => ({
      name: `the key is not created until the ${old} Region, which runs the third release, is upgraded`,
      old: [old],
      release: thirdRelease,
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
    }),
  ),
  ...[5, 20, 40].map(
    (seconds, index): Upgrade => ({
      name: `both are upgraded ${seconds} s after the home Region is lost`,
      old: ['home', 'target'],
      ...(index === 1 && { release: firstRelease }),
      play: async (stage, upgrade) => {
        loseHome(stage);
        await stage.advance(seconds * 1000);
        for (const region of stage.regions) upgrade(region);
        await promoted(stage);
      },
    }),
  ),
  ...(['home', 'target'] as const).map(
    (old): Upgrade => ({
      name: `a switchover while the ${old} Region runs the release`,
      old: [old],
      play: async (stage) => {
        // With timestamps in the stream, only two Regions of this version can prove that nothing was lost.
        stage.caches.behaviour.timestamps = false;
        await stage.people.start(stage.preferred, { mode: 'switchover' });
        // The target Region sends the page, and the release has its own wording.
        const lossless = old === 'target' ? 'No acknowledged write was lost.' : 'No acknowledged writes were lost.';
        await untilPaged(stage, lossless, 5 * minute);
      },
    }),
  ),
  {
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
  },
  {
    name: 'both are upgraded from the first release while approval is pending: the approval counts',
    old: ['home', 'target'],
    release: firstRelease,
    play: approveAfterUpgrade(1),
  },
  {
    // The release did not store an address for the test write, so the approved run lacks a confirmation and is held.
    name: 'both are upgraded while approval is pending: approval is requested again',
    old: ['home', 'target'],
    play: approveAfterUpgrade(2),
  },
];

/** The functions in a member Region without backups or game days. The first release has only these and the witness. */
const restarted = [...(await releasedHandlers(firstRelease)).keys()].filter((name) => name !== 'Witness');

const runUpgrade = async (
  code: ReadonlyMap<string, Code>,
  { name, old, play, takeover, ecsServices, shape = 'two', promotions = 1 }: Upgrade,
): Promise<readonly string[]> => {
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
        for (const each of [...restarted, ...(ecsServices ? ['Restart'] : [])]) stage.functions.kill(region, each);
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
      (each) => !['us-east-1', 'us-west-2'].some((region) => isOld(region) && isExpectedGap(each, region)),
    ),
  ];
};

/** The key is not created while any Region runs a release, and that Region does not write `url` or `address`. */
const isExpectedGap = (difference: string, region: string): boolean =>
  new RegExp(`^the key .* nothing$|/(url|address) in ${region} contains nothing,`).test(difference);

/** A release has no `Restart`, but runs under the templates of this version. */
const notDeployed: Code = { inWorld: () => async () => ({}) };

const [from] = process.argv.slice(2);
const isChosen = ({ release }: Upgrade): boolean => !from || from === (release === lastRelease ? 'last' : 'earlier');

for (const upgrade of upgrades.filter(isChosen)) {
  const code = new Map([...(await releasedHandlers(upgrade.release)), ['Restart', notDeployed]]);
  console.log(JSON.stringify({ name: upgrade.name, problems: await runUpgrade(code, upgrade) }));
}
