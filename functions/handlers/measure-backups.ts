import * as z from 'zod';
import { objects } from '../aws/objects.ts';
import type { BackupPorts } from '../backup-ports.ts';
import { cachesIn } from '../backups/catalog.ts';
import { newestBackup } from '../backups/choose-backup.ts';
import { readBackups } from '../backups/io/read-backups.ts';
import { metrics } from '../contract/names.ts';
import type { Settings } from '../contract/settings.ts';
import { deployed } from '../middleware/deployed.ts';
import { clock, meter } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import { hourMs } from '../shared/time.ts';

const Input = z.object({});

/** The age that is published if there is no backup. All data would be lost then, so one year is above every limit. */
const noBackupHours = 8760;

/**
 * Runs every hour in the Regions that restore. Publishes the age of the data in the newest complete backup, in hours.
 */
export const measureBackups =
  (ports: Pick<BackupPorts, 'clock' | 'meter' | 'objects'>, settings: Settings) =>
  async (): Promise<Record<string, number>> => {
    const own = cachesIn(settings.config, settings.region).filter(([, { restore }]) => restore[settings.region]);
    const values = await Promise.all(
      own.map(async ([name]): Promise<[string, number]> => {
        const newest = newestBackup(await readBackups(ports, settings, name));
        if (!newest) return [name, noBackupHours];
        return [name, (ports.clock.now().getTime() - Date.parse(newest.manifest.dataFrom)) / hourMs];
      }),
    );
    for (const [name, value] of values)
      ports.meter.record([{ name: metrics.backupAge, value, highResolution: false }], { [metrics.dimension]: name });
    return Object.fromEntries(values);
  };

export const measureBackupsStep = step(Input, { clock, meter, objects }, measureBackups);
export const handler = deployed(measureBackupsStep);
