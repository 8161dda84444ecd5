import type { Epoch } from '../contract/epoch.ts';
import { maxEpochCounter } from '../contract/epoch.ts';
import { PlanChanged } from '../contract/errors.ts';
import type { Region } from '../contract/region.ts';

/*
 * Invariant: the highest epoch ever published belongs to the Region that most recently became the primary.
 *
 * Clients follow the highest epoch that they have ever seen, but a Region only knows the epochs that it can currently
 * read. Two rules close that gap:
 *
 * 1. A cutover uses `getCutoverEpoch`, which derives the counter from the clock. The new epoch is therefore higher than
 *    any epoch that only clients have cached.
 * 2. A Region that republishes its own endpoint adds 1. It may have been replaced without noticing, so its epoch must
 *    stay below its successor's.
 *
 * docs/safety.md guarantees this as N31 and lists the exceptions.
 */

/** Negative if `a` is older than `b`, and zero if they are equal. Compares the counter first, then the Region name. */
export const compareEpochs = (a: Epoch, b: Epoch): number =>
  a.counter - b.counter || (a.region < b.region ? -1 : a.region > b.region ? 1 : 0);

/** Returns the highest of the epochs that could be read, or `undefined` if there are none. */
export const findHighestEpoch = (epochs: readonly (Epoch | undefined)[]): Epoch | undefined =>
  epochs.reduce(
    (highest, epoch) => (epoch && (!highest || compareEpochs(epoch, highest) > 0) ? epoch : highest),
    undefined,
  );

/**
 * Returns the next epoch for a Region, which is above every epoch that could be read. Each Region in `unreadRegions`
 * may have used one more epoch, so the counter skips one value per Region. If this Region's name sorts after all of
 * theirs, it can reuse the last of those counter values.
 *
 * The epoch is unique regardless of what other Regions do, because it contains this Region's name and this Region's
 * journal only accepts higher epochs. Undefined if the counter is exhausted.
 */
export const findEpochAbove = (
  highest: Epoch | undefined,
  region: Region,
  unreadRegions: readonly Region[] = [],
): Epoch | undefined => {
  const sortsLast = unreadRegions.every((otherRegion) => otherRegion < region);
  const increment = sortsLast ? Math.max(1, unreadRegions.length) : unreadRegions.length + 1;
  const counter = (highest?.counter ?? 0) + increment;
  return counter <= maxEpochCounter ? { counter, region } : undefined;
};

/** Like `findEpochAbove`, but throws `PlanChanged` if the counter is exhausted. */
export const getNextEpoch = (
  highest: Epoch | undefined,
  region: Region,
  unreadRegions: readonly Region[] = [],
): Epoch => {
  const nextValue = findEpochAbove(highest, region, unreadRegions);
  if (nextValue) return nextValue;
  throw new PlanChanged(
    `no epoch is left above ${highest?.counter}, which someone published or recorded: correct that parameter, DNS record or journal item`,
  );
};

/** The runbook's break-glass procedure counts from the same instant. */
const counterZeroAt = Date.parse('2026-01-01T00:00:00Z');
/**
 * A client may store the counter as a signed 32-bit integer, which lasts until 2094. A clock beyond that is ignored.
 */
const maxClockCounter = 2 ** 31 - 1;

interface Cutover {
  readonly region: Region;
  readonly unreadableRegions: readonly Region[];
  /** The time of the cutover, as a Unix timestamp in milliseconds. */
  readonly at: number;
}

/** Like `nextEpoch`, but the counter is at least the number of seconds since 2026, as in a hybrid logical clock. */
export const getCutoverEpoch = (
  highest: Epoch | undefined,
  { region, unreadableRegions: unreadRegions, at }: Cutover,
): Epoch => {
  const nextValue = getNextEpoch(highest, region, unreadRegions);
  const seconds = Math.floor((at - counterZeroAt) / 1000);
  return seconds > nextValue.counter && seconds <= maxClockCounter ? { counter: seconds, region } : nextValue;
};

/**
 * Returns the time of an epoch's cutover, as a Unix timestamp in milliseconds. An epoch that was not derived from the
 * clock gives an earlier time.
 */
export const getEpochTime = ({ counter }: Epoch): number => counterZeroAt + counter * 1000;

/** Formats an epoch for messages and TXT records, for example `7 us-west-2`. */
export const formatEpoch = ({ counter, region }: Epoch): string => `${counter} ${region}`;

/** Parses the output of `formatEpoch`. Undefined for any other text. */
export const parseEpoch = (text: string): Epoch | undefined => {
  if (text.length > 48) return undefined;
  const [, counter, region] = /^(\d{1,12}) ([a-z]{2,4}(?:-[a-z]+)+-\d)$/.exec(text) ?? [];
  return counter === undefined || region === undefined ? undefined : { counter: Number(counter), region };
};

export const isSameEpoch = (a: Epoch | undefined, b: Epoch | undefined): boolean =>
  a === undefined || b === undefined ? a === b : compareEpochs(a, b) === 0;
