import { formatServiceName } from '../contract/ecs-services.ts';
import type { ListedService } from '../contract/protected-caches.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import type { PublishedHost, Restart, RestartRecord, ServiceRecord } from '../contract/restarts.ts';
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
export const coalesceWindowMs = 32_000;

/**
 * The number of earlier restarts to keep. With the latest restart, this covers a failover, its failback and a game day.
 */
const maxEarlierRestarts = 3;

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
  storedRecord: RestartRecord | undefined,
  { installation, services }: RestartSettings,
): RestartRecord => {
  const activeAlerts = storedRecord?.standing ?? {};
  if (storedRecord?.installation !== installation)
    return { installation, hosts: {}, services: {}, untold: [], standing: activeAlerts };
  const caches = listServiceCaches(services);
  return {
    ...storedRecord,
    hosts: pick(storedRecord.hosts, caches),
    services: pick(storedRecord.services, services.map(formatServiceName)),
    untold: storedRecord.untold.filter((cache) => caches.includes(cache)),
  };
};

export interface ObservedHost extends PublishedHost {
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
export const withHosts = (record: RestartRecord, { services, hosts, now }: HostObservation): RestartRecord => {
  // An observation may be older than the record, because Parameter Store can lag and passes overlap.
  const updates = Object.entries(hosts).flatMap(([cache, { awayUntil, ...observedHost }]) => {
    const recordedHost = getRecordedHost(record, cache);
    if (
      recordedHost &&
      observedHost.publishedAt <= recordedHost.publishedAt &&
      !isRecordedHost(observedHost, recordedHost)
    )
      return [];
    // Another pass may already have recorded the revert, from an earlier publication of the same host.
    const isChange =
      recordedHost && (recordedHost.address !== observedHost.address || (awayUntil ?? '') > recordedHost.changedAt);
    return {
      cache,
      isChange,
      host: recordedHost && !isChange ? { ...observedHost, changedAt: recordedHost.changedAt } : observedHost,
    };
  });
  const changes = updates.flatMap(({ cache, host, isChange }) => (isChange ? [[cache, host] as const] : []));
  const dueServices = services.flatMap((service): [string, ServiceRecord][] => {
    const serviceChanges = changes.filter(([cache]) => service.caches.includes(cache));
    const previousRecord = record.services[formatServiceName(service)];
    if (serviceChanges.length === 0) return [];
    const lastRestart = previousRecord?.restart;
    const earlierRestarts = [
      ...(previousRecord?.earlier ?? []),
      ...(lastRestart && !isCoalescing(lastRestart, now) ? [lastRestart] : []),
    ].slice(-maxEarlierRestarts);
    return [
      [
        formatServiceName(service),
        {
          ...previousRecord,
          restart: scheduleRestart(service, { own: serviceChanges, last: lastRestart, now }),
          earlier: earlierRestarts,
        },
      ],
    ];
  });
  return {
    ...record,
    hosts: { ...record.hosts, ...Object.fromEntries(updates.map(({ cache, host }) => [cache, host])) },
    services: { ...record.services, ...Object.fromEntries(dueServices) },
    untold: [...new Set([...record.untold, ...changes.map(([cache]) => cache)])],
  };
};

/** Whether an observed host matches the recorded publication. */
export const isRecordedHost = (
  { publishedAt, address }: Pick<PublishedHost, 'publishedAt' | 'address'>,
  recordedHost: PublishedHost,
): boolean => publishedAt === recordedHost.publishedAt && address === recordedHost.address;

/** Checks for an own property, because a cache could be named `constructor`. */
export const getRecordedHost = ({ hosts }: Pick<RestartRecord, 'hosts'>, cache: string): PublishedHost | undefined =>
  Object.hasOwn(hosts, cache) ? hosts[cache] : undefined;

/** Whether a restart is still waiting for other caches to change. */
export const isCoalescing = (restart: Restart | undefined, now: Date): boolean =>
  restart?.state === 'due' && Date.parse(restart.at) > now.getTime();

interface Change {
  readonly own: readonly (readonly [string, PublishedHost])[];
  readonly last: Restart | undefined;
  readonly now: Date;
}

const scheduleRestart = (service: ListedService, { own: serviceChanges, last: lastRestart, now }: Change): Restart => {
  const pendingRestart = isCoalescing(lastRestart, now) ? lastRestart : undefined;
  const caches = [...new Set([...(pendingRestart?.caches ?? []), ...serviceChanges.map(([cache]) => cache)])];
  const times = [pendingRestart ?? [], serviceChanges.map(([, host]) => host)]
    .flat()
    .map(({ changedAt }) => Date.parse(changedAt));
  const until = pendingRestart?.at ?? new Date(Math.min(...times, now.getTime()) + coalesceWindowMs).toISOString();
  return {
    caches,
    changedAt: new Date(Math.max(...times)).toISOString(),
    state: 'due',
    at: service.caches.every((cache) => caches.includes(cache)) ? now.toISOString() : until,
  };
};

const pick = <T>(record: Readonly<Record<string, T>>, keys: readonly string[]): Record<string, T> =>
  Object.fromEntries(Object.entries(record).filter(([key]) => keys.includes(key)));
