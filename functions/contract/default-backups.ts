import { createHash } from 'node:crypto';
import { findBackedUpDatastore } from './backup-clusters.ts';
import { type BackedUpCache, scheduleDefaults } from './backups.ts';
import type { Config, Datastore } from './config.ts';

/**
 * Every Global Datastore is backed up, unless it declines or has an entry under `backups`. Its default entry is derived
 * here and is never part of `config.backups`, so code that restores, moves or deletes clusters cannot meet one.
 */

type Caches = Pick<Config, 'datastores' | 'backups'>;
export type BackupEntry = readonly [name: string, cache: BackedUpCache];

/** Lists everything that is backed up: the entries under `backups`, and then the datastores' default entries. */
export const listBackupEntries = (config: Caches): readonly BackupEntry[] => [
  ...Object.entries(config.backups ?? {}),
  ...listDefaultBackups(config),
];

export const listDefaultBackups = (config: Caches): readonly BackupEntry[] =>
  listDatastoresWithDefaultBackup(config).map(([name, datastore]) => [
    getDefaultBackupName(name),
    buildDefaultEntry(datastore),
  ]);

export const listDatastoresWithDefaultBackup = (config: Caches): readonly (readonly [string, Datastore])[] => {
  const covered = Object.values(config.backups ?? {}).map((cache) => findBackedUpDatastore(config, cache));
  return Object.entries(config.datastores).filter(([name, { backup }]) => backup !== false && !covered.includes(name));
};

/** Finds the entry that backs a datastore up, whether it is the default or the user's. */
export const findDatastoreBackup = (config: Caches, datastore: string): BackupEntry | undefined =>
  listBackupEntries(config).find(([, cache]) => findBackedUpDatastore(config, cache) === datastore);

/** Finds the datastore whose default entry has this name. */
const findDefaultBackupOwner = (config: Caches, name: string): string | undefined =>
  listDatastoresWithDefaultBackup(config).find(([datastore]) => getDefaultBackupName(datastore) === name)?.[0];

/** Returns the name in the user's configuration: the datastore's for a default entry, and otherwise the name itself. */
export const getDisplayName = (config: Caches, name: string): string => findDefaultBackupOwner(config, name) ?? name;

/** Returns the place in the configuration that has an entry's `every`, `at`, `keep` and `flushedOnPurpose`. */
export const getScheduleSettingsPath = (config: Caches, name: string): string => {
  const datastore = findDefaultBackupOwner(config, name);
  return datastore === undefined ? `backups.${name}` : `datastores.${datastore}.backup`;
};

/** Only a default entry has no restore settings. Its backups can be loaded, but not restored. */
export const isLoadOnly = ({ restore }: Pick<BackedUpCache, 'restore'>): boolean => Object.keys(restore).length === 0;

/** Whether a Region publishes the age of its latest backup. */
export const isMeasuredInRegion = (cache: BackedUpCache, region: string): boolean =>
  isLoadOnly(cache) ? Object.hasOwn(cache.replicationGroups, region) : cache.restore[region] !== undefined;

/** With `-backup`, this is the longest name of a cache. */
const maxStemLength = 17;
const hashLength = 4;

/**
 * Stored backups are found by this name, so it must never change, and depends only on the datastore's name. Without
 * hyphens, it cannot begin with the prefix of another cache's files.
 */
export const getDefaultBackupName = (datastore: string): string => {
  const stem = datastore.replaceAll('-', '');
  if (stem.length <= maxStemLength) return `${stem}-backup`;
  const hash = createHash('sha256').update(datastore).digest('hex').slice(0, hashLength);
  return `${stem.slice(0, maxStemLength - hashLength)}${hash}-backup`;
};

/** The entry has every member, so that the backup always comes from the primary. */
const buildDefaultEntry = (datastore: Datastore): BackedUpCache => {
  const { replicationGroups, access, network, clusterMode, preference, backup } = datastore;
  const { every = scheduleDefaults.every, keep = scheduleDefaults.keep, at, flushedOnPurpose } = backup || {};
  return {
    home: preference.findLast((region) => Object.hasOwn(replicationGroups, region)) ?? '',
    replicationGroups,
    clusterMode,
    every,
    at,
    keep,
    flushedOnPurpose,
    restore: {},
    access,
    network,
    dns: 'none',
    plainParameters: false,
  };
};
