import { createServer } from 'node:net';
import type { Kind } from '../../functions/contract/backups.ts';
import type { Access, Config } from '../../functions/contract/config.ts';
import type { ClusterSpec } from '../aws/services/elasticache/model.ts';
import { getGlobalIdPrefix } from '../aws/services/elasticache/names.ts';
import type { ClusterRef, ElastiCache } from '../aws/services/elasticache.ts';
import type { ServerCredentials } from '../redis.ts';
import { callAsAdministrator } from './administrator.ts';
import type { WorldDependencies } from './connect-services.ts';
import { getServerCredentials, listConfiguredIamUsers, listConfiguredSecrets } from './credentials.ts';
import { listPlannedServices } from './ecs-services.ts';
import { getSandboxLayout } from './layouts.ts';
import type { WorldRedis } from './redis-servers.ts';
import type { Services } from './services.ts';

/** The initial state of a configured datastore. */
export interface PlannedDatastore {
  readonly name: string;
  readonly globalReplicationGroupId: string;
  readonly primary: ClusterRef;
  readonly secondaries: readonly ClusterRef[];
  /** Undefined for replication groups. */
  readonly kind?: Kind | undefined;
  readonly clusterMode: boolean;
  readonly tls: boolean;
  readonly authToken: boolean;
  readonly login?: ServerCredentials | undefined;
}

/** One cluster in one Region. */
export type PlannedCache = Omit<PlannedDatastore, 'globalReplicationGroupId'>;

/** Lists all configured Regions in loopback address order: the members, the witness, then any others. */
export const listWorldRegions = ({ regions, witness, datastores }: Config): readonly string[] => {
  const alarmRegions = Object.values(datastores).flatMap(({ clientAlarms }) =>
    clientAlarms.map(({ region }) => region),
  );
  return [...new Set([...regions, ...(witness === undefined ? [] : [witness]), ...alarmRegions])];
};

/** Lists the configured datastores. The primary is the member whose Region matches the prefix of the global id. */
export const listPlannedDatastores = ({ regions, datastores }: Config): readonly PlannedDatastore[] =>
  Object.entries(datastores).map(([name, datastore]) => {
    const clusters = regions.flatMap((region) => {
      const id = datastore.replicationGroups[region];
      return id === undefined ? [] : [{ region, id }];
    });
    const { globalReplicationGroupId, access, clusterMode = false } = datastore;
    const homeCluster = clusters.find(({ region }) =>
      globalReplicationGroupId.startsWith(`${getGlobalIdPrefix(region)}-`),
    );
    const primary = homeCluster ?? clusters[0];
    if (!primary) throw new RangeError(`datastore ${name} has no replication group in any Region`);
    const secondaries = clusters.filter((cluster) => cluster !== primary);
    return { name, globalReplicationGroupId, primary, secondaries, clusterMode, ...getSecuritySettings(access) };
  });

/** Lists the backed-up caches that are not part of a Global Datastore, each in its home Region. */
export const listPlannedCaches = (config: Config): readonly PlannedCache[] => {
  const members = listPlannedDatastores(config).flatMap(({ primary, secondaries }) => [primary, ...secondaries]);
  return Object.entries(config.backups ?? {}).flatMap(
    ([name, { home: homeCluster, kind, replicationGroups, access, clusterMode = kind === 'serverless' }]) => {
      const id = replicationGroups[homeCluster];
      if (id === undefined || members.some((member) => member.region === homeCluster && member.id === id)) return [];
      return [
        {
          name,
          primary: { region: homeCluster, id },
          secondaries: [],
          kind,
          clusterMode,
          ...getSecuritySettings(access),
        },
      ];
    },
  );
};

/**
 * Builds a cache's initial ElastiCache spec. A serverless cache has usage limits, and a user group instead of an AUTH
 * token.
 */
export const buildCacheSpec = (
  config: Config,
  { name, primary, kind, clusterMode, tls, authToken }: PlannedCache,
): ClusterSpec => {
  const spec = { ...primary, tls, ...getSandboxLayout({ kind, clusterMode }) };
  if (kind !== 'serverless') return { ...spec, authToken };
  const { userGroups = [`${name}-users`] } = config.backups?.[name]?.restore[primary.region] ?? {};
  return { ...spec, ...(authToken && { userGroups }), serverless: { CacheUsageLimits: simulatedLimits } };
};

const simulatedLimits = { DataStorage: { Maximum: 10, Unit: 'GB' }, ECPUPerSecond: { Maximum: 5000 } } as const;

const getSecuritySettings = (access: Access) => ({
  tls: access.tls,
  authToken: access.auth !== 'none',
  login: getServerCredentials(access),
});

/** Lists the configured hosted zones. Each zone is named after the longest parent domain that all its names share. */
export const listPlannedZones = ({ datastores, backups = {} }: Config) => {
  const dnsSettings = [...Object.values(datastores), ...Object.values(backups)].flatMap(({ dns }) =>
    dns === 'none' ? [] : [dns],
  );
  return [...Map.groupBy(dnsSettings, ({ zone }) => zone)].map(([id, zoneSettings]) => {
    const hosts = zoneSettings.flatMap(({ record, takeover }) => [record, takeover?.name ?? record]);
    return { id, name: findParentDomain(hosts[0] ?? '', hosts), private: true };
  });
};

