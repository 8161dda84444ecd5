import { findBackedUpDatastore } from '../../functions/contract/backup-clusters.ts';
import type { BackedUpCache } from '../../functions/contract/backups.ts';
import type { Config } from '../../functions/contract/config.ts';
import { getClusterKind } from '../../functions/contract/kinds.ts';
import type { ClusterRef } from '../aws/services/elasticache/model.ts';
import { getLayoutForKind, type Layout } from '../aws/services/elasticache/names.ts';

/**
 * Two shards are enough to show how cluster mode affects clients, and each additional shard costs two servers per
 * Region.
 */
export const simulatedShardCount = 2;

export type { Layout };

/** Returns the shard layout that the sandbox uses for a cache. */
export const getSandboxLayout = ({ kind, clusterMode }: Pick<BackedUpCache, 'kind' | 'clusterMode'>): Layout => {
  if (kind) return getLayoutForKind(kind);
  return clusterMode ? { clusterEnabled: true, shards: simulatedShardCount } : {};
};

/** A serverless cache always has cluster mode enabled, even without the setting. */
export const hasClusterMode = (cache: Pick<BackedUpCache, 'kind' | 'clusterMode'> = {}): boolean =>
  getSandboxLayout(cache).clusterEnabled === true;

/**
 * Returns the replication group layout of a cache under `backups`. A backup of a datastore uses that datastore's
 * cluster mode.
 */
export const getBackupCacheLayout = (config: Config, cache: BackedUpCache): Layout =>
  getSandboxLayout({
    clusterMode: (config.datastores[findBackedUpDatastore(config, cache) ?? ''] ?? cache).clusterMode,
  });

/** Returns the initial layout of a configured cluster. `groupLayout` applies if it is a replication group. */
export const getClusterLayout = (config: Config, cluster: ClusterRef, groupLayout: Layout): Layout => {
  const kind = getClusterKind(config, cluster);
  return kind ? getLayoutForKind(kind) : groupLayout;
};
