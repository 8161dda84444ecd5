import { describeDeployment } from '../../../functions/contract/deployment.ts';
import { gdf } from '../../output/programs.ts';
import { requireOneOf } from '../../output/require-one-of.ts';
import { UsageError } from '../../output/usage-error.ts';
import type { Cluster } from '../account/inventory.ts';
import { type Candidate, getClusterId } from './cache-names.ts';
import { type DiscoveredDatastore, getUniqueDatastoreName, listMemberRegions } from './compose-config.ts';
import type { ProtectedCache } from './read-protected.ts';
import type { UnsupportedCache } from './unsupported-caches.ts';

/** All caches in the account, grouped by how they can be protected. */
export interface AccountCaches {
  readonly datastores: readonly DiscoveredDatastore[];
  readonly candidates: readonly Candidate[];
  readonly excluded: readonly UnsupportedCache[];
  /** Whether the account has a Global Datastore, including one that could not be read. */
  readonly hasDatastore: boolean;
  readonly deployed: readonly ProtectedCache[];
  /** The Regions that were searched to build `deployed`. */
  readonly regionsWithCaches: readonly string[];
}

interface SelectionRequest {
  /** The names and IDs that the user specified. */
  readonly specifiedNames: readonly string[];
  readonly wantsAll: boolean;
  readonly deployment: string | undefined;
}

/**
 * Selects the caches to include in the configuration. If the account has a Global Datastore, other caches are included
 * only on request, so that a script that runs `gdf init` does not get unexpected costs and placeholders. Throws
 * `UsageError` if a specified cache cannot be included, or if all caches belong to other deployments. Pure.
 */
export const selectCaches = (
  accountCaches: AccountCaches,
  { specifiedNames: requestedNames, wantsAll, deployment }: SelectionRequest,
): { readonly datastores: readonly DiscoveredDatastore[]; readonly caches: readonly Candidate[] } => {
  const { datastores: allDatastores, candidates, hasDatastore, deployed: protectedCaches } = accountCaches;
  const otherDeploymentCaches = protectedCaches.filter((entry) => entry.deployment !== deployment);
  const isDatastore = (input: string): boolean =>
    allDatastores.some((datastore) => [datastore.id, getUniqueDatastoreName(datastore, allDatastores)].includes(input));
  const requestedCaches = requestedNames
    .filter((input) => !isDatastore(input))
    .flatMap((input) => findCachesByName(input, accountCaches));
  const matches = candidates.filter((entry) =>
    requestedNames.length > 0 ? requestedCaches.includes(entry) : wantsAll || !hasDatastore,
  );
  const findOwner = ({ name, cluster }: Candidate) =>
    otherDeploymentCaches.find((entry) => entry.name === name && entry.region === cluster.region);
  const caches = matches.filter((entry) => !findOwner(entry));
  const owners = matches.flatMap((entry) => findOwner(entry) ?? []);
  if (owners.length > 0 && (requestedNames.length > 0 || caches.length + allDatastores.length === 0))
    throw createOwnershipError(owners, 'cache');

  const regions = listMemberRegions(allDatastores);
  const selection = {
    specifiedNames: requestedNames.filter(isDatastore),
    foreign: otherDeploymentCaches.filter(({ region }) => regions.includes(region)),
  };
  const isUnowned = (datastore: DiscoveredDatastore): boolean =>
    !selection.foreign.some(({ name }) => name === getUniqueDatastoreName(datastore, allDatastores));
  const includesDatastores =
    requestedNames.length > 0
      ? selection.specifiedNames.length > 0
      : allDatastores.some((datastore) => isUnowned(datastore) || caches.length === 0);
  const selectedDatastores = includesDatastores ? selectGlobalDatastores(allDatastores, selection) : [];
  const selectedClusters = [
    ...selectedDatastores.flatMap(({ clusters }) => clusters),
    ...caches.map(({ cluster }) => cluster),
  ];
  const conflictingCache = caches.find(
    (entry) => hasIdConflict(entry, selectedClusters) && requestedNames.includes(entry.name),
  );
  if (conflictingCache) throw new UsageError(`${conflictingCache.name}: ${describeIdConflict(conflictingCache)}`);
  return { datastores: selectedDatastores, caches: caches.filter((entry) => !hasIdConflict(entry, selectedClusters)) };
};

