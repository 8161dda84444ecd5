import { getRecordValues, isInZone, type RecordSet } from '../aws/services/route53/record-set.ts';
import { parseCharacterStrings } from '../aws/services/route53/request.ts';
import type { PublishedZone } from '../aws/services/route53/zone.ts';

/** A record in a DNS response. Names have no trailing dot. `data` is an address, a name, TXT strings or an SOA. */
export type DnsAnswer =
  | {
      readonly name: string;
      readonly ttl: number;
      readonly type: 'A' | 'AAAA' | 'CNAME' | 'NS' | 'PTR';
      readonly data: string;
    }
  | { readonly name: string; readonly ttl: number; readonly type: 'TXT'; readonly data: readonly string[] }
  | { readonly name: string; readonly ttl: number; readonly type: 'SOA'; readonly data: Soa };

interface Soa {
  readonly mname: string;
  readonly rname: string;
  readonly serial: number;
  readonly refresh: number;
  readonly retry: number;
  readonly expire: number;
  readonly minimum: number;
}

/**
 * The response to a query. `NOERROR` without a matching answer means that the name exists but has no record of that
 * type.
 */
export interface Resolution {
  readonly rcode: 'NOERROR' | 'NXDOMAIN' | 'REFUSED';
  /** The CNAME chain, followed by the records at its end. */
  readonly answers: readonly DnsAnswer[];
  /** The SOA that specifies how long a negative answer can be cached. */
  readonly authorities: readonly DnsAnswer[];
}

/** Returns the record sets for a name, or undefined if the name does not exist in the zone. */
export const findRecordSets = (zone: PublishedZone, name: string): readonly RecordSet[] | undefined => {
  const matchingSets = zone.sets.filter(({ Name }) => Name === name);
  if (matchingSets.length > 0) return matchingSets;
  return hasNode(zone, name) ? [] : undefined;
};

/** Finds the most specific zone for a name. A private zone takes precedence over a public zone with the same name. */
export const findZoneForName = (zones: readonly PublishedZone[], name: string): PublishedZone | undefined =>
  zones
    .filter((zone) => isInZone(name, zone.name))
    .sort((a, b) => b.name.length - a.name.length || Number(b.private) - Number(a.private))[0];

/** A name without records exists if there are records below it. */
const hasNode = (zone: PublishedZone, name: string): boolean =>
  name === zone.name || zone.sets.some(({ Name }) => isInZone(Name, name));

/** Converts a record set's values to DNS answers. Skips types that the server cannot encode. */
export const toAnswers = (set: RecordSet, name: string): DnsAnswer[] =>
  getRecordValues(set).flatMap((value) => {
    const answer = toAnswer(set.Type, value, { name, ttl: set.TTL ?? 60 });
    return answer ? [answer] : [];
  });

const toAnswer = (type: string, value: string, common: { name: string; ttl: number }): DnsAnswer | undefined => {
  switch (type) {
    case 'A':
    case 'AAAA':
      return { ...common, type, data: value };
    case 'CNAME':
    case 'NS':
    case 'PTR':
      return { ...common, type, data: stripTrailingDot(value) };
    case 'TXT':
      return { ...common, type, data: parseCharacterStrings(value) ?? [value] };
    case 'SOA':
      return { ...common, type, data: parseSoa(value.trim().split(/\s+/)) };
    default:
      return undefined;
  }
};

/** Removes the trailing dot, as DNS libraries do. */
export const stripTrailingDot = (name: string): string => name.replace(/\.$/, '');

const parseSoa = ([mname = '', rname = '', ...numbers]: readonly string[]) => {
  const [serial = 1, refresh = 7200, retry = 900, expire = 1_209_600, minimum = 86_400] = numbers.map(Number);
  return { mname: stripTrailingDot(mname), rname: stripTrailingDot(rname), serial, refresh, retry, expire, minimum };
};
