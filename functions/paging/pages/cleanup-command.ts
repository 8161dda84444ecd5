import type { Advice } from '../../contract/advice.ts';
import { type Cluster, listCacheClusters } from '../../contract/backup-clusters.ts';
import type { Config } from '../../contract/config.ts';
import { gdfCommand } from './gdf-command.ts';

/** Builds the `gdf cleanup` command that names these clusters. Pure. */
export const buildCleanupCommand = (
  config: Pick<Config, 'backups'>,
  clusters: readonly Cluster[],
  options: { readonly dryRun?: true } = {},
): Advice => {
  const ids = clusters.map((cluster) => formatClusterArgument(config, cluster));
  return gdfCommand('cleanup', ids, options);
};

/**
 * Builds the `gdf cleanup` command for a cache's old cluster. gdf deletes an original cluster only by its ID. Any other
 * is left to the cache's name, because an ID also overrides the checks for data that may still be wanted. Pure.
 */
export const buildOldClusterCleanup = (
  config: Pick<Config, 'backups'>,
  { name, cluster, isRestored }: { readonly name: string; readonly cluster: Cluster; readonly isRestored: boolean },
): Advice => (isRestored ? gdfCommand('cleanup', name) : buildCleanupCommand(config, [cluster]));

/** Adds the Region if the ID alone would mean a cache, or a cluster in another Region too. */
const formatClusterArgument = ({ backups = {} }: Pick<Config, 'backups'>, cluster: Cluster): string => {
  const namesakes = Object.values(backups)
    .flatMap(listCacheClusters)
    .filter(({ id }) => id === cluster.id);
  return namesakes.length > 1 || Object.hasOwn(backups, cluster.id) ? formatQualifiedId(cluster) : cluster.id;
};

/** The same form as an import ID in Terraform's AWS provider. */
export const formatQualifiedId = ({ id, region }: Cluster): string => `${id}@${region}`;
