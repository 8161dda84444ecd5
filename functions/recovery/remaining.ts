import type { ClusterView } from '../backup-ports.ts';
import type { Cluster } from '../contract/backup-clusters.ts';
import { type BackedUpCache, parseIntervalMs } from '../contract/backups.ts';
import type { Incident, Intent } from '../contract/journal.ts';
import type { Manifest } from '../contract/manifest.ts';
import { getHomeRegion } from '../contract/protected-caches.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import type { RemainingTask, RemainingTasks } from '../contract/recovery.ts';
import type { Region } from '../contract/region.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { isSameEpoch } from '../shared/epoch.ts';
import { dayMs, hourMs, minuteMs } from '../shared/time.ts';
import type { Observation } from '../state/observation.ts';
import { getFirstCluster, getPublishedCluster } from '../state/published-cluster.ts';
import { findUnplannedMoveTime } from '../state/published-parameter.ts';
import type { CallResult } from '../views.ts';

/**
 * Lists what remains after a recovery, for pages and `gdf status`. Pure.
 *
 * Invariant: the list is empty only if everything that it depends on was read.
 */
export const listRemaining = (facts: DatastoreFacts | CacheFacts): RemainingTasks => {
  if (!facts.isSettled) return undefined;
  return 'datastore' in facts ? listDatastoreTasks(facts) : listCacheTasks(facts);
};

interface Facts {
  readonly name: string;
  /** The one with the highest epoch. A datastore's backup copy has none. */
  readonly parameter: PublishedEndpoint | undefined;
  /** There is no outage, and no run is in progress. */
  readonly isSettled: boolean;
  readonly now: number;
}

export interface DatastoreFacts extends Facts, Pick<Observation, 'datastore' | 'groups' | 'published'> {
  /** The journals that could be read. A function reads only its own Region's. */
  readonly journals: ReadonlyMap<Region, Incident | undefined>;
  /** The standbys whose cache is known to be down, or has not rejoined yet. */
  readonly down: readonly Region[];
}

export interface CacheFacts extends Facts {
  readonly cache: BackedUpCache;
  /** Every cluster ID of the cache, in both Regions. */
  readonly clusters: readonly (Cluster & { readonly view: CallResult<ClusterView | undefined> })[];
  /** Undefined if there is none, or the backups could not be read. */
  readonly lastGoodBackup: Pick<Manifest, 'backup' | 'dataFrom'> | undefined;
  /** Keys may have been lost, or clients still write to an inactive cluster. An operator must deal with that first. */
  readonly isDataAtRisk: boolean;
}

/** The problems of a standby that rule out a switchover to it. */
export const standbyFaults: readonly string[] = ['StandbyDown', 'ReplicationStopped'];

const listDatastoreTasks = (facts: DatastoreFacts): RemainingTasks => {
  const { name, datastore, parameter, journals } = facts;
  if (!parameter || parameter.separated) return undefined;
  const home = getHomeRegion(datastore);
  const isHome = parameter.primaryRegion === home;
  const journal = journals.get(parameter.primaryRegion);
  if (!journal) return isHome ? [] : undefined;
  const { intent } = journal;
  const movedAt = findUnplannedMoveTime(intent, parameter);
  if (!intent || movedAt === undefined) return [];
  if (mayBeGameDay(journal, movedAt, facts)) return undefined;
  const to = isHome ? intent.from : home;
  if (to === undefined || (isHome && !mayHaveLeftRealHome(intent, facts))) return [];
  return canSwitchOver(facts, to) ? [{ kind: isHome ? 'reverse' : 'failback', name, to }] : undefined;
};

/** A team that has changed its home Region looks the same, so the question does not stay for ever. */
const homeQuestionMs = 7 * dayMs;

/** A Region that had only taken over in an outage is not the usual primary. An adoption does not record its origin. */
const mayHaveLeftRealHome = ({ from, to, calledAt }: Intent, { journals, now }: DatastoreFacts): boolean =>
  from !== to && journals.get(from)?.intent?.kind !== 'promote' && now - Date.parse(calledAt) < homeQuestionMs;

/** A game day that has caused the failover also fails back, after its soak. */
const mayBeGameDay = (
  { gameDayPause: pause }: Incident,
  movedAt: string,
  { datastore, now }: DatastoreFacts,
): boolean => {
  if (!pause || movedAt < pause.since || movedAt > pause.until) return false;
  return now < Date.parse(pause.until) + (datastore.gameDays?.soak ?? 0) * minuteMs + hourMs;
};

