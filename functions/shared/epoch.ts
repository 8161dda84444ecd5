import type { Epoch } from '../contract/epoch.ts';
import { highestCounter } from '../contract/epoch.ts';
import { PlanChanged } from '../contract/errors.ts';
import type { Region } from '../contract/region.ts';

/*
 * Invariant: the highest epoch that was ever published names the Region that became the primary last.
 *
 * Clients follow the highest epoch that they have ever seen, and a Region knows only those that it can read now. Two
 * rules close that gap:
 *
 * 1. A move of the primary takes `epochOfMove`. The clock lifts it above the epochs that only clients remember.
 * 2. A Region that publishes itself again adds 1. It may have been replaced unseen, and must stay below its successor.
 *
 * docs/safety.md promises this as N31, and names the exceptions.
 */

/** Negative if `a` is older than `b`, zero if they are equal. The counter is compared first, then the Region's name. */
export const compareEpochs = (a: Epoch, b: Epoch): number =>
  a.counter - b.counter || (a.region < b.region ? -1 : a.region > b.region ? 1 : 0);

/** The newest of the epochs that could be read, or `undefined` if there is none. */
export const highestEpoch = (epochs: readonly (Epoch | undefined)[]): Epoch | undefined =>
  epochs.reduce((high, epoch) => (epoch && (!high || compareEpochs(epoch, high) > 0) ? epoch : high), undefined);

/**
 * The next epoch for a Region: above every epoch that could be read. Each of the `unread`
 * Regions may have taken one epoch that could not be read, one after the other, so the new epoch is above those too. If
 * this Region's name sorts after all of theirs, it can share the last of those counters.
 *
 * The epoch is unique whatever other Regions do: it contains this Region's name, and this Region's journal accepts only
 * higher epochs. Undefined if the counters are used up.
 */
export const epochAbove = (
  highest: Epoch | undefined,
  region: Region,
  unread: readonly Region[] = [],
): Epoch | undefined => {
  const isAboveThem = unread.every((other) => other < region);
  const room = isAboveThem ? Math.max(1, unread.length) : unread.length + 1;
  const counter = (highest?.counter ?? 0) + room;
  return counter <= highestCounter ? { counter, region } : undefined;
};

/** Like `epochAbove`, but for a caller that needs an epoch now: throws `PlanChanged` if none is left. */
export const nextEpoch = (highest: Epoch | undefined, region: Region, unread: readonly Region[] = []): Epoch => {
  const next = epochAbove(highest, region, unread);
  if (next) return next;
  throw new PlanChanged(
    `no epoch is left above ${highest?.counter}, which somebody published or noted: correct that parameter, record or journal item`,
  );
};

/** The runbook's break glass counts from the same instant. */
const counterZeroAt = Date.parse('2026-01-01T00:00:00Z');
/** A client may keep the counter in 32 signed bits, which last until 2094. A clock beyond that dates nothing. */
const highestDated = 2 ** 31 - 1;

interface Move {
  readonly region: Region;
  readonly unread: readonly Region[];
  /** When the primary moves, as Unix time in milliseconds. Undefined if the move must not be dated. */
  readonly at: number | undefined;
}

/** Like `nextEpoch`, but the counter is at least the seconds since 2026, as in a hybrid logical clock. */
export const epochOfMove = (highest: Epoch | undefined, { region, unread, at = counterZeroAt }: Move): Epoch => {
  const next = nextEpoch(highest, region, unread);
  const seconds = Math.floor((at - counterZeroAt) / 1000);
  return seconds > next.counter && seconds <= highestDated ? { counter: seconds, region } : next;
};

/** When the move of an epoch was made, as Unix time in milliseconds. One that is not dated gives an earlier time. */
export const timeOfMove = ({ counter }: Epoch): number => counterZeroAt + counter * 1000;

/** The text form for people and TXT records, for example `7 us-west-2`. */
export const formatEpoch = ({ counter, region }: Epoch): string => `${counter} ${region}`;

/** Parses the text form of `formatEpoch`. Undefined for any other text. */
export const parseEpoch = (text: string): Epoch | undefined => {
  if (text.length > 48) return undefined;
  const [, counter, region] = /^(\d{1,12}) ([a-z]{2,4}(?:-[a-z]+)+-\d)$/.exec(text) ?? [];
  return counter === undefined || region === undefined ? undefined : { counter: Number(counter), region };
};

export const sameEpoch = (a: Epoch | undefined, b: Epoch | undefined): boolean =>
  a === undefined || b === undefined ? a === b : compareEpochs(a, b) === 0;
