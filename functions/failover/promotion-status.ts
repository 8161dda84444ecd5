import { type ErrorCode, withCode } from '../contract/error-code.ts';
import {
  AnotherRegionPromoted,
  PlanChanged,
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
import type { TouchResponse } from '../contract/touch.ts';
import { isAheadOfApi } from '../decision/promoted.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { describeCaughtError, getCaughtErrorMessage, isRejectedCall, isSafeToRetry } from '../shared/errors.ts';
import { describeCommandFailure } from '../shared/redis-errors.ts';
import { formatTime } from '../shared/time.ts';
import { listLocalShards } from '../state/local-region.ts';
import { getReportedPrimary, getSinglePrimary, isStandalone } from '../state/roles.ts';
import type { CallResult, GroupView, MemberView } from '../views.ts';

/** The progress of a promotion or a separation. */
type ChangeProgress =
  | { readonly state: 'done'; readonly detail: string; readonly separated?: true; readonly isAhead?: true }
  | { readonly state: 'pending'; readonly detail: string; readonly code?: ErrorCode }
  /** Another Region was promoted in the meantime. */
  | { readonly state: 'elsewhere'; readonly detail: string };

/** The observed effect of a recorded call. */
export interface PromotionObservation {
  readonly intent: Intent;
  readonly group: CallResult<GroupView>;
  readonly member: CallResult<MemberView>;
  readonly touchResult: CallResult<TouchResponse>;
  readonly readAt: number;
}

/**
 * Evaluates the progress of a promotion. It is done when every shard has accepted a test write and this Region's API
 * either reports this Region as PRIMARY or is merely lagging (see decision/promoted.ts). A separation is done when the
 * API reports that the cluster is not in any Global Datastore. The group stays `modifying` for a few minutes, which
 * neither delays nor degrades the result.
 */
export const getPromotionProgress = ({
  intent,
  group,
  member,
  touchResult,
  readAt,
}: PromotionObservation): ChangeProgress => {
  const view = valueOrUndefined(group);
  const localMember = valueOrUndefined(member);
  if (localMember && isStandalone(localMember)) return getSeparationProgress(intent, localMember, touchResult);
  const primary = view && getSinglePrimary(view);
  if (!view || !localMember)
    return { state: 'pending', code: 'OwnApiUnread', detail: "this Region's API is not responding" };
  // If the roles were unclear at the time of the call, `from` is unknown and equals `to`. Any other primary may then be
  // the old one.
  const isOldPrimaryKnown = !isPromotion(intent) || intent.from !== intent.to;
  if (isOldPrimaryKnown && primary !== undefined && primary !== intent.to && primary !== intent.from)
    return { state: 'elsewhere', detail: `${primary} is now the primary` };
  const writeProblem = findWriteProblem(localMember, touchResult);
  if (writeProblem === undefined && isAheadOfApi(view, { intent, acceptsWrites: true, now: readAt }))
    return {
      state: 'done',
      isAhead: true,
      detail: `every shard in ${intent.to} accepts writes. ${describeOngoingChange(view)}`,
    };
  if (primary !== intent.to) {
    const roles = `the primary is ${primary ?? 'unclear'}, and the Global Datastore is ${view.status}`;
    // An operator who only saw the roles might separate a cluster that has already been promoted.
    if (writeProblem === undefined)
      return { state: 'pending', code: 'TakesWrites', detail: `${roles}; ${intent.to} already accepts writes` };
    // A replica rejects every write. If a promoted node rejects writes, the reason may be what the operator needs to
    // fix.
    const isRejecting = listLocalShards(touchResult).some(
      ({ role, refusal = 'READONLY' }) => role === 'master' && refusal !== 'READONLY',
    );
    return { state: 'pending', detail: isRejecting ? `${roles}; ${writeProblem}` : roles };
  }

  if (writeProblem !== undefined) return { state: 'pending', detail: writeProblem };
  const ongoingChangeNote = view.status === 'available' ? '' : `. ${describeOngoingChange(view)}`;
  return { state: 'done', detail: `${intent.to} is PRIMARY and every shard accepts writes${ongoingChangeNote}` };
};

const describeOngoingChange = ({ status }: GroupView): string =>
  `The Global Datastore is still ${status}, which is normal for a few minutes`;

/**
 * The endpoint of a cluster that has left its Global Datastore may be published only if this run requested the
 * separation.
 */
const getSeparationProgress = (
  { to, separateCalledAt }: Intent,
  localMember: MemberView,
  touch: CallResult<TouchResponse>,
): ChangeProgress => {
  if (!separateCalledAt)
    return { state: 'pending', detail: `${to} left its Global Datastore, but not because of this run` };
  const writeProblem = findWriteProblem(localMember, touch);
  return writeProblem === undefined
    ? {
        state: 'done',
        detail: `${to} was removed from the Global Datastore, and every shard accepts writes`,
        separated: true,
      }
    : { state: 'pending', detail: writeProblem };
};

/** Returns the reason why it cannot be proven that every shard accepts writes. Undefined if it is proven. */
const findWriteProblem = (localMember: MemberView, touch: CallResult<TouchResponse>): string | undefined => {
  const shards = listLocalShards(touch);
  const [failedShard] = shards.filter(({ wrote }) => wrote !== true);
  if (shards.length < Math.max(1, localMember.shards.length))
    return `${shards.length} of ${localMember.shards.length} shards responded`;
  const detail = valueOrUndefined(touch)?.local?.detail;
  return (
    failedShard &&
    `shard ${failedShard.shard} does not accept writes: ${describeCommandFailure({ ...failedShard, detail })}`
  );
};

/** Another Region can detect an outage and take over in little more than this time. */
const maxRepublicationWaitMs = 90_000;

/**
 * A run that only publishes the current primary again has not asked the other Regions since it began to wait for
 * writes. If this Region was down in between, its own API may not know that it has been replaced.
 */
export const findOutdatedPlan = ({
  intent,
  readAt,
}: Pick<PromotionObservation, 'intent' | 'readAt'>): Error | undefined =>
  !isPromotion(intent) && readAt - Date.parse(intent.calledAt) > maxRepublicationWaitMs
    ? new PlanChanged(
        withCode(
          'EvidenceTooOld',
          `another Region may have taken over since this run checked the roles at ${formatTime(intent.calledAt)}`,
        ),
      )
    : undefined;

/** If a recorded call has had no visible effect after this time, it was never sent or was rejected. */
const maxEffectDelayMs = 90_000;

interface WaitContext {
  readonly state: Pick<RunState, 'promotionError' | 'separation' | 'separationError'>;
  readonly intent: Intent;
  readonly progress: ChangeProgress;
  readonly group: CallResult<GroupView>;
  readonly now: Date;
  /** The policy's time limit for a promotion or a separation. */
  readonly limitMs: number;
}

/**
 * Returns the failure to report if there is no point in waiting any longer for the requested change. Undefined while
 * the change may still happen.
 */
export const findWaitFailure = (context: WaitContext): Error | undefined => {
  const { state, intent, progress } = context;
  if (progress.state === 'elsewhere') return new AnotherRegionPromoted(progress.detail);
  if (intent.separateCalledAt) return findSeparationFailure(context, intent.separateCalledAt);
  if (state.separationError)
    return new SeparationNotCalled(withProgress(`${describeCaughtError(state.separationError)};`, progress));
  return findPromotionFailure(context);
};

const findPromotionFailure = ({ state: { promotionError }, intent, progress, group, now, limitMs }: WaitContext) => {
  const elapsedMs = now.getTime() - Date.parse(intent.calledAt);
  const isGroupUnchanged = intent.from !== intent.to && isUnchanged(group, intent);
  const isThrottled = isSafeToRetry(promotionError?.Error);
  if (isGroupUnchanged && promotionError && isRejectedCall(promotionError) && !(isThrottled && intent.refusedAt))
    return new PromotionRefused(describeCaughtError(promotionError));
  if (isGroupUnchanged && intent.refusedAt)
    return new PromotionThrottled(
      promotionError ? getCaughtErrorMessage(promotionError) : describeNoEffect(intent.calledAt),
    );
  if (hadNoEffect(group, intent, now.getTime())) return new PromotionRefused(describeNoEffect(intent.calledAt));
  if (elapsedMs <= limitMs) return undefined;
  const Failure = getReportedPrimary(group) === intent.to ? PrimaryTakesNoWrites : PromotionTimedOut;
  return new Failure(describeTimeout(elapsedMs, progress));
};

/**
 * Whether the call was never sent or was rejected: the time for it to take effect has passed, and the group is
 * unchanged.
 */
export const hadNoEffect = (group: CallResult<GroupView>, intent: Intent, now: number): boolean =>
  intent.from !== intent.to && isUnchanged(group, intent) && now - Date.parse(intent.calledAt) > maxEffectDelayMs;

const findSeparationFailure = ({ state, intent, progress, group, now, limitMs }: WaitContext, calledAt: string) => {
  const { separationError } = state;
  const elapsedMs = now.getTime() - Date.parse(calledAt);
  const localMember = valueOrUndefined(group)?.members.find(({ region }) => region === intent.to);
  const isMember = localMember?.status === 'associated';
  if (isMember && separationError && isRejectedCall(separationError))
    return new SeparationRefused(describeCaughtError(separationError));
  if (isMember && isUnchanged(group, intent) && elapsedMs > maxEffectDelayMs)
    return new SeparationRefused(describeNoEffect(calledAt));
  return elapsedMs > limitMs ? new SeparationTimedOut(describeTimeout(elapsedMs, progress)) : undefined;
};

/** Whether the old primary is still the primary and no change is in progress. False if the group cannot be read. */
const isUnchanged = (group: CallResult<GroupView>, { from }: Intent): boolean =>
  valueOrUndefined(group)?.status === 'available' && getReportedPrimary(group) === from;

const describeNoEffect = (calledAt: string): string =>
  `the call at ${formatTime(calledAt)} has had no effect: the Global Datastore has not changed`;
const describeTimeout = (elapsedMs: number, progress: ChangeProgress): string =>
  withProgress(`${Math.round(elapsedMs / 1000)} s after the request,`, progress);

/** Builds a failure message that ends with the progress detail and carries its code. */
const withProgress = (text: string, progress: ChangeProgress): string =>
  withCode('code' in progress ? progress.code : undefined, `${text} ${progress.detail}`);
