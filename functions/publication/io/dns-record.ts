import type { Datastore } from '../../contract/config.ts';
import { RecordConflict, Superseded } from '../../contract/errors.ts';
import type { DnsUpdated } from '../../contract/execution.ts';
import { names } from '../../contract/names.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { Ports } from '../../ports.ts';
import { attempt, valueIfAnswered } from '../../shared/call-result.ts';
import { describeError } from '../../shared/errors.ts';
import type { Observation } from '../../state/observation.ts';
import { hostsOf, targetOf } from '../../state/published-parameter.ts';
import type { DnsChange } from '../dns-change.ts';
import { dnsChange, isTooLong } from '../dns-change.ts';

interface Wanted {
  readonly datastore: Pick<Datastore, 'dns'>;
  readonly parameter: PublishedEndpoint;
  /** Endpoints of members, besides those in `parameter`. A DNS record that names one of them is recognised as ours. */
  readonly known: readonly string[];
  /** Reads more such endpoints. Called only after a conflict, because it asks other Regions. */
  readonly readMore?: () => Promise<readonly string[]>;
}

/**
 * Changes the DNS record and the epoch beside it to what `parameter` says, in one batch. Repeating it is harmless,
 * because a record that is right already is left alone. If Route 53 refuses the batch, the record is read and judged
 * once more: our own earlier attempt may have changed it, while its answer was lost.
 */
export const changeDnsRecord = async (ports: Pick<Ports, 'records'>, wanted: Wanted): Promise<DnsUpdated> => {
  try {
    return await readAndChange(ports, wanted);
  } catch (error) {
    if (!(error instanceof RecordConflict)) throw error;
    return readAndChange(ports, wanted).catch((again: unknown) => {
      if (!(again instanceof RecordConflict)) throw again;
      throw new RecordConflict(`${expectedTarget(wanted)}: ${again.message}`, { cause: again });
    });
  }
};

/** Names the right target, for people who correct the DNS record by hand. */
const expectedTarget = ({ datastore: { dns }, parameter }: Omit<Wanted, 'known'>): string =>
  `${dns === 'none' ? 'the record' : dns.record} should point to ${targetOf(parameter)}`;

const readAndChange = async ({ records }: Pick<Ports, 'records'>, wanted: Wanted): Promise<DnsUpdated> => {
  const { dns } = wanted.datastore;
  const found = await readDnsRecord({ records }, wanted);
  if (!found || dns === 'none') return { outcome: 'not-configured' };
  const { change } = found;
  switch (change.kind) {
    case 'none':
      return { outcome: 'already-so' };
    case 'superseded':
      throw new Superseded(change.detail);
    case 'conflict':
      throw new RecordConflict(change.detail);
    case 'change':
      return { outcome: 'changed', changeId: await records.change(dns.zone, change) };
  }
};

/** The DNS record as it is now, and the change that it needs. */
interface DnsRecordState {
  /** Where the DNS record leads. Undefined if there is none. */
  readonly target: string | undefined;
  /** The TTL is so long that clients would follow a failover too late. */
  readonly isTtlTooLong: boolean;
  readonly change: DnsChange;
}

/** Reads the DNS record and the epoch beside it from Route 53. Undefined if no record is configured. */
export const readDnsRecord = async (
  { records }: Pick<Ports, 'records'>,
  { datastore: { dns }, parameter, known, readMore }: Wanted,
): Promise<DnsRecordState | undefined> => {
  if (dns === 'none') return undefined;
  const [sets, epochSets] = await Promise.all([
    records.read(dns.zone, dns.record),
    records.read(dns.zone, names.epochRecord(dns.record)),
  ]);
  const existing = { record: dns.record, ttl: dns.ttl, sets, epochSets };
  const changeWith = (more: readonly string[]): DnsChange =>
    dnsChange(parameter, { ...existing, endpoints: [...hostsOf(parameter), ...known, ...more] });
  const change = changeWith([]);
  return {
    target: sets.flatMap(({ values }) => values).join(', ') || undefined,
    isTtlTooLong: sets.some((set) => !set.routed && isTooLong(set)),
    change: change.kind === 'conflict' && readMore ? changeWith(await readMore()) : change,
  };
};

/** The endpoints of all members that answer. People may point the DNS record to a member that was never published. */
export const readMemberHosts = async (
  { topology }: Pick<Ports, 'topology'>,
  { here, member, datastore }: Observation,
): Promise<readonly string[]> => {
  const others = Object.entries(datastore.replicationGroups).filter(([region]) => region !== here);
  const members = await Promise.all(others.map(([region, id]) => topology.readMember(region, id)));
  return [member, ...members].flatMap((result) => hostsOf(valueIfAnswered(result)));
};

/** Why a failover could not change the DNS record: it is not ours to change, or it is protected. */
export const obstacleTo = async (
  { records }: Pick<Ports, 'records'>,
  { datastore: { dns } }: Pick<Wanted, 'datastore'>,
  { change }: DnsRecordState,
): Promise<string | undefined> => {
  if (change.kind === 'conflict') return change.detail;
  if (dns === 'none') return undefined;
  const ours = [dns.record, names.epochRecord(dns.record)];
  // Perhaps not every partition supports protections, so protections that cannot be read are no obstacle.
  const locked = valueIfAnswered(await attempt(() => records.protected(dns.zone, dns.record))) ?? [];
  const found = ours.filter((name) => locked.includes(name));
  return found.length === 0 ? undefined : `${found.join(' and ')}: Route 53 protects it from changes`;
};

/** The endpoint was published, but the DNS record did not follow. Only clients that read Parameter Store move. */
export class RecordNotChanged extends Error {
  override readonly name = 'RecordNotChanged';

  constructor({ cause, ...wanted }: Omit<Wanted, 'known'> & { cause: unknown }) {
    super(`${expectedTarget(wanted)}: ${describeError(cause)}`, { cause });
  }
}
