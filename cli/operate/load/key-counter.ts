import { createKeyGroups, type KeyGroup } from './key-groups.ts';
import { decodeName } from './key-names.ts';
import { explainLibraryKey, type Queue } from './queues.ts';
import type { RdbKey } from './rdb/parser.ts';
import { maxStoredBytes, refusalCauses } from './refusals.ts';
import { getTargetDb, isInternalKey, type Selection } from './selection.ts';

/** What a load would do with each key. */
export interface KeyCounts {
  /** Each key that is not internal is in exactly one of the next six. */
  readonly missing: number;
  readonly existing: number;
  readonly expired: number;
  readonly filtered: number;
  readonly queues: readonly (Queue & { readonly keys: number })[];
  readonly refused: readonly KeyGroup[];
  /** The missing and the existing keys, and those of the queues. */
  readonly groups: readonly KeyGroup[];
  /** The queues that have keys which `--include` selects. */
  readonly included: readonly Queue[];
  /** Every database that has keys, whether or not it was chosen. */
  readonly databases: readonly number[];
  /** The options whose patterns match no key, which is probably a typo. */
  readonly unmatched: readonly string[];
}

export interface KeyCounter {
  /** Returns whether a key may be loaded. If not, counts the reason. */
  readonly admit: (key: RdbKey) => boolean;
  /** Counts an admitted key, and returns whether the load will send it. */
  readonly count: (key: RdbKey, exists: boolean) => boolean;
  readonly summarise: () => KeyCounts;
}

/** A value that takes this much memory blocks the server noticeably while it is decoded. */
export const blockingValueBytes = 20_000_000;

export const createKeyCounter = (
  selection: Selection,
  { findQueue, now }: { readonly findQueue: (key: RdbKey) => Queue | undefined; readonly now: number },
): KeyCounter => {
  const [groups, refused] = [createKeyGroups(), createKeyGroups()];
  const counts = { missing: 0, existing: 0, expired: 0, filtered: 0 };
  const [queues, included, databases] = [new Map<Queue, number>(), new Set<Queue>(), new Set<number>()];
  const unmatched = new Set(selection.patterns);
  const admitFromLibrary = (key: RdbKey, queue: Queue): boolean => {
    if (selection.isIncluded?.(key.name)) {
      included.add(queue);
      return true;
    }
    queues.set(queue, (queues.get(queue) ?? 0) + 1);
    groups.add(key, explainLibraryKey(queue, key.type));
    return false;
  };
  return {
    admit: (key) => {
      if (unmatched.size > 0)
        for (const pattern of unmatched) if (pattern.regExp.test(key.name)) unmatched.delete(pattern);
      if (isInternalKey(key.name)) return false;
      const queue = findQueue(key);
      databases.add(key.db);
      if (getTargetDb(selection, key.db) === undefined || !selection.isSelected(key.name)) counts.filtered += 1;
      else if (hasExpired(key, now)) counts.expired += 1;
      else return queue === undefined || admitFromLibrary(key, queue);
      return false;
    },
    count: (key, exists) => {
      if (!exists && key.storedBytes > maxStoredBytes) {
        refused.add(key, refusalCauses.tooLarge);
        return false;
      }
      const group = groups.add(key);
      counts[exists ? 'existing' : 'missing'] += 1;
      if (exists) group.existing += 1;
      else if (key.memoryBytes > blockingValueBytes) group.blocking += 1;
      return !exists;
    },
    summarise: () => ({
      ...counts,
      groups: groups.list(),
      refused: refused.list(),
      queues: [...queues]
        .map(([{ library, name }, keys]) => ({ library, name: decodeName(name), keys }))
        .sort((a, b) => b.keys - a.keys),
      included: [...included],
      unmatched: [...unmatched].map(({ option }) => option),
      databases: [...databases].sort((a, b) => a - b),
    }),
  };
};

export const hasExpired = ({ expiresAt }: Pick<RdbKey, 'expiresAt'>, now: number): boolean =>
  expiresAt !== 0 && expiresAt <= now;
