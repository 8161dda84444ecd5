import { lastMovedAt, missedInvocationMs, probeIntervalMs } from '../../functions/decision/heartbeat.ts';
import { quietWindowMs } from '../../functions/decision/replication.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { formatDuration } from '../../functions/shared/time.ts';
import type { RegionReading } from './read-region.ts';
import type { Status } from './read-status.ts';

type Context = Pick<Status, 'availability' | 'datastore' | 'readAt'>;

/**
 * Both lag measurements keep their last value when replication stops, so they are valid only while data is arriving.
 * Pure.
 */
export const isLagCurrent = ({ probe }: RegionReading, { availability, datastore, readAt }: Context): boolean => {
  const check = valueIfAnswered(probe);
  return (
    availability.state === 'served' &&
    check !== undefined &&
    check.badSince === undefined &&
    readAt - check.lookedAt <= missedInvocationMs(probeIntervalMs(datastore)) &&
    check.lookedAt - lastMovedAt(check) <= quietWindowMs(datastore)
  );
};

/**
 * Formats the lag from the AWS metric, falling back to the last heartbeat. If the lag is not current, shows when data
 * last arrived. Pure.
 */
export const lagText = (reading: RegionReading, context: Context): string => {
  const check = valueIfAnswered(reading.probe);
  if (reading.probe.outcome !== 'answered') return 'not read';
  if (!check || lastMovedAt(check) === 0) return 'not measured yet';
  if (!isLagCurrent(reading, context))
    return `data last seen ${formatDuration(context.readAt - lastMovedAt(check))} ago`;
  const seconds = valueIfAnswered(reading.lag);
  if (seconds !== undefined) return seconds < 1 ? 'under 1 s' : formatDuration(seconds * 1000);
  const isEachCurrent = check.shards.every(
    ({ heartbeatMovedAt = 0 }) => check.lookedAt - heartbeatMovedAt <= quietWindowMs(context.datastore),
  );
  if (check.lastDelayMs === undefined || !isEachCurrent) return 'not measured';
  return `at most ${Math.max(1, Math.ceil(check.lastDelayMs / 1000))} s`;
};
