import { DescribeGlobalReplicationGroupsCommand, ElastiCacheClient } from '@aws-sdk/client-elasticache';
import { Redis } from 'ioredis';
import config from '../../failover.config.ts';
import { SessionClient } from '../../sandbox/drill/clients/session-client.ts';
import { readPublishedEndpoints } from '../../sandbox/drill/observe.ts';
import { pollUntil } from '../../sandbox/drill/poll-until.ts';
import { type DrillScenario, selectDrillScenario } from '../../sandbox/drill/select-scenario.ts';
import { seededRandom } from '../../sandbox/world/options.ts';
import { freshAssembly, startWorld, type World } from '../../sandbox/world.ts';

export const promotionMs = 2_000;
const secondMs = 1_000;
/**
 * A step that takes longer than this is considered stuck, and the measurement fails. `Reconcile` needs up to two
 * minutes to complete the work of a stopped run.
 */
const timeoutMs = 300_000;

/** Real servers in two Regions, and two clients that write continuously. */
export interface Stage {
  readonly world: World;
  readonly scenario: DrillScenario;
  readonly random: () => number;
  readonly clients: readonly SessionClient[];
}

export const startStage = async (): Promise<Stage> => {
  const { directory } = await freshAssembly();
  const world = await startWorld({
    config,
    assembly: directory,
    seed: 1,
    schedules: 'running',
    alarms: 'asked',
    // Enough workers for all functions: Lambda keeps idle ones warm for minutes, so the sandbox must not stop any.
    maxWorkers: 40,
    delays: {
      elasticache: { promotionWritable: promotionMs, promotionVisible: promotionMs, promotionSettled: 0, resync: 500 },
    },
  });
  const scenario = selectDrillScenario(config, 'switchover');
  const random = seededRandom(1);
  const clients = ['first', 'second'].map((name) => writer({ world, scenario, random }, name));
  return { world, scenario, random, clients };
};

const writer = ({ world, scenario, random }: Omit<Stage, 'clients'>, name: string): SessionClient =>
  new SessionClient({
    name,
    random,
    clock: world.clock,
    writesPerSecond: 500,
    timeToLiveMs: 3_600_000,
    deadlineMs: secondMs,
    source: {
      target: () => {
        const published = getLatestPublished({ world, scenario });
        return published?.primary === undefined ? undefined : { host: published.primary, port: published.port };
      },
      stop: () => {},
    },
    resolveAddress: ({ host, port }) =>
      world.redis.get(scenario.datastore)?.addressFor(scenario.clientRegion, host, port),
    onChange: () => {},
  });

/** Returns the published endpoint that clients follow: the one with the highest epoch across all Regions. */
export const getLatestPublished = ({ world, scenario }: Pick<Stage, 'world' | 'scenario'>) =>
  Object.values(readPublishedEndpoints(world, scenario))
    .filter((record) => record !== undefined)
    .sort((a, b) => b.epoch.counter - a.epoch.counter)[0];

/** Opens a direct connection to the published primary. */
export const connectToPrimary = ({ world, scenario }: Stage): Redis => {
  const servers = world.redis.get(scenario.datastore);
  const host = servers?.names().get(getLatestPublished({ world, scenario })?.primary ?? '');
  if (!servers || host === undefined) throw new Error('no primary is published');
  return new Redis({ host, port: servers.port });
};

export const waitUntil = async (description: string, condition: () => boolean | Promise<boolean>): Promise<void> => {
  const end = performance.now() + timeoutMs;
  if (!(await pollUntil(condition, { isTimedOut: () => performance.now() > end })))
    throw new Error(`timed out waiting for ${description}`);
};

/**
 * Waits until no change is in progress, all Regions agree on the primary and publish it, and both clients write to it.
 */
export const waitUntilSettled = async ({ world, scenario, clients }: Stage): Promise<void> => {
  const primaryIn = async (region: string): Promise<string | undefined> => {
    const elasticache = world.client(ElastiCacheClient, region);
    const { GlobalReplicationGroups: [group] = [] } = await elasticache.send(
      new DescribeGlobalReplicationGroupsCommand({ ShowMemberInfo: true }),
    );
    const primary = group?.Members?.find(({ Role }) => Role === 'PRIMARY')?.ReplicationGroupRegion;
    return group?.Status === 'available' ? primary : undefined;
  };
  const servers = world.redis.get(scenario.datastore);
  await waitUntil('every replica to sync', async () => {
    const links = (servers?.nodes ?? []).map((node) => servers?.replication(node, 'master_link_status'));
    return !(await Promise.all(links)).includes('down');
  });
  await waitUntil('the primary to be published', async () => {
    const seen = await Promise.all([scenario.home, scenario.standby].map(primaryIn));
    const published = Object.values(readPublishedEndpoints(world, scenario)).map((record) => record?.primaryRegion);
    return seen[0] !== undefined && [...seen, ...published].every((primary) => primary === seen[0]);
  });
  const since = world.clock.now();
  await waitUntil('clients to resume writing', () => {
    const published = getLatestPublished({ world, scenario });
    return clients.every(
      ({ last }) => last !== undefined && last.at > since + secondMs && last.host === published?.primary,
    );
  });
};
