import type { Aws } from '../../aws/connect-to-aws.ts';
import type { CallTarget } from '../../output/failure.ts';
import type { RegionInventory } from '../account/inventory.ts';
import { describeReadFailures } from '../account/read-failures.ts';
import { describeUnreadableMembers, readRegionInventory } from '../account/read-inventory.ts';
import { assignCacheNames, getClusterId, hasCluster } from './cache-names.ts';
import {
  type DiscoveredDatastore,
  getUniqueDatastoreName,
  listDiscoveredDatastores,
  listMemberRegions,
} from './compose-config.ts';
import { listProtectedCaches, type ProtectedCache } from './read-protected.ts';
import type { AccountCaches } from './select.ts';
import { getGlobalDatastoreId, listBackupCandidates, listUnsupportedCaches } from './unsupported-caches.ts';

interface SearchResult {
  readonly inventories: readonly RegionInventory[];
  readonly choices: AccountCaches;
  /** One warning for each resource that could not be read. */
  readonly warnings: readonly string[];
}

interface SearchScope {
  readonly regions: readonly string[];
  readonly target: CallTarget;
}

/** Finds the account's caches and how they are currently protected. Read-only, and never rejects. */
export const searchAccount = async (aws: Aws, { regions, target }: SearchScope): Promise<SearchResult> => {
  const results = await Promise.all(regions.map((entry) => readRegionInventory(aws, entry)));
  const inventories = results.flatMap(({ inventory }) => inventory ?? []);
  const discoveredDatastores = listDiscoveredDatastores(inventories);
  const homeRegions = listBackupCandidates(inventories, []).map(({ region }) => region);
  const regionsWithCaches = [...new Set([...listMemberRegions(discoveredDatastores), ...homeRegions])];
  const { deployed: protectedCaches, readFailures } = await listProtectedCaches(aws, regionsWithCaches);
  const datastores = discoveredDatastores.map((datastore) => ({
    ...datastore,
    deployedName: protectedCaches.find(
      ({ name, config }) => config?.datastores[name]?.globalReplicationGroupId === datastore.id,
    )?.name,
    reservedNames: protectedCaches.flatMap((cache) => (isOtherCache(cache, datastore) ? cache.name : [])),
  }));
  const datastoreNames = datastores.map((datastore) => getUniqueDatastoreName(datastore, datastores));
  const respondingRegions = inventories.map(({ region }) => region);
  return {
    inventories,
    choices: {
      datastores,
      candidates: assignCacheNames(listBackupCandidates(inventories, protectedCaches), datastoreNames, protectedCaches),
      excluded: listUnsupportedCaches(inventories, protectedCaches),
      hasDatastore:
        discoveredDatastores.length > 0 ||
        inventories.some(({ clusters }) => clusters.some(({ group }) => getGlobalDatastoreId(group))),
      deployed: protectedCaches,
      regionsWithCaches,
    },
    warnings: [
      ...describeReadFailures(
        results.flatMap((entry) => entry.readFailures),
        target,
        respondingRegions,
      ),
      ...describeUnreadableMembers(inventories),
      ...describeReadFailures(readFailures, target),
    ],
  };
};

/** A deployed cache whose cluster has joined a new Global Datastore is still the same cache. */
const isOtherCache = ({ name, config }: ProtectedCache, { clusters }: DiscoveredDatastore): boolean => {
  const cache = config?.datastores[name] ?? config?.backups?.[name];
  return (
    cache !== undefined &&
    !clusters.some((cluster) => hasCluster(cache, { region: cluster.region, id: getClusterId(cluster) }))
  );
};
