import { names } from '../../functions/contract/names.ts';
import type { FaultTargets } from '../simulation/redis/model-redis.ts';
import type { Scenario, Stage } from '../stage/stage.ts';
import { failOverPrimary, losePrimary, minute, second, staysFor, untilPaged, untilPublished } from './moves.ts';

/** Two members with cluster mode and three shards each. */
const shape = 'shards';

/** One shard of a Region's cache, with its replicas. */
const shardOf = ({ caches }: Stage, region: string, shard: number): FaultTargets => ({
  ...caches.clusterIn(region),
  shard,
  nodes: 'all',
});

/** Waits until a Region pages that `Probe` cannot read every local shard. An earlier page does not count. */
const untilProbeRanPages = async (stage: Stage, region: string): Promise<void> => {
  const since = stage.see.pages(region).length;
  const isPaged = (): boolean =>
    stage.see
      .pages(region)
      .slice(since)
      .some(({ detail }) => String(detail?.subject).includes(names.probeRanAlarm(stage.datastore)));
  await stage.until(`people in ${region} are paged that nobody sees every shard`, isPaged, { within: 15 * minute });
};

/**
 * Whether clients are pointed to a Region. With cluster mode, only the configuration endpoint is published, which lists
 * the shards.
 */
const leadsTo = ({ see }: Stage, region: string): boolean => {
  const { configuration, primary } = see.published(region) ?? {};
  return configuration !== undefined && primary === undefined && see.record() === configuration;
};

/** One shard is lost, or all of them. */
export const shards: readonly Scenario[] = [
  {
    name: 'shards-one-down-in-the-primary',
    about:
      'One of three shards of the primary Region is down while the others serve: operators are paged within minutes, and nothing is promoted.',
    shape,
    play: async (stage) => {
      const shard = shardOf(stage, stage.primary, 0);
      stage.caches.nemesis.kill(shard);
      await untilProbeRanPages(stage, stage.primary);
      await staysFor(stage, 6 * minute);
      stage.caches.nemesis.restart(shard);
      await staysFor(stage, 3 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'shards-one-down-and-all-else-says-lost',
    about:
      "One of the primary's three shards is down, its API and cache are unreachable, and clients fail: data from the other shards is arriving, so nothing is promoted.",
    shape,
    play: async (stage) => {
      const { primary, preferred, witness, network, caches, alarms } = stage;
      caches.nemesis.kill(shardOf(stage, primary, 0));
      for (const from of [preferred, witness]) network.cut(primary, from, 'api');
      network.cut(primary, preferred, 'cache');
      alarms.clientsComplain(true);
      await staysFor(stage, 6 * minute);
      alarms.clientsComplain(false);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'shards-one-restarted-empty-then-all-lost',
    about:
      'One of three shards of the primary dies and is back empty, and minutes later the Region is lost: there is one promotion, and the configuration endpoint is published.',
    shape,
    play: async (stage) => {
      const shard = shardOf(stage, stage.primary, 1);
      stage.caches.nemesis.kill(shard);
      await staysFor(stage, 10 * second);
      stage.caches.nemesis.restart(shard);
      await staysFor(stage, 5 * minute);
      await failOverPrimary(stage);
      stage.network.heal(stage.primary);
      await stage.until('the record leads there too', () => leadsTo(stage, stage.preferred), { within: 10 * minute });
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'shards-one-down-then-all-lost',
    about:
      "One of the primary's three shards is down for minutes, and the Region then goes down: that shard lost nothing in the meantime, so approval is not required.",
    shape,
    play: async (stage) => {
      const shard = shardOf(stage, stage.primary, 0);
      stage.caches.nemesis.kill(shard);
      await stage.advance(4 * minute);
      await failOverPrimary(stage);
      stage.caches.nemesis.restart(shard);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'shards-one-of-the-heir-down',
    about:
      "One of the secondary's three shards is down when the primary Region fails: nothing is promoted, a page is sent, and a manual run reports why it is held.",
    shape,
    play: async (stage) => {
      stage.caches.nemesis.kill(shardOf(stage, stage.preferred, 2));
      losePrimary(stage);
      await untilProbeRanPages(stage, stage.preferred);
      await stage.people.start(stage.preferred, { requestedBy: 'ann' });
      await staysFor(stage, 3 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1', pages: ['HELD', 'TargetUnfit'] },
  },
  {
    name: 'shards-one-of-the-heir-refuses-writes',
    about:
      'One of three shards of the secondary has no memory left for writes: it is promoted, and published only once every shard accepts writes.',
    shape,
    play: async (stage) => {
      const shard = shardOf(stage, stage.preferred, 2);
      stage.caches.nemesis.ail(shard, 'oom');
      losePrimary(stage);
      await untilPaged(stage, 'HELP');
      if (stage.see.published(stage.preferred)?.primaryRegion === stage.preferred)
        throw new Error('published before every shard took writes');
      stage.caches.nemesis.cure(shard, 'oom');
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2', pages: ['PrimaryTakesNoWrites'] },
  },
];
