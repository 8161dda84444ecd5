import {
  AnotherRegionPromoted,
  PrimaryTakesNoWrites,
  PromotionRefused,
  PromotionThrottled,
  PromotionTimedOut,
  SeparationNotCalled,
  SeparationRefused,
  SeparationTimedOut,
} from '../contract/errors.ts';
import type { Intent } from '../contract/journal.ts';
import type { Region } from '../contract/region.ts';
import type { CaughtError, RunState } from '../contract/run-state.ts';
import type { CallResult, GroupView } from '../ports.ts';
import { errorMessage } from './caught-error.ts';
import type { Progress } from './promotion-progress.ts';
import { valueIfAnswered } from './readings.ts';
import { isRefusal } from './refusals.ts';
import { onlyPrimary } from './weigh-roles.ts';

/** If a noted call shows no effect after this time, it was never sent or was refused. */
const effectShowsWithinMs = 90_000;

interface Waiting {
  readonly state: Pick<RunState, 'promotionError' | 'separation' | 'separationError'>;
  readonly intent: Intent;
  readonly progress: Progress;
  readonly group: CallResult<GroupView>;
  readonly now: Date;
  /** The policy's time limit for a promotion or a separation. */
  readonly limitMs: number;
}

/**
 * Why it is useless to wait any longer for the change that was called, as the failure to report. Undefined while the
 * change may still happen.
 */
export const whyOver = (waiting: Waiting): Error | undefined => {
  const { state, intent, progress } = waiting;
  if (progress.state === 'elsewhere') return new AnotherRegionPromoted(progress.detail);
  if (intent.separateCalledAt) return separationOver(waiting, intent.separateCalledAt);
  if (state.separationError) return new SeparationNotCalled(`${named(state.separationError)}; ${progress.detail}`);
  return promotionOver(waiting);
};

const promotionOver = ({ state: { promotionError }, intent, progress, group, now, limitMs }: Waiting) => {
  const sinceMs = now.getTime() - Date.parse(intent.calledAt);
  const isAsBefore = intent.from !== intent.to && isQuiet(group, intent);
  if (isAsBefore && intent.refusedAt)
    return new PromotionThrottled(promotionError ? errorMessage(promotionError) : noEffect(intent.calledAt));
  if (isAsBefore && promotionError && isRefusal(promotionError)) return new PromotionRefused(named(promotionError));
  if (hadNoEffect(group, intent, now.getTime())) return new PromotionRefused(noEffect(intent.calledAt));
  if (sinceMs <= limitMs) return undefined;
  const Failure = primaryIn(group) === intent.to ? PrimaryTakesNoWrites : PromotionTimedOut;
  return new Failure(late(sinceMs, progress));
};

/** Whether the call was never sent or was refused: the time for an effect is over, and the group is as before. */
export const hadNoEffect = (group: CallResult<GroupView>, intent: Intent, now: number): boolean =>
  intent.from !== intent.to && isQuiet(group, intent) && now - Date.parse(intent.calledAt) > effectShowsWithinMs;

const separationOver = ({ state, intent, progress, group, now, limitMs }: Waiting, calledAt: string) => {
  const { separationError } = state;
  const sinceMs = now.getTime() - Date.parse(calledAt);
  const own = valueIfAnswered(group)?.members.find(({ region }) => region === intent.to);
  const isMember = own?.status === 'associated';
  if (isMember && separationError && isRefusal(separationError)) return new SeparationRefused(named(separationError));
  if (isMember && isQuiet(group, intent) && sinceMs > effectShowsWithinMs)
    return new SeparationRefused(noEffect(calledAt));
  return sinceMs > limitMs ? new SeparationTimedOut(late(sinceMs, progress)) : undefined;
};

/** Whether the old primary is still the primary and no change is in progress. False if the group cannot be read. */
const isQuiet = (group: CallResult<GroupView>, { from }: Intent): boolean =>
  valueIfAnswered(group)?.status === 'available' && primaryIn(group) === from;

const primaryIn = (group: CallResult<GroupView>): Region | undefined => {
  const view = valueIfAnswered(group);
  return view && onlyPrimary(view);
};

const named = (error: CaughtError): string => `${error.Error}: ${errorMessage(error)}`;
const noEffect = (calledAt: string): string =>
  `no effect of the call noted at ${calledAt} is to be seen: the group is as before`;
const late = (sinceMs: number, { detail }: Progress): string =>
  `${Math.round(sinceMs / 1000)} s after the call: ${detail}`;
