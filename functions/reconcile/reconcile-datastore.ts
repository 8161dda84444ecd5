import type { Claim, ReconcileMemory } from '../contract/journal.ts';
import { isFreshStart } from '../domain/level-trigger.ts';
import { wasEndTold } from '../domain/outage.ts';
import { rememberHosts } from '../domain/published-record.ts';
import type { Readings } from '../domain/readings.ts';
import { reconciliation } from '../domain/reconciliation.ts';
import { rememberRole } from '../domain/remember-role.ts';
import { rememberPrimaryApi } from '../domain/reported-loss.ts';
import { type Watched, watch } from '../domain/watch.ts';
import { gatherReadings } from '../evidence/gather-readings.ts';
import { ownerSeen } from '../evidence/owner-state.ts';
import { checkAhead } from './check-ahead.ts';
import { otherDifference } from './differences.ts';
import { tellOutage } from './follow-outage.ts';
import { followPromotion } from './follow-promotion.ts';
import { nudgeReturned } from './nudge-returned.ts';
import { settle, tellFinished, wasPaged } from './settle.ts';
import { startIfDown } from './start-if-down.ts';
import { rememberAndTell } from './tell-difference.ts';
import type { Difference, ReconcilePorts, Turn } from './turn.ts';
import { withFailure } from './while-failing.ts';
import { withLead } from './with-lead.ts';

/**
 * Reads, decides, takes at most one step, and returns the result in one word. It is safe to repeat, and safe to stop at
 * any point.
 */
export const reconcileDatastore = async (ports: ReconcilePorts, turn: Turn): Promise<string> => {
  const { settings, name, datastore } = turn;
  const subject = { here: settings.region, name, datastore, hasWitness: false, purpose: 'publication' } as const;
  const readings = await withLead(ports, await gatherReadings(ports, subject));
  const { claim, intent } = readings.incident;
  const [remembered, owner, intentOwner] = await Promise.all([
    ports.journal.readReconcile(name),
    ownerSeen(ports, claim),
    // Once the intent's record is published, the state of the intent's owner is not needed any more.
    ownerSeen(
      ports,
      intent && !intent.publishedAt ? { owner: intent.owner, since: intent.calledAt, yielding: false } : undefined,
      'call',
    ),
  ]);
  const memory = withFailure(remembered, turn.failing);
  const watched = watch(readings, memory);
  const next = reconciliation({ readings, watched, owner, intentOwner, memory });
  const runsNow = claim !== undefined && owner !== 'dead';
  const isServed = watched.situation.service.state === 'served';
  const ahead = await checkAhead(ports, { settings: turn.settings, readings, memory, isServed });
  const obstacle = await settle(ports, turn, { next, readings, memory, isTtlTooLong: ahead.isTtlTooLong });
  const found =
    obstacle ?? otherDifference(turn, { next, readings, watched, owner, runsNow, ahead, now: ports.clock.now() });
  const difference = found && withoutEcho(found, readings, watched);
  const level = await startIfDown(ports, turn, { readings, watched, memory, runsNow });
  const { change } = watched.evidence;
  const primaryApiSeenAt = rememberPrimaryApi(watched.evidence, memory?.primaryApiSeenAt);
  const remember = {
    ...rememberRole(memory, readings),
    knownHosts: rememberHosts(memory?.knownHosts, readings),
    ...level,
    ...(change && { changingSince: change.since }),
    ...(primaryApiSeenAt !== undefined && { primaryApiSeenAt }),
    ...(ahead.readAt !== undefined && { checkedAheadAt: ahead.readAt }),
    ...(ahead.obstacles.length > 0 && { obstacles: [...ahead.obstacles] }),
  };
  const followed = await tellOutage(ports, turn, {
    readings,
    watched,
    runsNow: runsNow && !claim.yielding,
    isStarting: isFreshStart(memory, level),
    hasPublished: obstacle === undefined && (next.kind === 'finish' || next.kind === 'adopt'),
    isTold:
      difference !== undefined &&
      tellsOfOutage(difference, watched) &&
      !wasPagedBefore(memory, difference, readings.incident.outage?.downSince),
    standing: memory?.standing,
    remains: remainsAfter(difference, { watched, memory }),
    isSettled: next.kind === 'settled' && (difference === undefined || difference.isReminder === true),
  });
  const { service } = watched.situation;
  const { since: outage, isEndPending = false } = followed;
  const overToldAt = followed.overToldAt ?? endToldAt(readings);
  await rememberAndTell(ports, turn, {
    stored: remembered,
    memory,
    remember,
    difference,
    service,
    outage,
    isEndPending,
    overToldAt,
  });
  if (claim && owner === 'dead' && (await freeDeadClaim(ports, turn, claim)))
    if (intent?.owner === claim.owner && intent.publishedAt && watched.evidence.roles.here === 'PRIMARY')
      await tellFinished(ports, turn, readings);
  await followPromotion(ports, { readings, owner, intentOwner, follows: turn.follows === true });
  await nudgeReturned(ports, readings);
  return difference?.reason ?? next.kind;
};

