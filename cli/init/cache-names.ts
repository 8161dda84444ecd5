import { areMistakable } from '../../functions/contract/backup-clusters.ts';
import { maxIdLength } from '../../functions/contract/kinds.ts';
import type { Cluster } from './inventory.ts';

/** A cluster that `backups` can protect, with the name that it would get in the configuration. */
export interface Candidate {
  readonly name: string;
  readonly cluster: Cluster;
}

const longestName = 24;

export const idOf = ({ group }: Cluster): string => group.ReplicationGroupId ?? '';

/**
 * Derives a name for each cluster from its ID. A name never equals a datastore name, and never begins with another name
 * plus a hyphen. Pass all clusters in the account, so that names do not depend on which caches the user selects. Pure.
 */
export const named = (clusters: readonly Cluster[], datastores: readonly string[]): readonly Candidate[] => {
  const given = new Map<Cluster, string>();
  const { isFree, take } = freeNames(datastores);
  const stems = clusters.map((cluster) => ({ cluster, stem: stemOf(cluster), rank: rankOf(cluster) }));
  const byStem = Map.groupBy(stems, ({ stem }) => stem);
  // The shortest ID is named first, so that `catalog` does not lose its name to `catalog-staging`.
  for (const { cluster, stem, rank } of stems.toSorted((a, b) => a.rank - b.rank || a.stem.length - b.stem.length)) {
    const hasTwin = byStem.get(stem)?.some((other) => other.cluster.region !== cluster.region && other.rank <= rank);
    const placed = joined(stem, `-${shortRegion(cluster.region)}`, longestName);
    const plain = hasTwin ? placed : joined(stem, '', longestName);
    const compact = (hasTwin ? placed : stem).replaceAll('-', '');
    const usual = [plain, placed, joined(compact, '', longestName)].find(isFree);
    const name = usual ?? firstFree((count) => joined(compact, String(count + 2), longestName), isFree);
    given.set(cluster, name);
    take(name);
  }
  return clusters.map((cluster) => ({ name: given.get(cluster) ?? '', cluster }));
};

const freeNames = (datastores: readonly string[]): { isFree(name: string): boolean; take(name: string): void } => {
  const taken = new Set<string>();
  const blocked = new Set(datastores);
  return {
    isFree: (name) => !blocked.has(name) && !prefixesOf(name).some((prefix) => taken.has(prefix)),
    take: (name) => {
      taken.add(name);
      for (const prefix of prefixesOf(name)) blocked.add(prefix);
    },
  };
};

/** Returns `a`, `a-b` and `a-b-c` for `a-b-c`. */
const prefixesOf = (name: string): readonly string[] =>
  name.split('-').map((_, index, words) => words.slice(0, index + 1).join('-'));

/**
 * Replication groups are named first, so that other cache types never change a name that an earlier release may have
 * deployed.
 */
const rankOf = ({ kind }: Cluster): number => Number(kind !== undefined);

/** Generates the ID for a restored cluster in another Region, leaving room for the spare's suffix. Pure. */
export const idAbroad = (cluster: Cluster, region: string | undefined, taken: ReadonlySet<string>): string => {
  const ending = `-${region === undefined ? 'away' : shortRegion(region)}`;
  return firstFree(
    (count) => joined(stemOf(cluster), count === 0 ? ending : `${ending}-${count + 1}`, maxIdLength - '-b'.length),
    (id) => !taken.has(id),
  );
};

/**
 * Generates a spare's ID. If the length limit allows, it begins with the whole first ID, so that one pattern matches
 * both. Pure.
 */
export const spareOf = (id: string, taken: ReadonlySet<string>): string => {
  const hyphen = id.length === maxIdLength - 1 ? '' : '-';
  return firstFree(
    (count) => joined(id, `${hyphen}${'bcdefghijklmnopqrstuvwxyz'[count] ?? `b${count}`}`, maxIdLength),
    (spare) => spare !== id && !areMistakable(id, spare) && !taken.has(spare),
  );
};

/** `use1` for us-east-1, and `apne2` for ap-northeast-2. */
const shortRegion = (region: string): string =>
  region.replace(/-(north|south)(east|west)/, '-$1-$2').replace(/-(.)[a-z]*/g, '$1');

/** The cluster ID without its Region suffix. */
const stemOf = (cluster: Cluster): string =>
  idOf(cluster).replace(new RegExp(`-(${cluster.region}|${shortRegion(cluster.region)})$`), '');

/** Truncates the stem so that the suffix fits, and removes any hyphen left at the end of the stem. */
const joined = (stem: string, ending: string, length: number): string =>
  `${stem.slice(0, length - ending.length).replace(/-+$/, '')}${ending}`;

const firstFree = (nth: (count: number) => string, isFree: (word: string) => boolean): string => {
  let count = 0;
  while (!isFree(nth(count))) count++;
  return nth(count);
};
