import { describeDeployment } from '../../functions/contract/deployment.ts';
import { gdf } from '../programs.ts';
import { requireOneOf } from '../require-one-of.ts';
import { UsageError } from '../usage-error.ts';
import { type Candidate, getClusterId } from './cache-names.ts';
import { type DiscoveredDatastore, listMemberRegions, uniqueName } from './compose-config.ts';
import type { Cluster } from './inventory.ts';
import type { ProtectedCache } from './read-protected.ts';
import type { UnsupportedCache } from './unsupported-caches.ts';

/** All caches in the account, grouped by how they can be protected. */
export interface AccountCaches {
  readonly all: readonly DiscoveredDatastore[];
  readonly candidates: readonly Candidate[];
  readonly leftOut: readonly UnsupportedCache[];
  /** Whether the account has a Global Datastore, including one that could not be read. */
  readonly hasDatastore: boolean;
  readonly deployed: readonly ProtectedCache[];
  /** The Regions that were searched to build `deployed`. */
  readonly withCaches: readonly string[];
}

interface SelectionRequest {
  /** The names and IDs that the user specified. */
  readonly typed: readonly string[];
  readonly wantsAll: boolean;
  readonly deployment: string | undefined;
}

/**
 * Selects the caches to include in the configuration. If the account has a Global Datastore, other caches are included
 * only on request, so that a script that runs `gdf init` does not get unexpected costs and placeholders. Throws
 * `UsageError` if a specified cache cannot be included, or if all caches belong to other deployments. Pure.
 */
export const selectCaches = (
  { all, candidates, leftOut, hasDatastore, deployed }: AccountCaches,
  { typed, wantsAll, deployment }: SelectionRequest,
): { readonly found: readonly DiscoveredDatastore[]; readonly caches: readonly Candidate[] } => {
  const foreign = deployed.filter((each) => each.deployment !== deployment);
  const isDatastore = (word: string): boolean =>
    all.some((datastore) => [datastore.id, uniqueName(datastore, all)].includes(word));
  const requested = typed
    .filter((word) => !isDatastore(word))
    .flatMap((word) => findCachesByName(word, { all, candidates, leftOut }));
  const wanted = candidates.filter((each) => (typed.length > 0 ? requested.includes(each) : wantsAll || !hasDatastore));
  const findOwner = ({ name, cluster }: Candidate) =>
    foreign.find((each) => each.name === name && each.region === cluster.region);
  const caches = wanted.filter((each) => !findOwner(each));
  const owners = wanted.flatMap((each) => findOwner(each) ?? []);
  if (owners.length > 0 && (typed.length > 0 || caches.length + all.length === 0))
    throw ownershipError(owners, 'cache');

  const regions = listMemberRegions(all);
  const selection = {
    typed: typed.filter(isDatastore),
    foreign: foreign.filter(({ region }) => regions.includes(region)),
  };
  const isFree = (datastore: DiscoveredDatastore): boolean =>
    !selection.foreign.some(({ name }) => name === uniqueName(datastore, all));
  const includesDatastores =
    typed.length > 0 ? selection.typed.length > 0 : all.some((datastore) => isFree(datastore) || caches.length === 0);
  const found = includesDatastores ? selectGlobalDatastores(all, selection) : [];
  const selectedClusters = [...found.flatMap(({ clusters }) => clusters), ...caches.map(({ cluster }) => cluster)];
  const conflicting = caches.find((each) => hasIdConflict(each, selectedClusters) && typed.includes(each.name));
  if (conflicting) throw new UsageError(`${conflicting.name}: ${describeIdConflict(conflicting)}`);
  return { found, caches: caches.filter((each) => !hasIdConflict(each, selectedClusters)) };
};

/**
 * ElastiCache allows a serverless cache to have the same ID as a node-based cluster, but one configuration cannot
 * contain both.
 */
export const hasIdConflict = ({ cluster }: Candidate, selectedClusters: readonly Cluster[]): boolean =>
  cluster.kind === 'serverless' &&
  selectedClusters.some(
    (each) =>
      each.kind !== 'serverless' && each.region === cluster.region && getClusterId(each) === getClusterId(cluster),
  );

export const describeIdConflict = ({ name }: Candidate): string =>
  `this serverless cache has the same ID as another cache, so it needs its own deployment: ${gdf} init ${name} --deployment NAME`;

/** A name matches one cache. An ID matches the clusters with that ID in every Region. */
const findCachesByName = (
  word: string,
  { all, candidates, leftOut }: Pick<AccountCaches, 'all' | 'candidates' | 'leftOut'>,
): readonly Candidate[] => {
  const byId = candidates.filter(({ cluster }) => getClusterId(cluster) === word);
  if (byId.length > 0) return byId;
  const names = candidates.map(({ name }) => name);
  const unsupported = names.includes(word) ? undefined : leftOut.find(({ id }) => id === word);
  if (unsupported) throw new UsageError(`${word} in ${unsupported.region} cannot be protected: ${unsupported.why}`);
  const noun = candidates.length === 0 ? 'datastore' : all.length === 0 ? 'cache' : 'datastore or cache';
  const ids = candidates.map(({ cluster }) => getClusterId(cluster));
  requireOneOf(noun, word, [...new Set([...all.map((datastore) => uniqueName(datastore, all)), ...names, ...ids])]);
  return candidates.filter(({ name }) => name === word);
};

interface Selection {
  /** The names that the user specified. If empty, all datastores are selected. */
  readonly typed: readonly string[];
  /** The caches that other deployments in the account protect. */
  readonly foreign: readonly ProtectedCache[];
}

/** Throws `UsageError` if a specified Global Datastore, or every Global Datastore, belongs to another deployment. */
const selectGlobalDatastores = (
  all: readonly DiscoveredDatastore[],
  { typed, foreign }: Selection,
): readonly DiscoveredDatastore[] => {
  const getName = (datastore: DiscoveredDatastore): string => uniqueName(datastore, all);
  const wanted = all.filter(
    (datastore) => typed.length === 0 || typed.includes(getName(datastore)) || typed.includes(datastore.id),
  );
  const findOwner = (datastore: DiscoveredDatastore): ProtectedCache | undefined =>
    foreign.find(({ name }) => name === getName(datastore));
  const owners = wanted.flatMap((datastore) => findOwner(datastore) ?? []);
  const found = wanted.filter((datastore) => !findOwner(datastore));
  if (found.length > 0 && (typed.length === 0 || owners.length === 0)) return found;
  throw ownershipError(owners, 'datastore');
};

const ownershipError = (owners: readonly ProtectedCache[], kind: string): UsageError => {
  const owned = owners.map(({ name, deployment }) => `${name} belongs to ${describeDeployment(deployment)}`);
  return new UsageError(
    `${owned.join(', and ')}. A ${kind} and its name can belong to only one deployment: see docs/deployments.md#move-a-datastore`,
  );
};
