import { defaultMemory, fullCoreMemoryMb } from '../contract/cache-access.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import type { Observation } from '../state/observation.ts';

/** The number of shards that `TouchCache` and `FenceCache` can read in about a second with the default memory. */
const shardsByDefault = 90;

/**
 * Returns the `functionMemory` setting that a cache with this many shards needs, or undefined if the default is enough.
 */
export const functionMemoryFor = (shards: number): number | undefined =>
  shards > shardsByDefault ? fullCoreMemoryMb : undefined;

interface MemorySettings {
  readonly access: { readonly tls: boolean };
  readonly functionMemory?: number | undefined;
}

/** The memory of a cache's functions, in MB. */
export const getEffectiveMemory = (cache: MemorySettings): number =>
  cache.functionMemory ?? defaultMemory(cache.access);

/** Whether the functions have too little CPU for this many shards. Lambda allocates CPU in proportion to memory. */
export const lacksMemory = (cache: MemorySettings, shards: number): boolean =>
  getEffectiveMemory(cache) < Math.min(fullCoreMemoryMb, (defaultMemory(cache.access) * shards) / shardsByDefault);

/**
 * Whether `TouchCache` was too slow in this observation, in which case there may be no evidence that clients can write.
 */
export const wasTooSlow = ({ touch }: Pick<Observation, 'touch'>): boolean =>
  [valueIfAnswered(touch)?.local, valueIfAnswered(touch)?.remote].some((part) => part?.cutShort === 'working');
