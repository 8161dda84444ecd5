import type { BackupPorts } from '../../backup-ports.ts';
import { getRecoveryRegion } from '../../contract/backup-clusters.ts';
import type { Settings } from '../../contract/settings.ts';
import { valueOrUndefined } from '../../shared/call-result.ts';
import type { DatastoreCopy } from '../cache-entry.ts';
import type { Finding } from '../checks/findings.ts';
import { describeDataTiering } from '../take/backup-source.ts';

/**
 * Checks a datastore that has never been backed up. Returns the findings if that is expected, in which case the age is
 * not published and the `backup-age` alarm stays quiet. Undefined if there should be a backup.
 */
export const explainMissingBackups = async (
  { journal, topology }: Pick<BackupPorts, 'journal' | 'topology'>,
  { region }: Pick<Settings, 'region'>,
  { cache, datastore }: DatastoreCopy,
): Promise<readonly Finding[] | undefined> => {
  const id = cache.replicationGroups[region] ?? '';
  const [member, state] = await Promise.all([topology.readMember(region, id), journal.readReconcile(datastore)]);
  const { hasDataTiering, role } = { ...valueOrUndefined(member) };
  if (hasDataTiering) {
    const todo = `Set datastores.${datastore}.backup to false and deploy, and turn on the automatic backups of ElastiCache instead.`;
    // The members have the same node type, so one Region reports it.
    return region === getRecoveryRegion(cache)
      ? [{ reason: 'CannotBackUp', subject: 'backup', detail: describeDataTiering(id), todo }]
      : [];
  }
  // During an upgrade, the primary's Region may not take backups yet. `Reconcile` reports that the deployments differ.
  const isUpgrading = role !== 'PRIMARY' && state?.obstacles?.some(({ reason }) => reason === 'DeploymentsDiffer');
  return isUpgrading ? [] : undefined;
};
