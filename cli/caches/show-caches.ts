import { refusalsAmong, refuseBadCredentials } from '../failure.ts';
import { onWrongClusterMode } from '../ready/cluster-mode.ts';
import type { Conclusion } from '../ready/readiness.ts';
import type { Session } from '../session.ts';
import type { Summary } from '../status/verdict.ts';
import type { Line } from '../text.ts';
import { cacheReadiness, cacheReadinessLines, cacheReadinessVerdict, outageLines } from './cache-readiness.ts';
import { cacheStatusData, cacheStatusLines, cacheSummary, isCacheWell } from './cache-status.ts';
import { type CacheReading, type Caches, readCache, restoresOf } from './read-cache.ts';

/** What a command adds about the caches under `backups`, after what it shows of the datastores. */
interface Shown {
  readonly data: readonly unknown[];
  /** One block of lines for each cache. */
  readonly blocks: readonly (readonly Line[])[];
  /** Why something was not read, and where the configuration contradicts what was read. */
  readonly failures: readonly string[];
  /** False if the exit status must be 1. */
  readonly isWell: boolean;
}

/** For `gdf status`. */
export const statusOfCaches = async (
  session: Session,
  caches: Caches,
): Promise<Shown & { readonly summaries: readonly Summary[] }> => {
  const { readings, failures } = await read(session, caches);
  const blocks = readings.map((reading) => cacheStatusLines(reading, session.flags));
  return {
    data: readings.map(cacheStatusData),
    blocks,
    summaries: readings.map(cacheSummary),
    failures,
    isWell: !caches.doCount || readings.every(isCacheWell),
  };
};

/** For `gdf ready`. */
export const readinessOfCaches = async (
  session: Session,
  caches: Caches,
): Promise<Shown & { readonly verdict: readonly Conclusion[] }> => {
  const { readings, failures } = await read(session, caches);
  const data = readings.flatMap(cacheReadiness);
  const blocks = [
    ...data.map((readiness) => cacheReadinessLines(session, { readiness, now: new Date() })),
    ...readings.map((reading) => outageLines(reading, session.flags)),
  ];
  const isWell = !caches.doCount || data.every(({ isReady }) => isReady);
  const wrongModes = readings.flatMap(({ name, cache: { kind, clusterMode }, follows, regions }) =>
    // The other kinds have only one mode.
    follows === undefined && kind === undefined
      ? onWrongClusterMode({ path: `backups.${name}`, clusterMode, regions })
      : [],
  );
  return { data, blocks, failures: [...failures, ...wrongModes], isWell, verdict: cacheReadinessVerdict(data) };
};

const read = async (session: Session, caches: Caches) => {
  const runs = restoresOf(session);
  const readings: readonly CacheReading[] = await Promise.all(
    caches.shown.map((each) => readCache(session, each, runs)),
  );
  const regions = readings.flatMap((reading) => reading.regions);
  refuseBadCredentials(
    session,
    regions.map(({ region, cluster }) => [region, cluster] as const),
  );
  const failures = regions.flatMap(({ region, cluster, published, notes, backup }) =>
    refusalsAmong([cluster, published, notes, backup], session.place(region)),
  );
  return { readings, failures: [...new Set(failures)] };
};
