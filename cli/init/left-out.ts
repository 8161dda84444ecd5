import type { GlobalReplicationGroup, ReplicationGroup } from '@aws-sdk/client-elasticache';
import { isPublicHost } from '../../functions/shared/host.ts';
import { idOf } from './cache-names.ts';
import type { Cluster, RegionEstate } from './inventory.ts';
import type { Protected } from './read-protected.ts';

/** A cache that no configuration of `gdf init` can protect. */
export interface LeftOut {
  readonly id: string;
  readonly region: string;
  readonly why: string;
}

/** Every cache that neither a failover nor `backups` can protect, with the reason and the way that works. All such reasons are here. Pure. */
export const leftOutOf = (estates: readonly RegionEstate[], deployed: readonly Protected[]): readonly LeftOut[] => {
  const globals = estates.flatMap(({ globals = [] }) => globals);
  return estates.flatMap(({ region, clusters, memcached }) => [
    ...clusters.flatMap((cluster) => {
      const global = globalOf(cluster.group);
      const why = global ? whyNoFailover(global, globals) : whyNoBackups(cluster, { neighbours: clusters, deployed });
      return why === undefined ? [] : { id: idOf(cluster), region, why };
    }),
    ...memcached.map((id) => ({ id, region, why: whyNotMemcached })),
  ]);
};

/** The clusters outside of Global Datastores that `backups` can protect. Pure. */
export const fitForBackups = (estates: readonly RegionEstate[], deployed: readonly Protected[]): readonly Cluster[] =>
  estates.flatMap(({ clusters: neighbours }) =>
    neighbours.filter((each) => !globalOf(each.group) && whyNoBackups(each, { neighbours, deployed }) === undefined),
  );

/** The id of the Global Datastore that has this cluster as a member. */
export const globalOf = (group: ReplicationGroup): string | undefined =>
  group.GlobalReplicationGroupInfo?.GlobalReplicationGroupId;

const whyNotMemcached = 'Memcached has no backups for another Region. Run a second pool there, or move to Valkey';

const whyNoFailover = (id: string, globals: readonly GlobalReplicationGroup[]): string | undefined => {
  const global = globals.find((each) => each.GlobalReplicationGroupId === id);
  if (!global) return `its Global Datastore ${id} could not be read`;
  return (global.Members ?? []).length > 1 ? undefined : `its Global Datastore ${id} has no secondary: add one`;
};

/** The limits are those of docs/backup-reference.md. `neighbours` are the clusters of its Region. */
const whyNoBackups = (cluster: Cluster, { neighbours, deployed }: Around): string | undefined => {
  const { Status = '', Description = '', DataTiering, CacheNodeType, NetworkType, IpDiscovery } = cluster.group;
  const [, cache, isTest] = restored.exec(Description) ?? [];
  if (ended.includes(Status)) return `its status is ${Status}`;
  if (isTest) return `it is the cluster of a restore test of ${cache}`;
  if (deployed.some(({ name }) => name === cache))
    return `it is a restored cluster of ${cache}, and belongs to the deployed configuration`;
  if (DataTiering === 'enabled') return 'AWS cannot export a cluster with data tiering. Give it a Global Datastore';
  if (CacheNodeType === 'cache.t1.micro') return 'AWS makes no snapshot of a cache.t1.micro. Change its node type';
  if (NetworkType === 'ipv6')
    return 'our functions cannot reach a cache that has only IPv6. Restore a snapshot of it into one with dual stack';
  if (isPublicHost(cluster.group.ConfigurationEndpoint?.Address))
    return 'it has a public endpoint, and a restore creates a cache in a VPC. Move it and its clients into a VPC';
  if (cluster.isClassic) return 'our functions cannot reach a node outside a VPC. Restore a snapshot of it into a VPC';
  if (cluster.group.ClusterEnabled && IpDiscovery === 'ipv6')
    return 'for `backups`, first set its IP discovery to ipv4';
  // Once the node was deleted, the functions would take that group for its restored cluster.
  if (cluster.kind === 'node' && neighbours.some((each) => each.kind === undefined && idOf(each) === idOf(cluster)))
    return 'a replication group has the id of this node. Make the node the primary of a new replication group';
  return undefined;
};

interface Around {
  readonly neighbours: readonly Cluster[];
  readonly deployed: readonly Protected[];
}

/** The states in which a cache has no data, or soon has none. */
const ended = ['deleting', 'deleted', 'create-failed', 'restore-failed'];

/** The description that a restore gives its cluster. */
const restored = /^([a-z0-9-]+)(, tested by \S+)?, restored from \S+/;
