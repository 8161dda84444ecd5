import { getRecoveryRegion, settingsToAdd } from '../../functions/backups/checks/recovery-region.ts';
import { getSiblingCluster, isSameCluster } from '../../functions/backups/clusters.ts';
import {
  findBackedUpDatastore,
  isTestedInRegion,
  listCacheClusters,
} from '../../functions/contract/backup-clusters.ts';
import { shortLine } from '../../functions/contract/plain-line.ts';
import type { Region } from '../../functions/contract/region.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { clusterInUse, listObservedClusters, withUsableSpares } from '../caches/cache-clusters.ts';
import type { CacheState } from '../caches/read-cache.ts';
import { gdf } from '../programs.ts';
import { requireOneOf } from '../require-one-of.ts';
import type { Session } from '../session.ts';
import { UsageError } from '../usage-error.ts';
import type { RunOptions } from './dry-run-then-run.ts';

type CacheLocation = Pick<CacheState, 'name' | 'cache' | 'regions'>;

/** Chooses the Region in which a `restore` run starts. Throws `UsageError`. */
export const chooseRestoreRegion = (session: Session, location: CacheLocation, options: RunOptions): Region => {
  const { name, cache } = location;
  const { existing, test } = options.request;
  const recoveryRegion = getRecoveryRegion(cache);
  const region = getRequestedRegion(location, options);
  if (test && region !== undefined && !isTestedInRegion(cache, region))
    throw new UsageError(`${region} is the home Region of ${name}: tests run in ${recoveryRegion}`);
  if (test) return region ?? recoveryRegion;
  if (existing) return region ?? defaultCutoverRegion(session, location);
  const chosen = region ?? defaultRegion(location);
  if (cache.restore[chosen]) return chosen;
  const notConfigured = `no restore of ${name} is configured in ${chosen}`;
  const otherRegionHint = `To restore it in ${recoveryRegion}, add --region ${recoveryRegion}`;
  if (findBackedUpDatastore(session.config, cache) !== undefined)
    throw new UsageError(`${notConfigured}. ${otherRegionHint}`);
  const alternative =
    clusterInUse(location)?.region === chosen
      ? otherRegionHint
      : `To move clients to its cluster there, run: ${gdf} restore ${name} --existing --region ${chosen}${session.flags}`;
  throw new UsageError(
    `${notConfigured}. ${alternative}. To restore a backup in ${chosen}, ${settingsToAdd(name, cache)}`,
  );
};

/** Returns the Region that the user specified, either directly or through a cluster ID. */
const getRequestedRegion = (
  { name, cache }: CacheLocation,
  { region: requested, request: { clusterId } }: RunOptions,
): Region | undefined => {
  const region =
    requested === undefined
      ? undefined
      : requireOneOf(`Region for ${name}`, requested, [getRecoveryRegion(cache), cache.home]);
  if (typeof clusterId !== 'string') return region;
  const clusters = listCacheClusters(cache).filter((each) => each.region === (region ?? each.region));
  const [match, duplicate] = clusters.filter(({ id }) => id === clusterId);
  // Do not suggest the closest match. The IDs are very similar, so it could be the wrong cluster.
  if (!match)
    throw new UsageError(
      `--cluster-id: ${name} has no cluster '${shortLine(clusterId, 100)}'${region ? ` in ${region}` : ''}: choose from ${clusters.map(({ id }) => id).join(', ')}`,
    );
  if (duplicate) throw new UsageError(`both Regions use the ID ${clusterId}: add --region`);
  return match.region;
};

/**
 * The default for `--existing` does not depend on where the clients are, so repeating the command never moves them
 * back.
 */
const defaultCutoverRegion = ({ flags }: Session, location: CacheLocation): Region => {
  const { name, cache, regions } = location;
  const recoveryRegion = getRecoveryRegion(cache);
  if (regions.some(({ region, published }) => region === recoveryRegion && published.outcome === 'dark'))
    throw new UsageError(`${recoveryRegion} is not responding: to fail the clients back, add --region ${cache.home}`);
  const existing = listObservedClusters(location).filter(({ found }) => valueIfAnswered(found));
  const homeClusters = existing.filter(({ region }) => region === cache.home);
  if (homeClusters.length < 2) return recoveryRegion;
  if (homeClusters.length === existing.length) return cache.home;
  const unused = existing.filter((each) => !isSameCluster(clusterInUse(location), each)).map(({ id }) => id);
  throw new UsageError(
    `${name} has several clusters that clients do not use (${unused.join(', ')}). Specify one: ${gdf} restore ${name} --existing --cluster-id <id>${flags}`,
  );
};

/** Chooses the clients' Region if it has a spare and is reachable, and otherwise the other Region. */
const defaultRegion = (location: CacheLocation): Region => {
  const { cache, regions } = location;
  const inUse = clusterInUse(location);
  const otherRegion = getRecoveryRegion(cache, inUse?.region);
  const activeRegion = regions.find(
    ({ region, published }) => region === inUse?.region && published.outcome !== 'dark',
  );
  if (
    inUse &&
    activeRegion &&
    activeRegion.cluster.outcome !== 'dark' &&
    getSiblingCluster(withUsableSpares(location), inUse)
  )
    return activeRegion.region;
  // If the other Region is not configured for restores, a restore can still replace the cluster that clients use.
  return cache.restore[otherRegion] ? otherRegion : (activeRegion?.region ?? otherRegion);
};
