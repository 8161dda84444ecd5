import type { Place } from '../../../sandbox/aws/service.ts';
import type { Clock } from '../../../sandbox/clock.ts';
import type { Node } from './node.ts';
import type { LinkState, Paths, Traffic } from './paths.ts';
import { timedOut } from './refusals.ts';
import type { SendOut, Surroundings } from './surroundings.ts';

/** The sender of messages, and the kind of its traffic. */
export interface Caller {
  readonly from: Place;
  readonly traffic: Traffic;
  /** Called for each message before it is sent. */
  readonly sendOut: SendOut;
  /** Whether the security groups let this caller connect. @default they do */
  readonly admits?: ((to: { region: string; id: string; port: number }) => boolean) | undefined;
}

/** Waits for the time that a message takes there and back. If both directions are open, no timer is set. */
export const roundTrip = async (
  { from, to, traffic }: Pick<Caller, 'from' | 'traffic'> & { to: Place },
  { clock, paths, random }: Surroundings,
): Promise<void> => {
  const there = delayOf(paths.connects(from, to, traffic), random, 'connecting');
  const back = delayOf(paths.connects(to, from, traffic), random, 'connecting');
  if (there === undefined || back === undefined) return silence();
  if (there + back > 0) await new Promise<void>((resolve) => void clock.after(there + back, resolve));
};

/** Never settles, like a request without an answer. */
export const silence = (): Promise<never> => new Promise(() => {});

/**
 * TCP's first retransmission timeout in milliseconds, for an open connection and for one that is being opened (RFC
 * 6298).
 */
const firstRetry = { data: 200, connecting: 1000 } as const;

/**
 * How many milliseconds one message takes. Undefined if nothing gets through. A lost packet is sent again after a time
 * that doubles, so packet loss appears as delay.
 */
export const delayOf = (
  way: LinkState,
  random: () => number,
  phase: keyof typeof firstRetry = 'data',
): number | undefined => {
  if (way === 'open') return 0;
  if (way === 'cut') return undefined;
  let delay = way.latencyMs;
  let retry: number = firstRetry[phase];
  // After eight losses in a row, no caller waits any longer.
  for (let attempt = 0; attempt < 8 && random() < way.lossRate; attempt += 1) {
    delay += retry;
    retry *= 2;
  }
  return delay;
};

/** The deadline of each single network operation in milliseconds, as in functions/redis/real-network.ts. */
export const deadlineMs = 1000;

/** Rejects with a `TimeoutError` once the deadline has passed on the clock. */
export const withTimeout = <T>(clock: Clock, what: string, work: () => Promise<T>): Promise<T> =>
  new Promise((resolve, reject) => {
    const disarm = clock.after(deadlineMs, () => reject(timedOut(what)));
    work().then(resolve, reject).finally(disarm);
  });

/** The state of the path that the replication stream takes from one node to another. */
export const replicationWay = (from: Node, to: Node, paths: Paths): LinkState =>
  paths.connects(from.cluster.region, to.cluster.region, 'replication');

/** Whether a stream flows between two nodes: both ways must be open, since TCP needs its acknowledgements. */
export const replicates = (source: Node, copy: Node, paths: Paths): boolean =>
  replicationWay(source, copy, paths) !== 'cut' && replicationWay(copy, source, paths) !== 'cut';
