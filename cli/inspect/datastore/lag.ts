import {
  getLastProgressTime,
  getMissedInvocationGapMs,
  getProbeIntervalMs,
} from '../../../functions/decision/heartbeat.ts';
import { getIdleWindowMs } from '../../../functions/decision/replication.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { formatDuration } from '../../../functions/shared/time.ts';
import type { RegionStatus } from './read-region.ts';
import type { Status } from './read-status.ts';

type Context = Pick<Status, 'availability' | 'datastore' | 'readAt'>;

/**
 * Both lag measurements keep their last value when replication stops, so they are valid only while data is arriving.
 * Pure.
 */
export const isLagCurrent = ({ probe }: RegionStatus, { availability, datastore, readAt }: Context): boolean => {
  const check = valueOrUndefined(probe);
  return (
    availability.state === 'served' &&
    check !== undefined &&
    check.badSince === undefined &&
    readAt - check.lookedAt <= getMissedInvocationGapMs(getProbeIntervalMs(datastore)) &&
    check.lookedAt - getLastProgressTime(check) <= getIdleWindowMs(datastore)
  );
};

/**
 * Formats the lag from the AWS metric, falling back to the last heartbeat. If the lag is not current, shows when data
 * last arrived. Pure.
 */
export const formatReplicationLag = (regionState: RegionStatus, context: Context): string => {
  const check = valueOrUndefined(regionState.probe);
  if (regionState.probe.outcome !== 'answered') return 'not read';
  // A check from before the Region became a secondary saw its own writes, not replicated data.
  if (!check || check.role === 'PRIMARY' || getLastProgressTime(check) === 0) return 'not measured yet';
  if (!isLagCurrent(regionState, context))
    return `data last seen ${formatDuration(context.readAt - getLastProgressTime(check))} ago`;
  const seconds = valueOrUndefined(regionState.lag);
  if (seconds !== undefined) return seconds < 1 ? 'under 1 s' : formatDuration(seconds * 1000);
  const areAllShardsCurrent = check.shards.every(
    ({ heartbeatMovedAt = 0 }) => check.lookedAt - heartbeatMovedAt <= getIdleWindowMs(context.datastore),
  );
  if (check.lastDelayMs === undefined || !areAllShardsCurrent) return 'not measured';
  return `at most ${Math.max(1, Math.ceil(check.lastDelayMs / 1000))} s`;
};
