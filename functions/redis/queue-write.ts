import type { CacheConnection } from '../middleware/cache-network.ts';
import { getReplyCodeOrThrow } from '../shared/redis-errors.ts';
import { minuteMs } from '../shared/time.ts';

/**
 * Tests a write without executing it. A full or read-only server rejects a write when it is queued, but counts it only
 * when it is executed. Rejects if the write is rejected. Returns false if the user may not start a transaction.
 */
export const queueWrite = async (node: CacheConnection, key: string): Promise<boolean> => {
  if ((await node.call('MULTI').catch(getReplyCodeOrThrow)) !== 'OK') return false;
  await Promise.all([
    node.call('SET', key, '', 'PX', minuteMs),
    // Closing the connection discards the transaction too.
    node.call('DISCARD').catch(() => undefined),
  ]);
  return true;
};
