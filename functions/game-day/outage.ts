import type { Fence, FencedShard, FenceResponse } from '../contract/fence.ts';
import type { GameDayMove, HeldOutage } from '../contract/game-day.ts';
import { type Incident, isPromotion } from '../contract/journal.ts';
import type { Policy } from '../contract/policy.ts';
import { maxLagMs } from '../decision/guards.ts';
import type { CallResult } from '../ports.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import type { EffectiveAutomation } from '../state/automation-switch.ts';
import { ownerExecutionArn } from '../state/claim.ts';
import { applyRenewal } from '../switchover/fence.ts';
import { isSwitchedOff } from './move.ts';

/**
 * Advances a game day's simulated outage from one round to the next. Pure.
 *
 * Invariant (N30): the secondary is paused only while the primary is paused. The secondary's lease therefore ends
 * before the primary's, and the primary is released last. This guarantees that a promotion cannot miss an acknowledged
 * write.
 */

/** The secondary's pause ends this long before the primary's, which allows for clock skew between the Regions. */
const aheadMs = 5000;

/**
 * A run may promote on evidence that is 20 s old, so the primary stays paused for longer than that after replication
 * resumes.
 */
export const drainMs = 25_000;

/** Returns when the secondary's pause must end, based on the primary's last confirmed lease. */
export const secondaryLeaseEnd = ({ until }: Fence): number => until - aheadMs;

/** Returns the reason that the secondary is not paused on all shards, based on its response to the first `hold`. */
export const findHoldFailure = (result: CallResult<FenceResponse>, count: number): string | undefined => {
  const { shards = [], detail } = result.outcome === 'answered' ? result.value : { detail: result.detail };
  const unheld = shards.find(({ role, marked, refusal }) => role !== 'slave' || !marked || refusal !== undefined);
  if (!unheld && shards.length >= count) return undefined;
  const why = unheld
    ? `shard ${unheld.shard} returned ${unheld.refusal ?? `the role ${unheld.role}`}`
    : 'a shard is not responding';
  return `the secondary could not be paused: ${detail ?? why}`;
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
    const why = shards.find(({ refusal }) => refusal !== undefined)?.refusal ?? detail;
    return { ...fence, broken: `the primary did not accept the write that stops replication to the secondary: ${why}` };
  }
  const before = shards.map((shard) => ({ ...shard, changes: shard.changesBefore }));
  const checked = applyRenewal(fence, { outcome: 'answered', value: { shards: before } }, times);
  return { ...checked, changes: Object.fromEntries(counts) };
};

/**
 * Whether to renew the pause. A pause that expired long ago is not renewed, because a redrive would otherwise restart
 * it.
 */
export const needsRenewal = ({ fence, secondary }: HeldOutage, now: number): boolean =>
  !(fence.demotedAt !== undefined && secondary.isPromoted) && now < fence.until + drainMs;

interface Reading {
  /** Undefined if the journal did not respond in this round. */
  readonly incident: Incident | undefined;
  readonly automation: EffectiveAutomation['automation'] | undefined;
  readonly limitSeconds: number;
  readonly now: number;
}

/** Updates the outage after renewing the primary's pause and reading the journal and the automation switch. */
export const applyReading = (before: HeldOutage, reading: Reading): HeldOutage => {
  const held = reading.incident ? withProgress(before, reading.incident) : before;
  return abortOutage(held, findAbortCause(held, reading));
};

type GivenUp = HeldOutage['givenUp'];

/** Marks the outage as aborted. The first cause is kept. */
export const abortOutage = (held: HeldOutage, cause: GivenUp): HeldOutage =>
  held.givenUp || !cause ? held : { ...held, givenUp: cause };

