import type { BackedUpCache } from '../functions/contract/backups.ts';
import type { Config, Datastore } from '../functions/contract/config.ts';
import type { Region } from '../functions/contract/region.ts';
import { known } from './nearest.ts';
import { gdf } from './programs.ts';
import { UsageError } from './usage-error.ts';

export type Named = readonly [name: string, datastore: Datastore];

/** Returns the specified datastore, or all datastores if no name is given. Throws `UsageError` if there is no match. */
export const datastoresNamed = (config: Config, name: string | undefined): readonly Named[] => {
  const all = Object.entries(config.datastores);
  return name === undefined && all.length > 0 ? all : [theDatastore(config, name)];
};

/**
 * Resolves a datastore or backed-up cache by name. The name is optional if there is only one. Throws `UsageError` if
 * there is no match.
 */
export const subjectNamed = (
  { datastores, backups = {} }: Config,
  name: string | undefined,
): { readonly name: string; readonly regions: readonly Region[] } => {
  const subjects = [...Object.keys(datastores), ...Object.keys(backups)];
  const wanted = name ?? (subjects.length === 1 ? subjects[0] : undefined);
  const chosen = wanted === undefined ? undefined : known('datastore or backed-up cache', wanted, subjects);
  const cache = backups[chosen ?? ''];
  if (chosen !== undefined && cache) return { name: chosen, regions: Object.keys(cache.replicationGroups) };
  const [datastore, { replicationGroups }] = theDatastore({ datastores }, chosen);
  return { name: datastore, regions: Object.keys(replicationGroups) };
};

/**
 * Resolves a datastore by name. The name is optional if there is only one. Throws `UsageError` if it is unknown or
 * ambiguous.
 */
export const theDatastore = (
  { datastores, backups }: Pick<Config, 'datastores' | 'backups'>,
  name: string | undefined,
): Named => {
  const names = Object.keys(datastores);
  const [only, ...others] = names;
  if (name === undefined && others.length > 0) throw new UsageError(`specify a datastore: ${names.join(', ')}`);
  if (name !== undefined && Object.hasOwn(backups ?? {}, name))
    throw new UsageError(
      `${name} is a cache under \`backups\`, not a datastore: use ${gdf} restore, history or report`,
    );
  const chosen = only === undefined ? '' : known('datastore', name ?? only, names);
  const datastore = datastores[chosen];
  if (datastore === undefined) throw new UsageError('the configuration does not contain any datastores');
  return [chosen, datastore];
};

/**
 * Resolves a backed-up cache by name. The name is optional if there is only one. Throws `UsageError` if it is unknown
 * or ambiguous.
 */
export const theCache = (
  { datastores, backups = {} }: Config,
  typed: string | undefined,
): readonly [string, BackedUpCache] => {
  const all = Object.entries(backups);
  const names = Object.keys(backups);
  const [first] = all;
  if (!first) throw new UsageError('no caches are backed up: add one to `backups` in the configuration and deploy');
  if (typed === undefined && names.length > 1) throw new UsageError(`specify a cache: ${names.join(', ')}`);
  if (typed !== undefined && Object.hasOwn(datastores, typed))
    throw new UsageError(`${typed} is a datastore, not a backed-up cache: choose from ${names.join(', ')}`);
  const name = known('backed-up cache', typed ?? first[0], names);
  return all.find(([each]) => each === name) ?? first;
};

/**
 * Returns the specified member Region, or all of them if none is given. Throws `UsageError` with a suggestion if the
 * Region is unknown.
 */
export const membersNamed = ([name, { replicationGroups }]: Named, region: string | undefined): readonly Region[] => {
  const members = Object.keys(replicationGroups);
  return region === undefined ? members : [known(`Region of ${name}`, region, members)];
};
