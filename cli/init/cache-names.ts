import { areMistakable } from '../../functions/contract/backup-clusters.ts';
import { maxIdLength } from '../../functions/contract/kinds.ts';
import type { Cluster } from './inventory.ts';

/** A cluster that `backups` can protect, with the name that it gets there. */
export interface Candidate {
  readonly name: string;
  readonly cluster: Cluster;
}

const longestName = 24;

export const idOf = ({ group }: Cluster): string => group.ReplicationGroupId ?? '';

/**
 * Names each cluster after its id. No name is that of a datastore, or begins with another one and a hyphen. Give it all
 * clusters of the account, so that a name does not depend on what people ask for. Pure.
 */
export const named = (clusters: readonly Cluster[], datastores: readonly string[]): readonly Candidate[] => {
  const given = new Map<Cluster, string>();
  const { isFree, take } = freeNames(datastores);
  const stems = clusters.map((cluster) => ({ cluster, stem: stemOf(cluster), rank: rankOf(cluster) }));
  const byStem = Map.groupBy(stems, ({ stem }) => stem);
  // The shortest id keeps its name, so that `catalog` does not yield to `catalog-staging`.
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

/** `a`, `a-b` and `a-b-c` for `a-b-c`. */
const prefixesOf = (name: string): readonly string[] =>
  name.split('-').map((_, index, words) => words.slice(0, index + 1).join('-'));

/** Other kinds never change the name of a replication group, which an earlier release may have deployed. */
const rankOf = ({ kind }: Cluster): number => Number(kind !== undefined);

/** The id for a restored cluster in another Region. It leaves room for the ending of its spare. Pure. */
export const idAbroad = (cluster: Cluster, region: string | undefined, taken: ReadonlySet<string>): string => {
  const ending = `-${region === undefined ? 'away' : shortRegion(region)}`;
  return firstFree(
    (count) => joined(stemOf(cluster), count === 0 ? ending : `${ending}-${count + 1}`, maxIdLength - '-b'.length),
    (id) => !taken.has(id),
  );
};

/** The spare begins with the whole first id wherever ElastiCache has room for that, so one pattern matches both. Pure. */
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

/** The id without an ending that names its Region. */
const stemOf = (cluster: Cluster): string =>
  idOf(cluster).replace(new RegExp(`-(${cluster.region}|${shortRegion(cluster.region)})$`), '');

/** Cuts the stem so that the ending fits, and leaves no hyphen at the cut. */
const joined = (stem: string, ending: string, length: number): string =>
  `${stem.slice(0, length - ending.length).replace(/-+$/, '')}${ending}`;

const firstFree = (nth: (count: number) => string, isFree: (word: string) => boolean): string => {
  let count = 0;
  while (!isFree(nth(count))) count++;
  return nth(count);
};
