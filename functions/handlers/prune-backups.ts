import { clusters } from '../aws/clusters.ts';
import { objects } from '../aws/objects.ts';
import { parameters } from '../aws/parameters.ts';
import type { BackupPorts } from '../backup-ports.ts';
import { getManifestKey } from '../backups/backup-names.ts';
import { getBackedUpCache } from '../backups/cache-entry.ts';
import { markAbandonedClusterBackups } from '../backups/choose-backup.ts';
import { readAllBackups } from '../backups/io/read-backups.ts';
import { listBackupsToRelease, listExpiredOldClusterBackups } from '../backups/old-clusters/backups.ts';
import { listBackupsToPrune } from '../backups/peak.ts';
import { getTestClusterId, isTestedInRegion, listClusterIdsInRegion } from '../contract/backup-clusters.ts';
import { BackupInput, type PruneResult } from '../contract/backup-run.ts';
import { deploymentNames } from '../contract/deployment.ts';
import { getReleaseKey } from '../contract/lineage.ts';
import type { Settings } from '../contract/settings.ts';
import { toLambdaHandler } from '../middleware/lambda-handler.ts';
import { clock } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { readRegionParameter } from '../state/io/read-published.ts';
import { getPublishedCluster } from '../state/published-cluster.ts';

/**
 * Task state `PruneBackups`: deletes this Region's backups that newer ones have replaced. Only a scheduled run deletes
 * any, because operators take backups just before and after they restore an old one. Nothing is deleted while a cluster
 * is being created in this Region, because ElastiCache may be reading the files. Safe to retry. The buckets keep deleted
 * files for several days. It also starts the retention period for the backups of old clusters that are gone.
 */
export const pruneBackups =
  (ports: Pick<BackupPorts, 'clock' | 'clusters' | 'objects' | 'parameters'>, settings: Settings) =>
  async ({ state: { backup } }: BackupInput): Promise<PruneResult> => {
    const cache = getBackedUpCache(settings.config, backup.cache);
    const isScheduled = backup.skipAt !== undefined;
    // Whoever deleted the cluster may be about to roll back to an old backup.
    if (!isScheduled || backup.deletedCluster) return { removed: [] };

    const { config, region } = settings;
    const ids = [
      ...listClusterIdsInRegion(cache, region),
      ...(isTestedInRegion(cache, region) ? [getTestClusterId(config, backup.cache)] : []),
    ];
    const clusters = await Promise.all(ids.map((id) => ports.clusters.read(id)));
    if (clusters.some((cluster) => cluster?.status === 'creating')) return { removed: [] };

    const parameter = valueOrUndefined(await readRegionParameter(ports, { region, name: backup.cache }));
    const { backups, oldClusterBackups } = await readAllBackups(ports, settings, backup.cache);
    const retention = { ...cache, now: ports.clock.now() };
    const expiredBackups = [
      ...listBackupsToPrune(markAbandonedClusterBackups(backups, parameter), retention),
      ...listExpiredOldClusterBackups(oldClusterBackups, retention),
    ];
    for (const { name, bucket, keys } of expiredBackups) {
      // Delete the manifest first. A backup does not exist without it, so a partly deleted backup never looks complete.
      const manifest = getManifestKey(name);
      if (keys.includes(manifest)) await ports.objects.remove(bucket, manifest);
      for (const key of keys.filter((fileKey) => fileKey !== manifest)) await ports.objects.remove(bucket, key);
    }
    const releasedBackups = listBackupsToRelease(
      oldClusterBackups.filter((stored) => !expiredBackups.includes(stored)),
      {
        region,
        existingIds: ids.filter((_, index) => clusters[index]),
        active: parameter && getPublishedCluster(cache, parameter),
      },
    );
    for (const { name } of releasedBackups)
      await ports.objects.write(deploymentNames(config).backupBucket(region), getReleaseKey(name), '{}');
    return { removed: expiredBackups.map(({ name }) => name) };
  };

export const pruneBackupsStep = step(BackupInput, { clock, clusters, objects, parameters }, pruneBackups);
export const handler = toLambdaHandler(pruneBackupsStep);
