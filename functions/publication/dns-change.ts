import { names } from '../contract/names.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import type { RecordSet } from '../ports.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { compareEpochs, formatEpoch, parseEpoch, sameEpoch } from '../shared/epoch.ts';
import { normalizeHost } from '../shared/host.ts';
import type { Observation } from '../state/observation.ts';
import { isConfirmed } from '../state/own-region.ts';
import { isHostOf } from '../state/published-parameter.ts';

/** The change that the DNS record, and the epoch record beside it, need. */
export type DnsChange =
  | { readonly kind: 'none' }
  | { readonly kind: 'superseded'; readonly detail: string }
  /** The record belongs to somebody else, or has a form that is never changed, such as an alias. */
  | { readonly kind: 'conflict'; readonly detail: string }
  | { readonly kind: 'change'; readonly remove: readonly RecordSet[]; readonly create: readonly RecordSet[] };

interface Existing {
  readonly record: string;
  readonly ttl: number;
  /** All record sets at the name of the record, and all at the name of its epoch record. */
  readonly sets: readonly RecordSet[];
  readonly epochSets: readonly RecordSet[];
  /** Host names of members. An existing record is recognised as ours if it points to one of them. */
  readonly endpoints: readonly string[];
}

/**
 * The atomic batch that makes the record point to `wanted`. It deletes exactly the old values and creates the new ones,
 * together with the epoch record. An existing record keeps its TTL unless the TTL is too long, and is changed only if
 * it points to a member's endpoint. Pure.
 */
export const dnsChange = (wanted: PublishedEndpoint, existing: Existing): DnsChange => {
  const { record, sets, epochSets } = existing;
  const target = wanted.configuration ?? wanted.primary;
  if (target === undefined) return { kind: 'conflict', detail: 'the parameter names no endpoint' };
  const odd = whyForeign(existing);
  if (odd) return { kind: 'conflict', detail: odd };

  const [cname] = sets;
  const [txt] = epochSets;
  const published = txt && epochOf(txt);
  if (published && compareEpochs(published, wanted.epoch) > 0)
    return { kind: 'superseded', detail: `the record is at the higher epoch ${formatEpoch(published)}` };

  const ttl = cname && !isTooLong(cname) ? cname.ttl : existing.ttl;
  const newCname: RecordSet = { name: record, type: 'CNAME', ttl, values: [target], routed: false };
  const newTxt: RecordSet = {
    name: names.epochRecord(record),
    type: 'TXT',
    ttl: txt && !isTooLong(txt) ? txt.ttl : ttl,
    values: [`"${formatEpoch(wanted.epoch)}"`],
    routed: false,
  };
  const keepsCname = cname !== undefined && sameHost(cname.values, target) && !isTooLong(cname);
  const keepsTxt = txt !== undefined && txt.values.length === 1 && txt.values[0] === newTxt.values[0];
  if (keepsCname && keepsTxt) return { kind: 'none' };
  return {
    kind: 'change',
    remove: [...(cname && !keepsCname ? [cname] : []), ...(txt && !keepsTxt ? [txt] : [])],
    create: [...(keepsCname ? [] : [newCname]), ...(keepsTxt ? [] : [newTxt])],
  };
};

/** In seconds, as in the configuration. Clients that cache a record for longer would follow a failover too late. */
const maxTtl = 300;

export const isTooLong = ({ ttl }: Pick<RecordSet, 'ttl'>): boolean => ttl > maxTtl;

/** The epoch that a TXT record set names, if it is one of ours. */
const epochOf = ({ values }: RecordSet) => parseEpoch((values[0] ?? '').replace(/^"|"$/g, ''));

const sameHost = (values: readonly string[], host: string): boolean =>
  values.length === 1 && values.map(normalizeHost).includes(normalizeHost(host));

/** Why the existing records must not be changed. Undefined if they may be. */
const whyForeign = ({ record, sets, epochSets, endpoints }: Existing): string | undefined => {
  const odd = [...sets, ...epochSets].find(({ routed }) => routed);
  if (odd) return `${odd.name} is an alias, another type, or one of a routed set: only simple records are changed`;
  if (sets.length > 1 || sets.some(({ type }) => type !== 'CNAME')) return `${record} is not one simple CNAME`;
  if (epochSets.length > 1 || epochSets.some(({ type }) => type !== 'TXT'))
    return `${names.epochRecord(record)} is not one simple TXT record`;
  const [cname] = sets;
  if (cname && !endpoints.some((endpoint) => sameHost(cname.values, endpoint)))
    return `${record} points to ${cname.values.join(', ')}, which is no known endpoint of this datastore`;
  return undefined;
};

/**
 * Whether the DNS record, as it resolves in this network, differs from the parameter. Only the Region with the
 * highest epoch maintains the DNS record, and only while that Region is confirmed as the primary. If the resolver does
 * not answer, no difference is assumed.
 */
export const dnsDiffers = (observation: Observation, parameter: PublishedEndpoint | undefined): boolean => {
  const { dns } = observation.datastore;
  if (dns === 'none' || parameter?.primaryRegion !== observation.here || !isConfirmed(observation, parameter))
    return false;
  const found = valueIfAnswered(observation.touch)?.names?.find(({ name }) => name === dns.record);
  if (!found || found.outcome === 'unknown' || observation.recordEpoch.outcome !== 'answered') return false;
  return !isHostOf(parameter, found.cname) || !sameEpoch(observation.recordEpoch.value, parameter.epoch);
};
