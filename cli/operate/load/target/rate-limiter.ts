import { setTimeout } from 'node:timers/promises';

/**
 * Commands or kilobytes a second, which is how a serverless cache counts ECPUs. It is a third of what an empty one
 * allows. https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/Scaling.html
 */
export const defaultRate = 10_000;

/** Above its owner's maximum, a cache throttles every client, so two thirds stay with the application. Pure. */
export const chooseServerlessRate = (maxEcpu = Number.POSITIVE_INFINITY): number =>
  Math.min(defaultRate, Math.floor(maxEcpu / 3));

export interface RateLimiter {
  /** Splits the items into parts, and yields each when it may be sent. Concurrent calls share the rate. */
  readonly pace: <Item>(items: readonly Item[], getCost: (item: Item) => number) => AsyncIterable<readonly Item[]>;
  /** Delays the next part by a cost that only a reply has shown. */
  readonly charge: (cost: number) => void;
  /** Halves the rate, down to a sixteenth. Call it after throttling, which shows that the costs are underestimated. */
  readonly slowDown: () => void;
}

/** A whole batch at once could use up several seconds' allowance. */
const partsPerSecond = 20;

export const createRateLimiter = (maxRate: number): RateLimiter => {
  let [rate, nextSendAt] = [maxRate, 0];
  const charge = (cost: number): void => {
    nextSendAt = Math.max(performance.now(), nextSendAt) + (1000 * cost) / rate;
  };
  const waitForTurn = async (cost: number): Promise<void> => {
    const waitMs = nextSendAt - performance.now();
    charge(cost);
    if (waitMs > 0) await setTimeout(waitMs);
  };
  const slowDown = (): void => {
    rate = Math.max(rate / 2, maxRate / 16);
  };
  const pace: RateLimiter['pace'] = async function* (items, getCost) {
    let [start, cost] = [0, 0];
    for (const [index, item] of items.entries()) {
      cost += getCost(item);
      if (cost < rate / partsPerSecond && index < items.length - 1) continue;
      await waitForTurn(cost);
      yield items.slice(start, index + 1);
      [start, cost] = [index + 1, 0];
    }
  };
  return { pace, charge, slowDown };
};