const findParentDomain = (name: string, hosts: readonly string[]): string => {
  const domain = name.slice(name.indexOf('.') + 1);
  return domain === name || hosts.every((host) => host.endsWith(`.${domain}`))
    ? domain
    : findParentDomain(domain, hosts);
};

/**
 * Lists the client alarms that the configuration expects. The sandbox creates them on the application's behalf. They
 * fire on any client error within a ten-second period.
 */
export const listPlannedClientAlarms = ({ datastores }: Config) =>
  Object.entries(datastores).flatMap(([datastore, { clientAlarms }]) =>
    clientAlarms.map(({ region, name }) => ({
      region,
      input: {
        AlarmName: name,
        AlarmDescription: 'Clients of the datastore are failing. Created by the sandbox on behalf of an application.',
        ...clientErrors(datastore),
        Statistic: 'Sum',
        Period: 10,
        EvaluationPeriods: 1,
        Threshold: 0,
        ComparisonOperator: 'GreaterThanThreshold',
        TreatMissingData: 'notBreaching',
      },
    })),
  );

/** The metric that the sandbox's clients publish their error counts to, in the client alarm's Region. */
export const clientErrors = (datastore: string) => ({
  Namespace: 'Application',
  MetricName: 'ClientErrors',
  Dimensions: [{ Name: 'Datastore', Value: datastore }],
});

/**
 * A port can be in use on just one loopback address, so this lists 127.0.0.1 plus the first endpoint and first node in
 * each of three Regions. Binding 0.0.0.0 would test all addresses together, but would expose the port to the network.
 */
const probeAddresses = ['127.0.0.1', ...[1, 2, 3].flatMap((region) => [`127.0.${region}.1`, `127.0.${region}.11`])];

/** An address that does not exist on this system, as on macOS without an alias, counts as free. */
const isPortInUse = (host: string, port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const server = createServer().once('error', (error) => resolve(Object(error).code !== 'EADDRNOTAVAIL'));
    server.listen({ host, port }, () => server.close(() => resolve(false)));
  });

/** Ports are allocated sequentially, so that two callers that have not bound their ports yet get different ones. */
let nextPort: number = Math.floor(Math.random() * 1000);

/**
 * Returns a TCP port that was free a moment ago. The port is below the ephemeral range, because a Region releases its
 * port while it is down and needs it again later. For the same reason, concurrent processes use different blocks of a
 * thousand ports.
 */
export const freePort = async (): Promise<number> => {
  const port = 10_240 + (process.pid % 22) * 1000 + (nextPort++ % 1000);
  const inUseResults = await Promise.all(probeAddresses.map((host) => isPortInUse(host, port)));
  return inUseResults.includes(true) ? freePort() : port;
};

/**
 * Creates the resources that exist before deployment: caches, secrets, zones, and the application's services and
 * alarms.
 */
export const createInitialResources = async (
  services: Services,
  { config, account, redis }: WorldDependencies & { redis: WorldRedis },
): Promise<void> => {
  addPlannedClusters(services.elasticache, { config, redis });
  for (const { region, arn, value } of listConfiguredSecrets(config))
    services.secretsmanager.putSecret(region, arn, value);
  const { behaviour } = services.elasticache;
  behaviour.users = [...new Set([...behaviour.users, ...listConfiguredIamUsers(config)])];
  for (const { secrets, ...ref } of listPlannedServices(config, redis.layout))
    services.ecs.putService(ref, { secrets });
  for (const zone of listPlannedZones(config)) services.route53.createZone(zone);
  for (const { region, input } of listPlannedClientAlarms(config))
    await callAsAdministrator(services.cloudwatch.service, 'PutMetricAlarm', { input, region, account });
};

/** Tells ElastiCache about the configured datastores and caches, whose servers are already running. */
export const addPlannedClusters = (
  elasticache: ElastiCache,
  { config, redis }: { readonly config: Config; readonly redis: WorldRedis },
): void => {
  for (const {
    name,
    globalReplicationGroupId: id,
    primary,
    secondaries,
    tls,
    authToken,
    clusterMode,
  } of listPlannedDatastores(config)) {
    const layout = redis.layout ?? getSandboxLayout({ clusterMode });
    const port = redis.of.get(name)?.port ?? 6379;
    for (const cluster of [primary, ...secondaries])
      elasticache.addReplicationGroup({ ...cluster, port, tls, authToken, ...layout });
    elasticache.addGlobalReplicationGroup({ id, primary, secondaries });
  }
  for (const cache of listPlannedCaches(config))
    elasticache.addReplicationGroup({
      ...buildCacheSpec(config, cache),
      port: redis.of.get(cache.name)?.port ?? 6379,
    });
};
