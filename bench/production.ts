import { Outcome } from '../functions/contract/execution.ts';
import { names } from '../functions/contract/names.ts';
import { findTagForRanges } from '../functions/redis/hash-tags.ts';
import { buildRunRecord } from '../sandbox/checkers/run-record.ts';
import { checkAll } from '../sandbox/checkers.ts';
import { loadSimulatedConfig } from '../sandbox/commands/simulated-config.ts';
import { SessionClient } from '../sandbox/drill/clients/session-client.ts';
import { readPublishedEndpoints } from '../sandbox/drill/observe.ts';
import { type DrillScenario, selectDrillScenario } from '../sandbox/drill/select-scenario.ts';
import { listConfiguredSecrets } from '../sandbox/world/credentials.ts';
import { listPlannedDatastores } from '../sandbox/world/datastores.ts';
import { getCloudAssembly, noWorldDelays, startWorld, type World } from '../sandbox/world.ts';
import { type Cluster, startCluster, waitForReplicaSync } from './production/cluster.ts';
import { adminCredentials, functionCredentials } from './production/servers.ts';
import { getSlots } from './shards/one-server.ts';
import { getLatestPublished, promotionMs, waitUntil } from './switchover/stage.ts';
import { largest, printTable } from './table.ts';

const shards = 3;

interface Stage {
  readonly world: World;
  readonly scenario: DrillScenario;
  readonly cluster: Cluster;
  /** One client per shard. */
  readonly clients: readonly SessionClient[];
}

/**
 * Runs a switchover, a switchover back and a Regional outage on a production-like setup: cluster mode, TLS, a secret,
 * and the access string from docs/deploy.md. The process exits with status 1 if any of them has an unexpected result.
 */
export const production = async (): Promise<void> => {
  const secured = await loadSimulatedConfig({ tls: true });
  const scenario = selectDrillScenario(secured);
  // These clients do not publish error metrics, so the witness and the test write confirm the outage.
  const datastores = Object.entries(secured.datastores).filter(([name]) => name === scenario.datastore);
  const config = {
    ...secured,
    backups: {},
    datastores: Object.fromEntries(datastores.map(([name, it]) => [name, { ...it, clientAlarms: [] }])),
  };
  const assembly = await getCloudAssembly(config);
  const members = listPlannedDatastores(config).flatMap(({ primary, secondaries }) => [primary, ...secondaries]);
  const cluster = await startCluster(members, shards);
  const elasticache = { ...noWorldDelays.elasticache, promotionWritable: promotionMs, promotionVisible: promotionMs };
  const world = await startWorld({
    config,
    assembly,
    redis: cluster.redis,
    schedules: 'running',
    alarms: 'running',
    maxWorkers: 30,
    delays: { ...noWorldDelays, elasticache },
  });
  for (const { region, arn } of listConfiguredSecrets(config))
    world.services.secretsmanager.putSecret(region, arn, JSON.stringify(functionCredentials));
  const clients = Array.from({ length: shards }, (_, shard) => writer({ world, scenario, cluster }, shard));
  try {
    await runAllMoves({ world, scenario, cluster, clients });
  } finally {
    await Promise.all(clients.map((client) => client.stop()));
    await world.stop();
    await cluster.stop();
  }
};

const runAllMoves = async (stage: Stage): Promise<void> => {
  const { world, scenario, cluster } = stage;
  const { home, standby, datastore } = scenario;
  const nodes = [home, standby].flatMap(cluster.getNodes);
  const switchOver = (to: string) => () => world.startExecution(to, { datastore, mode: 'switchover' });
  const rows = [
    await move(stage, { description: 'switchover', to: standby, begin: switchOver(standby) }),
    await move(stage, { description: 'switchover back', to: home, begin: switchOver(home) }),
    await move(stage, { description: `${home} is lost`, to: standby, begin: () => takeDownHomeRegion(stage) }),
  ];
  for (const { signal } of nodes) signal('SIGCONT');
  const refused = await listDenials(nodes);
  const broken = checkAll(
    buildRunRecord(world, {
      secrets: [functionCredentials.password],
      hosts: { [datastore]: cluster.hosts },
      ports: { [datastore]: cluster.port },
    }),
  ).map(({ id, message }) => `${id}: ${message}`);
  const server = (await nodes[0]?.control.info('server'))?.match(/(redis|valkey)_version:\S+/g)?.at(-1);
  printTable(
    `Cluster mode with ${shards} shards, TLS and the access string from docs/deploy.md, on real servers (${server})`,
    rows,
    [
      `AWS is simulated, and a promotion takes ${promotionMs / 1000} s. The nodes of both Regions form one cluster.`,
      `Denied by the access string: ${refused.join(', ') || 'nothing'}. Violations of docs/safety.md: ${broken.join('; ') || 'none'}.`,
    ],
  );
  const isLossless = rows.slice(0, 2).every(({ outcome, lost }) => outcome === 'lossless' && lost === 0);
  if (!isLossless || rows[2]?.outcome !== 'lossy' || refused.length + broken.length > 0) process.exitCode = 1;
};

