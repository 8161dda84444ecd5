import type { Fence, FenceAnswer, FencedShard } from '../contract/fence.ts';
import type { HeldOutage, Move } from '../contract/game-day.ts';
import { type Incident, isPromotion } from '../contract/journal.ts';
import type { Policy } from '../contract/policy.ts';
import { maxLagMs } from '../decision/guards.ts';
import type { CallResult } from '../ports.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import type { InForce } from '../state/automation-switch.ts';
import { executionArnOf } from '../state/claim.ts';
import { afterRenewal } from '../switchover/fence.ts';
import { isSwitchedOff } from './move.ts';

/**
 * The outage of a game day, from one round to the next. All of it is pure.
 *
 * Invariant (N30): the secondary is paused only while the primary is. So the secondary's lease ends before the
 * primary's, and the primary is the last to be released. No acknowledged write can then be missing in a promotion.
 */

/** The secondary's pause ends this long before the primary's, also if the clocks of the Regions differ. */
const aheadMs = 5000;

/** A run may call on evidence that is 20 s old. So the primary stays paused for longer after replication has resumed. */
export const drainMs = 25_000;

/** When the secondary's pause must end, by the last confirmed lease of the primary. */
export const secondaryLeaseEnd = ({ until }: Fence): number => until - aheadMs;

/** Why the secondary is not paused on all its shards, by its answer to the first `hold`. */
export const whyNotHeld = (result: CallResult<FenceAnswer>, count: number): string | undefined => {
  const { shards = [], detail } = result.outcome === 'answered' ? result.value : { detail: result.detail };
  const unheld = shards.find(({ role, marked, refusal }) => role !== 'slave' || !marked || refusal !== undefined);
  if (!unheld && shards.length >= count) return undefined;
  const why = unheld ? `shard ${unheld.shard} answered ${unheld.refusal ?? `as ${unheld.role}`}` : 'a shard is silent';
  return `the secondary could not be paused: ${detail ?? why}`;
};

/** The fence after the plug. It is broken if a client's write came in between, or if a shard did not take the plug. */
export const afterPlug = (
  fence: Fence,
  result: CallResult<FenceAnswer>,
  times: { now: Date; until: number },
): Fence => {
  const { shards = [], detail = 'a shard gave no count of its writes' } =
    result.outcome === 'answered' ? result.value : { detail: result.detail };
  const counts = shards.flatMap(({ shard, changes, changesBefore }) =>
    changes && changesBefore ? [[shard, changes] as const] : [],
  );
  if (counts.length < fence.shards.length) {
    const why = shards.find(({ refusal }) => refusal !== undefined)?.refusal ?? detail;
    return { ...fence, broken: `the primary did not take the write at which the secondary stops: ${why}` };
  }
  const before = shards.map((shard) => ({ ...shard, changes: shard.changesBefore }));
  const checked = afterRenewal(fence, { outcome: 'answered', value: { shards: before } }, times);
  return { ...checked, changes: Object.fromEntries(counts) };
};

/** A pause that ended long ago does not begin again, as it would after a redrive. */
export const needsRenewal = ({ fence, secondary }: HeldOutage, now: number): boolean =>
  !(fence.demotedAt !== undefined && secondary.isPromoted) && now < fence.until + drainMs;

interface Reading {
  /** Undefined if the journal did not answer in this round. */
  readonly incident: Incident | undefined;
  readonly automation: InForce['automation'] | undefined;
  readonly limitSeconds: number;
  readonly now: number;
}

/** The outage after the renewal of the primary's pause, and a reading of the journal and the switch. */
export const afterReading = (before: HeldOutage, reading: Reading): HeldOutage => {
  const held = reading.incident ? withProgress(before, reading.incident) : before;
  return givingUp(held, whyGiveUp(held, reading));
};

type GivenUp = HeldOutage['givenUp'];

/** The first cause counts. */
export const givingUp = (held: HeldOutage, cause: GivenUp): HeldOutage =>
  held.givenUp || !cause ? held : { ...held, givenUp: cause };

