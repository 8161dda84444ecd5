import type {
  Availability,
  AvailabilityVerdict,
  ClientGroup,
  ServiceObservation,
} from '../../contract/availability.ts';
import type { BackedUpCache } from '../../contract/backups.ts';
import type { Datastore } from '../../contract/config.ts';
import type { DnsClients, DnsName } from '../../contract/dns-clients.ts';
import { hasServices } from '../../contract/ecs-services.ts';
import { getTakeover } from '../../contract/takeover.ts';

/** Determines who can write: the cache must accept writes, and each group of clients must be able to reach it. Pure. */

export type Cache = Datastore | BackedUpCache;

/**
 * Lists every client group of a cache. The configuration defines the groups, and any that was not checked is `unknown`.
 * Without a configuration, a single parameter group is assumed and reported as `unknown`.
 */
export const listClientGroups = (verdict: AvailabilityVerdict, cache: Cache | undefined): readonly ClientGroup[] => {
  const checkedGroups = [
    ...(verdict.groups ?? []),
    ...listObservedGroups(verdict),
    ...listServiceGroups(verdict.services),
  ];
  const uncheckedGroups = (cache ? listConfiguredGroups(cache) : [{ kind: 'parameter' } as const]).map(
    (entry): ClientGroup => ({ ...entry, state: 'unknown' }),
  );
  const allGroups = [...checkedGroups, ...uncheckedGroups];
  return allGroups.filter((group, index) => allGroups.findIndex((entry) => isSameGroup(entry, group)) === index);
};

/** `served` only if the cache accepts writes, and every group is known to reach it. */
export const getOverallState = (
  verdict: AvailabilityVerdict,
  groups: readonly ClientGroup[],
): Availability['state'] => {
  const states = [verdict, ...groups].map(({ state }) => state);
  if (states.includes('unserved')) return 'unserved';
  return states.every((state) => state === 'served') ? 'served' : 'unknown';
};

/**
 * Returns the services that keep an outage open. Services in an unresponsive Region are ignored, like that Region's
 * parameter.
 */
export const listLaggingServices = <Service extends ServiceObservation>(
  services: readonly Service[],
): readonly Service[] => services.filter((entry) => !usesCurrentEndpoint(entry) && !entry.isSilent);

/** Whether a service already uses the current endpoint. */
export const usesCurrentEndpoint = ({ state }: Pick<ServiceObservation, 'state'>): boolean =>
  state === 'follows' || state === 'unchanged';

const isSameGroup = (a: ClientGroup, b: ClientGroup): boolean => a.kind === b.kind && a.name === b.name;

const listConfiguredGroups = (cache: Cache): readonly Pick<ClientGroup, 'kind' | 'name'>[] => {
  const record = cache.dns === 'none' ? undefined : cache.dns.record;
  const names = [record, getTakeover(cache)?.name].flatMap((name) => name ?? []);
  return [
    ...Object.keys(cache.replicationGroups).map((name) => ({ kind: 'parameter', name }) as const),
    ...names.map((name) => ({ kind: 'dns', name }) as const),
    ...('announcePrimary' in cache && cache.announcePrimary ? [{ kind: 'key' } as const] : []),
    ...(hasServices(cache) ? [{ kind: 'services' } as const] : []),
  ];
};

/**
 * Returns the groups that a health check reports. Their fields are part of the JSON output of `gdf status`, so they
 * must not change.
 */
const listObservedGroups = (verdict: AvailabilityVerdict): readonly ClientGroup[] => {
  if (verdict.state === 'earlier') return listDnsGroups(verdict.dns);
  if (verdict.state !== 'served') return [];
  const { misled = [], isHighestMisleading: mayBeHighest, cutOff, dns } = verdict;
  return [
    ...misled.map(
      (name): ClientGroup => ({
        kind: 'parameter',
        name,
        mayBeHighest,
        state: 'unserved',
        reason: staleParameterReason,
      }),
    ),
    ...(cutOff
      ? [{ kind: 'region', name: cutOff, state: 'unserved', reason: 'that Region reports an outage' } as const]
      : []),
    ...listDnsGroups(dns),
  ];
};

export const staleParameterReason = 'the parameter points elsewhere';

const listDnsGroups = (dns: DnsClients | undefined): readonly ClientGroup[] =>
  [dns?.takeover, dns?.record].flatMap((entry) =>
    entry ? { kind: 'dns', name: entry.name, ...groupByDnsState[entry.state] } : [],
  );

const groupByDnsState: Readonly<Record<DnsName['state'], Pick<ClientGroup, 'state' | 'reason'>>> = {
  right: { state: 'served' },
  following: { state: 'following' },
  flagged: { state: 'unserved', reason: 'the takeover flag still points them to the takeover Region' },
  elsewhere: { state: 'unserved', reason: 'DNS points to another host' },
  unresolved: { state: 'unserved', reason: 'the name does not resolve in this Region' },
};

const listServiceGroups = (services: readonly ServiceObservation[] | undefined): readonly ClientGroup[] => {
  if (!services) return [];
  const counts = [...Map.groupBy(listLaggingServices(services), ({ state }) => state)];
  const summary = counts.map(([state, matching]) => `${matching.length} ${state}`).join(', ');
  return [
    counts.length > 0 ? { kind: 'services', state: 'unknown', reason: summary } : { kind: 'services', state: 'served' },
  ];
};
