import type { Datastore } from '../../contract/config.ts';
import { RecordConflict, Superseded } from '../../contract/errors.ts';
import type { DnsUpdated } from '../../contract/execution.ts';
import { names } from '../../contract/names.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { RecordChange } from '../../contract/record-change.ts';
import type { Ports } from '../../ports.ts';
import { attempt, valueOrUndefined } from '../../shared/call-result.ts';
import { describeError } from '../../shared/errors.ts';
import type { Observation } from '../../state/observation.ts';
import { getTargetHost, listEndpointHosts } from '../../state/published-parameter.ts';
import type { DnsChange } from '../dns-change.ts';
import { isTtlAboveLimit, maxTtl, planDnsRecordChange } from '../dns-change.ts';

interface DesiredRecord {
  readonly datastore: Pick<Datastore, 'dns'>;
  readonly parameter: PublishedEndpoint;
  /**
   * Member endpoints in addition to those in `parameter`. A DNS record that points to one of them is recognised as
   * ours.
   */
  readonly knownHosts: readonly string[];
  /** Reads more member endpoints. Only called after a conflict, because it queries other Regions. */
  readonly readMoreHosts?: () => Promise<readonly string[]>;
  /** Called after Route 53 has accepted a change. */
  readonly onChange?: (change: Pick<RecordChange, 'changeId' | 'replacedTtl'>) => Promise<unknown>;
}

/**
 * Updates the DNS record and its epoch record to match `parameter`, in one batch. Idempotent, because a record that is
 * already correct is left alone. If Route 53 rejects the batch, the record is read and evaluated once more, because our
 * own earlier attempt may have changed it even though the response was lost.
 */
export const changeDnsRecord = async (ports: Pick<Ports, 'records'>, desired: DesiredRecord): Promise<DnsUpdated> => {
  try {
    return await readAndChange(ports, desired);
  } catch (error) {
    if (!(error instanceof RecordConflict)) throw error;
    return readAndChange(ports, desired).catch((retryError: unknown) => {
      if (!(retryError instanceof RecordConflict)) throw retryError;
      throw new RecordConflict(`${describeExpectedTarget(desired)}: ${retryError.message}`, { cause: retryError });
    });
  }
};

/** Describes the correct target, for operators who fix the DNS record manually. */
const describeExpectedTarget = ({ datastore: { dns }, parameter }: Omit<DesiredRecord, 'knownHosts'>): string =>
  `${dns === 'none' ? 'the record' : dns.record} should point to ${getTargetHost(parameter)}`;

const readAndChange = async ({ records }: Pick<Ports, 'records'>, desired: DesiredRecord): Promise<DnsUpdated> => {
  const { dns } = desired.datastore;
  const result = await readDnsRecord({ records }, desired);
  if (!result || dns === 'none') return { outcome: 'not-configured' };
  const { change } = result;
  switch (change.kind) {
    case 'none':
      return { outcome: 'already-so' };
    case 'superseded':
      throw new Superseded(change.detail);
    case 'conflict':
      throw new RecordConflict(change.detail);
    case 'change': {
      const changeId = await records.change(dns.zone, change);
      await desired.onChange?.({ changeId, replacedTtl: change.remove.find(({ type }) => type === 'CNAME')?.ttl });
      return { outcome: 'changed', changeId };
    }
  }
};

/** The current state of the DNS record, and the change that it needs. */
interface DnsRecordState {
  /** The DNS record's target. Undefined if the record does not exist. */
  readonly target: string | undefined;
  /** The TTL is so long that clients would follow a failover too late. */
  readonly isTtlTooLong: boolean;
  readonly change: DnsChange;
}

/** Reads the DNS record and its epoch record from Route 53. Undefined if no DNS record is configured. */
export const readDnsRecord = async (
  { records }: Pick<Ports, 'records'>,
  { datastore: { dns }, parameter, knownHosts, readMoreHosts }: DesiredRecord,
): Promise<DnsRecordState | undefined> => {
  if (dns === 'none') return undefined;
  const [sets, epochSets] = await Promise.all([
    records.read(dns.zone, dns.record),
    records.read(dns.zone, names.epochRecord(dns.record)),
  ]);
  const existing = { record: dns.record, ttl: dns.ttl, sets, epochSets };
  const planChange = (extraHosts: readonly string[]): DnsChange =>
    planDnsRecordChange(parameter, {
      ...existing,
      endpoints: [...listEndpointHosts(parameter), ...knownHosts, ...extraHosts],
    });
  const change = planChange([]);
  return {
    target: sets.flatMap(({ values }) => values).join(', ') || undefined,
    isTtlTooLong: sets.some((set) => !set.isUnsupported && isTtlAboveLimit(set)),
    change: change.kind === 'conflict' && readMoreHosts ? planChange(await readMoreHosts()) : change,
  };
};

/**
 * Reads for how long a resolver may cache the DNS record. An existing record keeps its own TTL, so `dns.ttl` does not
 * say. If Route 53 cannot be read, this is the longest TTL that a change keeps. Never rejects.
 */
export const readRecordTtlMs = async (
  { records }: Pick<Ports, 'records'>,
  { dns }: DesiredRecord['datastore'],
): Promise<number> => {
  if (dns === 'none') return 0;
  const sets = valueOrUndefined(await attempt(() => records.read(dns.zone, dns.record)));
  return (sets?.[0]?.ttl ?? maxTtl) * 1000;
};

/**
 * Reads the endpoints of all members that respond, because an operator may point the DNS record to a member that was
 * never published.
 */
export const readMemberHosts = async (
  { topology }: Pick<Ports, 'topology'>,
  { localRegion, member, datastore }: Observation,
): Promise<readonly string[]> => {
  const otherMembers = Object.entries(datastore.replicationGroups).filter(([region]) => region !== localRegion);
  const members = await Promise.all(otherMembers.map(([region, id]) => topology.readMember(region, id)));
  return [member, ...members].flatMap((result) => listEndpointHosts(valueOrUndefined(result)));
};

/** Returns the reason why a failover could not change the DNS record: it is not ours to change, or it is protected. */
export const findRecordChangeBlocker = async (
  { records }: Pick<Ports, 'records'>,
  { datastore: { dns } }: Pick<DesiredRecord, 'datastore'>,
  { change }: DnsRecordState,
): Promise<string | undefined> => {
  if (change.kind === 'conflict') return change.detail;
  if (dns === 'none') return undefined;
  const managedNames = [dns.record, names.epochRecord(dns.record)];
  // Not every partition may support protections, so protections that cannot be read are not a blocker.
  const protectedNames = valueOrUndefined(await attempt(() => records.protected(dns.zone, dns.record))) ?? [];
  const result = managedNames.filter((name) => protectedNames.includes(name));
  return result.length === 0 ? undefined : `${result.join(' and ')}: protected from changes in Route 53`;
};

/** The endpoint was published, but the DNS record was not updated. Only clients that read Parameter Store will move. */
export class RecordNotChanged extends Error {
  override readonly name = 'RecordNotChanged';

  constructor({ cause, ...desired }: Omit<DesiredRecord, 'knownHosts'> & { cause: unknown }) {
    super(`${describeExpectedTarget(desired)}: ${describeError(cause)}`, { cause });
  }
}
