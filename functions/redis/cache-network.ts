import type { Adapter } from '../middleware/world.ts';
import type { CacheNetwork } from './network.ts';
import { realNetwork } from './real-network.ts';

/**
 * Only functions in the network of the caches may import this file, because it brings the Redis client into their
 * bundles.
 */
export const cacheNetwork: Adapter<CacheNetwork> = (runtime) => runtime.network ?? realNetwork;
