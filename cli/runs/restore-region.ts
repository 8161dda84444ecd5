import { refugeOf, settingsToAdd } from '../../functions/backups/checks/refuge.ts';
import { besideOf, isSame } from '../../functions/backups/clusters.ts';
import { clustersOf, datastoreBehind, isTestedIn } from '../../functions/contract/backup-clusters.ts';
import { shortLine } from '../../functions/contract/plain-line.ts';
import type { Region } from '../../functions/contract/region.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { clusterInUse, seenClusters, withUsableSpares } from '../caches/cache-clusters.ts';
import type { CacheReading } from '../caches/read-cache.ts';
import { known } from '../nearest.ts';
import { gdf } from '../programs.ts';
import type { Session } from '../session.ts';
import { UsageError } from '../usage-error.ts';
import type { RunOptions } from './rehearse-then-run.ts';

type Placed = Pick<CacheReading, 'name' | 'cache' | 'regions'>;

/** Chooses the Region in which a `restore` run starts. Throws `UsageError`. */
export const regionOfRestore = (session: Session, placed: Placed, options: RunOptions): Region => {
  const { name, cache } = placed;
  const { existing, test } = options.request;
  const away = refugeOf(cache);
  const region = namedRegion(placed, options);
  if (test && region !== undefined && !isTestedIn(cache, region))
    throw new UsageError(`${region} is the home Region of ${name}: tests run in ${away}`);
  if (test) return region ?? away;
  if (existing) return region ?? regionOfMove(session, placed);
  const chosen = region ?? defaultRegion(placed);
  if (cache.restore[chosen]) return chosen;
  const none = `no restore of ${name} is configured in ${chosen}`;
  const elsewhere = `To restore it in ${away}, add --region ${away}`;
  if (datastoreBehind(session.config, cache) !== undefined) throw new UsageError(`${none}. ${elsewhere}`);
  const instead =
    clusterInUse(placed)?.region === chosen
      ? elsewhere
      : `To move clients to its cluster there, run: ${gdf} restore ${name} --existing --region ${chosen}${session.flags}`;
  throw new UsageError(`${none}. ${instead}. To restore a backup in ${chosen}, ${settingsToAdd(name, cache)}`);
};

/** Returns the Region that the user specified, either directly or through a cluster ID. */
const namedRegion = (
  { name, cache }: Placed,
  { region: typed, request: { clusterId } }: RunOptions,
): Region | undefined => {
  const region = typed === undefined ? undefined : known(`Region for ${name}`, typed, [refugeOf(cache), cache.home]);
  if (typeof clusterId !== 'string') return region;
  const clusters = clustersOf(cache).filter((each) => each.region === (region ?? each.region));
  const [one, other] = clusters.filter(({ id }) => id === clusterId);
  // Do not suggest the closest match. The IDs are very similar, so it could be the wrong cluster.
  if (!one)
    throw new UsageError(
      `--cluster-id: ${name} has no cluster '${shortLine(clusterId, 100)}'${region ? ` in ${region}` : ''}: choose from ${clusters.map(({ id }) => id).join(', ')}`,
    );
  if (other) throw new UsageError(`both Regions use the ID ${clusterId}: add --region`);
  return one.region;
};

/**
 * The default for `--existing` does not depend on where the clients are, so repeating the command never moves them
 * back.
 */
const regionOfMove = ({ flags }: Session, placed: Placed): Region => {
  const { name, cache, regions } = placed;
  const away = refugeOf(cache);
  if (regions.some(({ region, published }) => region === away && published.outcome === 'dark'))
    throw new UsageError(`${away} is not responding: to fail the clients back, add --region ${cache.home}`);
  const existing = seenClusters(placed).filter(({ found }) => valueIfAnswered(found));
  const atHome = existing.filter(({ region }) => region === cache.home);
  if (atHome.length < 2) return away;
  if (atHome.length === existing.length) return cache.home;
  const unused = existing.filter((each) => !isSame(clusterInUse(placed), each)).map(({ id }) => id);
  throw new UsageError(
    `${name} has several clusters that clients do not use (${unused.join(', ')}). Specify one: ${gdf} restore ${name} --existing --cluster-id <id>${flags}`,
  );
};

/** Chooses the clients' Region if it has a spare and is reachable, and otherwise the other Region. */
const defaultRegion = (placed: Placed): Region => {
  const { cache, regions } = placed;
  const inUse = clusterInUse(placed);
  const refuge = refugeOf(cache, inUse?.region);
  const own = regions.find(({ region, published }) => region === inUse?.region && published.outcome !== 'dark');
  if (inUse && own && own.cluster.outcome !== 'dark' && besideOf(withUsableSpares(placed), inUse)) return own.region;
  // If the other Region is not configured for restores, a restore can still replace the cluster that clients use.
  return cache.restore[refuge] ? refuge : (own?.region ?? refuge);
};
