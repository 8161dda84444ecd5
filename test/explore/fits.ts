import { findBackedUpDatastore } from '../../functions/contract/backup-clusters.ts';
import type { Config } from '../../functions/contract/config.ts';
import { subjectIn } from '../stage/subject.ts';
import type { Act } from './act.ts';

/** The configurations in which an act can happen. */

type Fits = NonNullable<Act['fits']>;
export const only = (fits: Fits, ...those: readonly Act[]): readonly Act[] => those.map((act) => ({ ...act, fits }));

export const isDatastore: Fits = ({ config, datastore }) => datastore in config.datastores;
export const isCache: Fits = (stage) => !isDatastore(stage);
/** Returns the datastore that a cache under `backups` is a copy of. */
export const originalOf = ({ config, datastore }: Parameters<Fits>[0]): string | undefined => {
  const cache = config.backups?.[datastore];
  return cache && findBackedUpDatastore(config, cache);
};
/** The caches under `backups` that are not copies. */
export const cachesWithClients = (config: Config): readonly string[] =>
  Object.keys({ ...config.backups }).filter((datastore) => originalOf({ config, datastore }) === undefined);
export const hasSeveralCaches = (config: Config): boolean => cachesWithClients(config).length > 1;
export const hasPassword: Fits = (stage) => subjectIn(stage, stage.datastore)?.access.auth !== 'none';
export const hasSpares: Fits = ({ config, datastore }) =>
  Object.values(config.backups?.[datastore]?.restore ?? {}).some(({ spare }) => spare !== undefined);
export const isServerless: Fits = ({ config, datastore }) => config.backups?.[datastore]?.kind === 'serverless';
export const hasNodes: Fits = (stage) => !isServerless(stage);
export const hasReplicas: Fits = ({ config, datastore }) => config.backups?.[datastore]?.kind === undefined;
export const hasGameDays: Fits = ({ config, datastore }) => config.datastores[datastore]?.gameDays !== undefined;
