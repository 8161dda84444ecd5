import type { RdbKey } from '../rdb/parser.ts';
import { getFreeBytes } from './node-state.ts';
import type { Shard } from './shard.ts';

/** Finds out, without writing, whether a target would accept some keys. */
export interface TargetCheck {
  /** `addedBytes` is the memory that writing the key would add. Undefined if it is not written. */
  readonly add: (shard: Shard, key: RdbKey, addedBytes: number | undefined) => void;
  /** Tries one key of each format on each shard. Call it after the files have been verified. Throws `UsageError`. */
  readonly assertAccepted: () => Promise<void>;
  readonly mayNotFit: () => boolean;
  /** The types of the modules whose values were all too large to try. */
  readonly listUntriedModules: () => readonly string[];
}

interface ShardLoad {
  memoryBytes: number;
  readonly samples: Map<number | string, RdbKey>;
}

export const createTargetCheck = (
  assertAccepts = (shard: Shard, key: RdbKey): Promise<void> => shard.assertAccepts(key),
): TargetCheck => {
  const loads = new Map<Shard, ShardLoad>();
  const modules = new Set<string>();
  return {
    add: (shard, key, addedBytes) => {
      let load = loads.get(shard);
      if (!load) {
        load = { memoryBytes: 0, samples: new Map() };
        loads.set(shard, load);
      }
      const isWritten = addedBytes !== undefined;
      load.memoryBytes += addedBytes ?? 0;
      if (isWritten && key.moduleType) modules.add(key.moduleType);
      // A key that exists still shows whether the user may run RESTORE, which a rehearsal must find out.
      const format = isWritten ? getFormat(key) : 'existing';
      if (load.samples.has(format)) return;
      const encoding = isWritten ? key.encoding : { ...key.encoding, version: oldestVersion };
      load.samples.set(format, toSample({ ...key, encoding }));
    },
    assertAccepted: async () => {
      for (const [shard, { samples }] of loads)
        for (const key of [...samples.values()].sort(newestFormatFirst)) await assertAccepts(shard, key);
    },
    mayNotFit: () => [...loads].some(([{ state }, { memoryBytes }]) => memoryBytes > Math.max(0, getFreeBytes(state))),
    listUntriedModules: () =>
      [...modules].filter((type) => ![...loads.values()].some(({ samples }) => samples.has(type))),
  };
};

const oldestVersion = 9 as const;

const newestFormatFirst = (a: RdbKey, b: RdbKey): number => b.encoding.version - a.encoding.version;

/** Decoding a larger value could take a full node over its limit, and a module may abort on a shortened one. */
const isSmallModuleValue = ({ type, memoryBytes }: RdbKey): boolean => type === 'module' && memoryBytes < 100_000;

const getFormat = (key: RdbKey): number | string => (isSmallModuleValue(key) && key.moduleType) || key.encoding.version;

/** Copies a key out of the parser's buffer, with its value only if `Shard.assertAccepts` needs it. */
const toSample = (key: RdbKey): RdbKey => {
  const bytes = Buffer.from(key.bytes.subarray(key.start, isSmallModuleValue(key) ? key.end : key.start));
  return { ...key, bytes, start: 0, end: bytes.length };
};
