import { clusters } from '../aws/clusters.ts';
import { objects } from '../aws/objects.ts';
import { parameters } from '../aws/parameters.ts';
import type { BackupPorts } from '../backup-ports.ts';
import { getBackedUpCache, manifestKey } from '../backups/catalog.ts';
import { listExpiredBackups, markAbandonedClusterBackups } from '../backups/choose-backup.ts';
import { readBackups } from '../backups/io/read-backups.ts';
import { clusterIdsInRegion, getTestClusterId, isTestedInRegion } from '../contract/backup-clusters.ts';
import { BackupInput, type PruneResult } from '../contract/backup-run.ts';
import type { Settings } from '../contract/settings.ts';
import { deployed } from '../middleware/deployed.ts';
import { clock } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { readPublishedIn } from '../state/io/read-published.ts';

/**
 * Task state `PruneBackups`: deletes this Region's backups that newer ones have replaced. Nothing is deleted while a
 * cluster is being created in this Region, because ElastiCache may be reading the files. Safe to retry. The buckets
 * keep deleted files for several days.
 */
export const pruneBackups =
  (ports: Pick<BackupPorts, 'clock' | 'clusters' | 'objects' | 'parameters'>, settings: Settings) =>
  async ({ state: { backup } }: BackupInput): Promise<PruneResult> => {
    const cache = getBackedUpCache(settings.config, backup.cache);
    const { config, region } = settings;
    const ids = [
      ...clusterIdsInRegion(cache, region),
      ...(isTestedInRegion(cache, region) ? [getTestClusterId(config, backup.cache)] : []),
    ];
    const clusters = await Promise.all(ids.map((id) => ports.clusters.read(id)));
    if (clusters.some((cluster) => cluster?.status === 'creating')) return { removed: [] };

    const published = await readPublishedIn(ports, { region, name: backup.cache });
    const found = markAbandonedClusterBackups(
      await readBackups(ports, settings, backup.cache),
      valueIfAnswered(published),
    );
    const expired = listExpiredBackups(found, { ...cache, now: ports.clock.now() });
    for (const { name, bucket, keys } of expired) {
      // Delete the manifest first. A backup does not exist without it, so a partly deleted backup never looks complete.
      const manifest = manifestKey(name);
      if (keys.includes(manifest)) await ports.objects.remove(bucket, manifest);
      for (const key of keys.filter((each) => each !== manifest)) await ports.objects.remove(bucket, key);
    }
    return { removed: expired.map(({ name }) => name) };
  };

export const pruneBackupsStep = step(BackupInput, { clock, clusters, objects, parameters }, pruneBackups);
export const handler = deployed(pruneBackupsStep);
