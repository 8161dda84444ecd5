import type { Datastore } from '../contract/config.ts';
import type { Evidence } from '../contract/evidence.ts';
import { quietWindowMs } from './weigh-data.ts';

/** The most that `PromoteRegion` itself waits for an outage to last long enough. */
export const maxMissingMs = 10_000;

/**
 * How much longer the outage must last before it counts, in milliseconds. Infinite if the latest reading was not bad.
 */
export const missingMs = (
  { badSince, dataArriving }: Evidence,
  datastore: Pick<Datastore, 'policy' | 'profile'>,
  now: number,
): number => {
  if (badSince === undefined) return Number.POSITIVE_INFINITY;
  const persistent = badSince + datastore.policy.persistence * 1000;
  const quiet = (dataArriving.lastMovedAt ?? 0) + quietWindowMs(datastore) + 1;
  return Math.max(0, persistent - now, quiet - now);
};
