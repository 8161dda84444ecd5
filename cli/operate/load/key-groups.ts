import { dropLastWord, findWordEnd } from './key-names.ts';
import type { KeyType } from './rdb/encodings.ts';
import type { RdbKey } from './rdb/parser.ts';

/** The keys that share a database, a prefix, a type and any reason not to load them. */
export interface KeyGroup {
  /** The backup's database. */
  readonly db: number;
  /** Empty for the names that have none. */
  readonly prefix: string;
  readonly type: KeyType;
  readonly reason: string | undefined;
  /** The name of a key, one without an expiry if there is any. Print it only through `shortenName`. */
  example: string;
  keys: number;
  withoutExpiry: number;
  existing: number;
  /** The missing keys that block the server noticeably. */
  blocking: number;
  largestBytes: number;
}

export interface KeyGroups {
  /** Counts a key, and returns its group for any further counts. */
  readonly add: (key: RdbKey, reason?: string) => KeyGroup;
  /** The largest come first. */
  readonly list: () => readonly KeyGroup[];
}

/** Keys with any further prefix count as having none. */
const maxGroups = 1000;

/** A first word with more longer prefixes than this is probably followed by IDs. */
const maxVariants = 50;

/** A prefix has up to three words, because the first ones are often just the application and its environment. */
export const createKeyGroups = (): KeyGroups => {
  let groups = new Map<string, readonly KeyGroup[]>();
  /** For each first word, its prefixes of up to two words, and those of up to three. */
  const variants = new Map<string, readonly [Set<string>, Set<string>]>();
  let [count, lastWord] = [0, ''];

  const addVariant = (known: Set<string>, prefix: string): void => {
    if (known.size <= maxVariants && known.add(prefix).size > maxVariants) regroup();
  };
  const choosePrefix = (name: string): string => {
    const firstEnd = findWordEnd(name, 0);
    // A map finds a string faster the second time, and most keys have the same first word as the one before.
    if (firstEnd !== lastWord.length || !name.startsWith(lastWord)) lastWord = name.slice(0, firstEnd);
    const [first, secondEnd] = [lastWord, findWordEnd(name, firstEnd)];
    if (secondEnd === firstEnd) return first;
    if (count < maxGroups && !variants.has(first)) variants.set(first, [new Set(), new Set()]);
    const known = variants.get(first);
    if (!known || known[0].size > maxVariants) return first;
    const [twoWords, threeWords] = [name.slice(0, secondEnd), name.slice(0, findWordEnd(name, secondEnd))];
    addVariant(known[0], twoWords);
    addVariant(known[1], threeWords);
    if (known[1].size <= maxVariants) return threeWords;
    return known[0].size <= maxVariants ? twoWords : first;
  };
  const list = (): readonly KeyGroup[] =>
    mergeGroups([...groups.values()].flat().map((group) => ({ ...group, prefix: choosePrefix(group.prefix) })));
  /** Merges the groups whose prefixes have turned out to be IDs, so that they do not use up the limit. */
  const regroup = (): void => {
    const merged = list();
    [groups, count] = [Map.groupBy(merged, ({ prefix }) => prefix), merged.length];
  };
  const findGroup = (prefix: string, key: RdbKey, reason: string | undefined): KeyGroup => {
    const { db, type, name } = key;
    const siblings = groups.get(prefix) ?? noGroups;
    for (const group of siblings) if (group.type === type && group.db === db && group.reason === reason) return group;
    if (count >= maxGroups && prefix !== '') return findGroup('', key, reason);
    const group = { db, prefix, type, reason, example: name, ...noKeys };
    groups.set(prefix, [...siblings, group]);
    count += 1;
    return group;
  };
  const add: KeyGroups['add'] = (key, reason) => {
    const group = findGroup(choosePrefix(key.name), key, reason);
    group.keys += 1;
    if (key.expiresAt === 0 && group.withoutExpiry++ === 0) group.example = key.name;
    group.largestBytes = Math.max(group.largestBytes, key.uncompressedBytes);
    return group;
  };
  return { add, list: () => hideUnsharedWords(hideUnsharedWords(list())) };
};

/** A later word that only one key has may be a person's name or a token. Each call removes one word. Pure. */
const hideUnsharedWords = (groups: readonly KeyGroup[]): readonly KeyGroup[] => {
  const isShared = (prefix: string): boolean => countKeys(groups.filter((each) => each.prefix.startsWith(prefix))) > 1;
  return mergeGroups(
    groups.map((group) =>
      group.keys > 1 || isShared(group.prefix) ? group : { ...group, prefix: dropLastWord(group.prefix) },
    ),
  );
};

const noGroups: readonly KeyGroup[] = [];
const noKeys = { keys: 0, withoutExpiry: 0, existing: 0, blocking: 0, largestBytes: 0 };

/** Adds up the groups that differ only in their counts, and sorts them by size. Pure. */
export const mergeGroups = <Group extends Omit<KeyGroup, 'type'> & { readonly type: string }>(
  groups: readonly Group[],
): readonly Group[] =>
  [...Map.groupBy(groups, ({ db, prefix, type, reason }) => [db, prefix, type, reason].join()).values()]
    .flatMap((equal) => {
      const sum = (count: keyof typeof noKeys): number => equal.reduce((total, group) => total + group[count], 0);
      return equal.slice(0, 1).map((first) => ({
        ...(equal.find(({ withoutExpiry }) => withoutExpiry > 0) ?? first),
        keys: sum('keys'),
        withoutExpiry: sum('withoutExpiry'),
        existing: sum('existing'),
        blocking: sum('blocking'),
        largestBytes: Math.max(...equal.map(({ largestBytes }) => largestBytes)),
      }));
    })
    .sort((a, b) => b.keys - a.keys || a.db - b.db || `${a.prefix} ${a.type}`.localeCompare(`${b.prefix} ${b.type}`));

export const countKeys = (groups: readonly { readonly keys: number }[]): number =>
  groups.reduce((sum, { keys }) => sum + keys, 0);
