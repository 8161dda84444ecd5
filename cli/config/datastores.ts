import { getBackedUpCache } from '../../functions/backups/cache-entry.ts';
import { findBackedUpDatastore } from '../../functions/contract/backup-clusters.ts';
import type { Config, Datastore } from '../../functions/contract/config.ts';
import {
  type BackupEntry,
  findDatastoreBackup,
  getDisplayName,
  listBackupEntries,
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
  config: Config,
  givenName: string | undefined,
): { readonly name: string; readonly regions: readonly Region[] } => {
  const { datastores, backups = {} } = config;
  const name = givenName && getDisplayName(config, givenName);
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
 * Resolves an entry under `backups` by its name or its datastore's. The name is optional if there is only one. Throws
 * `UsageError` if it is unknown or ambiguous.
 */
export const resolveCache = (config: Config, requestedName: string | undefined): BackupEntry => {
  const entries = Object.entries(config.backups ?? {});
  const name = requestedName && getDisplayName(config, requestedName);
  const written = entries.find(([, cache]) => name !== undefined && findBackedUpDatastore(config, cache) === name);
  if (written) return written;
  const datastores = Object.keys(config.datastores);
  if (name === undefined ? entries.length === 0 && datastores.length > 0 : datastores.includes(name))
    throw explainDatastore(config, name ?? datastores[0] ?? '');
  const chosen = chooseName(Object.keys(config.backups ?? {}), name);
  return [chosen, getBackedUpCache(config, chosen)];
};

const explainDatastore = (config: Config, name: string): UsageError =>
  new UsageError(
    [
      `${name} is a datastore, which is not restored. In an outage, run: ${gdf} status`,
      ...(findDatastoreBackup(config, name)
        ? [
            `To check its backup, or if keys are missing: ${gdf} load ${name} --dry-run`,
            'A restore test needs an entry under `backups` (docs/backup-reference.md)',
          ]
        : []),
    ].join('. '),
  );

/** Like `resolveCache`, for a command that takes, lists or loads backups. A datastore's name stands for its backups. */
export const resolveBackups = (config: Config, requestedName: string | undefined): BackupEntry => {
  const entries = listBackupEntries(config);
  const exact = entries.find(([name]) => name === requestedName);
  if (exact) return exact;
  const names =
    entries.length === 0 ? Object.keys(config.datastores) : entries.map(([name]) => getDisplayName(config, name));
  const name = Object.hasOwn(config.datastores, requestedName ?? '')
    ? String(requestedName)
    : chooseName(names, requestedName);
  const entry = findDatastoreBackup(config, name) ?? entries.find(([other]) => other === name);
  if (entry) return entry;
  throw new UsageError(`${name} is not backed up: remove backup: false from datastores.${name}, and deploy`);
};

const chooseName = (names: readonly string[], requestedName: string | undefined): string => {
  const [first] = names;
  if (first === undefined)
    throw new UsageError('no caches are backed up: add one to `backups` in the configuration and deploy');
  if (requestedName === undefined && names.length > 1) throw new UsageError(`specify a cache: ${names.join(', ')}`);
  return requireOneOf('backed-up cache', requestedName ?? first, names);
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
  listNames: (config) => listBackupEntries(config).map(([name]) => getDisplayName(config, name)),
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
