import { names } from '../contract/names.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { compareEpochs, formatEpoch, isSameEpoch, parseEpoch } from '../shared/epoch.ts';
import { normalizeHost } from '../shared/host.ts';
import { isConfirmed } from '../state/local-region.ts';
import type { Observation } from '../state/observation.ts';
import { isHostOf } from '../state/published-parameter.ts';
import type { RecordSet } from '../views.ts';

/** The change that the DNS record and its epoch record need. */
export type DnsChange =
  | { readonly kind: 'none' }
  | { readonly kind: 'superseded'; readonly detail: string }
  /** The DNS record belongs to someone else, or is of a kind that is never changed, such as an alias. */
  | { readonly kind: 'conflict'; readonly detail: string }
  | { readonly kind: 'change'; readonly remove: readonly RecordSet[]; readonly create: readonly RecordSet[] };

interface ExistingRecords {
  readonly record: string;
  readonly ttl: number;
  /** All record sets with the DNS record's name, and all with the epoch record's name. */
  readonly sets: readonly RecordSet[];
  readonly epochSets: readonly RecordSet[];
  /** The members' host names. An existing DNS record is recognised as ours if it points to one of them. */
  readonly endpoints: readonly string[];
}

/**
 * Builds the atomic batch that points the DNS record to the desired endpoint. The batch deletes exactly the old values
 * and creates the new ones, including the epoch record. An existing record keeps its TTL unless that is too long, and
 * is only changed if it points to a member's endpoint. Pure.
 */
export const planDnsRecordChange = (desired: PublishedEndpoint, existing: ExistingRecords): DnsChange => {
  const { record, sets, epochSets } = existing;
  const target = desired.configuration ?? desired.primary;
  if (target === undefined) return { kind: 'conflict', detail: 'the parameter does not contain an endpoint' };
  const conflict = findRecordConflict(existing);
  if (conflict) return { kind: 'conflict', detail: conflict };

  const [cname] = sets;
  const [txt] = epochSets;
  const publishedEpoch = txt && parseEpochRecord(txt);
  if (publishedEpoch && compareEpochs(publishedEpoch, desired.epoch) > 0)
    return { kind: 'superseded', detail: `the DNS record has the higher epoch ${formatEpoch(publishedEpoch)}` };

  const ttl = cname && !isTtlAboveLimit(cname) ? cname.ttl : existing.ttl;
  const newCname: RecordSet = { name: record, type: 'CNAME', ttl, values: [target], isUnsupported: false };
  const newTxt: RecordSet = {
    name: names.epochRecord(record),
    type: 'TXT',
    ttl: txt && !isTtlAboveLimit(txt) ? txt.ttl : ttl,
    values: [`"${formatEpoch(desired.epoch)}"`],
    isUnsupported: false,
  };
  const keepsCname = cname !== undefined && isSameHost(cname.values, target) && !isTtlAboveLimit(cname);
  const keepsTxt = txt !== undefined && txt.values.length === 1 && txt.values[0] === newTxt.values[0];
  if (keepsCname && keepsTxt) return { kind: 'none' };
  return {
    kind: 'change',
    remove: [...(cname && !keepsCname ? [cname] : []), ...(txt && !keepsTxt ? [txt] : [])],
    create: [...(keepsCname ? [] : [newCname]), ...(keepsTxt ? [] : [newTxt])],
  };
};

/** In seconds, as in the configuration. Clients that cached a record for longer would follow a failover too late. */
export const maxTtl = 300;

export const isTtlAboveLimit = ({ ttl }: Pick<RecordSet, 'ttl'>): boolean => ttl > maxTtl;

/** Parses the epoch in a TXT record set, if the record is ours. */
const parseEpochRecord = ({ values }: RecordSet) => parseEpoch((values[0] ?? '').replace(/^"|"$/g, ''));

const isSameHost = (values: readonly string[], host: string): boolean =>
  values.length === 1 && values.map(normalizeHost).includes(normalizeHost(host));

/** Returns the reason why the existing records must not be changed. Undefined if they may be changed. */
const findRecordConflict = ({ record, sets, epochSets, endpoints }: ExistingRecords): string | undefined => {
  const conflict = [...sets, ...epochSets].find(({ isUnsupported }) => isUnsupported);
  if (conflict)
    return `${conflict.name} is an alias, has another type or uses a routing policy: only simple records are changed`;
  if (sets.length > 1 || sets.some(({ type }) => type !== 'CNAME')) return `${record} is not a single simple CNAME`;
  if (epochSets.length > 1 || epochSets.some(({ type }) => type !== 'TXT'))
    return `${names.epochRecord(record)} is not a single simple TXT record`;
  const [cname] = sets;
  if (cname && !endpoints.some((endpoint) => isSameHost(cname.values, endpoint)))
    return `${record} points to ${cname.values.join(', ')}, which is not a known endpoint of this datastore`;
  return undefined;
};

/**
 * Whether the DNS record, as resolved in this network, differs from the parameter. Only the Region with the highest
 * epoch maintains the DNS record, and only while it is confirmed as the primary. If the resolver does not respond, they
 * are assumed to match.
 */
export const isDnsOutOfSync = (observation: Observation, parameter: PublishedEndpoint | undefined): boolean => {
  const { dns } = observation.datastore;
  if (dns === 'none' || parameter?.primaryRegion !== observation.localRegion || !isConfirmed(observation, parameter))
    return false;
  const lookup = valueOrUndefined(observation.touchResult)?.names?.find(({ name }) => name === dns.record);
  if (!lookup || lookup.outcome === 'unknown' || observation.recordEpoch.outcome !== 'answered') return false;
  return !isHostOf(parameter, lookup.cname) || !isSameEpoch(observation.recordEpoch.value, parameter.epoch);
};
