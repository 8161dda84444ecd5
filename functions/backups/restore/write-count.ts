import type { Cluster } from '../../contract/backup-clusters.ts';
import type { ShardBaseline, WriteCalls, WriteCount } from '../../contract/write-count.ts';

/**
 * Proves that a move loses nothing. The source stores its count of write commands just before the snapshot, so the
 * restored cluster has the same baseline. If the source's count still equals it, no write is missing. Every function
 * in this file is pure.
 */

/** Every shard of a cluster, or the reason why they are not all known. */
export type BaselineReading =
  | { readonly shards: readonly ShardBaseline[] }
  | { readonly outcome: 'unreadable' | 'unsupported'; readonly reason: string };

/** Compares a cluster's statistics with its own baseline. */
export const countWrites = (source: Cluster, reading: BaselineReading): WriteCount => {
  if (!('shards' in reading)) return { ...reading, source };
  const results = reading.shards.map(countOnShard);
  const calls: WriteCalls = {};
  for (const [name, count] of results.flatMap((result) => result.calls ?? [])) calls[name] = (calls[name] ?? 0) + count;
  if (Object.keys(calls).length > 0) return { outcome: 'written', source, calls };
  const unsupported = reading.shards.find((shard) => shard.unsupported)?.unsupported;
  if (unsupported) return { outcome: 'unsupported', source, reason: unsupported };
  const reason = results.find((result) => result.reason)?.reason;
  return reason ? { outcome: 'unproven', source, reason } : { outcome: 'none', source };
};

const countOnShard = ({
  stats,
  baseline,
}: ShardBaseline): { readonly calls?: readonly (readonly [string, number])[]; readonly reason?: string } => {
  if (!stats || !baseline) return { reason: 'they have not been counted since then' };
  if (stats.runId !== baseline.runId) return { reason: 'a primary node has restarted or failed over' };
  const changes = Object.keys({ ...baseline.writes, ...stats.writes }).map(
    (name) => [name, (stats.writes[name] ?? 0) - (baseline.writes[name] ?? 0)] as const,
  );
  if (stats.infoCalls < baseline.infoCalls || changes.some(([, change]) => change < 0))
    return { reason: 'its statistics were reset' };
  return { calls: changes.filter(([, change]) => change > 0) };
};

/**
 * Checks that the restored cluster has the source's current baseline. It lacks that if its snapshot is older, or came
 * from a replica that was behind.
 */
export const compareBaselines = (
  source: Cluster,
  readings: Readonly<Record<'source' | 'restored', BaselineReading>>,
): WriteCount => {
  const { restored } = readings;
  const count = countWrites(source, readings.source);
  if (count.outcome !== 'none' || !('shards' in readings.source)) return count;
  if (!('shards' in restored)) return { outcome: 'unreadable', source, reason: restored.reason };
  const hasBaseline = ({ shard, baseline }: ShardBaseline): boolean =>
    restored.shards.some(
      (other) => other.shard === shard && JSON.stringify(other.baseline) === JSON.stringify(baseline),
    );
  return readings.source.shards.every(hasBaseline)
    ? count
    : { outcome: 'unproven', source, reason: 'the new cluster has older data than the last count' };
};

const maxListedCommands = 5;

/** Lists the most frequent commands, such as `3 SET, 1 LPUSH`. */
export const formatWriteCalls = (calls: WriteCalls): string => {
  const sorted = Object.entries(calls).toSorted(([, a], [, b]) => b - a);
  const listed = sorted
    .slice(0, maxListedCommands)
    .map(([name, count]) => `${count} ${name.toUpperCase().replace('|', ' ')}`);
  return [...listed, ...(sorted.length > listed.length ? ['others'] : [])].join(', ');
};

/** Describes a count in one clause. */
export const describeWriteCount = (count: WriteCount): string => {
  const { id } = count.source;
  switch (count.outcome) {
    case 'none':
      return `${id} has received no writes since its backup`;
    case 'written':
      return `${id} has received writes since its backup (${formatWriteCalls(count.calls)})`;
    case 'unsupported':
      return `the writes to ${id} cannot be counted, because ${count.reason}`;
    default:
      return `${id} may have received writes since its backup: ${count.reason}`;
  }
};

/** Says in one clause why counting could not begin. */
export const describeMissingBaseline = (count: Exclude<WriteCount, { outcome: 'none' }>): string =>
  count.outcome === 'written'
    ? `${count.source.id} is still receiving writes (${formatWriteCalls(count.calls)} in a few seconds)`
    : describeWriteCount({ ...count, outcome: 'unsupported' });