const withProgress = ({ call: _, ...held }: HeldOutage, { intent, approval, outage }: Incident): HeldOutage => {
  const { raisedAt } = held.fence;
  const detectedAt = held.detectedAt ?? outage?.downSince ?? outage?.since;
  const askedAt = held.askedAt ?? (approval && approval.askedAt > raisedAt ? approval.askedAt : undefined);
  const seen = { ...held, ...(detectedAt && { detectedAt }), ...(askedAt && { askedAt }) };
  if (askedAt !== undefined && approval?.declinedAt !== undefined && !isCalledAfter(intent, raisedAt))
    return abortOutage(seen, { end: 'Declined', detail: 'the failover was declined' });
  if (!intent || !isCalledAfter(intent, raisedAt)) return seen;
  if (intent.refusedAt !== undefined)
    return abortOutage(seen, { end: 'Refused', detail: 'ElastiCache rejected or throttled the promotion' });
  const { owner, epoch, calledAt, aheadAt, verifiedAt, publishedAt } = intent;
  const writableAt = aheadAt ?? verifiedAt;
  const times = { calledAt, ...(writableAt && { writableAt }), ...(publishedAt && { publishedAt }) };
  return { ...seen, call: { execution: ownerExecutionArn(owner), epoch, ...times } };
};

const isCalledAfter = (intent: Incident['intent'], since: string): boolean =>
  intent !== undefined && isPromotion(intent) && intent.calledAt > since;

const findAbortCause = (held: HeldOutage, { automation, limitSeconds, now }: Reading): GivenUp => {
  const { fence, askedAt } = held;
  if (promotionSince(held) !== undefined) return undefined;
  if (fence.broken !== undefined) return { end: 'PauseBroken', detail: fence.broken };
  if (fence.demotedAt !== undefined) return { end: 'PauseBroken', detail: 'the paused primary has become a replica' };
  if (now >= secondaryLeaseEnd(fence))
    return { end: 'PauseBroken', detail: `${fence.region} did not renew the write pause, so its outage may be real` };
  if (automation !== undefined && isSwitchedOff(automation))
    return { end: 'SwitchedOff', detail: `someone set the automation switch to ${automation}` };
  if (now - Date.parse(fence.raisedAt) < limitSeconds * 1000) return undefined;
  const what = askedAt === undefined ? 'no run requested a promotion' : 'no approval led to a promotion';
  return { end: 'LimitPassed', detail: `${what} within ${limitSeconds} s` };
};

const promotionSince = ({ call, promotingSince }: HeldOutage): string | undefined => call?.calledAt ?? promotingSince;

/** Whether the game day is still waiting for a promotion. */
export const awaitsCall = (held: HeldOutage): boolean => !held.givenUp && promotionSince(held) === undefined;

export type SecondaryAct = 'hold' | 'release' | 'find';

/** Returns this round's action on the secondary. Once its pause has ended, it is only read. */
export const secondaryAct = (held: HeldOutage, now: number): SecondaryAct => {
  if (awaitsCall(held)) return 'hold';
  return now < held.secondary.pausedUntil ? 'release' : 'find';
};

interface SecondaryResponse {
  readonly act: SecondaryAct;
  readonly result: CallResult<FenceResponse>;
  readonly now: number;
}

/**
 * Updates the outage with the secondary's response. Without a response, a `hold` may have succeeded and a `release` may
 * have failed.
 */
export const applySecondaryResponse = (before: HeldOutage, { act, result, now }: SecondaryResponse): HeldOutage => {
  const shards = valueIfAnswered(result)?.shards ?? [];
  const isComplete = shards.length >= before.secondary.shards && shards.every(({ refusal }) => refusal === undefined);
  const { pausedUntil } = before.secondary;
  const isPromoted = before.secondary.isPromoted === true || shards.some(({ role }) => role === 'master');
  const secondary = {
    ...before.secondary,
    pausedUntil:
      act === 'hold' ? secondaryLeaseEnd(before.fence) : Math.min(pausedUntil, isComplete ? now : pausedUntil),
    ...(isComplete && {
      isMarked: shards.every(({ marked }) => marked),
      isCaughtUp: shards.every(({ plugged }) => plugged),
    }),
    isPromoted,
    ...((!isComplete || now >= pausedUntil) && { mayHaveLapsed: true }),
  };
  const held = { ...before, secondary };
  if (isPromoted) return { ...held, promotingSince: held.promotingSince ?? new Date(now).toISOString() };
  if (act !== 'hold') return held;
  if (shards.some(({ plugged }) => plugged)) return abortOutage(held, explainPlugArrival(secondary));
  if (!isComplete) return held;
  const watched = withOffset(secondary, { shards, now });
  return abortOutage({ ...held, secondary: watched }, watched.isOffsetStill === false ? offsetMoves : undefined);
};

