import {
  areIdsAmbiguous,
  listCacheClusters,
  listClusterIdsInRegion,
  type WithClusters,
} from '../../../functions/contract/backup-clusters.ts';
import type { Config } from '../../../functions/contract/config.ts';
import { maxIdLength } from '../../../functions/contract/kinds.ts';
import { listConfiguredCaches } from '../../../functions/contract/protected-caches.ts';
import type { Cluster } from '../account/inventory.ts';
import type { ProtectedCache } from './read-protected.ts';
import { createShortener, truncate } from './shorten-ids.ts';

/** A cluster that `backups` can protect, with the name that it would get in the configuration. */
export interface Candidate {
  readonly name: string;
  readonly cluster: Cluster;
}

const maxNameLength = 24;

export const getClusterId = ({ group }: Cluster): string => group.ReplicationGroupId ?? '';

/**
 * Derives a name for each cluster from its ID. A name never equals a datastore name, and never begins with another name
 * followed by a hyphen. Pass all clusters in the account, so that names do not depend on which caches the user selects.
 * A deployed cache keeps its name, because its clients and backups depend on it, and no other cache gets that name even
 * after its cluster is deleted. A new name is never another cache's cluster ID, because commands accept both. Pure.
 */
export const assignCacheNames = (
  clusters: readonly Cluster[],
  datastores: readonly string[],
  deployed: readonly ProtectedCache[] = [],
): readonly Candidate[] => {
  // If a deployed configuration cannot be read, a cache is recognised by the name that earlier releases gave it.
  const truncated = deriveNames(clusters, { datastores, keptNames: new Map(), shorten: truncate });
  const keptNames = new Map(
    truncated.flatMap((candidate) => {
      const match = deployed.find((entry) => isDeployedAs(candidate, entry));
      return match ? [[candidate.cluster, match.name] as const] : [];
    }),
  );
  const configs = listConfigs(deployed);
  return deriveNames(clusters, {
    datastores: [...datastores, ...configs.flatMap((config) => Object.keys(config.datastores))],
    keptNames,
    deployedNames: configs.flatMap(({ backups = {} }) => Object.keys(backups)),
    clusterIds: new Set([...clusters.map(getClusterId), ...mapDeployedIds(deployed).keys()]),
    shorten: createShortener(clusters.map(getStem)),
  });
};

/** Maps each cluster ID in the deployed configurations to its cache. The cluster may not exist until a restore. Pure. */
export const mapDeployedIds = (deployed: readonly ProtectedCache[]): ReadonlyMap<string, string> =>
  new Map(
    listConfigs(deployed)
      .flatMap(listConfiguredCaches)
      .flatMap(([name, cache]) => listCacheClusters(cache).map(({ id }) => [id.toLowerCase(), name] as const)),
  );

/** Whether a cluster is one of a configured cache's, including its spares. Pure. */
export const hasCluster = (
  cache: WithClusters,
  { region, id }: { readonly region: string; readonly id: string },
): boolean => listClusterIdsInRegion(cache, region).some((other) => other.toLowerCase() === id.toLowerCase());

const listConfigs = (deployed: readonly ProtectedCache[]): readonly Config[] => [
  ...new Set(deployed.flatMap(({ config }) => config ?? [])),
];

const isDeployedAs = ({ name, cluster }: Candidate, deployed: ProtectedCache): boolean => {
  if (deployed.region !== cluster.region) return false;
  if (!deployed.config) return deployed.name === name;
  const cache = deployed.config.backups?.[deployed.name];
  return (
    cache?.home === cluster.region &&
    cache.replicationGroups[cluster.region]?.toLowerCase() === getClusterId(cluster) &&
    (cache.kind === 'serverless') === (cluster.kind === 'serverless')
  );
};

interface NamingRules {
  readonly datastores: readonly string[];
  readonly keptNames: ReadonlyMap<Cluster, string>;
  readonly deployedNames?: readonly string[];
  readonly clusterIds?: ReadonlySet<string>;
  readonly shorten: (stem: string, length: number) => string;
}

