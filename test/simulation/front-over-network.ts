import { createConnectionResetError, neverRespond } from '../../sandbox/aws/front/parse-call.ts';
import { parseCredentialScope } from '../../sandbox/aws/front/request.ts';
import type { Gateway } from '../../sandbox/aws/front.ts';
import { type Clock, sleep } from '../../sandbox/clock.ts';
import type { WorldPaths } from './paths.ts';

interface Distance {
  readonly clock: Clock;
  readonly random: () => number;
  readonly paths: WorldPaths;
  /** The highest latency of a call, in milliseconds. A call to another Region takes 60 ms more. */
  readonly latencyMs: number;
}

interface Way {
  readonly from: string;
  readonly to: string;
  readonly signal: AbortSignal | undefined;
}

const REGION_TO_REGION_MS = 60;

/**
 * Puts a network in front of the simulated AWS: requests take time, and a bad link loses some of them, before or after
 * their effect.
 */
export const frontOverNetwork = (front: Gateway, { clock, random, paths, latencyMs }: Distance): Gateway => {
  const travel = async <T>({ from, to, signal }: Way, work: () => Promise<T>): Promise<T> => {
    const way = paths.connects(from, to, 'api');
    const { lossRate: loss, latencyMs: delayMs } = typeof way === 'object' ? way : { lossRate: 0, latencyMs: 0 };
    const distance = to === from ? 0 : REGION_TO_REGION_MS;
    await sleep(clock, 1 + Math.floor(random() * latencyMs) + distance + delayMs);
    if (signal?.aborted) throw createConnectionResetError();
    const lost = loss > 0 && random() < loss;
    if (lost && random() < 0.5) return neverRespond(signal);
    const answer = await work();
    return lost ? neverRespond(signal) : answer;
  };
  return {
    ...front,
    handle: (request, from, options = {}) => {
      const to = parseCredentialScope(request)?.region ?? from;
      return travel({ from, to, signal: options.signal }, () => front.handle(request, from, options));
    },
    callDirectly: (call, from, options = {}) =>
      travel({ from, to: call.region, signal: options.signal }, () => front.callDirectly(call, from, options)),
  };
};
