import { Epoch, maxEpochCounter } from '../contract/epoch.ts';
import { redisKeys } from '../contract/names.ts';
import type { Announcement } from '../contract/touch.ts';
import type { CacheConnection } from '../middleware/cache-network.ts';
import { compareEpochs, formatEpoch, parseEpoch } from '../shared/epoch.ts';
import { getReplyCodeOrThrow } from '../shared/redis-errors.ts';
import { readValue } from './garbled-values.ts';

/**
 * Reads the key that identifies the primary. If given an epoch, writes it unless the key already contains an equal or
 * higher one. The maximum counter is always written. Returns undefined if another shard owns the key's slot. Rejects if
 * the connection breaks.
 *
 * The access string allows neither WATCH nor EVAL, so another writer may intervene between the two commands.
 * `Reconcile` corrects that, and running clients never go back to a lower epoch.
 */
export const announceOnShard = async (
  node: CacheConnection,
  request: 'read' | Epoch,
): Promise<Announcement | undefined> => {
  const announcement = await readKey(node);
  if (announcement === undefined || request === 'read') return announcement;
  if (announcement.epoch && compareEpochs(announcement.epoch, request) >= 0 && request.counter < maxEpochCounter)
    return announcement;
  return node.call('SET', redisKeys.primary, formatEpoch(request)).then(
    () => ({ epoch: request }),
    (error: unknown) => ({ ...announcement, refusal: getReplyCodeOrThrow(error) }),
  );
};

const readKey = async (node: CacheConnection): Promise<Announcement | undefined> => {
  try {
    // The key could contain anything, and a response that the caller cannot parse would make every check fail.
    const { data: epoch } = Epoch.safeParse(parseEpoch(String(await readValue(node, redisKeys.primary))));
    return epoch ? { epoch } : {};
  } catch (error) {
    const errorCode = getReplyCodeOrThrow(error);
    return errorCode === 'MOVED' || errorCode === 'ASK' ? undefined : { refusal: errorCode };
  }
};
