import { type ErrorCode, withCode } from '../contract/error-code.ts';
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
import { type Intent, isPromotion } from '../contract/journal.ts';
import type { RunState } from '../contract/run-state.ts';
import type { TouchAnswer } from '../contract/touch.ts';
import { isAhead } from '../decision/promoted.ts';
import type { CallResult, GroupView, MemberView } from '../ports.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { describeCaught, errorMessage, isRefusal, provesSafeToRepeat } from '../shared/errors.ts';
import { whyFailed } from '../shared/redis-errors.ts';
import { timeOf } from '../shared/time.ts';
import { localShards } from '../state/own-region.ts';
import { isStandalone, onlyPrimary, primaryIn } from '../state/roles.ts';

/** The progress of a promotion or a separation. */
type Progress =
  | { readonly state: 'done'; readonly detail: string; readonly separated?: true; readonly isAhead?: true }
  | { readonly state: 'pending'; readonly detail: string; readonly code?: ErrorCode }
  /** Another Region was promoted in the meantime. */
  | { readonly state: 'elsewhere'; readonly detail: string };

/** The observed effect of a recorded call. */
export interface PromotionObservation {
  readonly intent: Intent;
  readonly group: CallResult<GroupView>;
  readonly member: CallResult<MemberView>;
  readonly touch: CallResult<TouchAnswer>;
  readonly readAt: number;
}

/**
 * Evaluates the progress of a promotion. It is done when every shard has accepted a test write and this Region's API
 * either reports this Region as PRIMARY or is merely lagging (see decision/promoted.ts). A separation is done when the
 * API reports that the cluster is not in any Global Datastore. The group stays `modifying` for a few minutes, which
 * neither delays nor degrades the result.
 */
export const promotionProgress = ({ intent, group, member, touch, readAt }: PromotionObservation): Progress => {
  const view = valueIfAnswered(group);
  const own = valueIfAnswered(member);
  if (own && isStandalone(own)) return alone(intent, own, touch);
  const primary = view && onlyPrimary(view);
  if (!view || !own) return { state: 'pending', code: 'OwnApiUnread', detail: "this Region's API is not responding" };
  // If the roles were unclear at the time of the call, `from` is unknown and equals `to`. Any other primary may then be
  // the old one.
  const fromKnown = !isPromotion(intent) || intent.from !== intent.to;
  if (fromKnown && primary !== undefined && primary !== intent.to && primary !== intent.from)
    return { state: 'elsewhere', detail: `${primary} is now the primary` };
  const doubt = writeDoubt(own, touch);
  if (doubt === undefined && isAhead(view, { intent, takesWrites: true, now: readAt }))
    return {
      state: 'done',
      isAhead: true,
      detail: `every shard in ${intent.to} accepts writes. ${stillChanging(view)}`,
    };
  if (primary !== intent.to) {
    const roles = `the primary is ${primary ?? 'unclear'}, and the Global Datastore is ${view.status}`;
    // An operator who only saw the roles might separate a cluster that has already been promoted.
    if (doubt === undefined)
      return { state: 'pending', code: 'TakesWrites', detail: `${roles}; ${intent.to} already accepts writes` };
    // A replica rejects every write. If a promoted node rejects writes, the reason may be what the operator needs to
    // fix.
    const isRefusing = localShards(touch).some(
      ({ role, refusal = 'READONLY' }) => role === 'master' && refusal !== 'READONLY',
    );
    return { state: 'pending', detail: isRefusing ? `${roles}; ${doubt}` : roles };
  }

  if (doubt !== undefined) return { state: 'pending', detail: doubt };
  const settling = view.status === 'available' ? '' : `. ${stillChanging(view)}`;
  return { state: 'done', detail: `${intent.to} is PRIMARY and every shard accepts writes${settling}` };
};

const stillChanging = ({ status }: GroupView): string =>
  `The Global Datastore is still ${status}, which is normal for a few minutes`;

/** A cluster that has left its Global Datastore may only be published if this run requested the separation. */
const alone = ({ to, separateCalledAt }: Intent, own: MemberView, touch: CallResult<TouchAnswer>): Progress => {
  if (!separateCalledAt)
    return { state: 'pending', detail: `${to} left its Global Datastore, but not because of this run` };
  const doubt = writeDoubt(own, touch);
  return doubt === undefined
    ? { state: 'done', detail: `${to} left its Global Datastore and every shard accepts writes`, separated: true }
    : { state: 'pending', detail: doubt };
};