const takeDownHomeRegion = ({ world, scenario, cluster }: Stage): void => {
  world.network.setRoute53('up');
  world.blackout(scenario.home);
  for (const { signal } of cluster.getNodes(scenario.home)) signal('SIGSTOP');
};

/** Starts a move once the Region `to` is ready, and compares the acknowledged writes with the data afterwards. */
const move = async (
  stage: Stage,
  { description, to, begin }: { description: string; to: string; begin: () => unknown },
) => {
  const { world, cluster, clients } = stage;
  const before = clients.map(({ acknowledged }) => acknowledged.length);
  await untilReady(stage, to);
  console.error(`${description} …`);
  const since = world.clock.now();
  await begin();
  const ended = () =>
    listOutcomes(world, { region: to, since }).find(
      (it) => description.startsWith('switchover') || it.outcome !== 'held',
    );
  await waitUntil(`the end of: ${description}`, () => ended() !== undefined);
  if (ended()?.outcome === 'held') throw new Error(`${description} was held: ${ended()?.reason}`);
  const nodes = cluster.getNodes(to);
  await waitUntil('clients to resume writing', () =>
    clients.every(({ last }, shard) => last?.host === nodes[shard]?.ip),
  );
  const writes = clients.map(({ acknowledged }, shard) => acknowledged.slice(before[shard]));
  const kept = await Promise.all(writes.map((all, shard) => nodes[shard]?.control.exists(all.map(({ key }) => key))));
  const waitMs = largest(writes.flatMap((all) => all.map(({ at }, index) => at - (all[index - 1]?.at ?? at))));
  return {
    what: description,
    outcome: ended()?.outcome ?? '',
    'clients waited s': Math.round(waitMs / 100) / 10,
    'acknowledged writes': writes.flat().length,
    lost: kept.reduce((missing: number, count = 0) => missing - count, writes.flat().length),
  };
};

/** Waits until all Regions publish the same primary and `Probe` in the Region `to` has received its heartbeats. */
const untilReady = async ({ world, scenario, cluster }: Stage, to: string): Promise<void> => {
  await waitForReplicaSync(cluster.getNodes(to));
  await waitUntil('the primary to be published', () =>
    Object.values(readPublishedEndpoints(world, scenario)).every(
      (record) => record !== undefined && record.primaryRegion !== to,
    ),
  );
  const since = world.clock.now();
  await waitUntil(`heartbeats in ${to}`, () => {
    const written = world.history.entries.findLast(
      ({ region, detail }) => region === to && Object(detail?.after).item === 'probe',
    );
    const { role, shards: seen = [], primaryReachedAt = 0 } = Object(written?.detail?.after);
    const isFresh = ({ heartbeatMovedAt = 0 }) => heartbeatMovedAt > since;
    return role === 'SECONDARY' && primaryReachedAt > since && seen.length === shards && seen.every(isFresh);
  });
};

const listOutcomes = ({ history }: World, { region, since }: { region: string; since: number }) =>
  history.entries
    .filter((entry) => entry.kind === 'execution' && entry.region === region && entry.at >= since)
    .filter(({ detail }) => detail?.stateMachine === names.stateMachine && detail.output !== undefined)
    .flatMap(({ detail }) => Outcome.safeParse(JSON.parse(String(detail?.output))).data ?? []);

/**
 * Lists what the servers denied for lack of permission. ElastiCache's own key is ignored; docs/deploy.md explains why
 * it can be denied.
 */
const listDenials = async (nodes: ReturnType<Cluster['getNodes']>): Promise<readonly string[]> => {
  const logs = await Promise.all(nodes.map(({ control }) => control.acl('LOG', 100)));
  const entries = logs.flat().map((entry) => [entry].flat());
  const refused = entries
    .filter((entry) => entry[entry.indexOf('reason') + 1] !== 'auth')
    .map((entry) => String(entry[entry.indexOf('object') + 1]));
  return [...new Set(refused)].filter((object) => object !== 'ElastiCacheMasterReplicationTimestamp');
};

/** An application that writes to one shard in the published Region. */
const writer = ({ world, scenario, cluster }: Omit<Stage, 'clients'>, shard: number): SessionClient => {
  const currentNode = () => cluster.getNodes(getLatestPublished({ world, scenario })?.primaryRegion ?? '')[shard];
  return new SessionClient({
    name: `{${findTagForRanges([getSlots(shard, shards)])}}`,
    random: Math.random,
    clock: world.clock,
    writesPerSecond: 100,
    timeToLiveMs: 3_600_000,
    deadlineMs: 1000,
    source: {
      target: () => {
        const node = currentNode();
        return node && { host: node.ip, port: node.port };
      },
      stop: () => {},
    },
    resolveAddress: (target) => ({
      ...target,
      ...adminCredentials,
      tls: { ca: cluster.ca, servername: currentNode()?.cluster?.host ?? '' },
    }),
    onChange: () => {},
  });
};
