import type { CacheNetwork } from '../middleware/cache-network.ts';
import type { Adapter } from '../middleware/runtime.ts';
import { realNetwork } from './real-network.ts';

/**
 * Only functions in the network of the caches may import this file, because it brings the Redis client into their
 * bundles.
 */
export const cacheNetwork: Adapter<CacheNetwork> = (runtime) => runtime.network ?? realNetwork;