/** Returns the reason why it cannot be proven that every shard accepts writes. Undefined if it is proven. */
const writeDoubt = (own: MemberView, touch: CallResult<TouchAnswer>): string | undefined => {
  const shards = localShards(touch);
  const [refused] = shards.filter(({ wrote }) => wrote !== true);
  if (shards.length < Math.max(1, own.shards.length))
    return `${shards.length} of ${own.shards.length} shards responded`;
  const detail = valueIfAnswered(touch)?.local?.detail;
  return refused && `shard ${refused.shard} does not accept writes: ${whyFailed({ ...refused, detail })}`;
};

/** If a recorded call has had no visible effect after this time, it was never sent or was rejected. */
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
 * Returns the failure to report if there is no point in waiting any longer for the requested change. Undefined while
 * the change may still happen.
 */
export const whyOver = (waiting: Waiting): Error | undefined => {
  const { state, intent, progress } = waiting;
  if (progress.state === 'elsewhere') return new AnotherRegionPromoted(progress.detail);
  if (intent.separateCalledAt) return separationOver(waiting, intent.separateCalledAt);
  if (state.separationError)
    return new SeparationNotCalled(ending(`${describeCaught(state.separationError)};`, progress));
  return promotionOver(waiting);
};

const promotionOver = ({ state: { promotionError }, intent, progress, group, now, limitMs }: Waiting) => {
  const sinceMs = now.getTime() - Date.parse(intent.calledAt);
  const isAsBefore = intent.from !== intent.to && isUnchanged(group, intent);
  const isThrottled = provesSafeToRepeat(promotionError?.Error);
  if (isAsBefore && promotionError && isRefusal(promotionError) && !(isThrottled && intent.refusedAt))
    return new PromotionRefused(describeCaught(promotionError));
  if (isAsBefore && intent.refusedAt)
    return new PromotionThrottled(promotionError ? errorMessage(promotionError) : noEffect(intent.calledAt));
  if (hadNoEffect(group, intent, now.getTime())) return new PromotionRefused(noEffect(intent.calledAt));
  if (sinceMs <= limitMs) return undefined;
  const Failure = primaryIn(group) === intent.to ? PrimaryTakesNoWrites : PromotionTimedOut;
  return new Failure(late(sinceMs, progress));
};

/**
 * Whether the call was never sent or was rejected: the time for it to take effect has passed, and the group is
 * unchanged.
 */
export const hadNoEffect = (group: CallResult<GroupView>, intent: Intent, now: number): boolean =>
  intent.from !== intent.to && isUnchanged(group, intent) && now - Date.parse(intent.calledAt) > effectShowsWithinMs;

const separationOver = ({ state, intent, progress, group, now, limitMs }: Waiting, calledAt: string) => {
  const { separationError } = state;
  const sinceMs = now.getTime() - Date.parse(calledAt);
  const own = valueIfAnswered(group)?.members.find(({ region }) => region === intent.to);
  const isMember = own?.status === 'associated';
  if (isMember && separationError && isRefusal(separationError))
    return new SeparationRefused(describeCaught(separationError));
  if (isMember && isUnchanged(group, intent) && sinceMs > effectShowsWithinMs)
    return new SeparationRefused(noEffect(calledAt));
  return sinceMs > limitMs ? new SeparationTimedOut(late(sinceMs, progress)) : undefined;
};

/** Whether the old primary is still the primary and no change is in progress. False if the group cannot be read. */
const isUnchanged = (group: CallResult<GroupView>, { from }: Intent): boolean =>
  valueIfAnswered(group)?.status === 'available' && primaryIn(group) === from;

const noEffect = (calledAt: string): string =>
  `the call at ${timeOf(calledAt)} has had no effect: the Global Datastore has not changed`;
const late = (sinceMs: number, progress: Progress): string =>
  ending(`${Math.round(sinceMs / 1000)} s after the call:`, progress);

/** Builds a failure message that ends with the progress detail and carries its code. */
const ending = (text: string, progress: Progress): string =>
  withCode('code' in progress ? progress.code : undefined, `${text} ${progress.detail}`);