const withProgress = ({ call: _, ...held }: HeldOutage, { intent, approval, outage }: Incident): HeldOutage => {
  const { raisedAt } = held.fence;
  const detectedAt = held.detectedAt ?? outage?.downSince ?? outage?.since;
  const askedAt = held.askedAt ?? (approval && approval.askedAt > raisedAt ? approval.askedAt : undefined);
  const seen = { ...held, ...(detectedAt && { detectedAt }), ...(askedAt && { askedAt }) };
  if (askedAt !== undefined && approval?.declinedAt !== undefined && !isCalledAfter(intent, raisedAt))
    return givingUp(seen, { end: 'Declined', detail: 'the failover was declined' });
  if (!intent || !isCalledAfter(intent, raisedAt)) return seen;
  if (intent.refusedAt !== undefined)
    return givingUp(seen, { end: 'Refused', detail: 'ElastiCache refused or throttled the promotion' });
  const { owner, epoch, calledAt, aheadAt, verifiedAt, publishedAt } = intent;
  const writableAt = aheadAt ?? verifiedAt;
  const times = { calledAt, ...(writableAt && { writableAt }), ...(publishedAt && { publishedAt }) };
  return { ...seen, call: { execution: executionArnOf(owner), epoch, ...times } };
};

const isCalledAfter = (intent: Incident['intent'], since: string): boolean =>
  intent !== undefined && isPromotion(intent) && intent.calledAt > since;

const whyGiveUp = (held: HeldOutage, { automation, limitSeconds, now }: Reading): GivenUp => {
  const { fence, askedAt } = held;
  if (promotionSince(held) !== undefined) return undefined;
  if (fence.broken !== undefined) return { end: 'PauseBroken', detail: fence.broken };
  if (fence.demotedAt !== undefined) return { end: 'PauseBroken', detail: 'the paused primary has become a replica' };
  if (now >= secondaryLeaseEnd(fence))
    return { end: 'PauseBroken', detail: `${fence.region} did not renew the pause of writes: its outage may be real` };
  if (automation !== undefined && isSwitchedOff(automation))
    return { end: 'SwitchedOff', detail: `somebody set the switch to ${automation}` };
  if (now - Date.parse(fence.raisedAt) < limitSeconds * 1000) return undefined;
  const what = askedAt === undefined ? 'no run called a promotion' : 'no approval led to a promotion';
  return { end: 'LimitPassed', detail: `${what} within ${limitSeconds} s` };
};

const promotionSince = ({ call, promotingSince }: HeldOutage): string | undefined => call?.calledAt ?? promotingSince;

/** Whether the game day still waits for a promotion. */
export const awaitsCall = (held: HeldOutage): boolean => !held.givenUp && promotionSince(held) === undefined;

export type SecondaryAct = 'hold' | 'release' | 'find';

/** What this round does on the secondary. Once its pause is over, it is only read. */
export const secondaryAct = (held: HeldOutage, now: number): SecondaryAct => {
  if (awaitsCall(held)) return 'hold';
  return now < held.secondary.pausedUntil ? 'release' : 'find';
};

interface Answered {
  readonly act: SecondaryAct;
  readonly result: CallResult<FenceAnswer>;
  readonly now: number;
}

/** The outage after the secondary's answer. A `hold` without an answer may have worked, and a `release` may not. */
export const afterSecondary = (before: HeldOutage, { act, result, now }: Answered): HeldOutage => {
  const shards = valueIfAnswered(result)?.shards ?? [];
  const isWhole = shards.length >= before.secondary.shards && shards.every(({ refusal }) => refusal === undefined);
  const { pausedUntil } = before.secondary;
  const isPromoted = before.secondary.isPromoted === true || shards.some(({ role }) => role === 'master');
  const secondary = {
    ...before.secondary,
    pausedUntil: act === 'hold' ? secondaryLeaseEnd(before.fence) : Math.min(pausedUntil, isWhole ? now : pausedUntil),
    ...(isWhole && {
      isMarked: shards.every(({ marked }) => marked),
      isCaughtUp: shards.every(({ plugged }) => plugged),
    }),
    isPromoted,
    ...((!isWhole || now >= pausedUntil) && { mayHaveLapsed: true }),
  };
  const held = { ...before, secondary };
  if (isPromoted) return { ...held, promotingSince: held.promotingSince ?? new Date(now).toISOString() };
  if (act !== 'hold') return held;
  if (shards.some(({ plugged }) => plugged)) return givingUp(held, whyPlugArrived(secondary));
  if (!isWhole) return held;
  const watched = withOffset(secondary, { shards, now });
  return givingUp({ ...held, secondary: watched }, watched.isOffsetStill === false ? offsetMoves : undefined);
};

