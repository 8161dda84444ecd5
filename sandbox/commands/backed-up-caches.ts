import { Redis, Cluster as RedisCluster } from 'ioredis';
import { type Cluster, findBackedUpDatastore, listCacheClusters } from '../../functions/contract/backup-clusters.ts';
import type { BackedUpCache } from '../../functions/contract/backups.ts';
import type { Config } from '../../functions/contract/config.ts';
import { names } from '../../functions/contract/names.ts';
import { parseJson } from '../../functions/contract/parse-json.ts';
import { PublishedEndpoint } from '../../functions/contract/published-endpoint.ts';
import type { DatastoreServers, World } from '../world.ts';
import { UsageError } from './command-line.ts';

/**
 * Rehearsal actions for a cache under `backups`. Each action applies to the cluster that clients are currently using.
 */

/** Lists the backed-up caches that have their own clients, which excludes backups of a datastore. */
export const listCachesWithClients = (config: Config): readonly (readonly [string, BackedUpCache])[] =>
  Object.entries(config.backups ?? {}).filter(([, cache]) => findBackedUpDatastore(config, cache) === undefined);

export interface RunningCluster extends Cluster {
  readonly servers: DatastoreServers;
}

/** Lists a cache's clusters that currently have servers. */
export const listRunningClusters = (world: World, cache: BackedUpCache): readonly RunningCluster[] =>
  listCacheClusters(cache).flatMap((cluster) => {
    const servers = world.serversOf(cluster);
    return servers ? [{ ...cluster, servers }] : [];
  });

/** Finds the cluster that the parameter points to. Undefined if that cluster does not exist. */
export const findActiveCluster = (world: World, name: string): RunningCluster | undefined =>
  findClusterByHost(world, name, getPublishedHost(world, name));

/**
 * Kills every server in the active cluster. ElastiCache still reports it as `available` and does not replace any nodes.
 */
export const killCache = async (world: World, name: string): Promise<readonly string[]> => {
  const { servers, id, region } = requireActiveCluster(world, name);
  await Promise.all(servers.nodes.map(servers.kill));
  return [`${id} in ${region} is dead and its data is lost`];
};

/** Restarts a cache's killed servers, as if ElastiCache had replaced the nodes. */
export const reviveCache = async (world: World, name: string): Promise<readonly string[]> => {
  const deadClusters = listRunningClusters(world, requireCache(world, name)).filter(
    ({ servers }) => servers.pids().length === 0,
  );
  if (deadClusters.length === 0) throw new UsageError(`${name} has no dead clusters`);
  await Promise.all(deadClusters.flatMap(({ servers }) => servers.nodes.map(servers.restart)));
  return deadClusters.map(({ id, region }) => `${id} in ${region} has restarted with no data`);
};

/** Writes like two newly started applications: one that reads the parameter, and one that uses the DNS record. */
export const writeToCache = (world: World, name: string): Promise<readonly string[]> => {
  const { dns } = requireCache(world, name);
  const lookups = [{ way: 'parameter', host: getPublishedHost(world, name) }];
  if (dns !== 'none') {
    const [cname] = world.dns.resolver.resolve(dns.record, 'CNAME').answers;
    lookups.push({ way: 'record', host: cname && String(cname.data).replace(/\.$/, '') });
  }
  return Promise.all(
    lookups.map(async ({ way: method, host }) => {
      const cluster = findClusterByHost(world, name, host);
      const result =
        cluster && host
          ? await incrementCounter(cluster, { host, key: `writes:${method}` })
          : 'does not point to a cluster';
      return `via the ${method.padEnd(9)}  ${result}`;
    }),
  );
};

const timeoutMs = 2000;

const incrementCounter = async (
  { id, region, servers }: RunningCluster,
  { host, key }: { host: string; key: string },
) => {
  const client = createClient(servers, host);
  // The failing command reports the error.
  client.on('error', () => {});
  try {
    return `${id} in ${region} accepted the write: ${key} is ${await client.incr(key)}`;
  } catch (error) {
    const { name, message } = Object(error);
    return `${id} in ${region} FAILED: ${name === 'ReplyError' ? message : 'no response'}`;
  } finally {
    client.disconnect();
  }
};

/** Creates a client that does not reconnect. */
const createClient = ({ addressFor, port, clientOptions, clusterMode }: DatastoreServers, host: string) => {
  const address = { ...addressFor('outside', host, port) };
  const redisOptions = { ...clientOptions, connectTimeout: timeoutMs, commandTimeout: timeoutMs };
  return clusterMode
    ? new RedisCluster([address], { redisOptions, slotsRefreshTimeout: timeoutMs, clusterRetryStrategy: null })
    : new Redis({ ...address, ...redisOptions, retryStrategy: null });
};

const getPublishedHost = (world: World, name: string): string | undefined => {
  const published = getLatestEndpoint(world, name);
  return published?.primary ?? published?.configuration;
};

/** Clients keep the highest epoch, so an older epoch in a Region that is down is ignored. */
const getLatestEndpoint = ({ regions, ssm }: World, name: string): PublishedEndpoint | undefined =>
  regions
    .flatMap(
      (region) => PublishedEndpoint.safeParse(parseJson(ssm.value(region, names.endpointParameter(name)))).data ?? [],
    )
    .toSorted(({ epoch: a }, { epoch: b }) => a.counter - b.counter || a.region.localeCompare(b.region))
    .at(-1);

const findClusterByHost = (world: World, name: string, host = ''): RunningCluster | undefined =>
  listRunningClusters(world, requireCache(world, name)).find(({ servers }) => servers.names().has(host));

const requireActiveCluster = (world: World, name: string): RunningCluster => {
  const cluster = findActiveCluster(world, name);
  if (!cluster) throw new UsageError(`the parameter for ${name} does not point to a cluster`);
  return cluster;
};

const requireCache = ({ config }: World, name: string): BackedUpCache => {
  const caches = new Map(listCachesWithClients(config));
  const cache = caches.get(name);
  if (cache) return cache;
  const hint = caches.size > 0 ? `choose from ${[...caches.keys()].join(', ')}` : 'the configuration has none';
  throw new UsageError(`'${name}' is not a backup-only cache; ${hint}. For a datastore, use blackout`);
};
