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
  findMisleadingParameter,
  findTrustedParameter,
} from '../parameter/trust.ts';

/** Selects the cluster to back up. Backups follow a cache's clients, or a Global Datastore's primary. */

/**
 * An edited parameter neither stops backups of the active cluster nor starts backups of another one. `inDns` is the
 * epoch stored next to the DNS record.
 */
export const getClientsRegion = (
  judged: readonly EvaluatedParameter[],
  { home, inDns }: { readonly home: Region; readonly inDns?: Epoch | undefined },
): Region => {
  const [trusted, misleading] = [findTrustedParameter(judged)?.parameter, findMisleadingParameter(judged)];
  if (inDns && (!trusted || compareEpochs(inDns, trusted.epoch) > 0)) return inDns.region;
  if (!trusted && misleading)
    throw new BackupFailed(`cannot determine where clients write: ${describeSuspectParameter(misleading)}`);
  return trusted?.primaryRegion ?? home;
};

interface Members {
  readonly cache: Pick<BackedUpCache, 'home' | 'replicationGroups'>;
  readonly datastore: Pick<Datastore, 'replicationGroups'>;
  /** The Region that is published as the primary. */
  readonly primary: Region;
  /** The Regions that are not responding. */
  readonly silent: readonly Region[];
}

/**
 * Returns the Region that creates the backup: the primary Region if it is one of the cache's two Regions, and otherwise
 * the first of them that has a member and responds. Undefined if there is none.
 */
export const chooseBackupRegion = ({ cache, datastore, primary, silent }: Members): Region | undefined => {
  const eligible = [cache.home, ...Object.keys(cache.replicationGroups)].filter(
    (each) => datastore.replicationGroups[each],
  );
  return eligible.includes(primary) ? primary : eligible.find((each) => !silent.includes(each));
};

interface Member {
  /** Its role according to ElastiCache. Undefined after a separation. */
  readonly role: string | undefined;
  readonly isPublished: boolean;
  readonly shards: readonly ShardReading[];
  readonly now: Date;
}

/** The primary Region writes a heartbeat at least once a minute. */
const heartbeatWithinMs = 5 * minuteMs;

/**
 * Whether a member has current data. ElastiCache timestamps a backup with its start time, so a stale member's backup
 * would look fresh and replace better ones.
 */
export const isCurrent = ({ role, isPublished, shards, now }: Member): boolean => {
  if (role !== 'SECONDARY') return isPublished;
  const hasRecentHeartbeat = ({ heartbeat }: ShardReading) =>
    heartbeat && now.getTime() - heartbeat.writtenAt < heartbeatWithinMs;
  return shards.length > 0 && shards.every(hasRecentHeartbeat);
};
