import { serviceName } from '../contract/ecs-services.ts';
import type { ListedService } from '../contract/protected-caches.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import type { Host, Restart, RestartRecord, ServiceRecord } from '../contract/restarts.ts';
import { getTargetHost } from '../state/published-parameter.ts';

/**
 * Decides when a service is due for a restart. Invariant: only `withHosts` makes a restart due, and only if a different
 * host was published since the recorded one. Seeing a host for the first time is not a change. Epochs and versions are
 * irrelevant.
 */

/**
 * How long a service with several caches waits for the others to move. Cutovers within 30 s are guaranteed to share one
 * restart.
 */
export const gatherMs = 32_000;

/**
 * The number of earlier restarts to keep. With the latest restart, this covers a failover, its failback and a game day.
 */
const maxEarlier = 3;

/** The address that a task needs to reach the cache. */
export const getTaskAddress = (parameter: PublishedEndpoint): string => `${getTargetHost(parameter)}:${parameter.port}`;

/** The settings that `Restart` was deployed with. */
export interface RestartSettings {
  readonly installation: string;
  readonly services: readonly ListedService[];
}

export const listServiceCaches = (services: readonly ListedService[]): readonly string[] => [
  ...new Set(services.flatMap(({ caches }) => caches)),
];

/**
 * Returns the stored record without the entries that are no longer listed. A host that was not monitored for a while is
 * treated as new again. The notifier's state is kept, because its incidents are still open.
 */
export const pruneRestartRecord = (
  stored: RestartRecord | undefined,
  { installation, services }: RestartSettings,
): RestartRecord => {
  const standing = stored?.standing ?? {};
  if (stored?.installation !== installation) return { installation, hosts: {}, services: {}, untold: [], standing };
  const caches = listServiceCaches(services);
  return {
    ...stored,
    hosts: pick(stored.hosts, caches),
    services: pick(stored.services, services.map(serviceName)),
    untold: stored.untold.filter((cache) => caches.includes(cache)),
  };
};

export interface ObservedHost extends Host {
  /**
   * Set if the address matches the recorded one, but the plain parameter had a different published host until this
   * time.
   */
  readonly awayUntil?: string | undefined;
}

interface HostObservation {
  readonly services: readonly ListedService[];
  /** The hosts that were read, by datastore or cache. */
  readonly hosts: Readonly<Record<string, ObservedHost>>;
  readonly now: Date;
}

/** Updates the record with the hosts that were read. */
export const withHosts = (note: RestartRecord, { services, hosts, now }: HostObservation): RestartRecord => {
  // An observation may be older than the record, because Parameter Store can lag and passes overlap.
  const updates = Object.entries(hosts).flatMap(([cache, { awayUntil, ...seen }]) => {
    const known = getRecordedHost(note, cache);
    if (known && seen.publishedAt <= known.publishedAt && !isRecordedHost(seen, known)) return [];
    // Another pass may already have recorded the revert, from an earlier publication of the same host.
    const isChange = known && (known.address !== seen.address || (awayUntil ?? '') > known.changedAt);
    return { cache, isChange, host: known && !isChange ? { ...seen, changedAt: known.changedAt } : seen };
  });
  const changes = updates.flatMap(({ cache, host, isChange }) => (isChange ? [[cache, host] as const] : []));
  const due = services.flatMap((service): [string, ServiceRecord][] => {
    const own = changes.filter(([cache]) => service.caches.includes(cache));
    const before = note.services[serviceName(service)];
    if (own.length === 0) return [];
    const last = before?.restart;
    const earlier = [...(before?.earlier ?? []), ...(last && !isGathering(last, now) ? [last] : [])].slice(-maxEarlier);
    return [[serviceName(service), { ...before, restart: dueRestart(service, { own, last, now }), earlier }]];
  });
  return {
    ...note,
    hosts: { ...note.hosts, ...Object.fromEntries(updates.map(({ cache, host }) => [cache, host])) },
    services: { ...note.services, ...Object.fromEntries(due) },
    untold: [...new Set([...note.untold, ...changes.map(([cache]) => cache)])],
  };
};

/** Whether an observed host matches the recorded publication. */
export const isRecordedHost = ({ publishedAt, address }: Pick<Host, 'publishedAt' | 'address'>, known: Host): boolean =>
  publishedAt === known.publishedAt && address === known.address;

/** Checks for an own property, because a cache could be named `constructor`. */
export const getRecordedHost = ({ hosts }: Pick<RestartRecord, 'hosts'>, cache: string): Host | undefined =>
  Object.hasOwn(hosts, cache) ? hosts[cache] : undefined;

/** Whether a restart is still waiting for other caches to change. */
export const isGathering = (restart: Restart | undefined, now: Date): boolean =>
  restart?.state === 'due' && Date.parse(restart.at) > now.getTime();

interface Change {
  readonly own: readonly (readonly [string, Host])[];
  readonly last: Restart | undefined;
  readonly now: Date;
}

const dueRestart = (service: ListedService, { own, last, now }: Change): Restart => {
  const gathered = isGathering(last, now) ? last : undefined;
  const caches = [...new Set([...(gathered?.caches ?? []), ...own.map(([cache]) => cache)])];
  const times = [gathered ?? [], own.map(([, host]) => host)].flat().map(({ changedAt }) => Date.parse(changedAt));
  const until = gathered?.at ?? new Date(Math.min(...times, now.getTime()) + gatherMs).toISOString();
  return {
    caches,
    changedAt: new Date(Math.max(...times)).toISOString(),
    state: 'due',
    at: service.caches.every((cache) => caches.includes(cache)) ? now.toISOString() : until,
  };
};

const pick = <T>(record: Readonly<Record<string, T>>, keys: readonly string[]): Record<string, T> =>
  Object.fromEntries(Object.entries(record).filter(([key]) => keys.includes(key)));
