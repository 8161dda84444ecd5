import type { BackedUpCache } from '../../contract/backups.ts';
import type { Datastore } from '../../contract/config.ts';
import type { Epoch } from '../../contract/epoch.ts';
import { BackupFailed } from '../../contract/errors.ts';
import type { Region } from '../../contract/region.ts';
import type { ShardReading } from '../../contract/touch.ts';
import { compareEpochs } from '../../shared/epoch.ts';
import { minuteMs } from '../../shared/time.ts';
import {
  describeSuspectParameter,
  type EvaluatedParameter,
  findStaleParameter,
  findTrustedParameter,
} from '../parameter/trust.ts';

/** Selects the cluster to back up. Backups follow a cache's clients, or a Global Datastore's primary. */

/**
 * An edited parameter neither stops backups of the active cluster nor starts backups of another one. `dnsEpoch` is the
 * epoch stored next to the DNS record.
 */
export const getClientsRegion = (
  evaluations: readonly EvaluatedParameter[],
  { home, dnsEpoch }: { readonly home: Region; readonly dnsEpoch?: Epoch | undefined },
): Region => {
  const [trustedParameter, misleading] = [
    findTrustedParameter(evaluations)?.parameter,
    findStaleParameter(evaluations),
  ];
  if (dnsEpoch && (!trustedParameter || compareEpochs(dnsEpoch, trustedParameter.epoch) > 0)) return dnsEpoch.region;
  if (!trustedParameter && misleading)
    throw new BackupFailed(`cannot determine where clients write: ${describeSuspectParameter(misleading)}`);
  return trustedParameter?.primaryRegion ?? home;
};

interface Members {
  readonly cache: Pick<BackedUpCache, 'home' | 'replicationGroups'>;
  readonly datastore: Pick<Datastore, 'replicationGroups'>;
  /** The Region that is published as the primary. */
  readonly primary: Region;
  /** The Regions that are not responding. */
  readonly unresponsiveRegions: readonly Region[];
}

/**
 * Returns the Region that creates the backup: the primary Region if it is one of the cache's two Regions, and otherwise
 * the first of them that has a member and responds. Undefined if there is none.
 */
export const chooseBackupRegion = ({ cache, datastore, primary, unresponsiveRegions }: Members): Region | undefined => {
  const eligibleRegions = [cache.home, ...Object.keys(cache.replicationGroups)].filter(
    (region) => datastore.replicationGroups[region],
  );
  return eligibleRegions.includes(primary)
    ? primary
    : eligibleRegions.find((region) => !unresponsiveRegions.includes(region));
};

interface Member {
  /** Its role according to ElastiCache. Undefined after a separation. */
  readonly role: string | undefined;
  readonly isPublished: boolean;
  readonly shards: readonly ShardReading[];
  readonly now: Date;
}

/** The primary Region writes a heartbeat at least once a minute. */
const maxHeartbeatAgeMs = 5 * minuteMs;

/**
 * Whether a member has current data. ElastiCache timestamps a backup with its start time, so a stale member's backup
 * would look fresh and replace better ones.
 */
export const hasCurrentData = ({ role, isPublished, shards, now }: Member): boolean => {
  if (role !== 'SECONDARY') return isPublished;
  const hasRecentHeartbeat = ({ heartbeat }: ShardReading) =>
    heartbeat && now.getTime() - heartbeat.writtenAt < maxHeartbeatAgeMs;
  return shards.length > 0 && shards.every(hasRecentHeartbeat);
};

/** https://docs.aws.amazon.com/AmazonElastiCache/latest/red-ug/backups-exporting.html */
export const describeDataTiering = (id: string): string =>
  `${id} uses data tiering, so ElastiCache cannot export its backups`;
