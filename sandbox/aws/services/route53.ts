import type {
  ChangeResourceRecordSetsRequest,
  ChangeResourceRecordSetsResponse,
  CreateResourceRecordSetProtectionsRequest,
  DeleteResourceRecordSetProtectionsRequest,
  GetChangeRequest,
  GetChangeResponse,
  GetHostedZoneRequest,
  GetHostedZoneResponse,
  ListHostedZonesRequest,
  ListResourceRecordSetProtectionsRequest,
  ListResourceRecordSetProtectionsResponse,
  ListResourceRecordSetsRequest,
  ResourceRecordSet,
} from '@aws-sdk/client-route-53';
import type { History } from '../../history.ts';
import { type Call, describeEffectCause, type Service } from '../service.ts';
import { ChangeTracker } from './route53/changes.ts';
import { type HealthCheckDependencies, type HealthCheckSpec, HealthChecks } from './route53/health-checks.ts';
import {
  compareSets,
  getRecordValues,
  normaliseName,
  noSuchZoneError,
  priorRequestError,
} from './route53/record-set.ts';
import { parseChangeBatch, type WellFormedChange } from './route53/request.ts';
import { listSets, listZones, type PublishedZone, Zone, type ZoneProperties } from './route53/zone.ts';

export type { Route53Delays } from './route53/changes.ts';
export type { PublishedZone } from './route53/zone.ts';

export interface Route53 extends Service {
  readonly delays: HealthCheckDependencies['delays'];
  /** Creates a zone with its NS and SOA records, which propagate immediately. */
  readonly createZone: (properties: ZoneProperties) => void;
  /**
   * Creates or replaces record sets in one batch that is INSYNC immediately, because CloudFormation waits for that
   * status.
   */
  readonly ensureRecords: (zone: string, sets: readonly ResourceRecordSet[]) => void;
  readonly ensureHealthCheck: (spec: HealthCheckSpec) => void;
  /**
   * Returns the data that the DNS servers serve: each zone as of its latest INSYNC batch. Only the active record set of
   * a failover pair is included.
   */
  readonly published: () => readonly PublishedZone[];
}

/**
 * Simulates the Route 53 control plane, which runs in us-east-1. The data plane is `published`, which outages do not
 * affect.
 */
export const createRoute53 = (dependencies: HealthCheckDependencies): Route53 => {
  const { history, delays } = dependencies;
  const zones = new Map<string, Zone>();
  const changes = new ChangeTracker(dependencies);
  const checks = new HealthChecks(dependencies);
  const getZone = (id = ''): Zone => {
    const zoneId = id.replace(/^\/?hostedzone\//, '');
    const zone = zones.get(zoneId);
    if (!zone) throw noSuchZoneError(zoneId);
    return zone;
  };
  return {
    id: 'route53',
    delays,
    operations: {
      ListHostedZones: (request: ListHostedZonesRequest) => listZones([...zones.values()], request),
      GetHostedZone: ({ Id }: GetHostedZoneRequest) => describeZone(getZone(Id)),
      ListResourceRecordSets: (request: ListResourceRecordSetsRequest) =>
        listSets(getZone(request.HostedZoneId), request),
      ListResourceRecordSetProtections: (request: ListResourceRecordSetProtectionsRequest) =>
        listProtections(getZone(request.HostedZoneId), request),
      CreateResourceRecordSetProtections: (request: CreateResourceRecordSetProtectionsRequest) => {
        getZone(request.HostedZoneId).protect(request.Protections ?? []);
        return {};
      },
      DeleteResourceRecordSetProtections: (request: DeleteResourceRecordSetProtectionsRequest) => {
        getZone(request.HostedZoneId).unprotect(request.Protections ?? []);
        return {};
      },
      ChangeResourceRecordSets: (request: ChangeResourceRecordSetsRequest, call: Call) =>
        changeRecordSets({ zone: getZone(request.HostedZoneId), changes, history, call }, request),
      GetChange: ({ Id = '' }: GetChangeRequest): GetChangeResponse => ({ ChangeInfo: changes.get(Id) }),
    },
    createZone: (properties) => {
      zones.set(properties.id, new Zone(properties));
    },
    ensureRecords: (zone, sets) =>
      getZone(zone).change(
        parseChangeBatch(sets.map((ResourceRecordSet) => ({ Action: 'UPSERT', ResourceRecordSet }))),
      )(),
    ensureHealthCheck: (spec) => checks.ensure(spec),
    published: () =>
      [...zones.values()]
        .map((zone) => zone.published())
        .map((zone) => ({ ...zone, sets: checks.answering(zone.sets) })),
  };
};

const changeRecordSets = (
  { zone, changes, history, call }: { zone: Zone; changes: ChangeTracker; history: History; call: Call },
  { ChangeBatch }: ChangeResourceRecordSetsRequest,
): ChangeResourceRecordSetsResponse => {
  const requestedChanges = parseChangeBatch(ChangeBatch?.Changes ?? []);
  if (zone.busy) throw priorRequestError();
  const names = new Set(requestedChanges.map(({ set }) => set.Name));
  const previousSets = zone.list().filter(({ Name }) => names.has(Name));
  const publish = zone.change(requestedChanges);
  const changeSummary = {
    changes: requestedChanges.map(summariseChange),
    before: previousSets.map(summariseRecordSet),
  };
  const detail = { zone: zone.id, ...changeSummary, ...describeEffectCause(call) };
  history.append({ kind: 'effect', region: 'us-east-1', name: 'route53:ChangeResourceRecordSets', detail });
  return { ChangeInfo: changes.begin(zone, publish, ChangeBatch?.Comment) };
};

const summariseChange = ({ action, set }: WellFormedChange) => ({ action, ...summariseRecordSet(set) });

const summariseRecordSet = (set: WellFormedChange['set']) => ({
  name: set.Name,
  type: set.Type,
  ...(set.SetIdentifier !== undefined && { identifier: set.SetIdentifier, weight: set.Weight }),
  ttl: set.TTL,
  values: getRecordValues(set),
});

const describeZone = (zone: Zone): GetHostedZoneResponse => ({
  HostedZone: zone.describe(),
  ...(zone.private
    ? { VPCs: [{ VPCRegion: 'us-east-1', VPCId: 'vpc-00000000000000001' }] }
    : { DelegationSet: { NameServers: zone.nameServers } }),
});

/**
 * Lists all protections starting at a record name, in a single page.
 * https://docs.aws.amazon.com/Route53/latest/APIReference/API_ListResourceRecordSetProtections.html
 */
const listProtections = (
  zone: Zone,
  { StartRecordName: start = '' }: ListResourceRecordSetProtectionsRequest,
): ListResourceRecordSetProtectionsResponse => ({
  ResourceRecordSetProtections: zone.protections.filter(
    ({ RecordName }) => compareSets({ Name: normaliseName(RecordName ?? '') }, { Name: normaliseName(start) }) >= 0,
  ),
});
