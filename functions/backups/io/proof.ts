import type { BackupPorts } from '../../backup-ports.ts';
import { namesIn } from '../../contract/deployment.ts';
import { proofKey, traitsOf } from '../../contract/kinds.ts';
import type { RestoreReport } from '../../contract/restore.ts';
import type { Settings } from '../../contract/settings.ts';
import { cacheOf } from '../catalog.ts';

type Used = Pick<BackupPorts, 'objects'>;
type Place = Pick<Settings, 'config' | 'region'>;

/** Whether a cache is still unproven, according to this Region's buckets. Rejects if they cannot be listed. */
export const readIsUnproven = async ({ objects }: Used, { config, region }: Place, name: string): Promise<boolean> => {
  if (!traitsOf(cacheOf(config, name)).needsProof) return false;
  const buckets = [namesIn(config).backupBucket(region), namesIn(config).copyBucket(region)];
  return (await Promise.all(buckets.map((bucket) => objects.list(bucket, proofKey(name))))).flat().length === 0;
};

/** Saves the report of a test that loaded the data, if the cache requires proof. Idempotent. */
export const keepProof = async ({ objects }: Used, { config, region }: Place, report: RestoreReport): Promise<void> => {
  if (!report.measured?.isDataProven || !traitsOf(cacheOf(config, report.cache)).needsProof) return;
  await objects.write(namesIn(config).backupBucket(region), proofKey(report.cache), JSON.stringify(report));
};
