import type { BackupPorts } from '../../backup-ports.ts';
import type { Cluster } from '../../contract/backup-clusters.ts';
import { getRecoveryRegion } from '../../contract/backup-clusters.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { CurrentCluster } from '../../contract/restore-checks.ts';
import type { Settings } from '../../contract/settings.ts';
import { findRecordChangeBlocker, readDnsRecord } from '../../publication/io/dns-record.ts';
import { attempt, valueOrUndefined } from '../../shared/call-result.ts';
import { readParameterHistory } from '../../state/io/parameter-history.ts';
import { listEndpointHosts } from '../../state/published-parameter.ts';
import type { LocalCache } from '../cache-entry.ts';
import type { Finding } from '../checks/findings.ts';
import { findLatestGoodBackup, markAbandonedClusterBackups } from '../choose-backup.ts';
import { isCacheHost } from '../clusters.ts';
import type { RestoreContext } from '../restore/restore-context.ts';
import { listDnsWarnings, listNewerBackupWarnings } from '../restore/warnings.ts';
import { readBackups } from './read-backups.ts';

/** Reads whatever ElastiCache reports about the cluster that clients use. Never rejects. */
export const readCurrentCluster = async (
  { clusters, topology }: Pick<BackupPorts, 'clusters' | 'topology'>,
  { region, id }: Cluster,
): Promise<CurrentCluster> => {
  const [view, runs, member] = await Promise.all([
    attempt(() => clusters.read(id, region)).then(valueOrUndefined),
    attempt(() => clusters.engine(id, region)).then(valueOrUndefined),
    topology.readMember(region, id).then(valueOrUndefined),
  ]);
  const replicas = Math.max(0, ...(member?.shards ?? []).map(({ nodes = 1 }) => nodes - 1));
  return {
    ...(runs && { runs }),
    ...(view?.nodeType && { nodeType: view.nodeType }),
    ...(view?.settings?.limits && { limits: view.settings.limits }),
    ...(member && { cluster: member.cluster, shards: member.shards.length, replicas }),
  };
};

interface WarningContext extends LocalCache {
  /** The parameter that clients follow. */
  readonly parameter: PublishedEndpoint | undefined;
}

/**
 * Checks whether the other Region has a newer backup. Used only in dry runs, because a restore must not wait for that
 * Region. Never rejects.
 */
export const findNewerBackup = async (
  { objects }: Pick<BackupPorts, 'objects'>,
  { config }: Settings,
  { localRegion, name, cache, parameter, backups }: WarningContext & Pick<RestoreContext, 'backups'>,
): Promise<readonly Finding[]> => {
  const otherRegion = getRecoveryRegion(cache, localRegion);
  const remoteObjects: typeof objects = {
    ...objects,
    list: (bucket, prefix) => objects.list(bucket, prefix, otherRegion),
    read: (bucket, key) => objects.read(bucket, key, otherRegion),
  };
  const newest = await attempt(async () => {
    const remoteBackups = await readBackups({ objects: remoteObjects }, { config, region: otherRegion }, name);
    return findLatestGoodBackup(markAbandonedClusterBackups(remoteBackups, parameter))?.manifest;
  });
  return listNewerBackupWarnings(backups, { cache, remoteRegion: otherRegion, newest });
};

/**
 * Checks whether the DNS record could be updated in a cutover. Used only in dry runs, because Route 53 may be down
 * along with a Region. Never rejects.
 */
export const checkDnsUpdatable = async (
  ports: Pick<BackupPorts, 'parameters' | 'records'>,
  { localRegion, name, cache, parameter }: WarningContext,
): Promise<readonly Finding[]> => {
  const { dns } = cache;
  if (dns === 'none') return [];
  const blocker = await attempt(async () => {
    const [recordSets, parameterHistory] = await Promise.all([
      ports.records.read(dns.zone, dns.record),
      readParameterHistory(ports, localRegion, name),
    ]);
    const cacheHosts = recordSets.flatMap(({ values }) => values).filter((host) => isCacheHost(cache, host));
    const knownHosts = [...parameterHistory.flatMap(listEndpointHosts), ...cacheHosts];
    const found = parameter && (await readDnsRecord(ports, { datastore: cache, parameter, knownHosts }));
    return found && findRecordChangeBlocker(ports, { datastore: cache }, found);
  });
  return listDnsWarnings(dns.record, blocker);
};
