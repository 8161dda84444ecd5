import type { Finding } from '../../contract/findings.ts';
import type { ShardMemory } from '../../contract/journal.ts';
import { noStandby } from '../../health/standby.ts';
import { obstacleTo, readDnsRecord } from '../../publication/io/dns-record.ts';
import { valueIfAnswered } from '../../shared/call-result.ts';
import { hourMs, minuteMs } from '../../shared/time.ts';
import { highestRecord, publishedHosts } from '../../state/published-record.ts';
import { lacksMemory, memoryInForce, wasTooSlow } from '../function-memory.ts';
import type { ReadinessCheck, ReadinessInput, ReadinessPorts } from './check.ts';
import { finding, isStandby } from './check.ts';

/** Whether this Region's own cache could serve all clients, judged by what was read already. */
export const checkCaches: ReadinessCheck = async (_, input) => [
  ...size(input),
  ...redundancy(input),
  ...replication(input),
  ...standbys(input),
  ...reportedRole(input),
];

/** Longer than an ordinary change takes. To scale out a large cache may take hours. */
const longChangeMs = 6 * hourMs;

/** While ElastiCache reports a change, an automatic run asks people instead of promoting. */
export const checkChange: ReadinessCheck = async (_, input) => {
  const { here, groups, automation, readAt } = input.observation;
  const { status = 'available' } = valueIfAnswered(groups.get(here)) ?? {};
  const changingSince = input.memory?.changingSince ?? readAt;
  if (status === 'available' || readAt - changingSince < longChangeMs) return [];
  if (automation !== 'auto' || !isStandby(input)) return [];
  const detail = `the datastore is ${status} ${since(changingSince)}: until that ends, ${here} asks people before it takes over`;
  return finding('ChangeInProgress', detail);
};

/** Each shard costs `TouchCache` a connection, and a function has only the CPU that its memory buys. */
const size = ({ observation: { here, datastore, member, touch } }: ReadinessInput): readonly Finding[] => {
  const shards = valueIfAnswered(member)?.shards.length ?? valueIfAnswered(touch)?.local?.shards.length ?? 0;
  const functions = `the functions in ${here} have ${memoryInForce(datastore)} MB`;
  if (wasTooSlow({ touch }))
    return finding('CacheTooLarge', `${functions}, and did not get through ${shards} shards in time`);
  return lacksMemory(datastore, shards) ? finding('ManyShards', `${functions} for ${shards} shards`) : [];
};

const redundancy = ({ observation: { member, here } }: ReadinessInput): readonly Finding[] => {
  const own = valueIfAnswered(member);
  const alone = own?.shards.filter(({ nodes }) => nodes === 1) ?? [];
  const what = [
    ...(alone.length > 0 ? [`shard ${alone.map(({ id }) => id).join(', ')} has no replica`] : []),
    ...(own?.isMultiAz === false ? ['Multi-AZ is off'] : []),
  ];
  return what.length === 0
    ? []
    : finding(
        'NotRedundant',
        `in ${here} ${what.join(', and ')}: after a failover, one lost node would be the next outage`,
      );
};

const reportedRole = (input: ReadinessInput): readonly Finding[] => {
  const { here, probe } = input.observation;
  const saysMaster = isStandby(input) && probe?.shards.some(({ copiedAsMaster }) => copiedAsMaster !== undefined);
  const detail = `the cache in ${here} says role:master although it copies the primary`;
  return saysMaster ? finding('SecondarySaysMaster', detail) : [];
};

const standbys = ({ observation }: ReadinessInput): readonly Finding[] => {
  const detail = noStandby(observation);
  return detail === undefined ? [] : finding('NoStandby', detail);
};

/** Two heartbeats may be late before replication counts as stopped. */
const lateMs = 2 * minuteMs;

/** When `Probe` last saw data arrive on a shard. 0 if it never did. */
const movedAt = ({ heartbeatMovedAt = 0, offsetMovedAt = 0 }: ShardMemory): number =>
  Math.max(heartbeatMovedAt, offsetMovedAt);

/** Undefined if none of the shards ever received anything. */
const lastMovedAt = (shards: readonly ShardMemory[]): number | undefined => {
  const moved = shards.map(movedAt).filter((at) => at > 0);
  return moved.length > 0 ? Math.min(...moved) : undefined;
};

const since = (at: number): string => `since ${new Date(at).toISOString()}`;

/**
 * Whether data arrives on every shard. While the primary takes writes from here, only the shards themselves show that
 * replication has stopped. If a single shard gets nothing, no alarm shows it.
 */
const replication = (input: ReadinessInput): readonly Finding[] => {
  const { here, probe, readAt } = input.observation;
  if (!probe || !isStandby(input)) return [];
  const nothing = `${here} has received nothing from ${highestRecord(input.observation)?.primaryRegion ?? 'the primary'}`;
  const silent = probe.shards.filter((shard) => probe.lookedAt - movedAt(shard) >= 2 * lateMs);
  const isWhole = silent.length === probe.shards.length;
  const stoppedAt = probe.stoppedSince ?? (isWhole ? lastMovedAt(silent) : undefined);
  if (stoppedAt !== undefined && readAt - stoppedAt >= lateMs)
    return finding('ReplicationStopped', `${nothing} ${since(stoppedAt)}`);
  if (isWhole || silent.length === 0) return [];
  const last = lastMovedAt(silent);
  const which = `on shard ${silent.map(({ shard }) => shard).join(', ')}`;
  return finding('ShardNotReplicated', `${nothing} ${which} ${last === undefined ? 'yet' : since(last)}`);
};

export interface RecordReadiness {
  /** The TTL of the DNS record is so long that clients would follow a failover too late. */
  readonly isTtlTooLong: boolean;
  readonly findings: readonly Finding[];
}

/** Only the Region that is published as the primary checks the record. */
export const checkDnsRecord = async (
  ports: ReadinessPorts,
  { observation, memory }: ReadinessInput,
): Promise<RecordReadiness> => {
  const { here, datastore } = observation;
  const record = highestRecord(observation);
  if (record?.primaryRegion !== here) return { isTtlTooLong: false, findings: [] };
  const known = [...(memory?.knownHosts ?? []), ...publishedHosts(observation)];
  const found = await readDnsRecord(ports, { datastore, record, known });
  const obstacle = found && (await obstacleTo(ports, { datastore }, found));
  return {
    isTtlTooLong: found?.isTtlTooLong ?? false,
    findings: obstacle ? finding('RecordConflict', `${obstacle}. It would not follow a failover`) : [],
  };
};
