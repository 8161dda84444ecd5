import { isSameCluster } from '../../../functions/backups/clusters.ts';
import { getTargetRegion, planRestores } from '../../../functions/backups/situation/plan.ts';
import { describeSettingsToAdd } from '../../../functions/backups/situation/wording.ts';
import {
  findBackedUpDatastore,
  getRecoveryRegion,
  isTestedInRegion,
  listCacheClusters,
} from '../../../functions/contract/backup-clusters.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { RestoreOptions } from '../../../functions/contract/restore.ts';
import { truncateLine } from '../../../functions/contract/sanitise-line.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import type { Session } from '../../aws/session.ts';
import { findCurrentCluster, listObservedClusters } from '../../inspect/cache/cache-clusters.ts';
import { toSituation } from '../../inspect/cache/cache-situation.ts';
import type { CacheState } from '../../inspect/cache/read-cache.ts';
import { gdf } from '../../output/programs.ts';
import { requireRegionOf } from '../../output/require-one-of.ts';
import { UsageError } from '../../output/usage-error.ts';
import type { RunOptions } from '../../runs/dry-run-then-run.ts';

/** A test reads nothing about the cache. */
type CacheLocation = CacheState | (Pick<CacheState, 'name' | 'cache'> & { readonly regions: readonly [] });

/** Chooses the Region in which a `restore` run starts. Throws `UsageError`. */
export const chooseRestoreRegion = (session: Session, location: CacheLocation, options: RunOptions): Region => {
  const { name, cache } = location;
  const { existing: existingClusters, test } = options.request;
  const recoveryRegion = getRecoveryRegion(cache);
  const region = getRequestedRegion(location, options);
  if (test && region !== undefined && !isTestedInRegion(cache, region))
    throw new UsageError(`${region} is the home Region of ${name}: tests run in ${recoveryRegion}`);
  if (test) return region ?? recoveryRegion;
  if (existingClusters) return region ?? getDefaultCutoverRegion(session, location);
  const selectedRegion = region ?? getDefaultRegion(location, options.request);
  if (cache.restore[selectedRegion]) return selectedRegion;
  const notConfiguredMessage = `no restore of ${name} is configured in ${selectedRegion}`;
  const otherRegionHint = `To restore it in ${recoveryRegion}, add --region ${recoveryRegion}`;
  if (findBackedUpDatastore(session.config, cache) !== undefined)
    throw new UsageError(`${notConfiguredMessage}. ${otherRegionHint}`);
  const alternative =
    findCurrentCluster(location)?.region === selectedRegion
      ? otherRegionHint
      : // biome-ignore lint/plugin: It corrects the operator's options.
        `To move clients to its cluster there, run: ${gdf} restore ${name} --existing --region ${selectedRegion}${session.flags}`;
  throw new UsageError(
    `${notConfiguredMessage}. ${alternative}. To restore a backup in ${selectedRegion}, ${describeSettingsToAdd(name, cache)}`,
  );
};

/** Returns the Region that the user specified, either directly or through a cluster ID. */
const getRequestedRegion = (
  { name, cache }: CacheLocation,
  { region: requestedRegion, request: { clusterId } }: RunOptions,
): Region | undefined => {
  const region =
    requestedRegion === undefined
      ? undefined
      : requireRegionOf(name, requestedRegion, [getRecoveryRegion(cache), cache.home]);
  if (typeof clusterId !== 'string') return region;
  const clusters = listCacheClusters(cache).filter((cluster) => cluster.region === (region ?? cluster.region));
  const [match, duplicate] = clusters.filter(({ id }) => id === clusterId);
  // Do not suggest the closest match. The IDs are very similar, so it could be the wrong cluster.
  if (!match)
    throw new UsageError(
      `--cluster-id: ${name} has no cluster '${truncateLine(clusterId, 100)}'${region ? ` in ${region}` : ''}: choose from ${clusters.map(({ id }) => id).join(', ')}`,
    );
  if (duplicate) throw new UsageError(`both Regions use the ID ${clusterId}: add --region`);
  return match.region;
};

/**
 * The default for `--existing` does not depend on where the clients are, so repeating the command never moves them
 * back.
 */
const getDefaultCutoverRegion = ({ flags }: Session, location: CacheLocation): Region => {
  const { name, cache, regions } = location;
  const recoveryRegion = getRecoveryRegion(cache);
  if (regions.some(({ region, published }) => region === recoveryRegion && published.outcome === 'dark'))
    throw new UsageError(`${recoveryRegion} is not responding: to fail the clients back, add --region ${cache.home}`);
  const existingClusters = listObservedClusters(location).filter(({ view }) => valueOrUndefined(view));
  const homeClusters = existingClusters.filter(({ region }) => region === cache.home);
  if (homeClusters.length < 2) return recoveryRegion;
  if (homeClusters.length === existingClusters.length) return cache.home;
  const unusedIds = existingClusters
    .filter((cluster) => !isSameCluster(findCurrentCluster(location), cluster))
    .map(({ id }) => id);
  throw new UsageError(
    // biome-ignore lint/plugin: It completes the operator's options.
    `${name} has several clusters that clients do not use (${unusedIds.join(', ')}). Specify one: ${gdf} restore ${name} --existing --cluster-id <id>${flags}`,
  );
};

/** Chooses the Region of the best restore, which is the one that pages and `gdf status` advise. */
const getDefaultRegion = (location: CacheLocation, request: RunOptions['request']): Region => {
  const { cache } = location;
  const options = RestoreOptions.pick({ backup: true, empty: true }).safeParse(request).data ?? {};
  const routes = 'now' in location ? planRestores(toSituation(location), options) : [];
  const regions = [...routes.map(getTargetRegion), findCurrentCluster(location)?.region];
  return regions.find((region) => region !== undefined && cache.restore[region]) ?? getRecoveryRegion(cache);
};
