import { isKeptAway } from '../../../functions/backups/situation/remaining.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { listCompanions } from '../../../functions/placement/split-services.ts';
import type { Session } from '../../aws/session.ts';
import { listStatusTasks, toSituation } from '../cache/cache-situation.ts';
import type { CacheState } from '../cache/read-cache.ts';
import { readCache } from '../cache/read-cache.ts';
import { canFailBack } from '../datastore/datastore-report.ts';
import { readStatus } from '../datastore/read-status.ts';
import type { OverviewData } from './frame.ts';

/**
 * Adds the caches that keep each cache from failing back, because they share a service with it and cannot move. A cache
 * that the command does not cover is read only if it matters.
 */
export const withCompanions = (
  session: Session,
  { datastores, caches }: OverviewData,
): Promise<readonly CacheState[]> => {
  const { config } = session;
  const isBlocked = async (name: string, home: Region): Promise<boolean> => {
    const [datastore, cache] = [config.datastores[name], config.backups?.[name]];
    if (datastore)
      return !canFailBack(
        datastores.find((each) => each.name === name) ?? (await readStatus(session, name, datastore)),
        home,
      );
    const state = caches.find((each) => each.name === name) ?? (cache && (await readCache(session, [name, cache])));
    return state !== undefined && isKeptAway(toSituation(state), home);
  };
  const addCompanions = async (cacheState: CacheState): Promise<CacheState> => {
    const { name, cache } = cacheState;
    if (!listStatusTasks(cacheState).some(({ kind }) => kind === 'failback')) return cacheState;
    const companions = listCompanions(config, name, cache.home);
    const results = await Promise.all(companions.map((companion) => isBlocked(companion, cache.home)));
    return { ...cacheState, blockedCompanions: companions.filter((_, index) => results[index]) };
  };
  return Promise.all(caches.map(addCompanions));
};
