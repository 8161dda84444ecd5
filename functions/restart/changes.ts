import { serviceName } from '../contract/ecs-services.ts';
import type { ListedService } from '../contract/protected-caches.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import type { Host, Restart, RestartNote, ServiceNote } from '../contract/restarts.ts';
import { targetOf } from '../state/published-parameter.ts';

/**
 * When a service is due for a restart. Invariant: only `withHosts` makes a restart due, and only if another host was
 * published since the noted one. The first sight of a host is no change. Epochs and versions play no part.
 */

/** How long a service with several caches waits for the others. Their moves are promised one restart within 30 s. */
export const gatherMs = 32_000;

/** With the last one, enough for a failover, its failback and a game day. */
const maxEarlier = 3;

/** What a task must have to reach the cache. */
export const addressOf = (parameter: PublishedEndpoint): string => `${targetOf(parameter)}:${parameter.port}`;

/** What `Restart` was deployed with. */
export interface Listing {
  readonly installation: string;
  readonly services: readonly ListedService[];
}

export const cachesOf = (services: readonly ListedService[]): readonly string[] => [
  ...new Set(services.flatMap(({ caches }) => caches)),
];

/**
 * The stored note, without what is no longer listed. A host that nobody watched for a while must be seen for the first
 * time again. The notifier's memory stays, because its incidents are still open.
 */
export const noteFor = (stored: RestartNote | undefined, { installation, services }: Listing): RestartNote => {
  const standing = stored?.standing ?? {};
  if (stored?.installation !== installation) return { installation, hosts: {}, services: {}, untold: [], standing };
  const caches = cachesOf(services);
  return {
    ...stored,
    hosts: only(stored.hosts, caches),
    services: only(stored.services, services.map(serviceName)),
    untold: stored.untold.filter((cache) => caches.includes(cache)),
  };
};

export interface SeenHost extends Host {
  /** Set if the address is the noted one, but the plain parameter had another published host until this time. */
  readonly awayUntil?: string | undefined;
}

interface Sighting {
  readonly services: readonly ListedService[];
  /** The hosts that were read, by datastore or cache. */
  readonly hosts: Readonly<Record<string, SeenHost>>;
  readonly now: Date;
}

/** The note after hosts were read. */
export const withHosts = (note: RestartNote, { services, hosts, now }: Sighting): RestartNote => {
  // A reading may be older than the note: Parameter Store may lag, and passes overlap.
  const news = Object.entries(hosts).flatMap(([cache, { awayUntil, ...seen }]) => {
    const known = hostIn(note, cache);
    if (known && seen.publishedAt <= known.publishedAt && !isNoted(seen, known)) return [];
    // Another pass may have noted the way back already, from an earlier publication of the same host.
    const isChange = known && (known.address !== seen.address || (awayUntil ?? '') > known.changedAt);
    return { cache, isChange, host: known && !isChange ? { ...seen, changedAt: known.changedAt } : seen };
  });
  const changes = news.flatMap(({ cache, host, isChange }) => (isChange ? [[cache, host] as const] : []));
  const due = services.flatMap((service): [string, ServiceNote][] => {
    const own = changes.filter(([cache]) => service.caches.includes(cache));
    const before = note.services[serviceName(service)];
    if (own.length === 0) return [];
    const last = before?.restart;
    const earlier = [...(before?.earlier ?? []), ...(last && !isGathering(last, now) ? [last] : [])].slice(-maxEarlier);
    return [[serviceName(service), { ...before, restart: dueRestart(service, { own, last, now }), earlier }]];
  });
  return {
    ...note,
    hosts: { ...note.hosts, ...Object.fromEntries(news.map(({ cache, host }) => [cache, host])) },
    services: { ...note.services, ...Object.fromEntries(due) },
    untold: [...new Set([...note.untold, ...changes.map(([cache]) => cache)])],
  };
};

/** Whether a reading is of the noted publication. */
export const isNoted = ({ publishedAt, address }: Pick<Host, 'publishedAt' | 'address'>, known: Host): boolean =>
  publishedAt === known.publishedAt && address === known.address;

/** A cache may be called `constructor`. */
export const hostIn = ({ hosts }: Pick<RestartNote, 'hosts'>, cache: string): Host | undefined =>
  Object.hasOwn(hosts, cache) ? hosts[cache] : undefined;

/** Whether a restart still waits for the changes of further caches. */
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

const only = <T>(record: Readonly<Record<string, T>>, keys: readonly string[]): Record<string, T> =>
  Object.fromEntries(Object.entries(record).filter(([key]) => keys.includes(key)));
