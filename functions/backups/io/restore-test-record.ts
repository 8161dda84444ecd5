import type { BackupPorts } from '../../backup-ports.ts';
import { deploymentNames } from '../../contract/deployment.ts';
import { getKindTraits, getRestoreTestKey } from '../../contract/kinds.ts';
import type { RestoreReport } from '../../contract/restore.ts';
import type { Settings } from '../../contract/settings.ts';
import { getBackedUpCache } from '../catalog.ts';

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

/** Saves the report of a test that loaded the data, if the cache requires a restore test. Idempotent. */
export const saveRestoreTestResult = async (
  { objects }: ProofPorts,
  { config, region }: RegionSettings,
  report: RestoreReport,
): Promise<void> => {
  if (!report.measured?.isDataProven || !getKindTraits(getBackedUpCache(config, report.cache)).requiresRestoreTest)
    return;
  await objects.write(
    deploymentNames(config).backupBucket(region),
    getRestoreTestKey(report.cache),
    JSON.stringify(report),
  );
};
