import type { DataPoint } from '../../../functions/aws/metric-data.ts';
import type { NodeMetric, NodeSeries } from '../../../functions/aws/node-metrics.ts';
import { minuteMs } from '../../../functions/shared/time.ts';

/**
 * Derives a cluster's use from its CloudWatch metrics. All times are CloudWatch's, so the operator's clock cannot make a
 * cluster look idle.
 *
 * A missing command count proves nothing by itself. An idle node has been seen to report zeros once a minute
 * (https://github.com/turbot/steampipe-plugin-aws/pull/753), but AWS does not promise that. A minute therefore counts as
 * idle only if every node has reported `CurrItems` for it.
 */

export interface Usage {
  /** The last minute that every node has reported. Undefined if a node has reported nothing. */
  readonly reportedAt: number | undefined;
  /** The last minute with a command on any node, including those of the health checks. */
  readonly lastUsedAt: number | undefined;
  /** The last minute with a write or a script on a primary node. */
  readonly lastWrittenAt?: number | undefined;
  /** The time since which every node has reported without a gap and without a write. */
  readonly unwrittenSince?: number | undefined;
  /** How long every node has reported without a gap and without a command, up to `reportedAt`. */
  readonly idleMs: number;
  /** The most commands that any one node has received in the period that was read. */
  readonly maxCommands: number;
  /** The current number of keys on the primary nodes. */
  readonly keys: number | undefined;
}

export type ClusterMetrics = Readonly<Record<NodeMetric, NodeSeries>>;

/** Points before `since` belong to an earlier cluster with the same ID, whose nodes had the same names. Pure. */
export const evaluateUsage = (metrics: ClusterMetrics, since = 0): Usage => {
  const nodes = metrics.CurrItems.map((_, index) => {
    const getPoints = (name: NodeMetric) => (metrics[name][index] ?? []).filter(({ at }) => at.getTime() >= since);
    const [items, roles] = [getPoints('CurrItems'), getPoints('IsMaster')];
    // A replica counts the writes and expiries that it replicates. A node whose role is unknown may be a primary.
    const isReplicaAt = (at: Date): boolean => (findPoint(roles, at.getTime()) ?? roles[0])?.value === 0;
    // Any script may write, and AWS does not say that a serverless cache counts the commands inside one.
    const writes = [...getPoints('SetTypeCmds'), ...getPoints('EvalBasedCmds')].filter(
      ({ at, value }) => value > 0 && !isReplicaAt(at),
    );
    const commands = [...writes, ...getPoints('GetTypeCmds'), ...getPoints('PubSubBasedCmds')].filter(
      ({ value }) => value > 0,
    );
    const reported = new Set(items.map(({ at }) => at.getTime()));
    return { items, reported, writes, commands, isReplica: roles[0]?.value === 0 };
  });
  const lastUsedAt = findLastMinute(nodes.flatMap(({ commands }) => commands));
  const lastWrittenAt = findLastMinute(nodes.flatMap(({ writes }) => writes));
  const maxCommands = Math.max(0, ...nodes.map(({ commands }) => sumValues(commands)));
  const latest = nodes.flatMap(({ items }) => items[0] ?? []);
  if (latest.length === 0 || latest.length < nodes.length)
    return { reportedAt: undefined, lastUsedAt, idleMs: 0, maxCommands, keys: undefined };

  const reportedAt = Math.min(...latest.map(({ at }) => at.getTime()));
  const findLastCommandOrGap = (lastCommandAt = 0): number => {
    let minute = reportedAt;
    while (minute > lastCommandAt && nodes.every(({ reported }) => reported.has(minute))) minute -= minuteMs;
    return minute;
  };
  const idleMs = reportedAt - findLastCommandOrGap(lastUsedAt);
  const unwrittenSince = findLastCommandOrGap(lastWrittenAt) + minuteMs;
  const primaries = latest.filter((_, index) => !nodes[index]?.isReplica);
  const keys = primaries.length > 0 ? sumValues(primaries) : undefined;
  return { reportedAt, lastUsedAt, lastWrittenAt, unwrittenSince, idleMs, maxCommands, keys };
};

/** Whether a command arrived in the last two minutes that CloudWatch has reported. Pure. */
export const isReceivingCommands = ({ reportedAt, lastUsedAt = 0 }: Usage): boolean =>
  reportedAt !== undefined && reportedAt - lastUsedAt < 2 * minuteMs;

const findLastMinute = (points: readonly DataPoint[]): number | undefined =>
  points.length > 0 ? points.reduce((last, { at }) => Math.max(last, at.getTime()), 0) : undefined;

const findPoint = (points: readonly DataPoint[], minute: number): DataPoint | undefined =>
  points.find(({ at }) => at.getTime() === minute);

const sumValues = (points: readonly DataPoint[]): number => points.reduce((sum, { value }) => sum + value, 0);
