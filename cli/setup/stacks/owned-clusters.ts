import { type Cluster, listCacheClusters } from '../../../functions/contract/backup-clusters.ts';
import type { Config } from '../../../functions/contract/config.ts';
import { listConfiguredCaches } from '../../../functions/contract/protected-caches.ts';
import type { Region } from '../../../functions/contract/region.ts';
import type { Template } from './read-stack.ts';

/** The clusters that a configuration or a stack controls. All functions are pure. */

/** A serverless cache can have the same ID as a replication group. */
export interface OwnedCluster extends Cluster {
  readonly isServerless: boolean;
}

/** Lists the clusters of one datastore or cache or, without a name, of all. */
export const listConfiguredClusters = (config: Config, name?: string): readonly OwnedCluster[] =>
  listConfiguredCaches(config)
    .filter(([cacheName]) => cacheName === (name ?? cacheName))
    .flatMap(([, cache]) =>
      listCacheClusters(cache).map(({ region, id }) => ({
        region,
        id: id.toLowerCase(),
        isServerless: 'kind' in cache && cache.kind === 'serverless',
      })),
    );

/** Lists the clusters that a template claims with the exports from infra/constructs/ownership.ts. */
export const listClaimedClusters = (template: Template | undefined, region: Region): readonly OwnedCluster[] =>
  Object.values(template?.Outputs ?? {}).flatMap((output) => {
    const [, kind, id] = /^failover:(cluster|serverless):(.+)$/.exec(Object(output).Export?.Name) ?? [];
    return id === undefined ? [] : { region, id, isServerless: kind === 'serverless' };
  });

/** Lists the clusters that are not among the others, without duplicates. */
export const excludeClusters = (
  clusters: readonly OwnedCluster[],
  others: readonly OwnedCluster[],
): readonly OwnedCluster[] =>
  clusters.filter((cluster, position) => !includesCluster([...others, ...clusters.slice(0, position)], cluster));

export const includesCluster = (clusters: readonly OwnedCluster[], cluster: OwnedCluster): boolean =>
  clusters.some(
    ({ region, id, isServerless }) =>
      region === cluster.region && id === cluster.id && isServerless === cluster.isServerless,
  );
