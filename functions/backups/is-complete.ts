import { names } from '../contract/names.ts';
import { manifestKey } from '../domain/backups/backup-name.ts';
import type { Settings } from '../middleware/settings.ts';
import type { BackupPorts } from './ports.ts';

/**
 * Whether a backup of this Region has its manifest. Another run for the same backup may have completed it and deleted
 * the snapshot.
 */
export const isComplete = async (
  { objects }: Pick<BackupPorts, 'objects'>,
  { config, region }: Pick<Settings, 'config' | 'region'>,
  backup: string,
): Promise<boolean> => (await objects.list(names.backupBucket(config.account, region), manifestKey(backup))).length > 0;
