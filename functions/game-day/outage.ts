import type { Fence, FencedShard, FenceResponse } from '../contract/fence.ts';
import type { GameDayMove, SimulatedOutage } from '../contract/game-day.ts';
import { type Incident, isPromotion } from '../contract/journal.ts';
import type { Policy } from '../contract/policy.ts';
import { maxLagMs } from '../decision/guards.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import type { EffectiveAutomation } from '../state/automation-switch.ts';
import { getOwnerExecutionArn } from '../state/lock.ts';
import { applyRenewal } from '../switchover/fence.ts';
import type { CallResult } from '../views.ts';
import { isSwitchedOff } from './move.ts';

/**
 * Advances a game day's simulated outage from one round to the next. Pure.
 *
 * Invariant (N30): the secondary is paused only while the primary is paused. The secondary's lease therefore ends
 * before the primary's, and the primary is released last. This guarantees that a promotion cannot miss an acknowledged
 * write.
 */

/** The secondary's pause ends this long before the primary's, which allows for clock skew between the Regions. */
const leaseMarginMs = 5000;

/**
 * A run may promote on evidence that is 20 s old, so the primary stays paused for longer than that after replication
 * resumes.
 */
export const drainMs = 25_000;

/** Returns when the secondary's pause must end, based on the primary's last confirmed lease. */
export const getSecondaryLeaseEnd = ({ until }: Fence): number => until - leaseMarginMs;

/** Returns the reason that the secondary is not paused on all shards, based on its response to the first `hold`. */
export const findHoldFailure = (result: CallResult<FenceResponse>, count: number): string | undefined => {
  const { shards = [], detail } = result.outcome === 'answered' ? result.value : { detail: result.detail };
  const unpausedShard = shards.find(
    ({ role, marked, refusal }) => role !== 'slave' || !marked || refusal !== undefined,
  );
  if (!unpausedShard && shards.length >= count) return undefined;
  const reason = unpausedShard
    ? `shard ${unpausedShard.shard} returned ${unpausedShard.refusal ?? `the role ${unpausedShard.role}`}`
    : 'a shard is not responding';
  return `the secondary could not be paused: ${detail ?? reason}`;
};

/**
 * Returns the fence after writing the plug. The fence is broken if a client write got in between, or if a shard did not
 * accept the plug.
 */
export const applyPlugResult = (
  fence: Fence,
  result: CallResult<FenceResponse>,
  times: { now: Date; until: number },
): Fence => {
  const { shards = [], detail = 'a shard did not report its write count' } =
    result.outcome === 'answered' ? result.value : { detail: result.detail };
  const counts = shards.flatMap(({ shard, changes, changesBefore }) =>
    changes && changesBefore ? [[shard, changes] as const] : [],
  );
  if (counts.length < fence.shards.length) {
    const reason = shards.find(({ refusal }) => refusal !== undefined)?.refusal ?? detail;
    return {
      ...fence,
      broken: `the primary did not accept the write that stops replication to the secondary: ${reason}`,
    };
  }
  const previous = shards.map((shard) => ({ ...shard, changes: shard.changesBefore }));
  const renewedFence = applyRenewal(fence, { outcome: 'answered', value: { shards: previous } }, times);
  return { ...renewedFence, changes: Object.fromEntries(counts) };
};

/**
 * Whether to renew the pause. A pause that expired long ago is not renewed, because a redrive would otherwise restart
 * it.
 */
export const needsRenewal = ({ fence, secondary }: SimulatedOutage, now: number): boolean =>
  !(fence.demotedAt !== undefined && secondary.isPromoted) && now < fence.until + drainMs;

interface RoundState {
  /** Undefined if the journal did not respond in this round. */
  readonly incident: Incident | undefined;
  readonly automation: EffectiveAutomation['automation'] | undefined;
  readonly limitSeconds: number;
  readonly now: number;
}

/** Updates the outage after renewing the primary's pause and reading the journal and the automation switch. */
export const applyRoundState = (previous: SimulatedOutage, round: RoundState): SimulatedOutage => {
  const state = round.incident ? withProgress(previous, round.incident) : previous;
  return abortOutage(state, findAbortCause(state, round));
};

type AbortCause = SimulatedOutage['givenUp'];

/** Marks the outage as aborted. The first cause is kept. */
export const abortOutage = (state: SimulatedOutage, cause: AbortCause): SimulatedOutage =>
  state.givenUp || !cause ? state : { ...state, givenUp: cause };

