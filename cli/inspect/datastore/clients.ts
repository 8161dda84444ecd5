import type { AvailabilityVerdict, ClientGroup } from '../../../functions/contract/availability.ts';
import type { DnsClients, DnsName } from '../../../functions/contract/dns-clients.ts';
import type { PublishedEndpoint } from '../../../functions/contract/published-endpoint.ts';
import type { Region } from '../../../functions/contract/region.ts';
import type { Availability } from '../../../functions/health/availability.ts';
import { withCorrectedViews } from '../../../functions/health/probe-signals.ts';
import { buildHeadline, type Headline } from '../../../functions/paging/lead/headline.ts';
import { toProblemName } from '../../../functions/problems/problem.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { describeLostEpoch, findLostEpoch } from '../../../functions/state/journal-behind.ts';
import {
  findHighestEpochValue,
  isHostOf,
  isInvalidParameter,
  listEndpointHosts,
} from '../../../functions/state/published-parameter.ts';
import { type ClientReachability, evaluateTakeoverClients } from './flag-status.ts';
import { listOpenProblems, listPagedProblems } from './open-problems.ts';
import { getReportedRole, isRegionUnreachable, type RegionStatus } from './read-region.ts';
import { findRegionByHost, type Status } from './read-status.ts';

/** Evaluates the primary and each group of clients, excluding ECS services. Pure. */
export const evaluateDatastoreClients = (status: Status): AvailabilityVerdict => {
  const { availability, datastore, regions, flag } = status;
  const primary = getHighestPublished(regions)?.primaryRegion;
  if (availability.state !== 'served' || primary === undefined) return availability;
  const record = evaluateDnsRecord(status);
  const takeover = evaluateTakeoverClients(flag, { lead: primary, record });
  const groups: ClientGroup[] = [...evaluateParameters(regions)];
  if (datastore.dns !== 'none') groups.push({ kind: 'dns', name: datastore.dns.record, ...(record ?? reachable) });
  if (flag) groups.push({ kind: 'dns', name: flag.name, ...(takeover ?? reachable) });
  groups.push({ kind: 'key', ...evaluateKey(regions, primary) });
  return { ...availability, groups };
};

/** Write availability, regardless of whether the ECS services have the current endpoint. */
export type ClientSummary = Pick<Headline, 'state' | 'line'>;

/** Pure. */
export const summariseClients = (status: Status): ClientSummary => {
  const { state, line } = buildHeadline(
    { clients: { ...evaluateDatastoreClients(status), services: [] } },
    status.datastore,
  );
  return { state, line };
};

const reachable: ClientReachability = { state: 'served' };

/**
 * Finds the clients that are known not to be pointed to the primary, in the format that a Region would report. Pure.
 */
export const findMisroutedClients = (status: Status): Pick<Availability, 'misled' | 'dns'> => {
  const misroutedRegions = evaluateParameters(status.regions).flatMap(({ name, state }) =>
    state === 'unserved' ? name : [],
  );
  return { ...(misroutedRegions.length > 0 && { misled: misroutedRegions }), dns: evaluateDnsClients(status) };
};

const evaluateDnsClients = (status: Status): DnsClients | undefined => {
  const { datastore, flag, regions } = status;
  const published = getHighestPublished(regions);
  const [endpoint] = listEndpointHosts(published);
  if (datastore.dns === 'none' || !published || !endpoint) return undefined;
  const record = evaluateDnsRecord(status);
  const toDnsName = (
    name: string,
    clients: ClientReachability | undefined,
    misroutedState: DnsName['state'],
  ): DnsName | undefined =>
    clients?.state === 'unknown'
      ? undefined
      : { name, state: clients?.state === 'unserved' ? misroutedState : 'right' };
  const takeover = evaluateTakeoverClients(flag, { lead: published.primaryRegion, record });
  return {
    endpoint,
    record: toDnsName(datastore.dns.record, record, 'elsewhere'),
    takeover: flag && toDnsName(flag.name, takeover, valueOrUndefined(flag.isRaised) ? 'flagged' : 'elsewhere'),
  };
};

/** gdf cannot connect to the cache, so only the primary's Region knows the value of the key. */
const evaluateKey = (regions: readonly RegionStatus[], primary: Region): ClientReachability =>
  listPagedProblems(regions).some(({ region, reason }) => region === primary && reason === 'PrimaryNotAnnounced')
    ? { state: 'unknown', reason: `the key does not point to ${primary}` }
    : reachable;

