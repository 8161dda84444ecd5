import { assertValidCredentials, explainRejections } from '../failure.ts';
import type { Session } from '../session.ts';
import { type CacheSelection, type CacheState, createRestoreLister, readCache } from './read-cache.ts';

/**
 * Reads all caches concurrently. `failures` explains the reads that failed. Throws `UsageError` for invalid
 * credentials.
 */
export const readCaches = async (
  session: Session,
  caches: CacheSelection,
): Promise<{ readonly readings: readonly CacheState[]; readonly failures: readonly string[] }> => {
  const runs = createRestoreLister(session);
  const readings: readonly CacheState[] = await Promise.all(caches.shown.map((each) => readCache(session, each, runs)));
  return { readings, failures: describeRejectedReads(session, readings) };
};

/** Describes the reads that AWS rejected, listing each cause once. Throws `UsageError` for invalid credentials. */
export const describeRejectedReads = (session: Session, readings: readonly CacheState[]): readonly string[] => {
  const regions = readings.flatMap((reading) => reading.regions);
  assertValidCredentials(
    session,
    regions.map(({ region, cluster }) => [region, cluster] as const),
  );
  const failures = regions.flatMap(({ region, cluster, published, notes, backup }) =>
    explainRejections([cluster, published, notes, backup], session.place(region)),
  );
  return [...new Set(failures)];
};