const withProgress = (
  { call: _, ...state }: SimulatedOutage,
  { intent, approval, outage }: Incident,
): SimulatedOutage => {
  const { raisedAt } = state.fence;
  const detectedAt = state.detectedAt ?? outage?.downSince ?? outage?.since;
  const askedAt = state.askedAt ?? (approval && approval.askedAt > raisedAt ? approval.askedAt : undefined);
  const updatedState = { ...state, ...(detectedAt && { detectedAt }), ...(askedAt && { askedAt }) };
  if (askedAt !== undefined && approval?.declinedAt !== undefined && !isCalledAfter(intent, raisedAt))
    return abortOutage(updatedState, { end: 'Declined', detail: 'the failover was declined' });
  if (!intent || !isCalledAfter(intent, raisedAt)) return updatedState;
  if (intent.refusedAt !== undefined)
    return abortOutage(updatedState, { end: 'Refused', detail: 'ElastiCache rejected or throttled the promotion' });
  const { owner, epoch, calledAt, aheadAt, verifiedAt, publishedAt } = intent;
  const writableAt = aheadAt ?? verifiedAt;
  const times = { calledAt, ...(writableAt && { writableAt }), ...(publishedAt && { publishedAt }) };
  return { ...updatedState, call: { execution: getOwnerExecutionArn(owner), epoch, ...times } };
};

const isCalledAfter = (intent: Incident['intent'], since: string): boolean =>
  intent !== undefined && isPromotion(intent) && intent.calledAt > since;

const findAbortCause = (state: SimulatedOutage, { automation, limitSeconds, now }: RoundState): AbortCause => {
  const { fence, askedAt } = state;
  if (getPromotionStart(state) !== undefined) return undefined;
  if (fence.broken !== undefined) return { end: 'PauseBroken', detail: fence.broken };
  if (fence.demotedAt !== undefined) return { end: 'PauseBroken', detail: 'the paused primary has become a replica' };
  if (now >= getSecondaryLeaseEnd(fence))
    return { end: 'PauseBroken', detail: `${fence.region} did not renew the write pause, so its outage may be real` };
  if (automation !== undefined && isSwitchedOff(automation))
    return { end: 'SwitchedOff', detail: `someone set the automation switch to ${automation}` };
  if (now - Date.parse(fence.raisedAt) < limitSeconds * 1000) return undefined;
  const description = askedAt === undefined ? 'no run requested a promotion' : 'no approval led to a promotion';
  return { end: 'LimitPassed', detail: `${description} within ${limitSeconds} s` };
};

const getPromotionStart = ({ call, promotingSince }: SimulatedOutage): string | undefined =>
  call?.calledAt ?? promotingSince;

/** Whether the game day is still waiting for a promotion. */
export const isAwaitingPromotion = (state: SimulatedOutage): boolean =>
  !state.givenUp && getPromotionStart(state) === undefined;

export type SecondaryAction = 'hold' | 'release' | 'find';

/** Returns this round's action on the secondary. Once its pause has ended, it is only read. */
export const getSecondaryAction = (state: SimulatedOutage, now: number): SecondaryAction => {
  if (isAwaitingPromotion(state)) return 'hold';
  return now < state.secondary.pausedUntil ? 'release' : 'find';
};

interface SecondaryResponse {
  readonly act: SecondaryAction;
  readonly result: CallResult<FenceResponse>;
  readonly now: number;
}

/**
 * Updates the outage with the secondary's response. Without a response, a `hold` may have succeeded and a `release` may
 * have failed.
 */
export const applySecondaryResponse = (
  previous: SimulatedOutage,
  { act: action, result, now }: SecondaryResponse,
): SimulatedOutage => {
  const shards = valueOrUndefined(result)?.shards ?? [];
  const isComplete = shards.length >= previous.secondary.shards && shards.every(({ refusal }) => refusal === undefined);
  const { pausedUntil } = previous.secondary;
  const isPromoted = previous.secondary.isPromoted === true || shards.some(({ role }) => role === 'master');
  const secondary = {
    ...previous.secondary,
    pausedUntil:
      action === 'hold' ? getSecondaryLeaseEnd(previous.fence) : Math.min(pausedUntil, isComplete ? now : pausedUntil),
    ...(isComplete && {
      isMarked: shards.every(({ marked }) => marked),
      isCaughtUp: shards.every(({ plugged }) => plugged),
    }),
    isPromoted,
    ...((!isComplete || now >= pausedUntil) && { mayHaveLapsed: true }),
  };
  const state = { ...previous, secondary };
  if (isPromoted) return { ...state, promotingSince: state.promotingSince ?? new Date(now).toISOString() };
  if (action !== 'hold') return state;
  if (shards.some(({ plugged }) => plugged)) return abortOutage(state, explainPlugArrival(secondary));
  if (!isComplete) return state;
  const trackedSecondary = withOffset(secondary, { shards, now });
  return abortOutage(
    { ...state, secondary: trackedSecondary },
    trackedSecondary.isOffsetStill === false ? advancingOffsetCause : undefined,
  );
};

type Secondary = SimulatedOutage['secondary'];

/**
 * The plug reached the secondary. This proves that a pause does not stop replication only if the secondary was paused
 * throughout and its offset never stopped.
 */
const explainPlugArrival = ({ mayHaveLapsed, stoppedAtOffset }: Secondary): AbortCause => {
  if (mayHaveLapsed) return { end: 'NotPaused', detail: "the game day did not renew the secondary's pause in time" };
  return stoppedAtOffset === undefined
    ? { end: 'ReplicationWentOn', detail: 'pausing the secondary did not stop replication' }
    : { end: 'PauseBroken', detail: 'replication resumed because the secondary restarted or did a full resync' };
};

