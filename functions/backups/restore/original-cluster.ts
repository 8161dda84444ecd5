import type { Cluster } from '../../contract/backup-clusters.ts';
import type { BackedUpCache } from '../../contract/backups.ts';
import { type Manifest, OriginalSettings } from '../../contract/manifest.ts';

/*
 * The *original* cluster has the home Region's first ID, and is usually managed by Terraform or CloudFormation. If a
 * restore reuses that ID with a different value for an immutable setting, the next deployment replaces the cluster.
 */

type Cache = Pick<BackedUpCache, 'home' | 'replicationGroups'>;

export const isOriginalCluster = ({ home, replicationGroups }: Cache, { region, id }: Cluster): boolean =>
  region === home && id === replicationGroups[home];

/** Returns the original cluster's settings, from a backup of that cluster or of one that was restored from it. */
export const getOriginalSettings = (
  { region, clusterId, settings }: Pick<Manifest, 'region' | 'clusterId' | 'settings'>,
  cache: Cache,
): OriginalSettings | undefined =>
  settings?.original ??
  (isOriginalCluster(cache, { region, id: clusterId ?? String(cache.replicationGroups[region]) })
    ? OriginalSettings.safeParse(settings).data
    : undefined);
