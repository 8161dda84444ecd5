import { listClusterIdsInRegion } from '../../contract/backup-clusters.ts';
import type { Backup } from '../../contract/backup-run.ts';
import { BackupFailed, InvalidRequest } from '../../contract/errors.ts';
import type { Settings } from '../../contract/settings.ts';
import type { Ports } from '../../ports.ts';
import { valueOrUndefined } from '../../shared/call-result.ts';
import { selectEndpoints } from '../../state/compatible-mode.ts';
import { readClusterRecord } from '../../state/io/cluster-record.ts';
import { readPublished } from '../../state/io/read-published.ts';
import { getPublishedCluster } from '../../state/published-cluster.ts';
import { getHighestEpochParameter } from '../../state/published-parameter.ts';
import { buildOldClusterBackupName } from '../backup-names.ts';
import { getBackedUpEntry } from '../cache-entry.ts';
import { isSameCluster } from '../clusters.ts';
import { isOldCluster } from '../old-clusters/writes.ts';
import { isClusterAbsent } from '../parameter/trust.ts';
import { toClusterHistory } from '../situation/slots.ts';
import { countKeysIfPassive } from './count-keys.ts';
import { toClusterRecordKey } from './records.ts';

/**
 * The part of `OpenBackup` for an old cluster. It sends no command that `gdf cleanup` would take for a client's. If the
 * cluster cannot be backed up, the result has the reason instead of a source.
 */
export const openOldClusterBackup = async (
  ports: Pick<Ports, 'clock' | 'functions' | 'journal' | 'parameters' | 'secrets' | 'topology'>,
  settings: Settings,
  { name, id, at }: { readonly name: string; readonly id: string; readonly at: Date },
): Promise<Pick<Backup, 'name' | 'oldCluster' | 'source' | 'unsupported'>> => {
  const entry = getBackedUpEntry(settings, name);
  const { localRegion: region, cache } = entry;
  if (entry.kind === 'copy') throw new InvalidRequest(`oldCluster: ${entry.datastore} is a datastore`);
  const ids = listClusterIdsInRegion(cache, region);
  if (!ids.includes(id)) throw new InvalidRequest(`oldCluster: expected ${ids.join(' or ')}`);
  const cluster = { region, id };
  const [published, reading, record] = await Promise.all([
    readPublished(ports, { localRegion: region, name, datastore: cache }),
    ports.topology.readMember(region, id),
    readClusterRecord(ports.journal, toClusterRecordKey(entry, id)),
  ]);
  const parameter = getHighestEpochParameter({ published });
  const isActive = isSameCluster(parameter && getPublishedCluster(cache, parameter), cluster);
  const leftAt = record.stranded?.leftAt ?? (isActive ? undefined : parameter?.promotedAt) ?? at.toISOString();
  const backup = { name: buildOldClusterBackupName(entry, { ...cluster, at }), oldCluster: { id, leftAt } };
  // A Region that is cut off cannot see the cutover, but its caller can.
  if (isActive && [...published.values()].every(({ outcome }) => outcome === 'answered'))
    return { ...backup, unsupported: `clients use ${id}` };
  if (isClusterAbsent(reading)) return { ...backup, unsupported: `${id} does not exist` };
  if (reading.outcome !== 'answered') throw new BackupFailed(`${id} could not be read: ${reading.detail}`);
  const member = reading.value;
  if (member.status === 'deleting') return { ...backup, unsupported: `${id} is being deleted` };
  if (!isOldCluster(cache, cluster, toClusterHistory(record)))
    return { ...backup, unsupported: `clients of ${name} are not known to have used ${id}` };
  const keys = valueOrUndefined(await countKeysIfPassive(ports, entry, cluster))?.keys;
  const source = {
    replicationGroupId: id,
    cluster: selectEndpoints(member, undefined).cluster,
    port: member.port,
    replicas: Math.max(0, ...member.shards.map(({ nodes = 1 }) => nodes - 1)),
    contents: keys === undefined ? {} : { keys },
  };
  return { ...backup, source };
};
