import { assessCandidate } from '../../decision/candidate.ts';
import { noStandby, standbysAway } from '../../health/standby.ts';
import type { Finding } from '../../problems/problem.ts';
import { obstacleTo, readDnsRecord, readMemberHosts } from '../../publication/io/dns-record.ts';
import { valueIfAnswered } from '../../shared/call-result.ts';
import { hourMs, minuteMs } from '../../shared/time.ts';
import { highestPublished, publishedHosts } from '../../state/published-parameter.ts';
import { primaryIn } from '../../state/roles.ts';
import { addressOf } from '../../state/targets.ts';
import { lacksMemory, memoryInForce, wasTooSlow } from '../function-memory.ts';
import { loginFindings } from '../logins.ts';
import { since } from '../replication.ts';
import type { ReadinessCheck, ReadinessInput, ReadinessPorts } from './check.ts';
import { finding, isStandby, publishedForMs } from './check.ts';

/** Checks whether this Region's cache could serve all clients, using only data that was already read. */
export const checkCaches: ReadinessCheck = async (_, input) => [
  ...size(input),
  ...redundancy(input),
  ...fitness(input),
  ...standbys(input),
  ...reportedRole(input),
];

export const checkLogins: ReadinessCheck = async (_, { observation, memory }) =>
  loginFindings(observation, memory?.obstacles ?? []);

/** Longer than a normal change takes. Scaling out a large cache can take hours. */
const longChangeMs = 6 * hourMs;

/** While ElastiCache reports a change in progress, an automatic run requests approval instead of promoting. */
export const checkChange: ReadinessCheck = async (_, input) => {
  const { here, groups, automation, readAt } = input.observation;
  const { status = 'available' } = valueIfAnswered(groups.get(here)) ?? {};
  const changingSince = input.memory?.changingSince ?? readAt;
  if (status === 'available' || readAt - changingSince < longChangeMs) return [];
  if (automation !== 'auto' || !isStandby(input)) return [];
  const detail = `the datastore has been ${status} ${since(changingSince)}. Until that ends, ${here} will request approval before it takes over`;
  return finding('ChangeInProgress', detail);
};

/** `TouchCache` opens one connection per shard, and a function's CPU depends on its memory. */
const size = ({ observation: { here, datastore, member, touch } }: ReadinessInput): readonly Finding[] => {
  const shards = valueIfAnswered(member)?.shards.length ?? valueIfAnswered(touch)?.local?.shards.length ?? 0;
  const functions = `the functions in ${here} have ${memoryInForce(datastore)} MB`;
  if (wasTooSlow({ touch }))
    return finding('CacheTooLarge', `${functions} and could not check ${shards} shards in time`);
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
        `in ${here}, ${what.join(', and ')}. After a failover, losing one node would cause another outage`,
      );
};

const reportedRole = (input: ReadinessInput): readonly Finding[] => {
  const { here, probe } = input.observation;
  const saysMaster = isStandby(input) && probe?.shards.some(({ copiedAsMaster }) => copiedAsMaster !== undefined);
  const detail = `the cache in ${here} reports role:master although it replicates from the primary`;
  return saysMaster ? finding('SecondarySaysMaster', detail) : [];
};

const standbys = ({ observation }: ReadinessInput): readonly Finding[] => {
  const detail = noStandby(observation);
  if (detail !== undefined) return finding('NoStandby', detail);
  return standbysAway(observation).flatMap((region) =>
    finding('StandbyAway', `${observation.here} cannot reach ElastiCache in ${region}`),
  );
};

/**
 * Finds faults that would block a run. An unresponsive cache is reported as `StandbyDown`, and an empty one may simply
 * be new.
 */
const fitness = (input: ReadinessInput): readonly Finding[] => {
  const { observation } = input;
  if (!isStandby(input) || primaryIn(observation.groups.get(observation.here)) === observation.here) return [];
  const { faults, faultCodes = [] } = assessCandidate(observation);
  const lasting = faults.filter((_, index) => ['Membership', 'ShardNotReady'].includes(faultCodes[index] ?? ''));
  return lasting.length === 0
    ? []
    : finding('StandbyUnfit', `the cluster in ${observation.here}: ${lasting.join('; ')}`);
};

/** `Probe` stores an address in its first check after the parameter points to it. */
const firstCheckMs = 3 * minuteMs;

/** While the primary Region is unreachable, only the journal can confirm the address for a test write. */
export const checkAddress: ReadinessCheck = async (ports, input) => {
  const { here, name, ownParameter } = input.observation;
  if (!ownParameter || ownParameter.doubt !== undefined || ownParameter.primaryRegion === here) return [];
  const { primaryRegion: primary } = ownParameter;
  if ((await ports.journal.readAddress(name, primary)) === addressOf(ownParameter)) return [];
  if ((await publishedForMs(ports, input)) < firstCheckMs) return [];
  return finding('AddressNotStored', `the journal in ${here} does not have the address of the cluster in ${primary}`);
};

export interface RecordReadiness {
  /** The DNS record's TTL is so long that clients would follow a failover too late. */
  readonly isTtlTooLong: boolean;
  readonly findings: readonly Finding[];
}

/** Only the Region that is published as the primary checks the DNS record. */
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
  const obstacle = found && (await obstacleTo(ports, { datastore }, found));
  return {
    isTtlTooLong: found?.isTtlTooLong ?? false,
    findings: obstacle ? finding('RecordConflict', `${obstacle}. It would not follow a failover`) : [],
  };
};
