import { normalizeHost } from '../../../functions/shared/host.ts';
import type { DiscoveredRecord } from './find-record.ts';
import type { Cluster } from './inventory.ts';

/** A datastore or backed-up cache, with its name in the configuration. */
export interface NamedCache {
  readonly name: string;
  readonly clusters: readonly Cluster[];
}

/** The cache that a host name resolves to. */
export interface CacheHost {
  readonly cache: string;
  readonly cluster: Cluster;
  /** The parameter that replaces this host. */
  readonly member: 'primary' | 'reader' | 'configuration';
}

/**
 * Maps every endpoint of these caches, and every DNS record that resolves to one directly or through other records.
 * Pure.
 */
export const buildCacheHostMap = (
  caches: readonly NamedCache[],
  records: readonly Pick<DiscoveredRecord, 'record' | 'host'>[],
): ReadonlyMap<string, CacheHost> => {
  const hosts = new Map(
    caches.flatMap(({ name, clusters }) => clusters.flatMap((cluster) => listEndpoints(name, cluster))),
  );
  const aliases = Map.groupBy(records, ({ host }) => host);
  // The loop also visits the entries that it adds.
  for (const [host, target] of hosts)
    for (const { record } of aliases.get(host) ?? []) if (!hosts.has(record)) hosts.set(record, target);
  return hosts;
};

export const getClusterPort = ({ group }: Cluster): number =>
  (group.ConfigurationEndpoint ?? group.NodeGroups?.[0]?.PrimaryEndpoint)?.Port ?? 6379;

const listEndpoints = (cache: string, cluster: Cluster): readonly (readonly [string, CacheHost])[] => {
  const { ConfigurationEndpoint: configuration, NodeGroups: [shard] = [] } = cluster.group;
  const toEntries = (member: CacheHost['member'], hosts: readonly (string | undefined)[]) =>
    hosts.flatMap((host) => (host ? [[normalizeHost(host), { cache, cluster, member }] as const] : []));
  // A node's role can change, so node endpoints are mapped to the host that accepts writes.
  const writers = [configuration?.Address, shard?.PrimaryEndpoint?.Address, ...(cluster.nodeHosts ?? [])];
  return configuration
    ? toEntries('configuration', writers)
    : [...toEntries('primary', writers), ...toEntries('reader', [shard?.ReaderEndpoint?.Address])];
};
