import type { TouchAnswer } from '../contract/touch.ts';
import { type PromotionObservation, promotionProgress } from '../domain/promotion-progress.ts';
import { valueIfAnswered } from '../domain/readings.ts';
import type { CallResult, Ports } from '../ports.ts';

/** How long one step of the workflow keeps reading. The fence is renewed after each step. */
const pageAfterMs = 2000;
/**
 * The time between two readings of the cache, and between two readings of ElastiCache's API. The API may show the new
 * primary later, and is not called as often.
 */
const touchEveryMs = 200;
const lookEveryMs = 500;

interface Looks {
  readonly look: () => Promise<PromotionObservation>;
  /** Reads only this Region's cache. */
  readonly touch: (last: PromotionObservation) => Promise<CallResult<TouchAnswer>>;
}

/**
 * Reads until the promotion is over, or for two seconds. So clients whose writes wait can go on as soon as the new
 * primary is seen.
 */
export const untilMoved = async (
  { clock }: Pick<Ports, 'clock'>,
  { look, touch }: Looks,
): Promise<PromotionObservation> => {
  const end = clock.now().getTime() + pageAfterMs;
  const isInTime = (): boolean => clock.now().getTime() < end;
  for (;;) {
    const found = await look();
    if (promotionProgress(found).state !== 'pending' || !isInTime()) return found;
    let seen = found.touch;
    if (!isCopy(seen)) await clock.sleep(lookEveryMs);
    while (isCopy(seen) && isInTime()) {
      await clock.sleep(touchEveryMs);
      seen = await touch(found);
    }
    if (isCopy(seen)) return found;
  }
};

const isCopy = (touch: CallResult<TouchAnswer>): boolean => {
  const shards = valueIfAnswered(touch)?.local?.shards ?? [];
  return shards.length > 0 && shards.every(({ role }) => role === 'slave');
};
