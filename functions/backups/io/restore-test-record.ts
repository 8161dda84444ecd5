import type { BackupPorts } from '../../backup-ports.ts';
import { isTestedInRegion } from '../../contract/backup-clusters.ts';
import { deploymentNames } from '../../contract/deployment.ts';
import { getKindTraits, getRestoreTestKey } from '../../contract/kinds.ts';
import type { RestoreReport } from '../../contract/restore.ts';
import type { Settings } from '../../contract/settings.ts';
import { getBackedUpCache } from '../cache-entry.ts';

type ProofPorts = Pick<BackupPorts, 'objects'>;
type RegionSettings = Pick<Settings, 'config' | 'region'>;

/** Whether a cache is still unproven, according to this Region's buckets. Rejects if they cannot be listed. */
export const isCacheUntested = async (
  { objects }: ProofPorts,
  { config, region }: RegionSettings,
  name: string,
): Promise<boolean> => {
  if (!getKindTraits(getBackedUpCache(config, name)).requiresRestoreTest) return false;
  const buckets = [deploymentNames(config).backupBucket(region), deploymentNames(config).copyBucket(region)];
  return (
    (await Promise.all(buckets.map((bucket) => objects.list(bucket, getRestoreTestKey(name))))).flat().length === 0
  );
};

/**
 * Saves the report of a run that loaded the data, if the cache requires a restore test. Only a Region that can run
 * tests has permission to write the file. Idempotent.
 */
export const saveProof = async (
  { objects }: ProofPorts,
  { config, region }: RegionSettings,
  report: RestoreReport,
): Promise<void> => {
  const cache = getBackedUpCache(config, report.cache);
  if (!getKindTraits(cache).requiresRestoreTest || !isTestedInRegion(cache, region)) return;
  await objects.write(
    deploymentNames(config).backupBucket(region),
    getRestoreTestKey(report.cache),
    JSON.stringify(report),
  );
};
