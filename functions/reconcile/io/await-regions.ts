import { isPromotion } from '../../contract/journal.ts';
import { names } from '../../contract/names.ts';
import type { Region } from '../../contract/region.ts';
import { getLatestIntent, mayViewBeLagging } from '../../decision/promoted.ts';
import { hadNoEffect } from '../../failover/promotion-status.ts';
import { getDnsEpoch } from '../../health/io/gather.ts';
import type { Ports } from '../../ports.ts';
import { triggerReconcile } from '../../publication/io/trigger-reconcile.ts';
import { attemptOrUnknown, valueOrUndefined } from '../../shared/call-result.ts';
import { dayMs, minuteMs } from '../../shared/time.ts';
import { readRegionParameter } from '../../state/io/read-published.ts';
import { getHighestReadEpoch } from '../../state/journal-behind.ts';
import { isRunOver } from '../../state/lock.ts';
import type { Observation } from '../../state/observation.ts';
import { getReportedPrimary } from '../../state/roles.ts';
import type { ObservedPass, ReconcilePorts } from '../pass.ts';
import { mayBeReplacedUndetected } from '../replaced.ts';

/** The polling interval and deadline within a pass. Lambda ends the pass after 60 s, and the next pass continues. */
const pollIntervalMs = 5000;
const pollDeadlineMs = 45_000;
/** How long passes keep polling for a promotion and for a replaced Region. After that, each pass checks only once. */
const maxPromotionWaitMs = 10 * minuteMs;
const maxReturnWaitMs = dayMs;

/**
 * Waits until ElastiCache reports this Region as the primary, if anything depends on detecting that immediately, and
 * then starts another pass in every responsive Region. Those passes cover only this datastore and never wait, because
 * invocations would otherwise multiply.
 */
export const awaitPromotion = async (ports: ReconcilePorts, observed: ObservedPass): Promise<void> => {
  const { localRegion, name, groups, readFrom, datastore } = observed.observation;
  const waitingRegions = listRegionsAwaitingRoles(observed);
  if (
    waitingRegions.length === 0 &&
    (getReportedPrimary(groups.get(localRegion)) === localRegion || !isPromotionOrphaned(observed))
  )
    return;
  while (ports.clock.now().getTime() - readFrom < pollDeadlineMs) {
    await ports.clock.sleep(pollIntervalMs);
    if (
      getReportedPrimary(await ports.topology.readGroup(localRegion, datastore.globalReplicationGroupId)) !==
      localRegion
    )
      continue;
    await triggerReconcile(ports, { regions: [localRegion, ...waitingRegions], follow: true, datastore: name });
    return;
  }
};

/**
 * Returns the responsive Region that will not copy a parameter published ahead of the API until the API reports the new
 * roles. A failover run has ended by then, whereas a switchover run waits for the roles itself.
 */
const listRegionsAwaitingRoles = ({ observation, isLocked }: ObservedPass): Region[] => {
  const { localRegion, groups, incident, ahead, readAt } = observation;
  const intent = getLatestIntent(incident);
  if (!intent || (intent.kind === 'switchover' && isLocked)) return [];
  const isApiLagging =
    ahead !== undefined || mayViewBeLagging(valueOrUndefined(groups.get(localRegion)), intent, readAt);
  const isRecent = readAt - Date.parse(intent.calledAt) < maxPromotionWaitMs;
  return isApiLagging && isRecent && groups.get(intent.from)?.outcome === 'answered' ? [intent.from] : [];
};

/**
 * Whether a promotion may be in progress without a run tracking it. A run's last function can still request one for a
 * minute after the run has ended.
 */
const isPromotionOrphaned = ({ observation, owner, intentOwner }: ObservedPass): boolean => {
  const { incident, localRegion, readAt, datastore, groups } = observation;
  const { claim: lock, intent } = incident;
  if (owner === 'ended' && intent?.owner !== lock?.owner) return true;
  if (!intent || !isPromotion(intent) || intent.to !== localRegion || intent.publishedAt || intent.refusedAt)
    return false;
  const group = groups.get(localRegion);
  if (group && hadNoEffect(group, intent, readAt)) return false;
  const waitMs = Math.min(maxPromotionWaitMs, datastore.policy.promotion * 1000);
  return isRunOver(intentOwner) && readAt - Date.parse(intent.calledAt) < waitMs;
};

/**
 * Waits for the replaced Region and starts its `Reconcile` as soon as it responds. Until its parameter points to the
 * new primary, its clients write to the old primary, and those writes are lost.
 */
export const awaitReplacedRegion = async (
  ports: Pick<Ports, 'clock' | 'functions' | 'log' | 'parameters'>,
  { name, localRegion, incident: { outage }, readFrom }: Observation,
): Promise<void> => {
  const region = outage?.replaced;
  if (region === undefined || readFrom - Date.parse(outage?.since ?? '') > maxReturnWaitMs) return;
  while (ports.clock.now().getTime() - readFrom < pollDeadlineMs) {
    const remote = await readRegionParameter(ports, { region, name });
    if (valueOrUndefined(remote)?.primaryRegion === localRegion) return;
    const [triggeredRegion] =
      remote.outcome === 'answered' ? await triggerReconcile(ports, { regions: [region], follow: true }) : [];
    if (triggeredRegion !== undefined) return;
    await ports.clock.sleep(pollIntervalMs);
  }
};

/**
 * Polls the epoch that is stored next to the DNS record while this primary could be replaced undetected, and starts
 * another pass when the epoch points to another Region. Two scheduled passes can be two minutes apart, and all writes
 * in between would be lost.
 */
export const awaitSuccessor = async (ports: ReconcilePorts, observation: Observation): Promise<void> => {
  const { localRegion, name, datastore, readFrom } = observation;
  if (datastore.dns === 'none' || !mayBeReplacedUndetected(observation)) return;
  const request = { datastore: name, resolve: [names.epochRecord(datastore.dns.record)] };
  while (ports.clock.now().getTime() - readFrom < pollDeadlineMs) {
    await ports.clock.sleep(pollIntervalMs);
    const dnsEpoch = getDnsEpoch(await attemptOrUnknown(() => ports.functions.touchCache(name, request)), datastore);
    if (getHighestReadEpoch({ ...observation, recordEpoch: dnsEpoch })?.region === localRegion) continue;
    await triggerReconcile(ports, { regions: [localRegion], follow: true, datastore: name });
    return;
  }
};
