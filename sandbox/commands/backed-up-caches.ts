import { Redis, Cluster as RedisCluster } from 'ioredis';
import { type Cluster, clustersOf, datastoreBehind } from '../../functions/contract/backup-clusters.ts';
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
export const cachesWithClients = (config: Config): readonly (readonly [string, BackedUpCache])[] =>
  Object.entries(config.backups ?? {}).filter(([, cache]) => datastoreBehind(config, cache) === undefined);

export interface Served extends Cluster {
  readonly servers: DatastoreServers;
}

/** Lists a cache's clusters that currently have servers. */
export const servedOf = (world: World, cache: BackedUpCache): readonly Served[] =>
  clustersOf(cache).flatMap((cluster) => {
    const servers = world.serversOf(cluster);
    return servers ? [{ ...cluster, servers }] : [];
  });

/** Finds the cluster that the parameter points to. Undefined if that cluster does not exist. */
export const inUseOf = (world: World, name: string): Served | undefined =>
  servedAt(world, name, publishedHost(world, name));

/**
 * Kills every server in the active cluster. ElastiCache still reports it as `available` and does not replace any nodes.
 */
export const killCache = async (world: World, name: string): Promise<readonly string[]> => {
  const { servers, id, region } = theOneInUse(world, name);
  await Promise.all(servers.nodes.map(servers.kill));
  return [`${id} in ${region} is dead and its data is lost`];
};

/** Restarts a cache's killed servers, as if ElastiCache had replaced the nodes. */
export const reviveCache = async (world: World, name: string): Promise<readonly string[]> => {
  const dead = servedOf(world, known(world, name)).filter(({ servers }) => servers.pids().length === 0);
  if (dead.length === 0) throw new UsageError(`${name} has no dead clusters`);
  await Promise.all(dead.flatMap(({ servers }) => servers.nodes.map(servers.restart)));
  return dead.map(({ id, region }) => `${id} in ${region} has restarted with no data`);
};

/** Writes like two newly started applications: one that reads the parameter, and one that uses the DNS record. */
export const writeToCache = (world: World, name: string): Promise<readonly string[]> => {
  const { dns } = known(world, name);
  const ways = [{ way: 'parameter', host: publishedHost(world, name) }];
  if (dns !== 'none') {
    const [cname] = world.dns.resolver.resolve(dns.record, 'CNAME').answers;
    ways.push({ way: 'record', host: cname && String(cname.data).replace(/\.$/, '') });
  }
  return Promise.all(
    ways.map(async ({ way, host }) => {
      const served = servedAt(world, name, host);
      const result =
        served && host ? await count(served, { host, key: `writes:${way}` }) : 'does not point to a cluster';
      return `via the ${way.padEnd(9)}  ${result}`;
    }),
  );
};

const patienceMs = 2000;

const count = async ({ id, region, servers }: Served, { host, key }: { host: string; key: string }) => {
  const client = clientOf(servers, host);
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
const clientOf = ({ addressFor, port, clientOptions, clusterMode }: DatastoreServers, host: string) => {
  const address = { ...addressFor('outside', host, port) };
  const redisOptions = { ...clientOptions, connectTimeout: patienceMs, commandTimeout: patienceMs };
  return clusterMode
    ? new RedisCluster([address], { redisOptions, slotsRefreshTimeout: patienceMs, clusterRetryStrategy: null })
    : new Redis({ ...address, ...redisOptions, retryStrategy: null });
};

const publishedHost = (world: World, name: string): string | undefined => {
  const published = publishedOf(world, name);
  return published?.primary ?? published?.configuration;
};

/** Clients keep the highest epoch, so an older epoch in a lost Region is ignored. */
const publishedOf = ({ regions, ssm }: World, name: string): PublishedEndpoint | undefined =>
  regions
    .flatMap(
      (region) => PublishedEndpoint.safeParse(parseJson(ssm.value(region, names.endpointParameter(name)))).data ?? [],
    )
    .toSorted(({ epoch: a }, { epoch: b }) => a.counter - b.counter || a.region.localeCompare(b.region))
    .at(-1);

const servedAt = (world: World, name: string, host = ''): Served | undefined =>
  servedOf(world, known(world, name)).find(({ servers }) => servers.names().has(host));

const theOneInUse = (world: World, name: string): Served => {
  const served = inUseOf(world, name);
  if (!served) throw new UsageError(`the parameter for ${name} does not point to a cluster`);
  return served;
};

const known = ({ config }: World, name: string): BackedUpCache => {
  const caches = new Map(cachesWithClients(config));
  const cache = caches.get(name);
  if (cache) return cache;
  const others = caches.size > 0 ? `choose from ${[...caches.keys()].join(', ')}` : 'the configuration has none';
  throw new UsageError(`'${name}' is not a backup-only cache; ${others}. For a datastore, use blackout`);
};
