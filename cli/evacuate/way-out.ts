import { isDeepStrictEqual } from 'node:util';
import { isGone } from '../../functions/backups/advice/condition.ts';
import { abroadOf } from '../../functions/backups/advice/refuges.ts';
import { refugeOf } from '../../functions/backups/checks/refuge.ts';
import type { Advice } from '../../functions/contract/advice.ts';
import type { Region } from '../../functions/contract/region.ts';
import { gdfCommand } from '../../functions/paging/pages/gdf-command.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { judgeCache } from '../caches/cache-clients.ts';
import { refugeAmong, withUsableSpares } from '../caches/cache-clusters.ts';
import type { CacheReading } from '../caches/read-cache.ts';
import { namesOf, restoreCommand } from '../restore/batch.ts';

/** The options of `gdf restore`, or `status` if no restore is the next step. */
export type WayOut = { readonly fresh?: true; readonly region: Region } | 'status';

/** A cache under `backups` that an evacuation leaves behind. */
export interface LeftCache {
  readonly name: string;
  readonly way: WayOut;
}

/** One command for all caches that leave in the same way. It names them, because `--all` may mean others too. Pure. */
export const commandsToLeave = (caches: readonly LeftCache[]): readonly Advice[] =>
  caches.flatMap(({ name, way }) => {
    if (way === 'status') return gdfCommand('status', name);
    const names = namesOf(caches.filter((each) => isDeepStrictEqual(each.way, way)));
    return name === names[0] ? restoreCommand(names, way) : [];
  });

/**
 * How the clients of a cache leave a Region. A cache that may have its data takes it along. If a run or
 * a cluster is in the way of a restore, `gdf status` has the next step. Pure.
 */
export const wayOut = (reading: CacheReading, from: Region): WayOut => {
  const { cache, run } = reading;
  if (run) return 'status';
  const region = refugeOf(cache, from);
  const own = reading.regions.find((each) => each.region === from);
  // For its first minutes, a lost Region has no noted outage. But its cluster cannot be read.
  const isLost = isGone(judgeCache(reading)?.condition ?? 'unknown') || !valueIfAnswered(own?.cluster);
  if (!isLost) return { fresh: true, region };
  const { found } = refugeAmong(reading, abroadOf(withUsableSpares(reading), { region: from }));
  return valueIfAnswered(found) ? 'status' : { region };
};
