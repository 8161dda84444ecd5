import { assessCandidate } from '../../decision/candidate.ts';
import { listUnreachableStandbys, noStandby } from '../../health/standby.ts';
import type { Finding } from '../../problems/problem.ts';
import { findRecordChangeBlocker, readDnsRecord, readMemberHosts } from '../../publication/io/dns-record.ts';
import { valueIfAnswered } from '../../shared/call-result.ts';
import { hourMs, minuteMs } from '../../shared/time.ts';
import { highestPublished, publishedHosts } from '../../state/published-parameter.ts';
import { getReportedPrimary } from '../../state/roles.ts';
import { getWriteAddress } from '../../state/targets.ts';
import { credentialFindings } from '../credentials.ts';
import { getEffectiveMemory, lacksMemory, wasTooSlow } from '../function-memory.ts';
import { formatSince } from '../replication.ts';
import type { ReadinessCheck, ReadinessInput, ReadinessPorts } from './check.ts';
import { finding, isStandby, publishedForMs } from './check.ts';

/** Checks whether this Region's cache could serve all clients, using only data that was already read. */
export const checkCaches: ReadinessCheck = async (_, input) => [
  ...sizeFindings(input),
  ...redundancyFindings(input),
  ...eligibilityFindings(input),
  ...standbyFindings(input),
  ...roleFindings(input),
];

export const checkCredentials: ReadinessCheck = async (_, { observation, memory }) =>
  credentialFindings(observation, memory?.obstacles ?? []);

/** Longer than a normal change takes. Scaling out a large cache can take hours. */
const longChangeMs = 6 * hourMs;

/** While ElastiCache reports a change in progress, an automatic run requests approval instead of promoting. */
export const checkChange: ReadinessCheck = async (_, input) => {
  const { here, groups, automation, readAt } = input.observation;
  const { status = 'available' } = valueIfAnswered(groups.get(here)) ?? {};
  const changingSince = input.memory?.changingSince ?? readAt;
  if (status === 'available' || readAt - changingSince < longChangeMs) return [];
  if (automation !== 'auto' || !isStandby(input)) return [];
  const detail = `the datastore has been ${status} ${formatSince(changingSince)}. Until that ends, ${here} will request approval before it takes over`;
  return finding('ChangeInProgress', detail);
};

/** `TouchCache` opens one connection per shard, and a function's CPU depends on its memory. */
const sizeFindings = ({ observation: { here, datastore, member, touch } }: ReadinessInput): readonly Finding[] => {
  const shards = valueIfAnswered(member)?.shards.length ?? valueIfAnswered(touch)?.local?.shards.length ?? 0;
  const functions = `the functions in ${here} have ${getEffectiveMemory(datastore)} MB`;
  if (wasTooSlow({ touch }))
    return finding('CacheTooLarge', `${functions} and could not check ${shards} shards in time`);
  return lacksMemory(datastore, shards) ? finding('ManyShards', `${functions} for ${shards} shards`) : [];
};

const redundancyFindings = ({ observation: { member, here } }: ReadinessInput): readonly Finding[] => {
  const local = valueIfAnswered(member);
  const withoutReplica = local?.shards.filter(({ nodes }) => nodes === 1) ?? [];
  const weaknesses = [
    ...(withoutReplica.length > 0 ? [`shard ${withoutReplica.map(({ id }) => id).join(', ')} has no replica`] : []),
    ...(local?.isMultiAz === false ? ['Multi-AZ is off'] : []),
  ];
  return weaknesses.length === 0
    ? []
    : finding(
        'NotRedundant',
        `in ${here}, ${weaknesses.join(', and ')}. After a failover, losing one node would cause another outage`,
      );
};

const roleFindings = (input: ReadinessInput): readonly Finding[] => {
  const { here, probe } = input.observation;
  const reportsMaster = isStandby(input) && probe?.shards.some(({ copiedAsMaster }) => copiedAsMaster !== undefined);
  const detail = `the cache in ${here} reports role:master although it replicates from the primary`;
  return reportsMaster ? finding('SecondarySaysMaster', detail) : [];
};

const standbyFindings = ({ observation }: ReadinessInput): readonly Finding[] => {
  const detail = noStandby(observation);
  if (detail !== undefined) return finding('NoStandby', detail);
  return listUnreachableStandbys(observation).flatMap((region) =>
    finding('StandbyAway', `${observation.here} cannot reach ElastiCache in ${region}`),
  );
};

/**
 * Finds faults that would block a run. An unresponsive cache is reported as `StandbyDown`, and an empty one may simply
 * be new.
 */
const eligibilityFindings = (input: ReadinessInput): readonly Finding[] => {
  const { observation } = input;
  if (!isStandby(input) || getReportedPrimary(observation.groups.get(observation.here)) === observation.here) return [];
  const { faults, faultCodes = [] } = assessCandidate(observation);
  const persistent = faults.filter((_, index) => ['Membership', 'ShardNotReady'].includes(faultCodes[index] ?? ''));
  return persistent.length === 0
    ? []
    : finding('StandbyUnfit', `the cluster in ${observation.here}: ${persistent.join('; ')}`);
};

/** `Probe` stores an address in its first check after the parameter points to it. */
const firstCheckMs = 3 * minuteMs;

/** While the primary Region is unreachable, only the journal can confirm the address for a test write. */
export const checkAddress: ReadinessCheck = async (ports, input) => {
  const { here, name, localParameter } = input.observation;
  if (!localParameter || localParameter.doubt !== undefined || localParameter.primaryRegion === here) return [];
  const { primaryRegion: primary } = localParameter;
  if ((await ports.journal.readAddress(name, primary)) === getWriteAddress(localParameter)) return [];
  if ((await publishedForMs(ports, input)) < firstCheckMs) return [];
  return finding('AddressNotStored', `the journal in ${here} does not have the address of the cluster in ${primary}`);
};

export interface RecordReadiness {
  /** The DNS record's TTL is so long that clients would follow a failover too late. */
  readonly isTtlTooLong: boolean;
  readonly findings: readonly Finding[];
}

/** Only the primary Region, according to the published endpoint, checks the DNS record. */
export const checkDnsRecord = async (
  ports: ReadinessPorts,
  { observation, memory }: ReadinessInput,
): Promise<RecordReadiness> => {
  const { here, datastore } = observation;
  const parameter = highestPublished(observation);
  if (parameter?.primaryRegion !== here) return { isTtlTooLong: false, findings: [] };
  const known = [...(memory?.knownHosts ?? []), ...publishedHosts(observation)];
  const found = await readDnsRecord(ports, {
    datastore,
    parameter,
    known,
    readMore: () => readMemberHosts(ports, observation),
  });
  const blocker = found && (await findRecordChangeBlocker(ports, { datastore }, found));
  return {
    isTtlTooLong: found?.isTtlTooLong ?? false,
    findings: blocker ? finding('RecordConflict', `${blocker}. It would not follow a failover`) : [],
  };
};
