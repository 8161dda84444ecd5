import { findBackedUpDatastore } from '../../../functions/contract/backup-clusters.ts';
import type { Region } from '../../../functions/contract/region.ts';
import type { Session } from '../../aws/session.ts';
import { createRestoreLister, findActiveRegionName, readCache } from '../../inspect/cache/read-cache.ts';
import { getTimeoutWarning, startAvailabilityRead } from '../../inspect/datastore/current-availability.ts';
import { warnAboutFailedReads } from '../../output/failure.ts';
import type { Line } from '../../output/text.ts';
import type { DatastoreState } from '../failover/datastore-state.ts';
import { planCacheMigration, type RemainingCache } from './cache-migration.ts';

/**
 * Starts reading whether each primary's own health checks time out, and whether it still receives writes. The returned
 * function gives the warnings, and never rejects. Nothing is read if the Region is down, so an outage is not prolonged.
 */
export const startTimeoutReads = (
  session: Session,
  from: Region,
  states: readonly DatastoreState[],
): (() => Promise<readonly Line[]>) => {
  const reads = states
    .filter(({ groups }) => groups.get(from)?.outcome === 'answered')
    .map(({ name, datastore }) => ({ name, finish: startAvailabilityRead(session, [name, datastore]) }));
  return async () => {
    const warnings = reads.map(async ({ name, finish }) => getTimeoutWarning(name, (await finish()).clients));
    return (await Promise.all(warnings)).flat();
  };
};

/**
 * Lists the backed-up caches whose clients are pointed to `from`. If the parameters cannot be read, a cache is assumed
 * to be in its home Region. A datastore's copy is excluded because it has no clients.
 */
export const listCachesUsingRegion = async (session: Session, from: Region): Promise<readonly RemainingCache[]> => {
  const { config } = session;
  const caches = Object.entries(config.backups ?? {}).filter(([, cache]) => !findBackedUpDatastore(config, cache));
  const runs = createRestoreLister(session);
  const cacheStates = await Promise.all(caches.map((entry) => readCache(session, entry, runs)));
  const unlocatedCaches = cacheStates.filter(({ regions }) => findActiveRegionName(regions) === undefined);
  warnAboutFailedReads(
    session,
    `check which Region the clients of ${unlocatedCaches.map(({ name }) => name).join(', ')} use`,
    unlocatedCaches.flatMap(({ regions }) => regions.map(({ region, published }) => [region, published] as const)),
  );
  return cacheStates
    .filter(({ regions, cache }) => (findActiveRegionName(regions) ?? cache.home) === from)
    .map((cacheState) => ({
      name: cacheState.name,
      migration: planCacheMigration(cacheState, from),
      isUnproven: cacheState.isUnproven,
    }));
};
