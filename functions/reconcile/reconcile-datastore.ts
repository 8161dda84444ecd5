import type { Claim, ReconcileMemory } from '../contract/journal.ts';
import { isFreshStart } from '../domain/level-trigger.ts';
import { wasEndPaged } from '../domain/outage.ts';
import { rememberHosts } from '../domain/published-record.ts';
import type { Observation } from '../domain/readings.ts';
import { planReconcile } from '../domain/reconciliation.ts';
import { rememberRole } from '../domain/remember-role.ts';
import { rememberPrimaryApi } from '../domain/reported-loss.ts';
import { type Assessed, assessObservation } from '../domain/watch.ts';
import { observeDatastore } from '../evidence/gather-readings.ts';
import { ownerSeen } from '../evidence/owner-state.ts';
import { refreshReadiness } from './check-ahead.ts';
import { otherDifference } from './differences.ts';
import { pageOutage } from './follow-outage.ts';
import { followPromotion } from './follow-promotion.ts';
import { nudgeReturned } from './nudge-returned.ts';
import { pageFinished, settle, wasPaged } from './settle.ts';
import { startIfDown } from './start-if-down.ts';
import { rememberAndPage } from './tell-difference.ts';
import type { Difference, Pass, ReconcilePorts } from './turn.ts';
import { withFailure } from './while-failing.ts';
import { withLead } from './with-lead.ts';

/**
 * Reads, decides, takes at most one step, and returns the result in one word. It is safe to repeat, and safe to stop at
 * any point.
 */
export const reconcileDatastore = async (ports: ReconcilePorts, pass: Pass): Promise<string> => {
  const { settings, name, datastore } = pass;
  const subject = { here: settings.region, name, datastore, hasWitness: false, purpose: 'publication' } as const;
  const observation = await withLead(ports, await observeDatastore(ports, subject));
  const { claim, intent } = observation.incident;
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
  const memory = withFailure(remembered, pass.failing);
  const assessed = assessObservation(observation, memory);
  const next = planReconcile({ observation, assessed, owner, intentOwner, memory });
  const runsNow = claim !== undefined && owner !== 'dead';
  const isServed = assessed.situation.service.state === 'served';
  const ahead = await refreshReadiness(ports, { settings: pass.settings, observation, memory, isServed });
  const obstacle = await settle(ports, pass, { next, observation, memory, isTtlTooLong: ahead.isTtlTooLong });
  const found =
    obstacle ?? otherDifference(pass, { next, observation, assessed, owner, runsNow, ahead, now: ports.clock.now() });
  const difference = found && suppressDuplicate(found, observation, assessed);
  const level = await startIfDown(ports, pass, { observation, assessed, memory, runsNow });
  const { change } = assessed.evidence;
  const primaryApiSeenAt = rememberPrimaryApi(assessed.evidence, memory?.primaryApiSeenAt);
  const remember = {
    ...rememberRole(memory, observation),
    knownHosts: rememberHosts(memory?.knownHosts, observation),
    ...level,
    ...(change && { changingSince: change.since }),
    ...(primaryApiSeenAt !== undefined && { primaryApiSeenAt }),
    ...(ahead.readAt !== undefined && { checkedAheadAt: ahead.readAt }),
    ...(ahead.obstacles.length > 0 && { obstacles: [...ahead.obstacles] }),
  };
  const followed = await pageOutage(ports, pass, {
    observation,
    assessed,
    runsNow: runsNow && !claim.yielding,
    isStarting: isFreshStart(memory, level),
    hasPublished: obstacle === undefined && (next.kind === 'finish' || next.kind === 'adopt'),
    isTold:
      difference !== undefined &&
      tellsOfOutage(difference, assessed) &&
      !wasPagedBefore(memory, difference, observation.incident.outage?.downSince),
    standing: memory?.standing,
    remains: remainsAfter(difference, { assessed, memory }),
    isSettled: next.kind === 'settled' && (difference === undefined || difference.isReminder === true),
  });
  const { service } = assessed.situation;
  const { since: outage, isEndPending = false } = followed;
  const overToldAt = followed.overToldAt ?? endToldAt(observation);
  await rememberAndPage(ports, pass, {
    stored: remembered,
    memory,
    remember,
    difference,
    service,
    outage,
    isEndPending,
    overToldAt,
  });
  if (claim && owner === 'dead' && (await freeDeadClaim(ports, pass, claim)))
    if (intent?.owner === claim.owner && intent.publishedAt && assessed.evidence.roles.here === 'PRIMARY')
      await pageFinished(ports, pass, observation);
  await followPromotion(ports, { observation, owner, intentOwner, follows: pass.follows === true });
  await nudgeReturned(ports, observation);
  return difference?.reason ?? next.kind;
};

/**
 * Whether the page of a difference already says if clients are served, and what to do. In the primary's own Region, the
 * page of an outage would say no more.
 */
const tellsOfOutage = ({ reason, pageAfterMs, isReminder }: Difference, { evidence }: Assessed): boolean =>
  reason === 'OutageIgnored' ||
  reason === 'NotAMember' ||
  (evidence.roles.here === 'PRIMARY' && pageAfterMs === 0 && !isReminder);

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
  { assessed, memory }: { readonly assessed: Assessed; readonly memory: ReconcileMemory | undefined },
): string | undefined => {
  if (assessed.evidence.separated !== undefined) return 'Separated';
  const isPaged = difference?.pageAfterMs === 0 || wasPaged(memory, difference?.reason ?? '');
  return isPaged ? difference?.reason : undefined;
};

/**
 * When people were told that an outage is over, if that was recently. That page also covers the differences that the
 * outage caused.
 */
const endToldAt = ({ incident: { outage }, readAt }: Observation): string | undefined => {
  const last = outage?.told.at(-1);
  const isRecent = last !== undefined && readAt - Date.parse(last.at) < hourMs / 4;
  return outage && isRecent && wasEndPaged(outage) ? last.at : undefined;
};

const hourMs = 3_600_000;

/** Differences whose correction does not help a published primary that takes no writes. */
const chores: readonly string[] = ['AcknowledgementIgnored', 'SwitchUnreadable', 'UnknownMember', 'Unreadable'];

/**
 * Delays pages that would repeat what people know. During an outage, a difference that may pass by itself is not paged,
 * because the outage's own pages say what stands in the way. The page about a failover already says if the DNS record
 * did not follow, so that is paged again only an hour later.
 */
const suppressDuplicate = (
  difference: Difference,
  { incident: { outage }, readAt }: Observation,
  { situation, evidence }: Assessed,
): Difference => {
  const isAside =
    evidence.roles.here !== 'PRIMARY' || (situation.name === 'unserved' && chores.includes(difference.reason));
  if (situation.service.state !== 'served' && isAside && difference.pageAfterMs > 0)
    return { ...difference, pageAfterMs: Number.POSITIVE_INFINITY };
  const last = outage?.told.at(-1);
  const isEcho = difference.reason === 'RecordNotChanged' && last?.topic === 'over';
  return isEcho && readAt - Date.parse(last.at) < hourMs ? { ...difference, pageAfterMs: hourMs } : difference;
};

/**
 * Frees the claim of a dead owner, even if there is nothing else to do. The claim must still be exactly as it was read.
 */
const freeDeadClaim = async ({ journal, clock }: ReconcilePorts, pass: Pass, dead: Claim): Promise<boolean> => {
  const claim = { owner: `reconcile/${pass.requestId}`, since: clock.now().toISOString(), yielding: false };
  const isOurs = await journal.claim(pass.name, { claim, from: dead });
  if (isOurs) await journal.release(pass.name, claim.owner);
  return isOurs;
};
