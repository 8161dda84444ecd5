import type { AvailabilityVerdict, ClientGroup } from '../../functions/contract/availability.ts';
import type { DnsClients, DnsName } from '../../functions/contract/dns-clients.ts';
import type { PublishedEndpoint } from '../../functions/contract/published-endpoint.ts';
import type { Region } from '../../functions/contract/region.ts';
import type { Availability } from '../../functions/health/availability.ts';
import { withCorrectedViews } from '../../functions/health/probe-signals.ts';
import { buildLead, type Lead } from '../../functions/paging/lead/lead.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { endpointHosts, isGarbled, isHostOf, withHighestEpoch } from '../../functions/state/published-parameter.ts';
import { type ClientReachability, evaluateTakeoverClients } from '../takeover/flag-status.ts';
import { listOpenProblems, listPagedProblems } from './open-problems.ts';
import { getReportedRole, type RegionReading } from './read-region.ts';
import { findRegionByHost, type Status } from './read-status.ts';

/** Evaluates the primary and each group of clients, excluding ECS services. Pure. */
export const evaluateDatastoreClients = (status: Status): AvailabilityVerdict => {
  const { availability, datastore, regions, flag } = status;
  const lead = getHighestPublished(regions)?.primaryRegion;
  if (availability.state !== 'served' || lead === undefined) return availability;
  const record = evaluateDnsRecord(status);
  const groups: readonly ClientGroup[] = [
    ...evaluateParameters(regions),
    ...(datastore.dns === 'none' ? [] : [{ kind: 'dns', name: datastore.dns.record, ...(record ?? served) } as const]),
    ...(flag
      ? [{ kind: 'dns', name: flag.name, ...(evaluateTakeoverClients(flag, { lead, record }) ?? served) } as const]
      : []),
    { kind: 'key', ...evaluateKey(regions, lead) },
  ];
  return { ...availability, groups };
};

/** Write availability, regardless of whether the ECS services have the current endpoint. */
export type ClientSummary = Pick<Lead, 'state' | 'line'>;

/** Pure. */
export const summariseClients = (status: Status): ClientSummary => {
  const { state, line } = buildLead(
    { clients: { ...evaluateDatastoreClients(status), services: [] } },
    status.datastore,
  );
  return { state, line };
};

const served: ClientReachability = { state: 'served' };

/**
 * Finds the clients that are known not to be pointed to the primary, in the format that a Region would report. Pure.
 */
export const findStrandedClients = (status: Status): Pick<Availability, 'misled' | 'dns'> => {
  const misled = evaluateParameters(status.regions).flatMap(({ name, state }) => (state === 'unserved' ? name : []));
  return { ...(misled.length > 0 && { misled }), dns: evaluateDnsClients(status) };
};

const evaluateDnsClients = (status: Status): DnsClients | undefined => {
  const { datastore, flag, regions } = status;
  const lead = getHighestPublished(regions);
  const [endpoint] = endpointHosts(lead);
  if (datastore.dns === 'none' || !lead || !endpoint) return undefined;
  const record = evaluateDnsRecord(status);
  const toDnsName = (
    name: string,
    clients: ClientReachability | undefined,
    wrong: DnsName['state'],
  ): DnsName | undefined =>
    clients?.state === 'unknown' ? undefined : { name, state: clients?.state === 'unserved' ? wrong : 'right' };
  const takeover = evaluateTakeoverClients(flag, { lead: lead.primaryRegion, record });
  return {
    endpoint,
    record: toDnsName(datastore.dns.record, record, 'elsewhere'),
    takeover: flag && toDnsName(flag.name, takeover, valueIfAnswered(flag.isRaised) ? 'flagged' : 'elsewhere'),
  };
};

/** gdf cannot connect to the cache, so only the primary's Region knows the value of the key. */
const evaluateKey = (regions: readonly RegionReading[], lead: Region): ClientReachability =>
  listPagedProblems(regions).some(({ region, reason }) => region === lead && reason === 'PrimaryNotAnnounced')
    ? { state: 'unknown', why: `the key does not point to ${lead}` }
    : served;

const evaluateParameters = (
  regions: readonly RegionReading[],
): readonly (ClientGroup & { readonly name: Region })[] => {
  const lead = getHighestPublished(regions)?.primaryRegion;
  const original = valueIfAnswered(regions.find(({ region }) => region === lead)?.published);
  return regions.flatMap((reading) =>
    lead ? { kind: 'parameter', name: reading.region, ...evaluateParameter(reading, { lead, original }) } : [],
  );
};

/** The published endpoint with the highest epoch. */
export const getHighestPublished = (regions: readonly RegionReading[]) =>
  withHighestEpoch(regions.map(({ published }) => valueIfAnswered(published)));

/** Lists the Regions that report themselves as PRIMARY, after correcting views that are merely out of date. */
export const listSelfReportedPrimaries = ({ regions, readAt }: Status): readonly Region[] =>
  withCorrectedViews(regions, readAt).flatMap((reading) =>
    getReportedRole(reading) === 'PRIMARY' ? reading.region : [],
  );

/**
 * `primaryEndpoint` is the endpoint that the primary's Region publishes. An unreachable Region's parameter is ignored,
 * because no client can read it.
 */
const evaluateParameter = (
  { published }: RegionReading,
  { lead, original }: { readonly lead: Region; readonly original: PublishedEndpoint | undefined },
): ClientReachability => {
  if (published.outcome === 'dark') return served;
  if (isGarbled(published)) return { state: 'unserved', why: 'the parameter is invalid' };
  if (published.outcome !== 'answered') return { state: 'unknown', why: 'the parameter could not be read' };
  const { primaryRegion } = published.value ?? {};
  const [host] = endpointHosts(published.value);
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
export const evaluateDnsRecord = ({ datastore: { dns }, record, regions }: Status): ClientReachability | undefined => {
  const lead = getHighestPublished(regions);
  if (dns === 'none' || record === undefined || lead === undefined) return undefined;
  // The Route 53 control plane goes down with us-east-1, but the primary's Region can still resolve the DNS record.
  const { standing = [] } = valueIfAnswered(regions.find(({ region }) => region === lead.primaryRegion)?.memory) ?? {};
  if (record.outcome !== 'answered' && standing.some(({ reason, detail }) => reason === 'RecordNotChanged' && detail))
    return { state: 'unserved', why: 'the DNS record could not be updated' };
  if (record.outcome !== 'answered') return { state: 'unknown', why: 'Route 53 could not be read' };
  if (isHostOf(lead, record.value)) return undefined;
  const target = findRegionByHost(record.value, regions) ?? record.value;
  return {
    state: 'unserved',
    why: target === undefined ? 'the DNS record does not exist' : `the DNS record points to ${target}`,
  };
};

/** Whether `gdf status` exits with 0. */
export const canAllWrite = (status: Status): boolean =>
  summariseClients(status).state === 'served' && !hasSecondWriter(status);

/** If two clusters accept writes, the writes to one of them will be lost. */
export const hasSecondWriter = (status: Status): boolean =>
  listSelfReportedPrimaries(status).length > 1 ||
  listOpenProblems(status).some(({ reason }) => reason === 'NotDemoted');