/** An unreachable Region blocks a switchover, even if it is not the target. */
const canSwitchOver = ({ groups, published, parameter, down }: DatastoreFacts, to: Region): boolean =>
  !down.includes(to) &&
  isSameEpoch(valueOrUndefined(published.get(to))?.epoch, parameter?.epoch) &&
  [...groups.values()].every((result) => {
    const { status, members = [] } = { ...valueOrUndefined(result) };
    return status === 'available' && members.some(({ region, role }) => region === to && role === 'SECONDARY');
  });

/** The time that a scheduled backup may take before it counts as missed. */
const backupGraceMs = hourMs;

const listCacheTasks = (facts: CacheFacts): RemainingTasks => {
  const { name, cache, parameter, clusters, lastGoodBackup, isDataAtRisk, now } = facts;
  const statuses = clusters.map(({ view }) => (view.outcome === 'answered' ? view.value?.status : 'unread'));
  if (isDataAtRisk || statuses.includes('unread') || statuses.includes('creating')) return undefined;
  const backedUpAt = lastGoodBackup && Date.parse(lastGoodBackup.dataFrom);
  const isMissed = backedUpAt !== undefined && now - backedUpAt > parseIntervalMs(cache.every) + backupGraceMs;
  const tasks: readonly RemainingTask[] = [
    ...(isMissed ? [{ kind: 'backup', name } as const] : []),
    ...(parameter ? listClusterTasks(facts, getPublishedCluster(cache, parameter)) : []),
  ];
  // Every cutover starts a backup. The first publication is no cutover.
  const movedAt = parameter && parameter.epoch.counter > 1 ? parameter.promotedAt : undefined;
  const isBackedUp = lastGoodBackup !== undefined && lastGoodBackup.dataFrom >= (movedAt ?? '');
  return tasks.length > 0 || (isBackedUp && !statuses.includes('deleting')) ? tasks : undefined;
};

const listClusterTasks = (facts: CacheFacts, active: Cluster): readonly RemainingTask[] => {
  const { name, cache, clusters } = facts;
  const isAway = active.region !== cache.home;
  // The old cluster is then the only way back, so it is not listed for deletion.
  if (isAway && !cache.restore[cache.home]) return [{ kind: 'configure', name }];
  const homeClusters = clusters.filter(({ region }) => region === cache.home);
  // An interrupted `gdf move` continues with the cluster that it has created.
  const prepared = homeClusters.find(({ view }) => {
    const backup = valueOrUndefined(view)?.backup;
    return isAway && backup !== undefined && backup === facts.lastGoodBackup?.backup;
  });
  const inactive = clusters
    .filter((cluster) => cluster !== prepared && (cluster.region !== active.region || cluster.id !== active.id))
    .filter((cluster) => isBilledToCache(cache, cluster))
    .map(({ region, id }) => ({ region, id }));
  const hasFreeId = (region: Region): boolean =>
    clusters.some((cluster) => cluster.region === region && !valueOrUndefined(cluster.view));
  const canMove = prepared !== undefined || hasFreeId(cache.home);
  const blocking = isAway && !canMove ? inactive.filter(({ region }) => region === cache.home) : [];
  const others = inactive.filter((cluster) => !blocking.includes(cluster));
  const blocksRestore = others.some(({ region }) => !hasFreeId(region));
  return [
    ...(blocking.length > 0 ? [{ kind: 'freeId', name, clusters: blocking } as const] : []),
    ...(isAway && blocking.length === 0 ? [{ kind: 'failback', name, to: cache.home } as const] : []),
    ...(others.length > 0
      ? [{ kind: 'cleanup', name, clusters: others, ...(blocksRestore && { blocksRestore }) } as const]
      : []),
  ];
};

/** A cluster belongs to the cache only if a restore has created it, or if it is the original. */
const isBilledToCache = (cache: BackedUpCache, { region, id, view }: CacheFacts['clusters'][number]): boolean => {
  const cluster = valueOrUndefined(view);
  if (!cluster || cluster.status === 'deleting' || cluster.globalReplicationGroupId !== undefined) return false;
  return cluster.backup !== undefined || (region === cache.home && id === getFirstCluster(cache, region).id);
};
