import { datastoreBehind } from '../../functions/contract/backup-clusters.ts';
import type { BackedUpCache } from '../../functions/contract/backups.ts';
import type { Config } from '../../functions/contract/config.ts';
import { kindAt } from '../../functions/contract/kinds.ts';
import type { ClusterRef } from '../aws/services/elasticache/model.ts';
import { type Layout, layoutOfKind } from '../aws/services/elasticache/names.ts';

/**
 * Two shards are enough to show how cluster mode affects clients, and each additional shard costs two servers per
 * Region.
 */
export const playedShards = 2;

export type { Layout };

/** Returns the shard layout that the sandbox uses for a cache. */
export const layoutOf = ({ kind, clusterMode }: Pick<BackedUpCache, 'kind' | 'clusterMode'>): Layout => {
  if (kind) return layoutOfKind(kind);
  return clusterMode ? { clusterEnabled: true, shards: playedShards } : {};
};

/** A serverless cache always has cluster mode enabled, even without the setting. */
export const hasClusterMode = (cache: Pick<BackedUpCache, 'kind' | 'clusterMode'> = {}): boolean =>
  layoutOf(cache).clusterEnabled === true;

/**
 * Returns the replication group layout of a cache under `backups`. A backup of a datastore uses that datastore's
 * cluster mode.
 */
export const layoutOfCache = (config: Config, cache: BackedUpCache): Layout =>
  layoutOf({ clusterMode: (config.datastores[datastoreBehind(config, cache) ?? ''] ?? cache).clusterMode });

/** Returns the initial layout of a configured cluster. `groupLayout` applies if it is a replication group. */
export const layoutAt = (config: Config, cluster: ClusterRef, ofGroups: Layout): Layout => {
  const kind = kindAt(config, cluster);
  return kind ? layoutOfKind(kind) : ofGroups;
};
