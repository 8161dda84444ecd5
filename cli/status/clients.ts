import type { DnsClients, DnsName } from '../../functions/contract/dns-clients.ts';
import type { PublishedEndpoint } from '../../functions/contract/published-endpoint.ts';
import type { Region } from '../../functions/contract/region.ts';
import type { Availability } from '../../functions/health/availability.ts';
import { withTrueViews } from '../../functions/health/signs-of-probes.ts';
import { clientsLine } from '../../functions/paging/pages/lines.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { highestOf, hostsOf, isGarbled, isHostOf } from '../../functions/state/published-parameter.ts';
import { ofTakeover } from '../takeover/flag-status.ts';
import type { Clients } from './client-state.ts';
import { openProblemsIn, pagedProblemsIn } from './open-problems.ts';
import { type RegionReading, roleOf } from './read-region.ts';
import { regionBehind, type Status } from './read-status.ts';

/** Pure. */
export const clientsOf = (status: Status): Clients => {
  const { availability, regions } = status;
  const lead = highestPublishedIn(regions)?.primaryRegion;
  if (availability.state !== 'served' || lead === undefined)
    return { state: availability.state, line: clientsLine(availability) };
  const ofRegions = [...ofParameters(regions), ...ofCutOff(availability)];
  const record = ofRecord(status);
  const takeover = ofTakeover(status.flag, { lead, record });
  const others = [...ofRegions, record ?? [], takeover ?? [], ofKey(regions, lead)].flat();
  if (others.length === 0) return { state: 'served', line: clientsLine(availability) };
  const served = `Clients ${ofRegions.length > 0 ? `that reach ${lead}` : 'that read Parameter Store'} can write: ${availability.detail}.`;
  return {
    state: others.some(({ state }) => state === 'unserved') ? 'unserved' : 'unknown',
    line: [served, ...others.map(({ line }) => line)].join(' '),
  };
};

/** The clients that are seen not to be led to the primary, as a Region would report them. Pure. */
export const strandedIn = (status: Status): Pick<Availability, 'misled' | 'dns'> => {
  const misled = ofParameters(status.regions).flatMap(({ region, state }) => (state === 'unserved' ? region : []));
  return { ...(misled.length > 0 && { misled }), dns: dnsClientsIn(status) };
};

const dnsClientsIn = (status: Status): DnsClients | undefined => {
  const { datastore, flag, regions } = status;
  const lead = highestPublishedIn(regions);
  const [endpoint] = hostsOf(lead);
  if (datastore.dns === 'none' || !lead || !endpoint) return undefined;
  const record = ofRecord(status);
  const nameOf = (name: string, clients: Clients | undefined, wrong: DnsName['state']): DnsName | undefined =>
    clients?.state === 'unknown' ? undefined : { name, state: clients?.state === 'unserved' ? wrong : 'right' };
  const takeover = ofTakeover(flag, { lead: lead.primaryRegion, record });
  return {
    endpoint,
    record: nameOf(datastore.dns.record, record, 'elsewhere'),
    takeover: flag && nameOf(flag.name, takeover, valueIfAnswered(flag.isRaised) ? 'flagged' : 'elsewhere'),
  };
};

const ofCutOff = ({ cutOff }: Availability): readonly Clients[] =>
  cutOff ? [{ state: 'unserved', line: `Clients in ${cutOff} cannot write: it does not reach the primary.` }] : [];

/** gdf does not reach the cache, so only the primary's own Region knows what the key holds. */
const ofKey = (regions: readonly RegionReading[], lead: Region): readonly Clients[] =>
  pagedProblemsIn(regions).some(({ region, reason }) => region === lead && reason === 'PrimaryNotAnnounced')
    ? [{ state: 'unknown', line: `Clients that follow the key may not reach the primary: it does not name ${lead}.` }]
    : [];

const ofParameters = (regions: readonly RegionReading[]): readonly (Clients & { readonly region: Region })[] => {
  const lead = highestPublishedIn(regions)?.primaryRegion;
  const original = valueIfAnswered(regions.find(({ region }) => region === lead)?.published);
  return regions.flatMap((reading) => {
    const clients = lead && ofParameter(reading, { lead, original });
    return clients ? { ...clients, region: reading.region } : [];
  });
};

/** The published endpoint with the highest epoch. */
export const highestPublishedIn = (regions: readonly RegionReading[]) =>
  highestOf(regions.map(({ published }) => valueIfAnswered(published)));

/** The Regions that call themselves PRIMARY, once a view that only lags is corrected. */
export const primariesIn = ({ regions, readAt }: Status): readonly Region[] =>
  withTrueViews(regions, readAt).flatMap((reading) => (roleOf(reading) === 'PRIMARY' ? reading.region : []));

/** `original` is what the primary's own Region publishes. Nobody reads the parameter of a Region that is dark. */
const ofParameter = (
  { region, published }: RegionReading,
  { lead, original }: { readonly lead: Region; readonly original: PublishedEndpoint | undefined },
): Clients | undefined => {
  if (published.outcome === 'dark') return undefined;
  const who = `Clients that read only the parameter of ${region}`;
  if (isGarbled(published)) return { state: 'unserved', line: `${who} do not reach the primary: it is not valid.` };
  if (published.outcome !== 'answered')
    return { state: 'unknown', line: `${who} may not reach the primary: it could not be read.` };
  const { primaryRegion } = published.value ?? {};
  const [host] = hostsOf(published.value);
  const isEdited = primaryRegion === lead && original?.primaryRegion === lead && !isHostOf(original, host);
  const target = isEdited ? host : primaryRegion;
  if (target === lead) return undefined;
  const why = target === undefined ? 'it does not exist yet' : `it points to ${target}`;
  return { state: 'unserved', line: `${who} do not reach the primary: ${why}.` };
};

/** What is wrong for the clients of the DNS record, or not known. Undefined if it points to the published primary. */
export const ofRecord = ({ datastore: { dns }, record, regions }: Status): Clients | undefined => {
  const lead = highestPublishedIn(regions);
  if (dns === 'none' || record === undefined || lead === undefined) return undefined;
  // Route 53's control plane fails with us-east-1. The primary's Region still resolves the record.
  const { standing = [] } = valueIfAnswered(regions.find(({ region }) => region === lead.primaryRegion)?.memory) ?? {};
  if (record.outcome !== 'answered' && standing.some(({ reason, detail }) => reason === 'RecordNotChanged' && detail))
    return {
      state: 'unserved',
      line: `Clients of ${dns.record} do not reach the primary: the record could not be changed.`,
    };
  if (record.outcome !== 'answered')
    return {
      state: 'unknown',
      line: `Clients of ${dns.record} may not reach the primary: Route 53 could not be read.`,
    };
  if (isHostOf(lead, record.value)) return undefined;
  const target = regionBehind(record.value, regions) ?? record.value;
  const why = target === undefined ? 'the record does not exist' : `the record points to ${target}`;
  return { state: 'unserved', line: `Clients of ${dns.record} do not reach the primary: ${why}.` };
};

/** Whether `gdf status` exits with 0. If two caches take writes, those to one of them will be lost. */
export const canAllWrite = (status: Status): boolean =>
  clientsOf(status).state === 'served' &&
  primariesIn(status).length < 2 &&
  !openProblemsIn(status).some(({ reason }) => reason === 'NotDemoted');
