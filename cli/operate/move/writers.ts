import type { DataPoint } from '../../../functions/aws/metric-data.ts';
import { singleAttemptTopology } from '../../../functions/aws/topology.ts';
import { possibleWriteMetrics } from '../../../functions/aws/write-metrics.ts';
import { ownWritesPerMinute } from '../../../functions/backups/advice/client-writes.ts';
import type { Cluster } from '../../../functions/contract/backup-clusters.ts';
import { attempt, valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { minuteMs } from '../../../functions/shared/time.ts';
import { pause } from '../../aws/concurrency.ts';
import type { Session } from '../../aws/session.ts';
import { getAdapter } from '../../aws/shared.ts';

/**
 * Checks `--writers-stopped` against CloudWatch, for a cluster whose writes cannot be counted. Only writes beyond what the
 * health checks can send show a writer.
 */

/** Long enough for stopped tasks to drain, and for CloudWatch to report the following minute. */
const maxWaitMs = 5 * minuteMs;
const pollMs = 10_000;
/** The writers are stopped, so a move does not wait long for a CloudWatch that cannot be read at all. */
const maxWaitForDataMs = 30_000;

/**
 * Waits until CloudWatch shows no writer. Once it has shown one, a failed or empty read does not end the wait. Returns
 * false if the time is up first. Never rejects.
 */
export const waitUntilWritesStop = async (session: Session, cluster: Cluster, onWait: () => void): Promise<boolean> => {
  const startedAt = Date.now();
  let hasSeenWriter = false;
  for (;;) {
    const points = await readWrites(session, cluster, new Date(Date.now() - maxWaitMs));
    if (points.length > 0 && !isStillWritten(points)) return true;
    hasSeenWriter ||= points.length > 0;
    if (Date.now() - startedAt >= (hasSeenWriter ? maxWaitMs : maxWaitForDataMs)) return !hasSeenWriter;
    onWait();
    await pause(session, pollMs);
  }
};

/** The shards do not report at the same moment, so this begins with the last minute that all have reported. Pure. */
export const isStillWritten = (points: readonly DataPoint[]): boolean => {
  const minutes = [...Map.groupBy(points, ({ at }) => at.getTime())];
  const shards = Math.max(...minutes.map(([, { length }]) => length));
  const reportedAt = Math.max(...minutes.flatMap(([minute, { length }]) => (length === shards ? minute : [])));
  return points.some((point) => point.at.getTime() >= reportedAt && showsWriter(point));
};

/** Whether a cluster has received writes since a snapshot. Undefined if CloudWatch has no data. Never rejects. */
export const readIsWrittenSince = async (
  session: Session,
  cluster: Cluster,
  dataFrom: string,
): Promise<boolean | undefined> => {
  // A data point may include the minute before its timestamp, in which the writers were still running.
  const from = new Date(Math.ceil(Date.parse(dataFrom) / minuteMs + 1) * minuteMs);
  const points = await readWrites(session, cluster, from);
  return points.length === 0 ? undefined : showsWriterDuringMove(points);
};

/** The restore, the dry run and the cutover of a move can fall into one minute, which adds up to four test writes. */
const ownWritesPerMove = 8;

/** The move's own writes are allowed once, not in every minute. Pure. */
export const showsWriterDuringMove = (points: readonly DataPoint[]): boolean => {
  const minutes = [...Map.groupBy(points, ({ at }) => at.getTime()).values()];
  const excess = minutes.map((shards) => Math.max(0, ...shards.map(({ value }) => value - ownWritesPerMinute)));
  return excess.reduce((sum, writes) => sum + writes, 0) > ownWritesPerMove;
};

const showsWriter = ({ value }: DataPoint): boolean => value > ownWritesPerMinute;

const readWrites = async (session: Session, { region, id }: Cluster, from: Date): Promise<readonly DataPoint[]> => {
  const read = async () => {
    const member = valueOrUndefined(await getAdapter(session, singleAttemptTopology, region).readMember(region, id));
    return member
      ? getAdapter(session, possibleWriteMetrics, region)({ id, nodes: member.nodes, from, to: new Date() })
      : [];
  };
  return valueOrUndefined(await session.withTimeout(region, attempt(read))) ?? [];
};
