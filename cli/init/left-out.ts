import type { GlobalReplicationGroup, ReplicationGroup } from '@aws-sdk/client-elasticache';
import type { OtherCache, RegionEstate } from './read-estate.ts';

/** One line for each cache that is not in the configuration, with the reason. Pure. */
export const leftOutOf = (estates: readonly RegionEstate[]): readonly string[] => {
  const globals = estates.flatMap(({ globals = [] }) => globals);
  return estates.flatMap(({ region, clusters, others }) => [
    ...clusters.flatMap(({ group }) => {
      const why = whyLeftOut(group, globals);
      return why === undefined ? [] : `${group.ReplicationGroupId} in ${region}: ${why}`;
    }),
    ...others.map(({ name, kind }) => `${name} in ${region}: ${whyUnsupported[kind]}`),
  ]);
};

const whyUnsupported: Readonly<Record<OtherCache['kind'], string>> = {
  memcached: 'Memcached has neither replication nor backups',
  node: 'a node without a replication group. A Global Datastore and `backups` both need one',
  serverless: 'a serverless cache cannot join a Global Datastore, and `backups` does not support it',
};

const whyLeftOut = (group: ReplicationGroup, globals: readonly GlobalReplicationGroup[]): string | undefined => {
  const id = group.GlobalReplicationGroupInfo?.GlobalReplicationGroupId;
  if (!id) return `no standby in another Region${onBackups(group)}`;
  const global = globals.find((each) => each.GlobalReplicationGroupId === id);
  if (!global) return `its Global Datastore ${id} could not be read`;
  return (global.Members ?? []).length > 1 ? undefined : `its Global Datastore ${id} has no secondary: add one`;
};

/** The limits are those of docs/backups.md. */
const onBackups = ({ DataTiering, NetworkType, IpDiscovery, ClusterEnabled }: ReplicationGroup): string => {
  if (DataTiering === 'enabled') return ', and `backups` cannot export a cluster with data tiering';
  if (NetworkType === 'ipv6') return ', and `backups` cannot reach a cluster that has only IPv6';
  if (ClusterEnabled && IpDiscovery === 'ipv6') return '. To add it to `backups`, first set its IP discovery to ipv4';
  return '. Add it to `backups` to keep copies there';
};
