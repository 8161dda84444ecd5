import type { BackupPorts } from '../../backup-ports.ts';
import type { Settings } from '../../contract/settings.ts';
import { resolveEndedIncidents } from '../../paging/io/tracked-incidents.ts';
import { attempt, valueOrUndefined } from '../../shared/call-result.ts';
import { findLatestGoodBackup, markAbandonedClusterBackups } from '../choose-backup.ts';
import { getCutoverRecoveries } from '../recoveries.ts';
import { readBackups } from './read-backups.ts';
import { readLastPublished } from './records.ts';

type ResolverPorts = Pick<BackupPorts, 'journal' | 'log' | 'objects' | 'pager'>;

/**
 * Resolves the incidents of this Region's backups, restores and key losses whose cause has ended without a run here: a backup or a
 * cutover in the other Region, or the end of the outage. Never rejects.
 */
export const resolveRunIncidents = (ports: ResolverPorts, settings: Settings, name: string): Promise<void> =>
  resolveEndedIncidents(ports, settings, {
    datastore: name,
    observe: async (awaited) => {
      const [parameter, { outage }, backups] = await Promise.all([
        readLastPublished(ports.journal, name),
        ports.journal.readIncident(name),
        awaited.includes('backup') || awaited.includes('keys')
          ? attempt(() => readBackups(ports, settings, name))
          : undefined,
      ]);
      const latest = findLatestGoodBackup(markAbandonedClusterBackups(valueOrUndefined(backups) ?? [], parameter));
      const backup = latest?.manifest.dataFrom;
      return { ...getCutoverRecoveries(parameter?.promotedAt, outage?.servedSince), backup, keys: backup };
    },
  });
