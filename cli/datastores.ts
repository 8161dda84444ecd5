import type { BackedUpCache } from '../functions/contract/backups.ts';
import type { Config, Datastore } from '../functions/contract/config.ts';
import type { Region } from '../functions/contract/region.ts';
import { gdf } from './programs.ts';
import { requireOneOf } from './require-one-of.ts';
import { UsageError } from './usage-error.ts';

export type NamedDatastore = readonly [name: string, datastore: Datastore];

/** Returns the specified datastore, or all datastores if no name is given. Throws `UsageError` if there is no match. */
export const selectDatastores = (config: Config, name: string | undefined): readonly NamedDatastore[] => {
  const all = Object.entries(config.datastores);
  return name === undefined && all.length > 0 ? all : [resolveDatastore(config, name)];
};

/**
 * Resolves a datastore or backed-up cache by name. The name is optional if there is only one. Throws `UsageError` if
 * there is no match.
 */
export const resolveSubject = (
  { datastores, backups = {} }: Config,
  name: string | undefined,
): { readonly name: string; readonly regions: readonly Region[] } => {
  const subjects = [...Object.keys(datastores), ...Object.keys(backups)];
  const requested = name ?? (subjects.length === 1 ? subjects[0] : undefined);
  const chosen =
    requested === undefined ? undefined : requireOneOf('datastore or backed-up cache', requested, subjects);
  const cache = backups[chosen ?? ''];
  if (chosen !== undefined && cache) return { name: chosen, regions: Object.keys(cache.replicationGroups) };
  const [datastore, { replicationGroups }] = resolveDatastore({ datastores }, chosen);
  return { name: datastore, regions: Object.keys(replicationGroups) };
};

/**
 * Resolves a datastore by name. The name is optional if there is only one. Throws `UsageError` if it is unknown or
 * ambiguous.
 */
export const resolveDatastore = (
  { datastores, backups }: Pick<Config, 'datastores' | 'backups'>,
  name: string | undefined,
): NamedDatastore => {
  const names = Object.keys(datastores);
  const [only, ...others] = names;
  if (name === undefined && others.length > 0) throw new UsageError(`specify a datastore: ${names.join(', ')}`);
  if (name !== undefined && Object.hasOwn(backups ?? {}, name))
    throw new UsageError(
      `${name} is a cache under \`backups\`, not a datastore: use ${gdf} restore, history or report`,
    );
  const chosen = only === undefined ? '' : requireOneOf('datastore', name ?? only, names);
  const datastore = datastores[chosen];
  if (datastore === undefined) throw new UsageError('the configuration does not contain any datastores');
  return [chosen, datastore];
};

/**
 * Resolves a backed-up cache by name. The name is optional if there is only one. Throws `UsageError` if it is unknown
 * or ambiguous.
 */
export const resolveCache = (
  { datastores, backups = {} }: Config,
  requestedName: string | undefined,
): readonly [string, BackedUpCache] => {
  const all = Object.entries(backups);
  const names = Object.keys(backups);
  const [first] = all;
  if (!first) throw new UsageError('no caches are backed up: add one to `backups` in the configuration and deploy');
  if (requestedName === undefined && names.length > 1) throw new UsageError(`specify a cache: ${names.join(', ')}`);
  if (requestedName !== undefined && Object.hasOwn(datastores, requestedName))
    throw new UsageError(`${requestedName} is a datastore, not a backed-up cache: choose from ${names.join(', ')}`);
  const name = requireOneOf('backed-up cache', requestedName ?? first[0], names);
  return all.find(([each]) => each === name) ?? first;
};

/**
 * Returns the specified member Region, or all of them if none is given. Throws `UsageError` with a suggestion if the
 * Region is unknown.
 */
export const selectMemberRegions = (
  [name, { replicationGroups }]: NamedDatastore,
  region: string | undefined,
): readonly Region[] => {
  const members = Object.keys(replicationGroups);
  return region === undefined ? members : [requireOneOf(`Region of ${name}`, region, members)];
};
