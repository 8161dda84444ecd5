import type { BackedUpCache } from '../../../functions/contract/backups.ts';
import type { Config } from '../../../functions/contract/config.ts';
import { getEndpointNames } from '../../aws/services/elasticache/names.ts';
import { getBackupCacheLayout, getClusterLayout, type Layout } from '../../world/layouts.ts';
import type { GroundTruth, MemberHosts, RunRecord } from '../checker.ts';
import { normaliseHostName } from './entries.ts';

/** A configured cluster and all of its hosts. */
export interface ClusterHosts {
  readonly region: string;
  readonly isSpare: boolean;
  readonly hosts: readonly string[];
}

/** Lists the clusters of a datastore or cache. */
export const listClusterHosts = ({ config, groundTruth }: RunRecord, name: string): readonly ClusterHosts[] => [
  ...toClusterHosts(groundTruth.hosts[name], false),
  ...toClusterHosts(groundTruth.spares?.[name], true),
  ...toClusterHosts(getReplacementHosts(config.backups?.[name]), false),
];

/**
 * The replication group that a restore creates under the id of a deleted standalone node. Its hosts differ from the
 * node's.
 */
const getReplacementHosts = (cache: BackedUpCache | undefined): Record<string, MemberHosts> | undefined => {
  if (cache?.kind !== 'node') return undefined;
  const { home: region, replicationGroups, access } = cache;
  const { nodes: _, ...hosts } = getEndpointNames({ region, id: replicationGroups[region] ?? '', tls: access.tls });
  return { [region]: hosts };
};

/** Returns the endpoints that ElastiCache assigns to a configuration's spare clusters. */
export const getSpareHosts = (config: Config, layout?: Layout): GroundTruth['hosts'] =>
  Object.fromEntries(
    Object.entries(config.backups ?? {}).map(([name, cache]) => {
      const groupLayout = layout ?? getBackupCacheLayout(config, cache);
      const spares = Object.entries(cache.restore).flatMap(([region, { spare: id }]) => {
        if (id === undefined) return [];
        const { nodes: _, ...hosts } = getEndpointNames({
          region,
          id,
          tls: cache.access.tls,
          ...getClusterLayout(config, { region, id }, groupLayout),
        });
        return [[region, hosts] as const];
      });
      return [name, Object.fromEntries(spares)];
    }),
  );

const toClusterHosts = (
  byRegion: Readonly<Record<string, MemberHosts>> | undefined,
  isSpare: boolean,
): readonly ClusterHosts[] =>
  Object.entries(byRegion ?? {}).map(([region, hosts]) => ({
    ...{ region, isSpare },
    hosts: Object.values(hosts).flatMap((host) => (host === undefined ? [] : normaliseHostName(String(host)))),
  }));

/** Extracts the host from a plain parameter value, including `url` and `address` values. */
export const extractParameterHost = (value: string): string => value.replace(/^rediss?:\/\//, '').replace(/:\d+$/, '');
