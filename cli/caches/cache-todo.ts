import { nothingToDo } from '../../functions/advice/words.ts';
import { isUsable } from '../../functions/backups/catalog.ts';
import { refugeOf } from '../../functions/backups/refuge.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { lookAgain } from '../look-again.ts';
import { gdf } from '../programs.ts';
import { clientsOfCache, differencesIn, isCacheServed, outageOf } from './cache-clients.ts';
import { cacheReadiness } from './cache-readiness.ts';
import { type CacheReading, type CacheRegion, isUnwatched, regionInUse, unreadAmong } from './read-cache.ts';

/**
 * The next step for a cache. A restore loses writes, so it is advised only for a noted outage, and only in a Region
 * that gdf has read. "Nothing to do" needs every read. Pure.
 */
export const todoOf = (reading: CacheReading, flags: string): string => {
  const refuge = reading.regions.find(({ region }) => region === refugeOf(reading.cache, regionInUse(reading.regions)));
  const command = (verb: string): string => `${gdf} ${verb} ${reading.name}${flags}`;
  const unread = `Not everything in ${unreadAmong(reading.regions).join(' and ')} could be read. ${lookAgain(`status ${reading.name}`, flags)}`;
  const words = { command, unread, hindered: `A restore would not work. See why: ${command('ready')}` };
  if (refuge && valueIfAnswered(refuge.cluster)?.status === 'creating')
    return `A restore is creating the cluster in ${refuge.region}. To see its run: ${command('history')}`;
  return refuge && reading.follows === undefined && outageOf(reading)
    ? inOutage(refuge, words)
    : withoutOutage(reading, words);
};

interface Words {
  readonly command: (verb: string) => string;
  readonly unread: string;
  readonly hindered: string;
}

const inOutage = (
  { region, cluster, published, backup }: CacheRegion,
  { command, unread, hindered }: Words,
): string => {
  // An unread parameter may say that clients have moved there already.
  if (cluster.outcome !== 'answered' || published.outcome !== 'answered') return unread;
  if (isUsable(cluster.value?.status))
    return `If that lasts, see what the cluster in ${region} holds: ${command('restore')} --existing --region ${region} --dry-run`;
  if (cluster.value || !backup) return hindered;
  if (backup.outcome !== 'answered') return unread;
  return backup.value ? `If that lasts, restore it: ${command('restore')}` : hindered;
};

const withoutOutage = (reading: CacheReading, { command, unread, hindered }: Words): string => {
  const { regions, now } = reading;
  const problems = [
    ...differencesIn(regions),
    ...(regions.some((each) => isUnwatched(each, now)) ? ['caches-unwatched'] : []),
  ];
  if (problems.length > 0) return `See ${problems.join(' and ')} in the runbook.`;
  if (unreadAmong(regions).length > 0) return unread;
  const own = regions.find(({ region }) => region === regionInUse(regions));
  if (clientsOfCache(reading).state === 'unserved' && isUsable(valueIfAnswered(own?.cluster)?.status))
    return 'WatchCaches tries to correct that every minute. If it lasts, point those clients to the cluster yourself.';
  if (!isCacheServed(reading))
    return `WatchCaches checks every minute. Look again in a few minutes: ${command('status')}`;
  const readiness = cacheReadiness(reading);
  if (readiness.some(({ isReady }) => !isReady)) return hindered;
  const findings = readiness.flatMap((each) => each.findings);
  const open = findings.find(({ pagedAt, reason }) => pagedAt || reason === 'backup-age');
  if (open) return `${open.reason} is open. See what to do: ${command('ready')}`;
  const isUntested = findings.some(({ reason }) => reason === 'RestoreUntested');
  return isUntested ? `When it suits you, test a restore: ${command('restore')} --test` : nothingToDo;
};
