import { fullCoreMemoryMb, getDefaultMemoryMb } from '../contract/cache-access.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import type { Observation } from '../state/observation.ts';

/** The number of shards that `TouchCache` and `FenceCache` can read in about a second with the default memory. */
const maxShardsAtDefaultMemory = 90;

/**
 * Returns the `functionMemory` setting that a cache with this many shards needs, or undefined if the default is enough.
 */
export const getRequiredFunctionMemory = (shards: number): number | undefined =>
  shards > maxShardsAtDefaultMemory ? fullCoreMemoryMb : undefined;

interface MemorySettings {
  readonly access: { readonly tls: boolean };
  readonly functionMemory?: number | undefined;
}

/** The memory of a cache's functions, in MB. */
export const getEffectiveMemory = (cache: MemorySettings): number =>
  cache.functionMemory ?? getDefaultMemoryMb(cache.access);

/** Whether the functions have too little CPU for this many shards. Lambda allocates CPU in proportion to memory. */
export const lacksMemory = (cache: MemorySettings, shards: number): boolean =>
  getEffectiveMemory(cache) <
  Math.min(fullCoreMemoryMb, (getDefaultMemoryMb(cache.access) * shards) / maxShardsAtDefaultMemory);

/**
 * Whether `TouchCache` was too slow in this observation, in which case there may be no evidence that clients can write.
 */
export const wasTooSlow = ({ touchResult }: Pick<Observation, 'touchResult'>): boolean =>
  [valueOrUndefined(touchResult)?.local, valueOrUndefined(touchResult)?.remote].some(
    (part) => part?.cutShort === 'working',
  );