type Secondary = HeldOutage['secondary'];

/** Only a secondary that was paused all the time, and has never stopped, shows that a pause does not stop it. */
const whyPlugArrived = ({ mayHaveLapsed, stoppedAtOffset }: Secondary): GivenUp => {
  if (mayHaveLapsed) return { end: 'NotPaused', detail: "the game day did not renew the secondary's pause in time" };
  return stoppedAtOffset === undefined
    ? { end: 'ReplicationWentOn', detail: 'the pause of the secondary did not stop replication' }
    : { end: 'PauseBroken', detail: 'replication resumed: the secondary has restarted, or copied everything again' };
};

/** While its link is up, the checks take such an offset for arriving data. So no run would ever call. */
const offsetMoves: GivenUp = { end: 'ReplicationWentOn', detail: 'the offset of the paused secondary goes on moving' };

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

/** Whether the game day has given up, and no run can call any more. `now` is the time before this round's reads. */
export const isDrained = (held: HeldOutage, now: number): boolean =>
  held.givenUp !== undefined && promotionSince(held) === undefined && now >= held.secondary.pausedUntil + drainMs;

interface LastLook {
  readonly isJournalRead: boolean;
  /** The status of the Global Datastore. Undefined if ElastiCache's API did not answer. */
  readonly status: string | undefined;
  readonly freezeSeconds: number;
  readonly now: number;
}

/**
 * Whether a drained outage may end. A source that is silent does not say that nothing was called, and a promotion in
 * the console shows only in the status. In doubt, writes wait as long as for a promotion, and then nothing is proven.
 */
export const afterDrain = (held: HeldOutage, look: LastLook): HeldOutage | undefined => {
  const { isJournalRead, status, freezeSeconds, now } = look;
  if (status === undefined ? isJournalRead : status !== 'modifying') return held;
  if (now < held.secondary.pausedUntil + drainMs + freezeSeconds * 1000) return undefined;
  return { ...held, fence: { broken: 'a promotion may be under way', ...held.fence } };
};

interface Progress {
  readonly policy: Policy;
  readonly isJournalRead: boolean;
  readonly hasRunEnded: boolean;
  readonly now: number;
}

/**
 * Whether the pause of the primary has done its work in a promotion. As in a switchover, writes wait for at most
 * `freeze` while nothing is promoted. Afterwards, a write of the old primary would be lost.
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
 * The result of an outage that is over. The primary counts as moved, and goes home again, only if nothing speaks for a
 * real outage: the old primary stayed paused until it was a replica, and its last write is on the new primary.
 */
export const moveOfOutage = (held: HeldOutage): Move => {
  const { fence, secondary, call, promotingSince, givenUp } = held;
  const over = { isOver: true, execution: call?.execution ?? '', attempt: 1, held };
  if (givenUp && !call && promotingSince === undefined) {
    // The plug was the primary's last write before its pause ended.
    const isLossless = fence.broken === undefined && secondary.isCaughtUp === true;
    return { ...over, ...givenUp, isMoved: false, isLossless };
  }
  const unmoved = { ...over, isMoved: false, isLossless: false };
  if (!call)
    return { ...unmoved, end: 'PromotedByOthers', detail: 'the secondary was promoted, and no call of a run is known' };
  if (call.publishedAt === undefined)
    return { ...unmoved, end: 'NotPublished', detail: 'the promotion was called, and was not published in time' };
  const doubt = whyUnproven(held);
  const outageMs = Date.parse(call.publishedAt) - Date.parse(fence.raisedAt);
  return doubt === undefined
    ? { ...over, end: 'Promoted', isMoved: true, isLossless: true, outageMs }
    : { ...unmoved, end: 'Promoted', detail: doubt, outageMs };
};

const whyUnproven = ({ fence, secondary }: HeldOutage): string | undefined => {
  if (fence.broken !== undefined) return fence.broken;
  if (fence.demotedAt === undefined) return 'the old primary did not become a replica';
  return secondary.isPromoted && secondary.isMarked
    ? undefined
    : 'the last write of the old primary was not found on the new one';
};
