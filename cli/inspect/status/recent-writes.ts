import type { DataPoint } from '../../../functions/aws/metric-data.ts';
import { singleAttemptTopology } from '../../../functions/aws/topology.ts';
import { writeMetrics } from '../../../functions/aws/write-metrics.ts';
import { exceedsOwnWrites, type HealthChecks } from '../../../functions/backups/advice/client-writes.ts';
import type { Cluster } from '../../../functions/contract/backup-clusters.ts';
import { attempt, valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { formatTime, minuteMs } from '../../../functions/shared/time.ts';
import { pluralise } from '../../../report/format.ts';
import type { Session } from '../../aws/session.ts';
import { getAdapter } from '../../aws/shared.ts';
import type { Note } from '../../output/notes.ts';
import type { Line } from '../../output/text.ts';

/**
 * Shows whether a cluster still receives writes while its health checks fail. This never changes a verdict or stops a
 * failover, because one writer on an old connection keeps the metric positive.
 */

export interface FailingCluster extends Cluster, HealthChecks {
  /** The time of the first failed check. */
  readonly since: string;
}

export interface WritesNote extends Note {
  readonly text: string;
  /** For a backed-up cache: a cutover needs `--accept` because of these writes. */
  readonly holdsCutover?: boolean;
}

const windowMs = 5 * minuteMs;

/** Never rejects, and does not give a slow Region extra time. */
export const readRecentWrites = async (session: Session, cluster: FailingCluster): Promise<WritesNote | undefined> => {
  const { region, id, since } = cluster;
  const to = new Date();
  // A data point may include the minute before its timestamp, in which the cluster was still healthy.
  const from = new Date(roundUpToMinute(Math.max(Date.parse(since) + minuteMs, to.getTime() - windowMs)));
  const read = async (): Promise<readonly DataPoint[]> => {
    const member = valueOrUndefined(await getAdapter(session, singleAttemptTopology, region).readMember(region, id));
    return member ? getAdapter(session, writeMetrics, region)({ id, nodes: member.nodes, from, to }) : [];
  };
  const result = from < to ? await session.withTimeout(region, attempt(read), () => false) : undefined;
  return describeRecentWrites(cluster, valueOrUndefined(result) ?? []);
};

const roundUpToMinute = (ms: number): number => Math.ceil(ms / minuteMs) * minuteMs;

/** Takes one point for each primary node and minute. Pure. */
export const describeRecentWrites = (cluster: FailingCluster, points: readonly DataPoint[]): WritesNote | undefined => {
  const { id, timeout } = cluster;
  // If the checks time out, the operator needs an answer even if there were no writes.
  if (points.length === 0) return timeout && { severity: 'warning', text: noData };
  const total = points.reduce((sum, { value }) => sum + value, 0);
  const start = Math.min(...points.map(({ at }) => at.getTime()));
  const count = `CloudWatch has counted ${pluralise(total, 'write command')} on ${id} since ${formatTime(start)} (SetTypeCmds)`;
  if (exceedsOwnWrites(points, cluster))
    return {
      severity: 'loss',
      code: 'StillWriting',
      text: `Something is still writing: ${count}.`,
      summary: stillWriting,
    };
  const caveat = total > 0 ? ', which may all be health checks' : '';
  return timeout && { severity: 'warning', text: `${count}${caveat}.`, summary: noClientWrites };
};

export const isStillWriting = (note: Note | undefined): boolean => note?.code === 'StillWriting';

/** Formats the note for the lines above a prompt. */
export const formatWritesLines = (note: WritesNote | undefined): readonly Line[] =>
  note ? [{ text: note.text, style: isStillWriting(note) ? 'bad' : 'warn' }] : [];

const stillWriting = 'Something is still writing to the cluster that fails its health checks.';
const noClientWrites = 'CloudWatch shows no more writes than the health checks can send.';
const noData = 'Unknown whether the cluster still receives writes: gdf got no recent SetTypeCmds data from CloudWatch.';
