import type { Aws } from '../aws/connect-to-aws.ts';
import type { CallTarget } from '../failure.ts';
import { assignCacheNames } from './cache-names.ts';
import { listDiscoveredDatastores, listMemberRegions, uniqueName } from './compose-config.ts';
import type { RegionInventory } from './inventory.ts';
import { describeReadFailures } from './read-failures.ts';
import { describeUnreadMembers, readRegionInventory } from './read-inventory.ts';
import { listProtectedCaches } from './read-protected.ts';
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
  readonly place: CallTarget;
}

/** Finds the account's caches and how they are currently protected. Read-only, and never rejects. */
export const searchAccount = async (aws: Aws, { regions, place }: SearchScope): Promise<SearchResult> => {
  const read = await Promise.all(regions.map((each) => readRegionInventory(aws, each)));
  const inventories = read.flatMap(({ inventory }) => inventory ?? []);
  const all = listDiscoveredDatastores(inventories);
  const homes = listBackupCandidates(inventories, []).map(({ region }) => region);
  const withCaches = [...new Set([...listMemberRegions(all), ...homes])];
  const { deployed, unread } = await listProtectedCaches(aws, withCaches);
  const datastores = all.map((datastore) => uniqueName(datastore, all));
  const respondingRegions = inventories.map(({ region }) => region);
  return {
    inventories,
    choices: {
      all,
      candidates: assignCacheNames(listBackupCandidates(inventories, deployed), datastores),
      leftOut: listUnsupportedCaches(inventories, deployed),
      hasDatastore:
        all.length > 0 || inventories.some(({ clusters }) => clusters.some(({ group }) => getGlobalDatastoreId(group))),
      deployed,
      withCaches,
    },
    warnings: [
      ...describeReadFailures(
        read.flatMap((each) => each.unread),
        place,
        respondingRegions,
      ),
      ...describeUnreadMembers(inventories),
      ...describeReadFailures(unread, place),
    ],
  };
};
