import type { Datastore } from '../contract/config.ts';
import { names } from '../contract/names.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import { attempt } from '../domain/darkness.ts';
import { type DnsChange, dnsChange, isTooLong } from '../domain/dns-change.ts';
import { hostsOf } from '../domain/published-record.ts';
import { valueIfAnswered } from '../domain/readings.ts';
import type { Ports } from '../ports.ts';

export interface Wanted {
  readonly datastore: Pick<Datastore, 'dns'>;
  readonly record: PublishedEndpoint;
  /** Endpoints of members, besides those in `record`. A DNS record that names one of them is recognised as ours. */
  readonly known: readonly string[];
}

/** The DNS record as it is now, and the change that it needs. */
export interface DnsRecordState {
  /** Where the DNS record leads. Undefined if there is none. */
  readonly target: string | undefined;
  /** The TTL is so long that clients would follow a failover too late. */
  readonly isTtlTooLong: boolean;
  readonly change: DnsChange;
}

/** Reads the DNS record and the epoch beside it from Route 53. Undefined if no record is configured. */
export const readDnsRecord = async (
  { records }: Pick<Ports, 'records'>,
  { datastore: { dns }, record, known }: Wanted,
): Promise<DnsRecordState | undefined> => {
  if (dns === 'none') return undefined;
  const [sets, epochSets] = await Promise.all([
    records.read(dns.zone, dns.record),
    records.read(dns.zone, names.epochRecord(dns.record)),
  ]);
  const endpoints = [...hostsOf(record), ...known];
  return {
    target: sets.flatMap(({ values }) => values).join(', ') || undefined,
    isTtlTooLong: sets.some((set) => !set.routed && isTooLong(set)),
    change: dnsChange(record, { record: dns.record, ttl: dns.ttl, sets, epochSets, endpoints }),
  };
};

/**
 * Why a failover could not change the record, even if nothing else is wrong: the record is not ours to change, or it is
 * protected.
 */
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