const deriveNames = (
  clusters: readonly Cluster[],
  { datastores, keptNames, deployedNames = [], clusterIds, shorten }: NamingRules,
): readonly Candidate[] => {
  const assignedNames = new Map(keptNames);
  const registry = createNameRegistry(datastores);
  for (const name of [...keptNames.values(), ...deployedNames]) registry.take(name);
  const stems = clusters.map((cluster) => ({ cluster, stem: getStem(cluster), rank: getNamingPriority(cluster) }));
  const byStem = Map.groupBy(stems, ({ stem }) => stem);
  // The shortest ID is named first, so that `catalog` does not lose its name to `catalog-staging`.
  for (const { cluster, stem, rank } of stems.toSorted((a, b) => a.rank - b.rank || a.stem.length - b.stem.length)) {
    if (keptNames.has(cluster)) continue;
    const id = getClusterId(cluster);
    const isFree = (name: string): boolean => registry.isFree(name) && (name === id || !clusterIds?.has(name));
    const hasSameStemElsewhere = byStem
      .get(stem)
      ?.some((other) => other.cluster.region !== cluster.region && other.rank <= rank);
    const suffix = `-${abbreviateRegion(cluster.region)}`;
    const regionalName = shorten(stem, maxNameLength - suffix.length) + suffix;
    const plainName = hasSameStemElsewhere ? regionalName : shorten(stem, maxNameLength);
    const compactName = (stem.startsWith(plainName) ? stem : plainName).replaceAll('-', '');
    const preferredName = [plainName, regionalName, appendSuffix(compactName, '', maxNameLength)].find(isFree);
    const name =
      preferredName ??
      findFirstFreeName((count) => appendSuffix(compactName, String(count + 2), maxNameLength), isFree);
    assignedNames.set(cluster, name);
    registry.take(name);
  }
  return clusters.map((cluster) => ({ name: assignedNames.get(cluster) ?? '', cluster }));
};

const createNameRegistry = (
  datastores: readonly string[],
): { isFree(name: string): boolean; take(name: string): void } => {
  const usedNames = new Set<string>();
  const reservedNames = new Set(datastores);
  return {
    isFree: (name) => !reservedNames.has(name) && !listPrefixes(name).some((prefix) => usedNames.has(prefix)),
    take: (name) => {
      usedNames.add(name);
      for (const prefix of listPrefixes(name)) reservedNames.add(prefix);
    },
  };
};

/** Returns `a`, `a-b` and `a-b-c` for `a-b-c`. */
const listPrefixes = (name: string): readonly string[] =>
  name.split('-').map((_, index, words) => words.slice(0, index + 1).join('-'));

/**
 * Replication groups are named first, so that other cache types never change a name that an earlier release may have
 * deployed.
 */
const getNamingPriority = ({ kind }: Cluster): number => Number(kind !== undefined);

export type UsedIds = Pick<ReadonlySet<string>, 'has'>;

/** Generates the ID for a restored cluster in another Region, leaving room for the spare's suffix. Pure. */
export const generateRecoveryClusterId = (
  { name, cluster }: Candidate,
  region: string | undefined,
  usedNames: UsedIds,
): string => {
  const suffix = `-${region === undefined ? 'away' : abbreviateRegion(region)}`;
  const buildId = (stem: string, ending = ''): string => appendSuffix(stem, suffix + ending, maxIdLength - '-b'.length);
  const isFree = (id: string): boolean => !usedNames.has(id);
  // If two caches have the same stem, the name shows whose cluster this is, and a number would not.
  return (
    [buildId(getStem(cluster)), buildId(name)].find(isFree) ??
    findFirstFreeName((count) => buildId(getStem(cluster), `-${count + 2}`), isFree)
  );
};

/**
 * Generates a spare's ID. If the length limit allows, it begins with the whole first ID, so that one pattern matches
 * both. Pure.
 */
export const generateSpareId = (id: string, usedNames: UsedIds): string => {
  const hyphen = id.length === maxIdLength - 1 ? '' : '-';
  return findFirstFreeName(
    (count) => appendSuffix(id, `${hyphen}${'bcdefghijklmnopqrstuvwxyz'[count] ?? `b${count}`}`, maxIdLength),
    (spare) => spare !== id && !areIdsAmbiguous(id, spare) && !usedNames.has(spare),
  );
};

/** `use1` for us-east-1, and `apne2` for ap-northeast-2. */
const abbreviateRegion = (region: string): string =>
  region.replace(/-(north|south)(east|west)/, '-$1-$2').replace(/-(.)[a-z]*/g, '$1');

/** The cluster ID without its Region suffix. */
const getStem = (cluster: Cluster): string =>
  getClusterId(cluster).replace(new RegExp(`-(${cluster.region}|${abbreviateRegion(cluster.region)})$`), '');

/** Truncates the stem so that the suffix fits, and removes any hyphen left at the end of the stem. */
const appendSuffix = (stem: string, suffix: string, length: number): string =>
  truncate(stem, length - suffix.length) + suffix;

const findFirstFreeName = (buildCandidate: (count: number) => string, isFree: (word: string) => boolean): string => {
  let count = 0;
  while (!isFree(buildCandidate(count))) count++;
  return buildCandidate(count);
};
