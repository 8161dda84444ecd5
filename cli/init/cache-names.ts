import { areIdsAmbiguous } from '../../functions/contract/backup-clusters.ts';
import { maxIdLength } from '../../functions/contract/kinds.ts';
import type { Cluster } from './inventory.ts';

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
 * Pure.
 */
export const assignCacheNames = (clusters: readonly Cluster[], datastores: readonly string[]): readonly Candidate[] => {
  const assigned = new Map<Cluster, string>();
  const { isFree, take } = createNameRegistry(datastores);
  const stems = clusters.map((cluster) => ({ cluster, stem: getStem(cluster), rank: namingPriority(cluster) }));
  const byStem = Map.groupBy(stems, ({ stem }) => stem);
  // The shortest ID is named first, so that `catalog` does not lose its name to `catalog-staging`.
  for (const { cluster, stem, rank } of stems.toSorted((a, b) => a.rank - b.rank || a.stem.length - b.stem.length)) {
    const hasNamesake = byStem
      .get(stem)
      ?.some((other) => other.cluster.region !== cluster.region && other.rank <= rank);
    const withRegion = appendSuffix(stem, `-${shortRegion(cluster.region)}`, maxNameLength);
    const plain = hasNamesake ? withRegion : appendSuffix(stem, '', maxNameLength);
    const compact = (hasNamesake ? withRegion : stem).replaceAll('-', '');
    const preferred = [plain, withRegion, appendSuffix(compact, '', maxNameLength)].find(isFree);
    const name = preferred ?? firstFree((count) => appendSuffix(compact, String(count + 2), maxNameLength), isFree);
    assigned.set(cluster, name);
    take(name);
  }
  return clusters.map((cluster) => ({ name: assigned.get(cluster) ?? '', cluster }));
};

const createNameRegistry = (
  datastores: readonly string[],
): { isFree(name: string): boolean; take(name: string): void } => {
  const taken = new Set<string>();
  const blocked = new Set(datastores);
  return {
    isFree: (name) => !blocked.has(name) && !listPrefixes(name).some((prefix) => taken.has(prefix)),
    take: (name) => {
      taken.add(name);
      for (const prefix of listPrefixes(name)) blocked.add(prefix);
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
const namingPriority = ({ kind }: Cluster): number => Number(kind !== undefined);

/** Generates the ID for a restored cluster in another Region, leaving room for the spare's suffix. Pure. */
export const generateRecoveryClusterId = (
  cluster: Cluster,
  region: string | undefined,
  taken: ReadonlySet<string>,
): string => {
  const suffix = `-${region === undefined ? 'away' : shortRegion(region)}`;
  return firstFree(
    (count) =>
      appendSuffix(getStem(cluster), count === 0 ? suffix : `${suffix}-${count + 1}`, maxIdLength - '-b'.length),
    (id) => !taken.has(id),
  );
};

/**
 * Generates a spare's ID. If the length limit allows, it begins with the whole first ID, so that one pattern matches
 * both. Pure.
 */
export const generateSpareId = (id: string, taken: ReadonlySet<string>): string => {
  const hyphen = id.length === maxIdLength - 1 ? '' : '-';
  return firstFree(
    (count) => appendSuffix(id, `${hyphen}${'bcdefghijklmnopqrstuvwxyz'[count] ?? `b${count}`}`, maxIdLength),
    (spare) => spare !== id && !areIdsAmbiguous(id, spare) && !taken.has(spare),
  );
};

/** `use1` for us-east-1, and `apne2` for ap-northeast-2. */
const shortRegion = (region: string): string =>
  region.replace(/-(north|south)(east|west)/, '-$1-$2').replace(/-(.)[a-z]*/g, '$1');

/** The cluster ID without its Region suffix. */
const getStem = (cluster: Cluster): string =>
  getClusterId(cluster).replace(new RegExp(`-(${cluster.region}|${shortRegion(cluster.region)})$`), '');

/** Truncates the stem so that the suffix fits, and removes any hyphen left at the end of the stem. */
const appendSuffix = (stem: string, suffix: string, length: number): string =>
  `${stem.slice(0, length - suffix.length).replace(/-+$/, '')}${suffix}`;

const firstFree = (nth: (count: number) => string, isFree: (word: string) => boolean): string => {
  let count = 0;
  while (!isFree(nth(count))) count++;
  return nth(count);
};
