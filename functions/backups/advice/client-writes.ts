import type { WriteHistory } from '../../backup-ports.ts';
import type { BackedUpCache } from '../../contract/backups.ts';
import type { CacheTimeout } from '../../contract/touch.ts';
import { minuteMs } from '../../shared/time.ts';
import { findLateReport } from '../old-clusters/writes.ts';
import type { CacheAvailability } from '../watch/observation.ts';
import { getClusterCondition } from './condition.ts';

/**
 * A cluster whose health checks time out may be serving its application, which only CloudWatch can show. Runs, pages and
 * gdf share these rules. All times are Unix timestamps in milliseconds.
 *
 * Invariant: neither the last writes before a real outage nor missing metrics count as clients' writes.
 */

/** A test write is a SET and a DEL. Each Region sends up to two a minute, and each run sends another. */
export const ownWritesPerMinute = 12;

/** A data point may include the minute before its timestamp, and the clocks may differ. */
const overlapMs = 2 * minuteMs;
/** Longer than CloudWatch's delay. A cluster that fails after a lockout holds a cutover for no longer than this. */
const recentMs = 5 * minuteMs;

/** A shard that responds explains the writes, and the others are known to be down. */
export const findTimeoutOfAllShards = (availability: CacheAvailability): CacheTimeout | undefined =>
  getClusterCondition(availability) === 'dead' && !availability.hasWritableShard && !availability.mayHaveWritableShard
    ? availability.timeout
    : undefined;

export interface OutageTimes {
  /** The first failed health check. */
  readonly since: number;
  readonly now: number;
}

/** Returns the start of the earliest minute that counts. It may be in the future. */
export const getCountStart = ({ since, now }: OutageTimes): number => Math.max(since + overlapMs, now - recentMs);

/** Lists the recent data points that belong to the outage, with one for each primary node and minute. */
export const listOutageWrites = ({ writes, reportedAt }: WriteHistory, times: OutageTimes): WriteHistory['writes'] => {
  const lateReportAt = findLateReport(
    reportedAt.map((at) => at.getTime()),
    times.since + overlapMs,
  );
  return writes.filter(({ at }) => at.getTime() >= getCountStart(times) && at.getTime() !== lateReportAt);
};

/** Another Region's checks may reach a cluster even if its own cannot. */
export const hasNetworkPath = ({ network }: Pick<BackedUpCache, 'network'>): boolean =>
  Object.values(network).some(({ reachesOthers }) => reachesOthers);

export interface HealthChecks {
  /** The most write commands that they can send to one shard in a minute. */
  readonly ownWritesPerMinute: number;
  readonly hasNetworkPath: boolean;
  readonly timeout: CacheTimeout | undefined;
}

/** Whether there are more writes than the health checks can explain. Checks that cannot connect explain none. */
export const exceedsOwnWrites = (points: WriteHistory['writes'], checks: HealthChecks): boolean => {
  const maxOwnWrites = checks.timeout === 'connect' && !checks.hasNetworkPath ? 0 : checks.ownWritesPerMinute;
  return points.some(({ value }) => value > maxOwnWrites);
};

/** A clause for pages, runs and gdf. */
export const describeClientWrites = (id: string): string => `CloudWatch shows that ${id} is still receiving writes`;
