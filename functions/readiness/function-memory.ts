import { defaultMemory, wholeCore } from '../contract/cache-access.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import type { Observation } from '../state/observation.ts';

/** How many shards `TouchCache` and `FenceCache` read in about a second with the default memory. */
const shardsByDefault = 90;

/** The setting `functionMemory` that a cache with this many shards needs. Undefined if the default is enough. */
export const functionMemoryFor = (shards: number): number | undefined =>
  shards > shardsByDefault ? wholeCore : undefined;

interface Configured {
  readonly access: { readonly tls: boolean };
  readonly functionMemory?: number | undefined;
}

/** The memory of a cache's functions, in MB. */
export const memoryInForce = (cache: Configured): number => cache.functionMemory ?? defaultMemory(cache.access);

/** Whether the functions have too small a share of a core for so many shards. Lambda allots CPU in proportion to memory. */
export const lacksMemory = (cache: Configured, shards: number): boolean =>
  memoryInForce(cache) < Math.min(wholeCore, (defaultMemory(cache.access) * shards) / shardsByDefault);

/** Whether `TouchCache` was too slow for this observation. Then nothing may show that clients are served. */
export const wasTooSlow = ({ touch }: Pick<Observation, 'touch'>): boolean =>
  [valueIfAnswered(touch)?.local, valueIfAnswered(touch)?.remote].some((part) => part?.cutShort === 'working');
