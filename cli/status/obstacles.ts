import type { Obstacle } from '../../functions/contract/journal.ts';
import { lastMovedAt } from '../../functions/decision/heartbeat.ts';
import { recentCheck } from '../../functions/health/signs-of-probes.ts';
import { obstaclesIn } from '../../functions/problems/memory.ts';
import { isOfReplication } from '../../functions/readiness/replication.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { durationOf } from '../../functions/shared/time.ts';
import { type RegionReading, roleOf } from './read-region.ts';
import type { Status } from './read-status.ts';

/**
 * Lists the problems that would affect the next failover to a Region. Used by both `gdf status` and `gdf ready`. Pure.
 */
export const obstaclesOf = (reading: RegionReading, status: Status): readonly Obstacle[] => {
  const stored = obstaclesIn(valueIfAnswered(reading.memory));
  return stored.some(isOfReplication) ? stored : [...cutLink(reading, status), ...stored];
};

/**
 * A standby cannot distinguish a network partition from an outage, so it does not store a finding. gdf can see that the
 * primary is healthy.
 */
export const cutLink = (
  reading: RegionReading,
  { availability, datastore, readAt: now }: Status,
): readonly Obstacle[] => {
  const { probe } = recentCheck(reading, { datastore, now }) ?? {};
  if (availability.state !== 'served' || roleOf(reading) !== 'SECONDARY' || probe?.badSince === undefined) return [];
  // A check follows its Region's local parameter. While that parameter points to the standby itself, the check does not
  // test the primary.
  if (valueIfAnswered(reading.published)?.primaryRegion === reading.region) return [];
  const since = lastMovedAt(probe) || probe.badSince;
  return [{ reason: 'ReplicationStopped', detail: `no data has arrived for ${durationOf(now - since)}` }];
};
