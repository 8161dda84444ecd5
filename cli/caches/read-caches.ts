import { refusalsAmong, refuseBadCredentials } from '../failure.ts';
import type { Session } from '../session.ts';
import { type CacheReading, type Caches, readCache, restoresOf } from './read-cache.ts';

/**
 * Reads all caches concurrently. `failures` explains the reads that failed. Throws `UsageError` for invalid
 * credentials.
 */
export const readCaches = async (
  session: Session,
  caches: Caches,
): Promise<{ readonly readings: readonly CacheReading[]; readonly failures: readonly string[] }> => {
  const runs = restoresOf(session);
  const readings: readonly CacheReading[] = await Promise.all(
    caches.shown.map((each) => readCache(session, each, runs)),
  );
  return { readings, failures: refusalsIn(session, readings) };
};

/** Describes the reads that AWS rejected, listing each cause once. Throws `UsageError` for invalid credentials. */
export const refusalsIn = (session: Session, readings: readonly CacheReading[]): readonly string[] => {
  const regions = readings.flatMap((reading) => reading.regions);
  refuseBadCredentials(
    session,
    regions.map(({ region, cluster }) => [region, cluster] as const),
  );
  const failures = regions.flatMap(({ region, cluster, published, notes, backup }) =>
    refusalsAmong([cluster, published, notes, backup], session.place(region)),
  );
  return [...new Set(failures)];
};
