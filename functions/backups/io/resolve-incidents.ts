import type { BackupPorts } from '../../backup-ports.ts';
import type { Settings } from '../../contract/settings.ts';
import type { Recoveries } from '../../contract/tracked-incidents.ts';
import { attempt, valueOrUndefined } from '../../shared/call-result.ts';
import { findLatestGoodBackup, markAbandonedClusterBackups } from '../choose-backup.ts';
import { getCutoverRecoveries } from '../recoveries.ts';
import { readBackups } from './read-backups.ts';
import { readLastPublished } from './records.ts';

type ResolverPorts = Pick<BackupPorts, 'journal' | 'objects' | 'pager'>;

/**
 * Resolves the incidents of this Region's backups, restores and key losses whose cause has ended without a run here: a
 * backup or a cutover in the other Region, or the end of the outage. Never rejects.
 */
export const resolveRunIncidents = (
  ports: ResolverPorts,
  settings: Settings,
  caches: readonly string[],
): Promise<void> => {
  const observe = async (name: string, awaited: readonly string[]): Promise<Recoveries> => {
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
  };
  return ports.pager.resolveRecovered(
    caches.map((cache) => ({ cache, observe: (awaited) => observe(cache, awaited) })),
  );
};