type Secondary = HeldOutage['secondary'];

/**
 * The plug reached the secondary. This proves that a pause does not stop replication only if the secondary was paused
 * throughout and its offset never stopped.
 */
const explainPlugArrival = ({ mayHaveLapsed, stoppedAtOffset }: Secondary): GivenUp => {
  if (mayHaveLapsed) return { end: 'NotPaused', detail: "the game day did not renew the secondary's pause in time" };
  return stoppedAtOffset === undefined
    ? { end: 'ReplicationWentOn', detail: 'pausing the secondary did not stop replication' }
    : { end: 'PauseBroken', detail: 'replication resumed because the secondary restarted or did a full resync' };
};

/**
 * While the replication link is up, the health checks treat a moving offset as arriving data, so no run would ever
 * promote.
 */
const offsetMoves: GivenUp = {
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
export const isDrained = (held: HeldOutage, now: number): boolean =>
  held.givenUp !== undefined && promotionSince(held) === undefined && now >= held.secondary.pausedUntil + drainMs;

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
export const afterDrain = (held: HeldOutage, check: FinalCheck): HeldOutage | undefined => {
  const { isJournalRead, status, freezeSeconds, now } = check;
  if (status === undefined ? isJournalRead : status !== 'modifying') return held;
  if (now < held.secondary.pausedUntil + drainMs + freezeSeconds * 1000) return undefined;
  return { ...held, fence: { broken: 'a promotion may be in progress', ...held.fence } };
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
export const isPromotionOver = (held: HeldOutage, { policy, isJournalRead, hasRunEnded, now }: Progress): boolean => {
  const { fence, secondary, call } = held;
  const since = promotionSince(held);
  if (since === undefined) return false;
  if (now - Date.parse(since) > (secondary.isPromoted ? policy.promotion : policy.freeze) * 1000) return true;
  const isPauseOver = fence.demotedAt !== undefined || now > fence.until;
  return isPauseOver && secondary.isPromoted === true && (call ? hasRunEnded : isJournalRead);
};

/**
 * Returns the result of a finished outage. The primary counts as moved, and is failed back, only if nothing suggests a
 * real outage: the old primary stayed paused until it became a replica, and its last write is on the new primary.
 */
export const getOutageResult = (held: HeldOutage): GameDayMove => {
  const { fence, secondary, call, promotingSince, givenUp } = held;
  const over = { isOver: true, execution: call?.execution ?? '', attempt: 1, held };
  if (givenUp && !call && promotingSince === undefined) {
    // The plug was the primary's last write before its pause ended.
    const isLossless = fence.broken === undefined && secondary.isCaughtUp === true;
    return { ...over, ...givenUp, isMoved: false, isLossless };
  }
  const unmoved = { ...over, isMoved: false, isLossless: false };
  if (!call)
    return { ...unmoved, end: 'PromotedByOthers', detail: 'the secondary was promoted, but not by any known run' };
  if (call.publishedAt === undefined)
    return { ...unmoved, end: 'NotPublished', detail: 'the promotion was requested but not published in time' };
  const unproven = findMissingProof(held);
  const outageMs = Date.parse(call.publishedAt) - Date.parse(fence.raisedAt);
  return unproven === undefined
    ? { ...over, end: 'Promoted', isMoved: true, isLossless: true, outageMs }
    : { ...unmoved, end: 'Promoted', detail: unproven, outageMs };
};

const findMissingProof = ({ fence, secondary }: HeldOutage): string | undefined => {
  if (fence.broken !== undefined) return fence.broken;
  if (fence.demotedAt === undefined) return 'the old primary did not become a replica';
  return secondary.isPromoted && secondary.isMarked
    ? undefined
    : 'the last write to the old primary was not found on the new one';
};
