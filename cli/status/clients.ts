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

/** Evaluates the primary and each group of clients, excluding ECS services. Pure. */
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

/** Write availability, regardless of whether the ECS services have the current endpoint. */
export type Clients = Pick<Lead, 'state' | 'line'>;

/** Pure. */
export const clientsOf = (status: Status): Clients => {
  const { state, line } = leadOf({ clients: { ...verdictOf(status), services: [] } }, status.datastore);
  return { state, line };
};

const served: Reach = { state: 'served' };

/**
 * Finds the clients that are known not to be pointed to the primary, in the format that a Region would report. Pure.
 */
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

/** gdf cannot connect to the cache, so only the primary's Region knows the value of the key. */
const ofKey = (regions: readonly RegionReading[], lead: Region): Reach =>
  pagedProblemsIn(regions).some(({ region, reason }) => region === lead && reason === 'PrimaryNotAnnounced')
    ? { state: 'unknown', why: `the key does not point to ${lead}` }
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

/** Lists the Regions that report themselves as PRIMARY, after correcting views that are merely out of date. */
export const primariesIn = ({ regions, readAt }: Status): readonly Region[] =>
  withTrueViews(regions, readAt).flatMap((reading) => (roleOf(reading) === 'PRIMARY' ? reading.region : []));

/**
 * `original` is the endpoint that the primary's Region publishes. An unreachable Region's parameter is ignored, because
 * no client can read it.
 */
const ofParameter = (
  { published }: RegionReading,
  { lead, original }: { readonly lead: Region; readonly original: PublishedEndpoint | undefined },
): Reach => {
  if (published.outcome === 'dark') return served;
  if (isGarbled(published)) return { state: 'unserved', why: 'the parameter is invalid' };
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

/**
 * Returns the problem or uncertainty that affects DNS clients. Undefined if the DNS record points to the published
 * primary.
 */
export const ofRecord = ({ datastore: { dns }, record, regions }: Status): Reach | undefined => {
  const lead = highestPublishedIn(regions);
  if (dns === 'none' || record === undefined || lead === undefined) return undefined;
  // The Route 53 control plane goes down with us-east-1, but the primary's Region can still resolve the DNS record.
  const { standing = [] } = valueIfAnswered(regions.find(({ region }) => region === lead.primaryRegion)?.memory) ?? {};
  if (record.outcome !== 'answered' && standing.some(({ reason, detail }) => reason === 'RecordNotChanged' && detail))
    return { state: 'unserved', why: 'the DNS record could not be updated' };
  if (record.outcome !== 'answered') return { state: 'unknown', why: 'Route 53 could not be read' };
  if (isHostOf(lead, record.value)) return undefined;
  const target = regionBehind(record.value, regions) ?? record.value;
  return {
    state: 'unserved',
    why: target === undefined ? 'the DNS record does not exist' : `the DNS record points to ${target}`,
  };
};

/** Whether `gdf status` exits with 0. */
export const canAllWrite = (status: Status): boolean =>
  clientsOf(status).state === 'served' && !hasSecondWriter(status);

/** If two clusters accept writes, the writes to one of them will be lost. */
export const hasSecondWriter = (status: Status): boolean =>
  primariesIn(status).length > 1 || openProblemsIn(status).some(({ reason }) => reason === 'NotDemoted');
