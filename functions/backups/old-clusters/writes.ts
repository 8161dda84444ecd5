import type { WriteHistory } from '../../backup-ports.ts';
import type { Cluster } from '../../contract/backup-clusters.ts';
import type { BackedUpCache } from '../../contract/backups.ts';
import { formatServiceName } from '../../contract/ecs-services.ts';
import type { Restart, ServiceRecord } from '../../contract/restarts.ts';
import { hasDeclaredPath } from '../../placement/network-path.ts';
import { maxRolloutMs } from '../../restart/rollout.ts';
import type { RegionServices } from '../../restart/service-state.ts';
import { valueOrUndefined } from '../../shared/call-result.ts';
import { hourMs, minuteMs } from '../../shared/time.ts';
import type { ClusterHistory } from '../situation/slots.ts';
import { isOriginalId, wasUsed } from '../situation/slots.ts';

/**
 * Decides whether clients still write to a cluster that a cutover has replaced. `WatchCaches` and gdf share these rules.
 * All times are Unix timestamps in milliseconds.
 */

/**
 * A cluster that never had clients may belong to someone else. The original ID is the exception: a pipeline may have
 * recreated that cluster, with the host that applications still have.
 */
export const isOldCluster = (cache: BackedUpCache, cluster: Cluster, history: ClusterHistory | undefined): boolean =>
  (history !== undefined && wasUsed(history)) || (!history?.restored && isOriginalId(cache, cluster));

/** An hourly job must keep its incident open, rather than open one every hour. */
const idleAfterMs = 2 * hourMs;
/** Minutes without data are not idle. The extra hour keeps an outage from restarting the count. */
export const historyMs = idleAfterMs + hourMs;
/** Older writes are not reported. This is the idle time and CloudWatch's delay. */
const maxWriteAgeMs = idleAfterMs + 10 * minuteMs;
/** A data point may include the minute before its timestamp, and the other Region's health checks leave a pass later. */
const overlapMs = 2 * minuteMs;
/** The time that operators have to repoint their applications. */
const graceMs = 10 * minuteMs;

export interface Deadlines {
  /** Earlier writes are part of the cutover. */
  readonly reportFrom: number;
  /** Writes from this time on open an incident. */
  readonly pageFrom: number;
}

interface Cutover {
  readonly name: string;
  readonly cache: BackedUpCache;
  /** The Region of the old cluster. */
  readonly region: string;
  /** When the parameter in that Region last changed. After a Regional outage, this is when the Region returned. */
  readonly changedAt: number;
  readonly services: readonly RegionServices[];
}

/** The old tasks of a listed service write until its rollout ends, and `RestartStuck` reports one that does not end. */
export const getDeadlines = ({ name, cache, region, changedAt, services }: Cutover): Deadlines => {
  const restarts = services.flatMap(({ services: listed, note }) =>
    listed.flatMap((service) => findRollout(name, valueOrUndefined(note)?.services[formatServiceName(service)]) ?? []),
  );
  const rolloutEnds = restarts
    .filter(({ stuck }) => !stuck)
    .map(({ state, at }) => Date.parse(at) + (state === 'follows' ? 0 : maxRolloutMs));
  const reportFrom = Math.max(changedAt, ...rolloutEnds) + overlapMs;
  if (restarts.some(({ stuck }) => stuck)) return { reportFrom, pageFrom: Number.POSITIVE_INFINITY };
  const mayBeDraining = services.some(
    ({ region: from, note }) => note.outcome !== 'answered' && hasDeclaredPath(cache, { from, to: region }),
  );
  return { reportFrom, pageFrom: Math.max(reportFrom, changedAt + (mayBeDraining ? maxRolloutMs : graceMs)) };
};

/**
 * Finds the restart that has ended, or will end, a service's use of the cache's old host. A service also restarts when
 * another of its caches moves, which explains no writes once it has followed this one.
 */
const findRollout = (name: string, { earlier = [], restart }: ServiceRecord = {}): Restart | undefined => {
  const restarts = [...earlier, ...(restart ? [restart] : [])];
  const first = restarts.findLastIndex(({ caches }) => caches.includes(name));
  return first < 0 ? undefined : (restarts.slice(first).find(({ state }) => state === 'follows') ?? restart);
};

export interface ClientWrites {
  readonly count: number;
  readonly firstAt: number;
  readonly lastAt: number;
  /** They continue into the last two minutes that CloudWatch has reported. */
  readonly isOngoing: boolean;
  /** Older writes may have gone to an earlier cluster with the same ID, which had the same metrics. */
  readonly isRecent: boolean;
  /** They have continued past the grace period. */
  readonly isOverdue: boolean;
}

export interface OldClusterUsage {
  /** Undefined if there were none. The functions never execute a test write on an old cluster. */
  readonly writes: ClientWrites | undefined;
  /** CloudWatch has recent data. Without it, nothing is known. */
  readonly isReporting: boolean;
  /** CloudWatch has reported two hours without any write. */
  readonly isIdle: boolean;
}

const maxMetricAgeMs = 5 * minuteMs;
/** Longer than CloudWatch's delay and a few failed passes, but shorter than the wait of `gdf cleanup`. */
const recentMs = 10 * minuteMs;

export const evaluateOldCluster = (
  history: WriteHistory,
  { reportFrom, pageFrom, now }: Deadlines & { readonly now: number },
): OldClusterUsage => {
  const points = history.writes.flatMap(({ at, value }) => (value > 0 ? { at: at.getTime(), value } : []));
  const reportedMinutes = history.reportedAt.map((at) => at.getTime());
  const reportedAt = Math.max(...reportedMinutes);
  const isReporting = now - reportedAt <= maxMetricAgeMs;
  const lastWriteAt = Math.max(...points.map(({ at }) => at));
  const isIdle = reportedMinutes.filter((at) => at > lastWriteAt).length * minuteMs >= idleAfterMs;
  // A node that stalled before the cutover reports its last writes when it resumes.
  const lateReportAt = findLateReport(reportedMinutes, reportFrom);
  const counted = points.filter(({ at }) => at >= reportFrom && now - at <= maxWriteAgeMs && at !== lateReportAt);
  if (isIdle || counted.length === 0) return { writes: undefined, isReporting, isIdle };
  const lastAt = Math.max(...counted.map(({ at }) => at));
  const writes = {
    count: counted.reduce((sum, { value }) => sum + value, 0),
    firstAt: Math.min(...counted.map(({ at }) => at)),
    lastAt,
    isOngoing: isReporting && reportedAt - lastAt < 2 * minuteMs,
    isRecent: now - lastAt <= recentMs,
    isOverdue: lastAt >= pageFrom,
  };
  return { writes, isReporting, isIdle };
};

/** Returns the minute of the first data point after a gap that spans `time`. It may count commands from before the gap. */
export const findLateReport = (reportedMinutes: readonly number[], time: number): number | undefined => {
  const earlier = reportedMinutes.filter((at) => at < time);
  const hasGap = earlier.length > 0 && Math.max(...earlier) + minuteMs < time;
  return hasGap ? Math.min(...reportedMinutes.filter((at) => at >= time)) : undefined;
};
