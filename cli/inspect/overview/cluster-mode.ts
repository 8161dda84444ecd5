import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import type { PublishedResult } from '../../../functions/state/observation.ts';

interface ClusterModeCheck {
  /** The path of the datastore or cache in the configuration, such as `backups.catalog`. */
  readonly path: string;
  readonly clusterMode: boolean | undefined;
  readonly regions: readonly { readonly published: PublishedResult }[];
}

/**
 * Returns a warning if `clusterMode` contradicts every published endpoint. Runs do not read this setting, so it never
 * blocks one. Pure.
 */
export const getClusterModeMismatchWarning = ({
  path,
  clusterMode = false,
  regions,
}: ClusterModeCheck): readonly string[] => {
  const modes = regions
    .flatMap(({ published }) => valueOrUndefined(published) ?? [])
    .map(({ configuration }) => configuration !== undefined);
  if (modes.length === 0 || modes.includes(clusterMode)) return [];
  const [actualMode, suggestion] = clusterMode
    ? ['cluster mode disabled', 'remove the setting']
    : ['cluster mode enabled', 'set it to true'];
  return [
    `${path}.clusterMode: the cache has ${actualMode}, so the sandbox simulates a different kind of cache: ${suggestion}`,
  ];
};
