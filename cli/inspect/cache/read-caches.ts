import type { BackedUpCache } from '../../../functions/contract/backups.ts';
import type { Session } from '../../aws/session.ts';
import { assertValidCredentials, explainRejections } from '../../output/failure.ts';
import { withRecentWrites } from './cache-writes.ts';
import { type CacheState, createRestoreLister, listCacheReads, readCache } from './read-cache.ts';

/**
 * Reads all caches concurrently. `failures` explains the reads that failed. Throws `UsageError` for invalid
 * credentials.
 */
export const readCaches = async (
  session: Session,
  caches: readonly [string, BackedUpCache][],
): Promise<{ readonly states: readonly CacheState[]; readonly failures: readonly string[] }> => {
  const runs = createRestoreLister(session);
  const cacheStates: readonly CacheState[] = await Promise.all(
    caches.map(async (entry) => withRecentWrites(session, await readCache(session, entry, runs))),
  );
  return { states: cacheStates, failures: describeRejectedReads(session, cacheStates) };
};

/** Describes the reads that AWS rejected, listing each cause once. Throws `UsageError` for invalid credentials. */
export const describeRejectedReads = (session: Session, cacheStates: readonly CacheState[]): readonly string[] => {
  const regions = cacheStates.flatMap((cacheState) => cacheState.regions);
  assertValidCredentials(
    session,
    regions.map(({ region, cluster }) => [region, cluster] as const),
  );
  const failures = regions.flatMap((each) => explainRejections(listCacheReads(each), session.target(each.region)));
  return [...new Set(failures)];
};
