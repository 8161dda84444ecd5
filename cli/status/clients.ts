import type { Group, Verdict } from '../../functions/contract/availability.ts';
import type { DnsClients, DnsName } from '../../functions/contract/dns-clients.ts';
import type { PublishedEndpoint } from '../../functions/contract/published-endpoint.ts';
import type { Region } from '../../functions/contract/region.ts';
import type { Availability } from '../../functions/health/availability.ts';
import { withTrueViews } from '../../functions/health/signs-of-probes.ts';
import { type Lead, leadOf } from '../../functions/paging/lead/lead.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { highestOf, hostsOf, isGarbled, isHostOf } from '../../functions/state/published-parameter.ts';
import { ofTakeover, type Reach } from '../takeover/flag-status.ts';
import { openProblemsIn, pagedProblemsIn } from './open-problems.ts';
import { type RegionReading, roleOf } from './read-region.ts';
import { regionBehind, type Status } from './read-status.ts';

/** What gdf has read of the primary, and of each group of clients but the services. Pure. */
export const verdictOf = (status: Status): Verdict => {
  const { availability, datastore, regions, flag } = status;
  const lead = highestPublishedIn(regions)?.primaryRegion;
  if (availability.state !== 'served' || lead === undefined) return availability;
  const record = ofRecord(status);
  const groups: readonly Group[] = [
    ...ofParameters(regions),
    ...(datastore.dns === 'none' ? [] : [{ kind: 'dns', name: datastore.dns.record, ...(record ?? served) } as const]),
    ...(flag ? [{ kind: 'dns', name: flag.name, ...(ofTakeover(flag, { lead, record }) ?? served) } as const] : []),
    { kind: 'key', ...ofKey(regions, lead) },
  ];
  return { ...availability, groups };
};

/** Who can write, whether or not the services follow. */
export type Clients = Pick<Lead, 'state' | 'line'>;

/** Pure. */
export const clientsOf = (status: Status): Clients => {
  const { state, line } = leadOf({ clients: { ...verdictOf(status), services: [] } }, status.datastore);
  return { state, line };
};

const served: Reach = { state: 'served' };

/** The clients that are seen not to be led to the primary, as a Region would report them. Pure. */
export const strandedIn = (status: Status): Pick<Availability, 'misled' | 'dns'> => {
  const misled = ofParameters(status.regions).flatMap(({ name, state }) => (state === 'unserved' ? name : []));
  return { ...(misled.length > 0 && { misled }), dns: dnsClientsIn(status) };
};

const dnsClientsIn = (status: Status): DnsClients | undefined => {
  const { datastore, flag, regions } = status;
  const lead = highestPublishedIn(regions);
  const [endpoint] = hostsOf(lead);
  if (datastore.dns === 'none' || !lead || !endpoint) return undefined;
  const record = ofRecord(status);
  const nameOf = (name: string, clients: Reach | undefined, wrong: DnsName['state']): DnsName | undefined =>
    clients?.state === 'unknown' ? undefined : { name, state: clients?.state === 'unserved' ? wrong : 'right' };
  const takeover = ofTakeover(flag, { lead: lead.primaryRegion, record });
  return {
    endpoint,
    record: nameOf(datastore.dns.record, record, 'elsewhere'),
    takeover: flag && nameOf(flag.name, takeover, valueIfAnswered(flag.isRaised) ? 'flagged' : 'elsewhere'),
  };
};

/** gdf does not reach the cache, so only the primary's own Region knows what the key holds. */
const ofKey = (regions: readonly RegionReading[], lead: Region): Reach =>
  pagedProblemsIn(regions).some(({ region, reason }) => region === lead && reason === 'PrimaryNotAnnounced')
    ? { state: 'unknown', why: `the key does not name ${lead}` }
    : served;

const ofParameters = (regions: readonly RegionReading[]): readonly (Group & { readonly name: Region })[] => {
  const lead = highestPublishedIn(regions)?.primaryRegion;
  const original = valueIfAnswered(regions.find(({ region }) => region === lead)?.published);
  return regions.flatMap((reading) =>
    lead ? { kind: 'parameter', name: reading.region, ...ofParameter(reading, { lead, original }) } : [],
  );
};

/** The published endpoint with the highest epoch. */
export const highestPublishedIn = (regions: readonly RegionReading[]) =>
  highestOf(regions.map(({ published }) => valueIfAnswered(published)));

/** The Regions that call themselves PRIMARY, once a view that only lags is corrected. */
export const primariesIn = ({ regions, readAt }: Status): readonly Region[] =>
  withTrueViews(regions, readAt).flatMap((reading) => (roleOf(reading) === 'PRIMARY' ? reading.region : []));

/** `original` is what the primary's own Region publishes. Nobody reads the parameter of a Region that is dark. */
const ofParameter = (
  { published }: RegionReading,
  { lead, original }: { readonly lead: Region; readonly original: PublishedEndpoint | undefined },
): Reach => {
  if (published.outcome === 'dark') return served;
  if (isGarbled(published)) return { state: 'unserved', why: 'the parameter is not valid' };
  if (published.outcome !== 'answered') return { state: 'unknown', why: 'the parameter could not be read' };
  const { primaryRegion } = published.value ?? {};
  const [host] = hostsOf(published.value);
  const isEdited = primaryRegion === lead && original?.primaryRegion === lead && !isHostOf(original, host);
  const target = isEdited ? host : primaryRegion;
  if (target === lead) return served;
  return {
    state: 'unserved',
    why: `the parameter ${target === undefined ? 'does not exist yet' : `points to ${target}`}`,
  };
};

/** What is wrong for the clients of the DNS record, or not known. Undefined if it points to the published primary. */
export const ofRecord = ({ datastore: { dns }, record, regions }: Status): Reach | undefined => {
  const lead = highestPublishedIn(regions);
  if (dns === 'none' || record === undefined || lead === undefined) return undefined;
  // Route 53's control plane fails with us-east-1. The primary's Region still resolves the record.
  const { standing = [] } = valueIfAnswered(regions.find(({ region }) => region === lead.primaryRegion)?.memory) ?? {};
  if (record.outcome !== 'answered' && standing.some(({ reason, detail }) => reason === 'RecordNotChanged' && detail))
    return { state: 'unserved', why: 'the record could not be changed' };
  if (record.outcome !== 'answered') return { state: 'unknown', why: 'Route 53 could not be read' };
  if (isHostOf(lead, record.value)) return undefined;
  const target = regionBehind(record.value, regions) ?? record.value;
  return {
    state: 'unserved',
    why: target === undefined ? 'the record does not exist' : `the record points to ${target}`,
  };
};

/** Whether `gdf status` exits with 0. */
export const canAllWrite = (status: Status): boolean =>
  clientsOf(status).state === 'served' && !hasSecondWriter(status);

/** If two caches accept writes, those to one of them will be lost. */
export const hasSecondWriter = (status: Status): boolean =>
  primariesIn(status).length > 1 || openProblemsIn(status).some(({ reason }) => reason === 'NotDemoted');