/**
 * Whether the page of a difference already says if clients are served, and what to do. In the primary's own Region, the
 * page of an outage would say no more.
 */
const tellsOfOutage = ({ reason, patienceMs, isReminder }: Difference, { evidence }: Watched): boolean =>
  reason === 'OutageIgnored' ||
  reason === 'NotAMember' ||
  (evidence.roles.here === 'PRIMARY' && patienceMs === 0 && !isReminder);

/** Whether the last page of a difference that stands for long is older than the outage, and so says nothing of it. */
const wasPagedBefore = (
  memory: ReconcileMemory | undefined,
  { reason }: Difference,
  downSince: string | undefined,
): boolean => {
  const { pagedAt } = memory?.standing?.find((one) => one.reason === reason) ?? {};
  return reason === 'NotAMember' && pagedAt !== undefined && downSince !== undefined && pagedAt < downSince;
};

/**
 * What people still have to do once clients are served. A turn finds only one difference, which may hide the reminder of
 * a separation.
 */
const remainsAfter = (
  difference: Difference | undefined,
  { watched, memory }: { readonly watched: Watched; readonly memory: ReconcileMemory | undefined },
): string | undefined => {
  if (watched.evidence.separated !== undefined) return 'Separated';
  const isPaged = difference?.patienceMs === 0 || wasPaged(memory, difference?.reason ?? '');
  return isPaged ? difference?.reason : undefined;
};

/**
 * When people were told that an outage is over, if that was recently. That page also covers the differences that the
 * outage caused.
 */
const endToldAt = ({ incident: { outage }, readAt }: Readings): string | undefined => {
  const last = outage?.told.at(-1);
  const isRecent = last !== undefined && readAt - Date.parse(last.at) < hourMs / 4;
  return outage && isRecent && wasEndTold(outage) ? last.at : undefined;
};

const hourMs = 3_600_000;

/** Differences whose correction does not help a published primary that takes no writes. */
const chores: readonly string[] = ['AcknowledgementIgnored', 'SwitchUnreadable', 'UnknownMember', 'Unreadable'];

/**
 * Delays pages that would repeat what people know. During an outage, a difference that may pass by itself is not paged,
 * because the outage's own pages say what stands in the way. The page about a failover already says if the DNS record
 * did not follow, so that is paged again only an hour later.
 */
const withoutEcho = (
  difference: Difference,
  { incident: { outage }, readAt }: Readings,
  { situation, evidence }: Watched,
): Difference => {
  const isAside =
    evidence.roles.here !== 'PRIMARY' || (situation.name === 'unserved' && chores.includes(difference.reason));
  if (situation.service.state !== 'served' && isAside && difference.patienceMs > 0)
    return { ...difference, patienceMs: Number.POSITIVE_INFINITY };
  const last = outage?.told.at(-1);
  const isEcho = difference.reason === 'RecordNotChanged' && last?.topic === 'over';
  return isEcho && readAt - Date.parse(last.at) < hourMs ? { ...difference, patienceMs: hourMs } : difference;
};

/**
 * Frees the claim of a dead owner, even if there is nothing else to do. The claim must still be exactly as it was read.
 */
const freeDeadClaim = async ({ journal, clock }: ReconcilePorts, turn: Turn, dead: Claim): Promise<boolean> => {
  const claim = { owner: `reconcile/${turn.requestId}`, since: clock.now().toISOString(), yielding: false };
  const isOurs = await journal.claim(turn.name, { claim, from: dead });
  if (isOurs) await journal.release(turn.name, claim.owner);
  return isOurs;
};
