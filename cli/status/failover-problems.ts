import type { FailoverBlocker } from '../../functions/contract/journal.ts';
import { lastMovedAt } from '../../functions/decision/heartbeat.ts';
import { recentCheck } from '../../functions/health/probe-signals.ts';
import { listFailoverBlockers } from '../../functions/problems/memory.ts';
import { isReplicationProblem } from '../../functions/readiness/replication.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { formatDuration } from '../../functions/shared/time.ts';
import { getReportedRole, type RegionReading } from './read-region.ts';
import type { Status } from './read-status.ts';

/**
 * Lists the problems that would affect the next failover to a Region. Used by both `gdf status` and `gdf ready`. Pure.
 */
export const listFailoverProblems = (reading: RegionReading, status: Status): readonly FailoverBlocker[] => {
  const stored = listFailoverBlockers(valueIfAnswered(reading.memory));
  return stored.some(isReplicationProblem) ? stored : [...detectPartition(reading, status), ...stored];
};

/**
 * A standby cannot distinguish a network partition from an outage, so it does not store a finding. gdf can see that the
 * primary is healthy.
 */
export const detectPartition = (
  reading: RegionReading,
  { availability, datastore, readAt: now }: Status,
): readonly FailoverBlocker[] => {
  const { probe } = recentCheck(reading, { datastore, now }) ?? {};
  if (availability.state !== 'served' || getReportedRole(reading) !== 'SECONDARY' || probe?.badSince === undefined)
    return [];
  // A check follows its Region's local parameter. While that parameter points to the standby itself, the check does not
  // test the primary.
  if (valueIfAnswered(reading.published)?.primaryRegion === reading.region) return [];
  const since = lastMovedAt(probe) || probe.badSince;
  return [{ reason: 'ReplicationStopped', detail: `no data has arrived for ${formatDuration(now - since)}` }];
};