/**
 * While the replication link is up, the health checks treat a moving offset as arriving data, so no run would ever
 * promote.
 */
const advancingOffsetCause: AbortCause = {
  end: 'ReplicationWentOn',
  detail: 'the replication offset of the paused secondary keeps advancing',
};

/** The secondary counts as stopped once the plug is overdue. */
const withOffset = (
  secondary: Secondary,
  { shards, now }: { shards: readonly FencedShard[]; now: number },
): Secondary => {
  if (now - secondary.pluggedAt < maxLagMs) return secondary;
  const offset = shards.reduce((sum, { position = 0 }) => sum + position, 0);
  const { stoppedAtOffset } = secondary;
  return stoppedAtOffset === undefined
    ? { ...secondary, stoppedAtOffset: offset }
    : { ...secondary, isOffsetStill: offset === stoppedAtOffset };
};

/**
 * Whether the game day has aborted and no run can still request a promotion. `now` is the time before this round's
 * reads.
 */
export const isDrained = (state: SimulatedOutage, now: number): boolean =>
  state.givenUp !== undefined && getPromotionStart(state) === undefined && now >= state.secondary.pausedUntil + drainMs;

interface FinalCheck {
  readonly isJournalRead: boolean;
  /** The Global Datastore's status. Undefined if the ElastiCache API did not respond. */
  readonly status: string | undefined;
  readonly freezeSeconds: number;
  readonly now: number;
}

/**
 * Decides whether a drained outage may end. An unresponsive source does not prove that no promotion was requested, and
 * a promotion from the console shows only in the status. When this is uncertain, writes stay paused for as long as they
 * would for a promotion, and the result cannot be reported as lossless.
 */
export const resolveDrainedOutage = (state: SimulatedOutage, check: FinalCheck): SimulatedOutage | undefined => {
  const { isJournalRead, status, freezeSeconds, now } = check;
  if (status === undefined ? isJournalRead : status !== 'modifying') return state;
  if (now < state.secondary.pausedUntil + drainMs + freezeSeconds * 1000) return undefined;
  return { ...state, fence: { broken: 'a promotion may be in progress', ...state.fence } };
};

interface Progress {
  readonly policy: Policy;
  readonly isJournalRead: boolean;
  readonly hasRunEnded: boolean;
  readonly now: number;
}

/**
 * Whether the primary's pause is no longer needed for a promotion. As in a switchover, writes wait for at most `freeze`
 * while nothing has been promoted. After the promotion, any write to the old primary would be lost.
 */
export const isPromotionOver = (
  state: SimulatedOutage,
  { policy, isJournalRead, hasRunEnded, now }: Progress,
): boolean => {
  const { fence, secondary, call } = state;
  const since = getPromotionStart(state);
  if (since === undefined) return false;
  if (now - Date.parse(since) > (secondary.isPromoted ? policy.promotion : policy.freeze) * 1000) return true;
  const isPauseOver = fence.demotedAt !== undefined || now > fence.until;
  return isPauseOver && secondary.isPromoted === true && (call ? hasRunEnded : isJournalRead);
};

/**
 * Returns the result of a finished outage. The primary counts as moved, and is failed back, only if nothing suggests a
 * real outage: the old primary stayed paused until it became a replica, and its last write is on the new primary.
 */
export const getOutageResult = (state: SimulatedOutage): GameDayMove => {
  const { fence, secondary, call, promotingSince, givenUp: abortCause } = state;
  const baseResult = { isOver: true, execution: call?.execution ?? '', attempt: 1, held: state };
  if (abortCause && !call && promotingSince === undefined) {
    // The plug was the primary's last write before its pause ended.
    const isLossless = fence.broken === undefined && secondary.isCaughtUp === true;
    return { ...baseResult, ...abortCause, isMoved: false, isLossless };
  }
  const unmovedResult = { ...baseResult, isMoved: false, isLossless: false };
  if (!call)
    return {
      ...unmovedResult,
      end: 'PromotedByOthers',
      detail: 'the secondary was promoted, but not by any known run',
    };
  if (call.publishedAt === undefined)
    return { ...unmovedResult, end: 'NotPublished', detail: 'the promotion was requested but not published in time' };
  const missingProof = findMissingProof(state);
  const outageMs = Date.parse(call.publishedAt) - Date.parse(fence.raisedAt);
  return missingProof === undefined
    ? { ...baseResult, end: 'Promoted', isMoved: true, isLossless: true, outageMs }
    : { ...unmovedResult, end: 'Promoted', detail: missingProof, outageMs };
};

const findMissingProof = ({ fence, secondary }: SimulatedOutage): string | undefined => {
  if (fence.broken !== undefined) return fence.broken;
  if (fence.demotedAt === undefined) return 'the old primary did not become a replica';
  return secondary.isPromoted && secondary.isMarked
    ? undefined
    : 'the last write to the old primary was not found on the new one';
};
