import type { Availability, Group, SeenService, Verdict } from '../../contract/availability.ts';
import type { BackedUpCache } from '../../contract/backups.ts';
import type { Datastore } from '../../contract/config.ts';
import type { DnsClients, DnsName } from '../../contract/dns-clients.ts';
import { hasServices } from '../../contract/ecs-services.ts';
import { takeoverOf } from '../../contract/takeover.ts';

/** Determines who can write: the cache must accept writes, and each group of clients must be able to reach it. Pure. */

export type Cache = Datastore | BackedUpCache;

/**
 * Lists every client group of a cache. The configuration defines the groups, and any that was not checked is `unknown`.
 * Without a configuration, a single parameter group is assumed and reported as `unknown`.
 */
export const groupsOf = (verdict: Verdict, cache: Cache | undefined): readonly Group[] => {
  const read = [...(verdict.groups ?? []), ...observedIn(verdict), ...ofServices(verdict.services)];
  const unread = (cache ? configuredIn(cache) : [{ kind: 'parameter' } as const]).map(
    (each): Group => ({ ...each, state: 'unknown' }),
  );
  const all = [...read, ...unread];
  return all.filter((group, index) => all.findIndex((each) => isSame(each, group)) === index);
};

/** `served` only if the cache accepts writes, and every group is known to reach it. */
export const stateOf = (verdict: Verdict, groups: readonly Group[]): Availability['state'] => {
  const states = [verdict, ...groups].map(({ state }) => state);
  if (states.includes('unserved')) return 'unserved';
  return states.every((state) => state === 'served') ? 'served' : 'unknown';
};

/**
 * Returns the services that keep an outage open. Services in an unresponsive Region are ignored, like that Region's
 * parameter.
 */
export const laggingAmong = <Service extends SeenService>(services: readonly Service[]): readonly Service[] =>
  services.filter((each) => !hasHost(each) && !each.isSilent);

/** Whether a service already uses the current endpoint. */
export const hasHost = ({ state }: Pick<SeenService, 'state'>): boolean => state === 'follows' || state === 'unchanged';

const isSame = (a: Group, b: Group): boolean => a.kind === b.kind && a.name === b.name;

const configuredIn = (cache: Cache): readonly Pick<Group, 'kind' | 'name'>[] => {
  const record = cache.dns === 'none' ? undefined : cache.dns.record;
  const names = [record, takeoverOf(cache)?.name].flatMap((name) => name ?? []);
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
const observedIn = (verdict: Verdict): readonly Group[] => {
  if (verdict.state === 'earlier') return ofDns(verdict.dns);
  if (verdict.state !== 'served') return [];
  const { misled = [], isHighestMisleading: mayBeHighest, cutOff, dns } = verdict;
  return [
    ...misled.map((name): Group => ({ kind: 'parameter', name, mayBeHighest, state: 'unserved', why: elsewhere })),
    ...(cutOff
      ? [{ kind: 'region', name: cutOff, state: 'unserved', why: 'that Region reports an outage' } as const]
      : []),
    ...ofDns(dns),
  ];
};

const elsewhere = 'the parameter points elsewhere';

const ofDns = (dns: DnsClients | undefined): readonly Group[] =>
  [dns?.takeover, dns?.record].flatMap((each) => (each ? { kind: 'dns', name: each.name, ...byDns[each.state] } : []));

const byDns: Readonly<Record<DnsName['state'], Pick<Group, 'state' | 'why'>>> = {
  right: { state: 'served' },
  following: { state: 'following' },
  flagged: { state: 'unserved', why: 'the takeover flag still points them to the takeover Region' },
  elsewhere: { state: 'unserved', why: 'DNS points to another host' },
  unresolved: { state: 'unserved', why: 'the name does not resolve in this Region' },
};

const ofServices = (services: readonly SeenService[] | undefined): readonly Group[] => {
  if (!services) return [];
  const counts = [...Map.groupBy(laggingAmong(services), ({ state }) => state)];
  const why = counts.map(([state, those]) => `${those.length} ${state}`).join(', ');
  return [counts.length > 0 ? { kind: 'services', state: 'unknown', why } : { kind: 'services', state: 'served' }];
};
