import type { BackedUpCache } from '../contract/backups.ts';
import type { Datastore } from '../contract/config.ts';
import type { Region } from '../contract/region.ts';
import type { ShardReading } from '../contract/touch.ts';
import { minuteMs } from '../shared/time.ts';

/** Which member of a Global Datastore is backed up. Backups follow its data, wherever the primary is. */

interface Members {
  readonly cache: Pick<BackedUpCache, 'home' | 'replicationGroups'>;
  readonly datastore: Pick<Datastore, 'replicationGroups'>;
  /** The Region that is published as the primary. */
  readonly primary: Region;
  /** The Regions that do not answer. */
  readonly silent: readonly Region[];
}

/**
 * The Region that makes the backup: the primary's, if it is one of the cache's two. Otherwise the first of them that
 * has a member and answers. Undefined if none can.
 */
export const makerOf = ({ cache, datastore, primary, silent }: Members): Region | undefined => {
  const able = [cache.home, ...Object.keys(cache.replicationGroups)].filter(
    (each) => datastore.replicationGroups[each],
  );
  return able.includes(primary) ? primary : able.find((each) => !silent.includes(each));
};

interface Member {
  /** Its role by ElastiCache. Undefined after a separation. */
  readonly role: string | undefined;
  readonly isPublished: boolean;
  readonly shards: readonly ShardReading[];
  readonly now: Date;
}

/** The primary's Region writes a heartbeat at least every minute. */
const heartbeatWithinMs = 5 * minuteMs;

/**
 * Whether a member holds the present data. ElastiCache dates a backup by its own start, so the backup of any other
 * member would seem fresh, and replace better ones.
 */
export const isCurrent = ({ role, isPublished, shards, now }: Member): boolean => {
  if (role !== 'SECONDARY') return isPublished;
  const isBeating = ({ heartbeat }: ShardReading) =>
    heartbeat && now.getTime() - heartbeat.writtenAt < heartbeatWithinMs;
  return shards.length > 0 && shards.every(isBeating);
};
