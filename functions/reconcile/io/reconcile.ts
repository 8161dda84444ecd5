import type { Claim, ReconcileMemory } from '../../contract/journal.ts';
import { isSeparationAsked } from '../../failover/approval.ts';
import { startRun } from '../../failover/io/start-run.ts';
import type { Assessed } from '../../health/assess.ts';
import { assessObservation } from '../../health/assess.ts';
import { rememberPrimaryApi } from '../../health/data-loss.ts';
import { observeDatastore } from '../../health/io/gather.ts';
import { wasEndPaged } from '../../paging/outage-log.ts';
import { confirmEndpoints } from '../../publication/io/confirm-endpoints.ts';
import { attemptOrUnknown, valueIfAnswered } from '../../shared/call-result.ts';
import { hourMs } from '../../shared/time.ts';
import { newClaim } from '../../state/claim.ts';
import { ownerSeen } from '../../state/io/claim-owner.ts';
import { touchCaches } from '../../state/io/touch-caches.ts';
import type { Observation } from '../../state/observation.ts';
import { highestRecord, rememberHosts } from '../../state/published-record.ts';
import { asReported } from '../../state/targets.ts';
import type { Difference, Pass, ReconcilePorts } from '../pass.ts';
import { planReconcile, rememberRole } from '../plan.ts';
import type { Retrigger } from '../retrigger.ts';
import { isFreshStart, outageIn, retrigger } from '../retrigger.ts';
import { followPromotion, nudgeReturned } from './await-regions.ts';
import { otherDifference } from './differences.ts';
import { rememberAndPage } from './page-difference.ts';
import { pageOutage } from './page-outage.ts';
import { withFailure } from './page-own-failure.ts';
import { refreshReadiness } from './readiness.ts';
import { pageFinished, settle, wasPaged } from './settle.ts';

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
  const claim = newClaim(`reconcile/${pass.requestId}`, clock.now());
  const isOurs = await journal.claim(pass.name, { claim, from: dead });
  if (isOurs) await journal.release(pass.name, claim.owner);
  return isOurs;
};

/**
 * If this Region leads its own clients elsewhere, this adds a write through the primary that is published. Nothing else
 * shows here whether the other clients are served. If all Regions lead their clients to one place, nothing is added.
 */
const withLead = async (ports: ReconcilePorts, observation: Observation): Promise<Observation> => {
  const { here, name, datastore, published } = observation;
  const record = highestRecord(observation);
  const own = published.get(here);
  // If nothing is published here yet, this turn copies the record.
  const isNew = own?.outcome === 'answered' && own.value === undefined;
  const isLedThere = record?.primaryRegion === here || record?.primaryRegion === valueIfAnswered(own)?.primaryRegion;
  if (record === undefined || isNew || isLedThere || !datastore.network[here]?.reachesOthers) return observation;
  // The published endpoint will get our password, so the endpoint is confirmed first.
  const confirmed = await attemptOrUnknown(() => confirmEndpoints(ports, { datastore, record }));
  if (confirmed.outcome !== 'answered') return observation;
  const touched = valueIfAnswered(await touchCaches(ports, { here, name, datastore, record: asReported(record) }));
  return touched?.remote ? { ...observation, lead: touched.remote } : observation;
};

interface Seen {
  readonly observation: Observation;
  readonly assessed: Assessed;
  readonly memory: ReconcileMemory | undefined;
  /** A live run holds the claim. */
  readonly runsNow: boolean;
}

/**
 * The level trigger: starts the workflow while clients cannot be shown to be served, no run is at work, and the switch
 * allows it. A run that only waits for people does not block an automatic run. Returns what to remember.
 */
const startIfDown = async (
  ports: ReconcilePorts,
  { name, datastore }: Pass,
  { observation, assessed, memory, runsNow }: Seen,
): Promise<Retrigger> => {
  const now = ports.clock.now();
  const { seen, isReady } = outageIn(assessed, { policy: datastore.policy, downSince: memory?.downSince, now });
  const isForbidden = observation.automation === 'off' || observation.automation === 'unreadable';
  const { claim, approval } = observation.incident;
  const isVoiding = isSeparationAsked(approval, now);
  const onlyWaits = claim?.yielding === true && observation.automation === 'auto' && isReady && !isVoiding;
  const mayStart = (!runsNow || onlyWaits) && !isForbidden;
  const level = retrigger(memory, { outage: seen, mayStart, isReady, now });
  if (level.start && level.memory.downSince) {
    const { attempts: attempt, downSince } = level.memory;
    const detail = `${assessed.situation.detail}; bad looks`;
    await startRun(ports, { datastore: name, since: new Date(downSince), attempt, detail });
  }
  return level.memory;
};
