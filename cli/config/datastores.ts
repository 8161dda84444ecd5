import type { Config, Datastore } from '../../functions/contract/config.ts';
import {
  type BackupEntry,
  findDatastoreBackup,
  findDefaultBackupOwner,
  listBackupEntries,
  listDatastoresWithDefaultBackup,
} from '../../functions/contract/default-backups.ts';
import type { Region } from '../../functions/contract/region.ts';
import { gdf } from '../output/programs.ts';
import { requireOneOf, requireRegionOf } from '../output/require-one-of.ts';
import { UsageError } from '../output/usage-error.ts';

export type NamedDatastore = readonly [name: string, datastore: Datastore];

/** Returns the specified datastore, or all datastores if no name is given. Throws `UsageError` if there is no match. */
export const selectDatastores = (config: Config, name: string | undefined): readonly NamedDatastore[] => {
  const entries = Object.entries(config.datastores);
  return name === undefined && entries.length > 0 ? entries : [resolveDatastore(config, name)];
};

/**
 * Resolves a datastore or backed-up cache by name. The name is optional if there is only one. Throws `UsageError` if
 * there is no match.
 */
export const resolveDatastoreOrCache = (
  { datastores, backups = {} }: Config,
  name: string | undefined,
): { readonly name: string; readonly regions: readonly Region[] } => {
  const knownNames = [...Object.keys(datastores), ...Object.keys(backups)];
  const candidateName = name ?? (knownNames.length === 1 ? knownNames[0] : undefined);
  const selectedName =
    candidateName === undefined ? undefined : requireOneOf('datastore or backed-up cache', candidateName, knownNames);
  const cache = backups[selectedName ?? ''];
  if (selectedName !== undefined && cache) return { name: selectedName, regions: Object.keys(cache.replicationGroups) };
  const [datastore, { replicationGroups }] = resolveDatastore({ datastores }, selectedName);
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
  const [firstName, ...otherNames] = names;
  if (name === undefined && otherNames.length > 0) throw new UsageError(`specify a datastore: ${names.join(', ')}`);
  if (name !== undefined && Object.hasOwn(backups ?? {}, name))
    throw new UsageError(
      `${name} is a cache under \`backups\`, not a datastore: use ${gdf} restore, history or report`,
    );
  const selectedName = firstName === undefined ? '' : requireOneOf('datastore', name ?? firstName, names);
  const datastore = datastores[selectedName];
  if (datastore === undefined) throw new UsageError('the configuration does not contain any datastores');
  return [selectedName, datastore];
};

/**
 * Resolves an entry under `backups` by name. The name is optional if there is only one. Throws `UsageError` if it is
 * unknown or ambiguous.
 */
export const resolveCache = (config: Config, requestedName: string | undefined): BackupEntry => {
  const entries = Object.entries(config.backups ?? {});
  const datastore = findDefaultBackupOwner(config, requestedName ?? '') ?? requestedName;
  const loadOnly = listDatastoresWithDefaultBackup(config).map(([name]) => name);
  if (datastore === undefined ? entries.length === 0 && loadOnly.length > 0 : loadOnly.includes(datastore))
    throw new UsageError(
      `${datastore ?? loadOnly[0]} is a datastore, whose backups are loaded into the running cache: ${gdf} load ${datastore ?? loadOnly[0]}`,
    );
  if (requestedName !== undefined && entries.length > 0 && Object.hasOwn(config.datastores, requestedName))
    throw new UsageError(
      `${requestedName} is a datastore, not a backed-up cache: choose from ${entries.map(([name]) => name).join(', ')}`,
    );
  return chooseEntry(entries, requestedName);
};

/** Like `resolveCache`, for a command that takes, lists or loads backups. A datastore's name stands for its backups. */
export const resolveBackups = (config: Config, requestedName: string | undefined): BackupEntry => {
  if (requestedName === undefined || !Object.hasOwn(config.datastores, requestedName)) {
    const entries = listBackupEntries(config);
    const exact = entries.find(([name]) => name === requestedName);
    if (exact) return exact;
    const [name] = chooseEntry(
      entries.map(([entry, cache]) => [findDefaultBackupOwner(config, entry) ?? entry, cache]),
      requestedName,
    );
    return resolveBackups(config, name);
  }
  const entry = findDatastoreBackup(config, requestedName);
  if (entry) return entry;
  throw new UsageError(`${requestedName} is not backed up: remove datastores.${requestedName}.backup and deploy`);
};

const chooseEntry = (entries: readonly BackupEntry[], requestedName: string | undefined): BackupEntry => {
  const names = entries.map(([name]) => name);
  const [firstEntry] = entries;
  if (!firstEntry)
    throw new UsageError('no caches are backed up: add one to `backups` in the configuration and deploy');
  if (requestedName === undefined && names.length > 1) throw new UsageError(`specify a cache: ${names.join(', ')}`);
  const name = requireOneOf('backed-up cache', requestedName ?? firstEntry[0], names);
  return entries.find(([cacheName]) => cacheName === name) ?? firstEntry;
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
  return region === undefined ? members : [requireRegionOf(name, region, members)];
};

/** Which entries a command works on. */
interface Scope {
  readonly listNames: (config: Config) => readonly string[];
  readonly resolve: typeof resolveCache;
}

const restorable: Scope = { listNames: ({ backups = {} }) => Object.keys(backups), resolve: resolveCache };

/** Includes the datastores' default backups. */
export const allBackups: Scope = {
  listNames: (config) => listBackupEntries(config).map(([name]) => findDefaultBackupOwner(config, name) ?? name),
  resolve: resolveBackups,
};

/** Like `resolveCache`, for a command that also accepts `--all`. */
export const resolveSingleCache = (
  config: Config,
  name: string | undefined,
  scope: Scope = restorable,
): BackupEntry => {
  const names = scope.listNames(config);
  if (name === undefined && names.length > 1) throw new UsageError(`specify --all or a cache: ${names.join(', ')}`);
  if (name === 'all' && !names.includes(name))
    throw new UsageError("unknown backed-up cache 'all': did you mean --all?");
  return scope.resolve(config, name);
};

/** Resolves `--all` or several names to at least one cache. Throws `UsageError`. */
export const selectCaches = (
  config: Config,
  { all, names }: { readonly all?: true | undefined; readonly names: readonly string[] },
  scope: Scope = restorable,
): readonly BackupEntry[] => {
  if (all && names.length > 0) throw new UsageError('specify either --all or cache names');
  const [firstName, ...otherNames] = all ? scope.listNames(config) : names;
  return [...new Map([firstName, ...otherNames].map((name) => scope.resolve(config, name)))];
};