/**
 * ElastiCache allows a serverless cache to have the same ID as a node-based cluster, but one configuration cannot
 * contain both.
 */
export const hasIdConflict = ({ cluster }: Candidate, selectedClusters: readonly Cluster[]): boolean =>
  cluster.kind === 'serverless' &&
  selectedClusters.some(
    (entry) =>
      entry.kind !== 'serverless' && entry.region === cluster.region && getClusterId(entry) === getClusterId(cluster),
  );

export const describeIdConflict = ({ name }: Candidate): string =>
  `this serverless cache has the same ID as another cache, so it needs its own deployment: ${gdf} init ${name} --deployment NAME`;

/** A name matches one cache. An ID matches the clusters with that ID in every Region. */
const findCachesByName = (input: string, { datastores, candidates, excluded }: AccountCaches): readonly Candidate[] => {
  const idMatches = candidates.filter(({ cluster }) => getClusterId(cluster) === input);
  if (idMatches.length > 0) return idMatches;
  const names = candidates.map(({ name }) => name);
  const unsupportedCache = names.includes(input) ? undefined : excluded.find(({ id }) => id === input);
  if (unsupportedCache)
    throw new UsageError(`${input} in ${unsupportedCache.region} cannot be protected: ${unsupportedCache.reason}`);
  const noun = candidates.length === 0 ? 'datastore' : datastores.length === 0 ? 'cache' : 'datastore or cache';
  const ids = candidates.map(({ cluster }) => getClusterId(cluster));
  requireOneOf(noun, input, [
    ...new Set([...datastores.map((datastore) => getUniqueDatastoreName(datastore, datastores)), ...names, ...ids]),
  ]);
  return candidates.filter(({ name }) => name === input);
};

interface Selection {
  /** The names that the user specified. If empty, all datastores are selected. */
  readonly specifiedNames: readonly string[];
  /** The caches that other deployments in the account protect. */
  readonly foreign: readonly ProtectedCache[];
}

/** Throws `UsageError` if a specified Global Datastore, or every Global Datastore, belongs to another deployment. */
const selectGlobalDatastores = (
  allDatastores: readonly DiscoveredDatastore[],
  { specifiedNames: requestedNames, foreign: otherDeploymentCaches }: Selection,
): readonly DiscoveredDatastore[] => {
  const getName = (datastore: DiscoveredDatastore): string => getUniqueDatastoreName(datastore, allDatastores);
  const matches = allDatastores.filter(
    (datastore) =>
      requestedNames.length === 0 ||
      requestedNames.includes(getName(datastore)) ||
      requestedNames.includes(datastore.id),
  );
  const findOwner = (datastore: DiscoveredDatastore): ProtectedCache | undefined =>
    otherDeploymentCaches.find(({ name }) => name === getName(datastore));
  const owners = matches.flatMap((datastore) => findOwner(datastore) ?? []);
  const selectedDatastores = matches.filter((datastore) => !findOwner(datastore));
  if (selectedDatastores.length > 0 && (requestedNames.length === 0 || owners.length === 0)) return selectedDatastores;
  throw createOwnershipError(owners, 'datastore');
};

const createOwnershipError = (owners: readonly ProtectedCache[], kind: string): UsageError => {
  const descriptions = owners.map(({ name, deployment }) => `${name} belongs to ${describeDeployment(deployment)}`);
  return new UsageError(
    `${descriptions.join(', and ')}. A ${kind} and its name can belong to only one deployment: see docs/deployments.md#move-a-datastore`,
  );
};
