import { Epoch, highestCounter } from '../contract/epoch.ts';
import { redisKeys } from '../contract/names.ts';
import type { Announcement } from '../contract/touch.ts';
import type { CacheConnection } from '../middleware/cache-network.ts';
import { compareEpochs, formatEpoch, parseEpoch } from '../shared/epoch.ts';
import { refusalOrThrow } from '../shared/redis-errors.ts';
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
  wanted: 'read' | Epoch,
): Promise<Announcement | undefined> => {
  const found = await readKey(node);
  if (found === undefined || wanted === 'read') return found;
  if (found.epoch && compareEpochs(found.epoch, wanted) >= 0 && wanted.counter < highestCounter) return found;
  return node.call('SET', redisKeys.primary, formatEpoch(wanted)).then(
    () => ({ epoch: wanted }),
    (error: unknown) => ({ ...found, refusal: refusalOrThrow(error) }),
  );
};

const readKey = async (node: CacheConnection): Promise<Announcement | undefined> => {
  try {
    // The key could contain anything, and a response that the caller cannot parse would make every check fail.
    const { data: epoch } = Epoch.safeParse(parseEpoch(String(await readValue(node, redisKeys.primary))));
    return epoch ? { epoch } : {};
  } catch (error) {
    const refusal = refusalOrThrow(error);
    return refusal === 'MOVED' || refusal === 'ASK' ? undefined : { refusal };
  }
};

/** Whether the key exists on this shard, regardless of its value. */
export const hasAnnouncementKey = (node: CacheConnection): Promise<boolean> =>
  readValue(node, redisKeys.primary).then(
    (value) => value !== null,
    () => false,
  );
