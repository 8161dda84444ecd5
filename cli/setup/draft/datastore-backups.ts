import { findBackedUpDatastore } from '../../../functions/contract/backup-clusters.ts';
import { countByRegion, guaranteedCapacity } from '../../../functions/contract/capacity.ts';
import type { Config, ConfigInput } from '../../../functions/contract/config.ts';
import { getDefaultBackupName } from '../../../functions/contract/default-backups.ts';
import { initPlaceholder } from '../../../functions/contract/placeholders.ts';
import type { Cluster } from '../account/inventory.ts';
import { generateRecoveryClusterId, getClusterId } from './cache-names.ts';
import type { Backups } from './compose-backups.ts';
import type { Draft } from './draft-config.ts';

type Datastore = ConfigInput['datastores'][string];
type Entry = readonly [string, Backups[string]];
type Account = Pick<Draft, 'found' | 'inventories' | 'deployedCaches'>;

/**
 * Writes out each new datastore's default backups, with the restore settings of its secondary, so that a restore can be
 * tested. It runs last, because an entry repeats the datastore's `access` and `network`. A datastore keeps the default
 * if the user would have to fill in a value twice, or if the entries might not fit in the stack. Pure.
 */
export const withDatastoreBackups = (config: ConfigInput, account: Account): ConfigInput => {
  const deployed = account.deployedCaches.find((cache) => cache.config)?.config;
  const datastores = Object.entries(config.datastores);
  const kept = datastores.flatMap(([name, datastore]) => findDeployedEntry(deployed, [name, datastore]));
  const added = datastores
    .filter(([name]) => !account.deployedCaches.some((cache) => cache.name === name))
    .flatMap((datastore) => buildEntry(datastore, account))
    .filter(([name]) => !Object.keys({ ...config.datastores, ...config.backups }).includes(name));
  const all = [...datastores, ...Object.entries(config.backups ?? {}), ...kept, ...added].map(([, cache]) => cache);
  const hasRoom = countByRegion(all).every(({ count }) => count <= guaranteedCapacity.longestNames);
  const entries = [...kept, ...(hasRoom ? added : [])];
  return entries.length === 0 ? config : { ...config, backups: { ...config.backups, ...Object.fromEntries(entries) } };
};

/** Without its entry, a deployed datastore would leave its stored backups behind. */
const findDeployedEntry = (
  deployed: Config | undefined,
  [name, { replicationGroups }]: readonly [string, Datastore],
): readonly Entry[] =>
  Object.entries(deployed?.backups ?? {}).filter(
    ([, cache]) =>
      deployed &&
      findBackedUpDatastore(deployed, cache) === name &&
      replicationGroups[cache.home] === cache.replicationGroups[cache.home],
  );

/** An entry under `backups` has two Regions, so a third member would get no copies. */
const buildEntry = ([name, datastore]: readonly [string, Datastore], account: Account): readonly Entry[] => {
  const { globalReplicationGroupId, access, network, clusterMode, functionMemory, backup } = datastore;
  const [primary, secondary, third] = account.found.find(({ id }) => id === globalReplicationGroupId)?.clusters ?? [];
  const isComplete = !JSON.stringify([access, network]).includes(initPlaceholder);
  if (!primary || !secondary?.subnetGroup || third || backup !== undefined || !isComplete) return [];
  const { region, subnetGroup, securityGroups, group } = secondary;
  if (securityGroups.length === 0) return [];
  const entryName = getDefaultBackupName(name);
  const restore = {
    subnetGroup,
    securityGroups: [...securityGroups],
    ...(group.UserGroupIds?.[0] && { userGroups: [group.UserGroupIds[0]] }),
    ...(group.KmsKeyId && { kmsKey: group.KmsKeyId }),
  };
  const entry = {
    home: primary.region,
    replicationGroups: {
      [primary.region]: getClusterId(primary),
      [region]: chooseCopyId(entryName, secondary, account),
    },
    ...(clusterMode && { clusterMode }),
    every: '1d',
    keep: 7,
    restore: { [region]: restore },
    ...structuredClone({ access, network }),
    ...(functionMemory && { functionMemory }),
    dns: 'none' as const,
  };
  return [[entryName, entry]];
};

const chooseCopyId = (name: string, secondary: Cluster, { inventories }: Account): string => {
  const usedIds = new Set(
    inventories.flatMap(({ clusters, memcached }) => [...clusters.map(getClusterId), ...memcached]),
  );
  const cluster = { ...secondary, group: { ReplicationGroupId: name } };
  return generateRecoveryClusterId({ name, cluster }, secondary.region, usedIds);
};
