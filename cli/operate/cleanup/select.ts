import { isSameCluster } from '../../../functions/backups/clusters.ts';
import { type Cluster, findBackedUpDatastore, listCacheClusters } from '../../../functions/contract/backup-clusters.ts';
import type { Config } from '../../../functions/contract/config.ts';
import { formatQualifiedId } from '../../../functions/paging/pages/cluster-commands.ts';
import { findCurrentCluster } from '../../inspect/cache/cache-clusters.ts';
import { gdf } from '../../output/programs.ts';
import { requireOneOf } from '../../output/require-one-of.ts';
import { UsageError } from '../../output/usage-error.ts';
import type { Candidate } from './decide.ts';
import type { Evidence, Selection } from './read-clusters.ts';

/** Interprets the arguments of `gdf cleanup`. Every function in this file is pure. */

/** Selects the cluster IDs to read. Throws `UsageError` for a name that is not a cache or one of its cluster IDs. */
export const selectClusters = (config: Config, names: readonly string[], flags = ''): readonly Selection[] => {
  const caches = Object.entries(config.backups ?? {}).map(([name, cache]) => ({
    name,
    cache,
    clusters: listCacheClusters(cache),
  }));
  const ids = caches.flatMap(({ clusters }) => clusters);
  const choices = [...new Set([...caches.map(({ name }) => name), ...ids.map(({ id }) => id)])];
  for (const name of names) {
    if (Object.hasOwn(config.datastores, name) && !choices.includes(name))
      throw new UsageError(`${name} is a datastore, and gdf never deletes its clusters`);
    if (caches.length === 0) throw new UsageError(`${name}: only a cache under \`backups\` has clusters to delete`);
    requireOneOf('cache or cluster', name, name.includes('@') ? ids.map(formatQualifiedId) : choices);
  }
  return caches.flatMap((selection) => {
    const { name, cache } = selection;
    const isWhole = names.length === 0 || names.includes(name);
    const clusters = selection.clusters.filter((each) => isWhole || names.some((word) => isNameOf(config, word, each)));
    const datastore = findBackedUpDatastore(config, cache);
    // No parameter shows who uses the clusters of a datastore's copy, and the first of them is the datastore's own.
    if (datastore !== undefined && names.length > 0 && clusters.length > 0)
      throw new UsageError(
        `${name} is a backup of the datastore ${datastore}, so gdf does not delete its clusters: ${gdf} ready ${name}${flags} prints the command`,
      );
    return datastore === undefined && clusters.length > 0 ? { ...selection, clusters } : [];
  });
};

/** A name that is both a cache and a cluster ID means the cache, which deletes less. */
const isNameOf = ({ backups = {} }: Pick<Config, 'backups'>, name: string, cluster: Cluster): boolean =>
  name === formatQualifiedId(cluster) || (name === cluster.id && !Object.hasOwn(backups, name));

/**
 * Returns the unused clusters, and any other cluster that is named, so that its row can say why it stays. Throws
 * `UsageError` if an ID matches an unused cluster in both Regions.
 */
export const selectCandidates = (
  config: Pick<Config, 'backups'>,
  { names, evidence }: { readonly names: readonly string[]; readonly evidence: readonly Evidence[] },
): readonly Candidate[] => {
  const exists = ({ view }: Evidence): boolean => view.outcome !== 'answered' || view.value !== undefined;
  const isUnused = (each: Evidence): boolean => exists(each) && !isSameCluster(findCurrentCluster(each.state), each);
  const named = names.flatMap((name) => {
    const matches = evidence.filter((each) => isNameOf(config, name, each));
    const unused = matches.filter(isUnused);
    if (unused.length > 1)
      throw new UsageError(`${name} exists in two Regions: specify ${unused.map(formatQualifiedId).join(' or ')}`);
    return [...unused, ...matches.filter(exists), ...matches].slice(0, 1);
  });
  const isOfNamedCache = ({ state }: Evidence): boolean => names.length === 0 || names.includes(state.name);
  return evidence
    .filter((each) => named.includes(each) || (isOfNamedCache(each) && isUnused(each)))
    .map((each) => ({ ...each, isNamed: named.includes(each) }));
};
