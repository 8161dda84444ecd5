import { createKeyGroups, type KeyGroup } from './key-groups.ts';
import type { RdbKey, RdbSummary } from './rdb/parser.ts';

// One value that a server does not take must not hold back the others: each repeat would stop at the same key.

/** A server accepts 512 MiB in one argument by default, and a payload adds 11 bytes to the value. */
export const maxStoredBytes = 512 * 2 ** 20 - 11;

/**
 * A smaller value is never refused for its size, because no limit on a request can be set below 1 MiB. The limits cannot
 * be read instead: ElastiCache denies `CONFIG GET`.
 */
export const largeValueBytes = 800_000;

export const refusalCauses = {
  tooLarge: 'above 512 MiB: only a restore can recover it',
  aboveLimit: "above the server's proto-max-bulk-len or client-query-buffer-limit",
  noMemory: 'too large for the free memory',
  nodeFull: 'the node is too full: give it more memory',
  undecodable: 'the server cannot decode it: check its version and modules',
  unverified: 'the server cannot decode it, and its file may be damaged: use another backup',
  outdated: "a newer file's value was refused",
} as const;

/** Without a checksum, the server is the first to notice a damaged value. Pure. */
export const explainUndecodable = ({ hasChecksum }: Pick<RdbSummary, 'hasChecksum'>): string =>
  hasChecksum ? refusalCauses.undecodable : refusalCauses.unverified;

/** The keys that a load has refused, by the backup's database. */
export interface Refusals {
  readonly add: (key: RdbKey, cause: string) => void;
  /** Returns the keys that may be sent. An older file's value would keep a repeat from adding the refused one. */
  readonly dropOutdated: (keys: readonly RdbKey[]) => readonly RdbKey[];
  /** Notes a key that the plan has already counted. */
  readonly remember: (key: Pick<RdbKey, 'db' | 'name'>) => void;
  readonly list: () => readonly KeyGroup[];
}

export const createRefusals = (): Refusals => {
  const [groups, names] = [createKeyGroups(), new Set<string>()];
  const remember: Refusals['remember'] = ({ db, name }) => void names.add(`${db} ${name}`);
  const isOutdated = (key: RdbKey): boolean => names.has(`${key.db} ${key.name}`);
  return {
    add: (key, cause) => {
      groups.add(key, cause);
      remember(key);
    },
    dropOutdated: (keys) => {
      if (names.size === 0) return keys;
      for (const key of keys.filter(isOutdated)) groups.add(key, refusalCauses.outdated);
      return keys.filter((key) => !isOutdated(key));
    },
    remember,
    list: groups.list,
  };
};