const evaluateParameters = (regions: readonly RegionStatus[]): readonly (ClientGroup & { readonly name: Region })[] => {
  const primary = getHighestPublished(regions)?.primaryRegion;
  if (!primary) return [];
  const primaryEndpoint = valueOrUndefined(regions.find(({ region }) => region === primary)?.published);
  return regions.map((regionState) => ({
    kind: 'parameter',
    name: regionState.region,
    ...evaluateParameter(regionState, { primary, primaryEndpoint }),
  }));
};

/** The published endpoint with the highest epoch. */
export const getHighestPublished = (regions: readonly RegionStatus[]) =>
  findHighestEpochValue(regions.map(({ published }) => valueOrUndefined(published)));

/** Lists the Regions that report themselves as PRIMARY, after correcting views that are merely out of date. */
export const listSelfReportedPrimaries = ({ regions, readAt }: Status): readonly Region[] =>
  withCorrectedViews(regions, readAt).flatMap((regionState) =>
    getReportedRole(regionState) === 'PRIMARY' ? regionState.region : [],
  );

/**
 * `primaryEndpoint` is the endpoint that the primary's Region publishes. An unreachable Region's parameter is ignored,
 * because no client can read it.
 */
const evaluateParameter = (
  regionState: RegionStatus,
  { primary, primaryEndpoint }: { readonly primary: Region; readonly primaryEndpoint: PublishedEndpoint | undefined },
): ClientReachability => {
  const { published } = regionState;
  const incident = valueOrUndefined(regionState.incident);
  if (isRegionUnreachable(regionState)) return reachable;
  if (isInvalidParameter(published)) return { state: 'unserved', reason: 'the parameter is invalid' };
  if (published.outcome !== 'answered') return { state: 'unknown', reason: 'the parameter could not be read' };
  const { primaryRegion } = published.value ?? {};
  const [host] = listEndpointHosts(published.value);
  const isEdited =
    primaryRegion === primary && primaryEndpoint?.primaryRegion === primary && !isHostOf(primaryEndpoint, host);
  const target = isEdited ? host : primaryRegion;
  if (target === primary) {
    if (listPagedProblems([regionState]).some(({ reason }) => toProblemName(reason) === 'ParameterEdited'))
      return { state: 'unknown', reason: 'a parameter was edited' };
    const lostEpoch = incident && findLostEpoch({ localRegion: regionState.region, incident }, primaryEndpoint);
    return lostEpoch ? { state: 'unknown', reason: describeLostEpoch(lostEpoch) } : reachable;
  }
  return {
    state: 'unserved',
    reason: `the parameter ${target === undefined ? 'does not exist yet' : `points to ${target}`}`,
  };
};

/**
 * Returns the problem or uncertainty that affects DNS clients. Undefined if the DNS record points to the published
 * primary.
 */
export const evaluateDnsRecord = ({ datastore: { dns }, record, regions }: Status): ClientReachability | undefined => {
  const published = getHighestPublished(regions);
  if (dns === 'none' || record === undefined || published === undefined) return undefined;
  // The Route 53 control plane goes down with us-east-1, but the primary's Region can still resolve the DNS record.
  const { standing: activeAlerts = [] } =
    valueOrUndefined(regions.find(({ region }) => region === published.primaryRegion)?.state) ?? {};
  if (
    record.outcome !== 'answered' &&
    activeAlerts.some(({ reason, detail }) => reason === 'RecordNotChanged' && detail)
  )
    return { state: 'unserved', reason: 'the DNS record could not be updated' };
  if (record.outcome !== 'answered') return { state: 'unknown', reason: 'Route 53 could not be read' };
  if (isHostOf(published, record.value)) return undefined;
  const target = findRegionByHost(record.value, regions) ?? record.value;
  return {
    state: 'unserved',
    reason: target === undefined ? 'the DNS record does not exist' : `the DNS record points to ${target}`,
  };
};

/** Whether `gdf status` exits with 0. */
export const canAllWrite = (status: Status): boolean =>
  summariseClients(status).state === 'served' && !hasSecondWriter(status);

/** If two clusters accept writes, the writes to one of them will be lost. */
export const hasSecondWriter = (status: Status): boolean =>
  listSelfReportedPrimaries(status).length > 1 ||
  listOpenProblems(status).some(({ reason }) => ['NotDemoted', 'TwoPrimaries'].includes(toProblemName(reason)));
