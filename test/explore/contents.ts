import type { Engine } from '../../functions/contract/manifest.ts';
import type { ClusterRef } from '../../sandbox/aws/services/elasticache.ts';
import type { Entry } from '../../sandbox/history.ts';
import type { Site } from '../stage/clusters.ts';
import type { Stage } from '../stage/stage.ts';

/**
 * A backed-up cache starts with this many keys that never expire. A backup carries their state to the restored cluster.
 */
const ITEMS = 300;

/** The state of these keys in a cluster. */
export interface Contents {
  readonly isWhole: boolean;
  /** The value that a bad deployment wrote. Each deployment writes a different one. */
  readonly corruption: string | undefined;
}

/** A sample of the keys, large enough to cover every shard. */
const sample: readonly string[] = Array.from({ length: 20 }, (_, index) => `item:${index}`);

export const fill = ({ caches }: Stage, region: string): void => caches.store(region, ITEMS, { prefix: 'item' });

export const corrupt = ({ caches, now }: Stage, region: string): void =>
  caches.nemesis.overwrite(caches.clusterIn(region), 'price', `wrong since ${now()}`);

export const readClusterContents = ({ caches, see }: Stage, site: Site): Contents => ({
  isWhole: sample.every((key) => see.holds(site, key)),
  corruption: caches.get(site, 'price'),
});

/** The sandbox's default, for a cluster that does not specify an engine. */
const firstEngine: Engine = { engine: 'valkey', engineVersion: '8.0.1' };

/** Undefined if there is no such cluster. */
export const readEngine = ({ elasticache }: Stage, cluster: ClusterRef | undefined): Engine | undefined => {
  const found = cluster && elasticache.cluster(cluster);
  return (
    found && {
      engine: found.engine ?? firstEngine.engine,
      engineVersion: found.engineVersion ?? firstEngine.engineVersion,
    }
  );
};

/**
 * Whether a cluster is deleted or has nodes whose process has ended, which are the only ways to lose its data. The
 * simulation can still read the data of a cluster that hangs, is full, rejects the credentials or is in a failed
 * Region.
 */
export const isWiped = (entries: readonly Entry[], cluster: string): boolean => {
  const wipes = ['redis:killed', 'elasticache:cluster-deleted'];
  const changes = [...wipes, 'redis:restarted', 'redis:replica-restarted', 'elasticache:created'];
  const last = entries.findLast(({ name, detail }) => detail?.cluster === cluster && changes.includes(name));
  return last !== undefined && wipes.includes(last.name);
};

/** The last complete backup from before anything happened to the data. */
export const goodBackup = ({ history, datastore, caches }: Stage): string | undefined => {
  const clusters: readonly unknown[] = caches.clusters.map(({ id }) => id);
  const harm = history.entries.find(
    ({ name, detail }) => /^redis:(overwritten|flushed|killed)$/.test(name) && clusters.includes(detail?.cluster),
  );
  return history.entries
    .filter(({ kind, name, at }) => kind === 'effect' && name === 'events:PutEvents' && at <= (harm?.at ?? at))
    .map(({ detail }) => Object(detail?.detail))
    .findLast(({ cache, outcome }) => cache === datastore && outcome === 'complete')?.backup;
};
