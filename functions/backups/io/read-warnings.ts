import type { BackupPorts } from '../../backup-ports.ts';
import type { Cluster } from '../../contract/backup-clusters.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { CurrentCluster } from '../../contract/restore-checks.ts';
import type { Settings } from '../../contract/settings.ts';
import { findRecordChangeBlocker, readDnsRecord } from '../../publication/io/dns-record.ts';
import { attempt, valueIfAnswered } from '../../shared/call-result.ts';
import { earlierParameters } from '../../state/io/earlier-parameters.ts';
import { endpointHosts } from '../../state/published-parameter.ts';
import { isCacheHost, type LocalCache } from '../catalog.ts';
import type { Finding } from '../checks/findings.ts';
import { getRecoveryRegion } from '../checks/recovery-region.ts';
import { findLatestGoodBackup, markAbandonedClusterBackups } from '../choose-backup.ts';
import type { RestoreFacts } from '../restore/restore-facts.ts';
import { dnsWarnings, newerBackupWarnings } from '../restore/warnings.ts';
import { readBackups } from './read-backups.ts';

/** Reads whatever ElastiCache reports about the cluster that clients use. Never rejects. */
export const readCurrentCluster = async (
  { clusters, topology }: Pick<BackupPorts, 'clusters' | 'topology'>,
  { region, id }: Cluster,
): Promise<CurrentCluster> => {
  const [view, runs, member] = await Promise.all([
    attempt(() => clusters.read(id, region)).then(valueIfAnswered),
    attempt(() => clusters.engine(id, region)).then(valueIfAnswered),
    topology.readMember(region, id).then(valueIfAnswered),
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
  { here, name, cache, parameter, found }: WarningContext & Pick<RestoreFacts, 'found'>,
): Promise<readonly Finding[]> => {
  const there = getRecoveryRegion(cache, here);
  const remoteObjects: typeof objects = {
    ...objects,
    list: (bucket, prefix) => objects.list(bucket, prefix, there),
    read: (bucket, key) => objects.read(bucket, key, there),
  };
  const newest = await attempt(async () => {
    const remoteBackups = await readBackups({ objects: remoteObjects }, { config, region: there }, name);
    return findLatestGoodBackup(markAbandonedClusterBackups(remoteBackups, parameter))?.manifest;
  });
  return newerBackupWarnings(found, { cache, there, newest });
};

/**
 * Checks whether the DNS record could be updated in a cutover. Used only in dry runs, because Route 53 may be down
 * along with a Region. Never rejects.
 */
export const checkDnsUpdatable = async (
  ports: Pick<BackupPorts, 'parameters' | 'records'>,
  { here, name, cache, parameter }: WarningContext,
): Promise<readonly Finding[]> => {
  const { dns } = cache;
  if (dns === 'none') return [];
  const blocker = await attempt(async () => {
    const [sets, earlier] = await Promise.all([
      ports.records.read(dns.zone, dns.record),
      earlierParameters(ports, here, name),
    ]);
    const own = sets.flatMap(({ values }) => values).filter((host) => isCacheHost(cache, host));
    const known = [...earlier.flatMap(endpointHosts), ...own];
    const found = parameter && (await readDnsRecord(ports, { datastore: cache, parameter, known }));
    return found && findRecordChangeBlocker(ports, { datastore: cache }, found);
  });
  return dnsWarnings(dns.record, blocker);
};
