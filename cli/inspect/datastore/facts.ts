import { isDatastoreDeleted } from '../../../functions/advice/deleted-datastore.ts';
import type { Activity, Facts, StatusCaveat } from '../../../functions/advice/facts.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { getLatestIntent, isPromotionCallPending } from '../../../functions/decision/promoted.ts';
import { getRecentCheck } from '../../../functions/health/probe-signals.ts';
import { hasEnded } from '../../../functions/paging/outage-log.ts';
import { isCheckOverdue } from '../../../functions/problems/active-alerts.ts';
import { isBlocking } from '../../../functions/problems/problem.ts';
import { findFailoverDeclineTime, getPendingApproval } from '../../../functions/reconcile/approval-request.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { isAuthError } from '../../../functions/shared/redis-errors.ts';
import { minuteMs } from '../../../functions/shared/time.ts';
import { isReconcileOwner } from '../../../functions/state/lock.ts';
import { isInvalidParameter } from '../../../functions/state/published-parameter.ts';
import { findMisroutedClients, getHighestPublished, listSelfReportedPrimaries } from './clients.ts';
import { detectPartition, listFailoverProblems } from './failover-problems.ts';
import {
  findCooldownEnd,
  findRegionInOutage,
  listActiveAlarms,
  listPagedProblems,
  type OpenProblem,
} from './open-problems.ts';
import { getReportedRole, type RegionStatus } from './read-region.ts';
import type { Status } from './read-status.ts';
import { findStandby } from './standby.ts';
import { findUnreadableSuccessor, isPausedByGameDay } from './stored-availability.ts';

/** Collects the facts that the Regions have stored, and the list of sources that gdf could not read. Pure. */
export const collectStatusFacts = (status: Status): Facts => {
  const { availability, datastore, regions, readAt: now } = status;
  const published = getHighestPublished(regions);
  const primaries = listSelfReportedPrimaries(status);
  const isContested = primaries.length > 1;
  const [primary] = primaries;
  const probes = regions.flatMap((regionState) => getRecentCheck(regionState, { datastore, now })?.probe ?? []);
  // A recovering old primary also reports itself as PRIMARY, so the published Region must itself report that it was
  // replaced.
  const isReplaced = regions.some(
    (regionState) => regionState.region === published?.primaryRegion && getReportedRole(regionState) === 'SECONDARY',
  );
  // The break-glass procedure publishes a cluster as soon as it accepts writes. The API may report its role much later.
  const isAheadOfApi =
    published?.byHand && regions.some(({ group }) => valueOrUndefined(group)?.status === 'modifying');
  const { standby, detachingRegion } = findStandby(status);
  const isSuccessorConfirmed = isContested && isTakeoverConfirmed(regions, primaries);
  return {
    availability: { ...availability, ...findMisroutedClients(status) },
    // If a cluster cannot be read, its lag has the same error.
    isDeleted: isDatastoreDeleted(
      regions.map(({ group }) => group),
      regions.map(({ lag }) => lag),
    ),
    primary,
    isPrimaryUnresponsive: probes.some(({ badSince }) => badSince !== undefined),
    isAuthRejected: probes.some(({ failedWrite }) => isAuthError(failedWrite?.refusal)),
    standby,
    detachingRegion,
    otherRegions: regions.some(({ group }) => valueOrUndefined(group)?.status === 'primary-only') ? 'none' : undefined,
    // gdf itself does not have a role. Regions whose role it could not read are listed in `unreadable`.
    regionWithUnknownRole: undefined,
    separated: published?.separated ? published.primaryRegion : undefined,
    successor: findUnreadableSuccessor(regions)?.epoch.region ?? (isContested ? published?.primaryRegion : undefined),
    isSuccessorConfirmed,
    isContested,
    unpublished: isReplaced && !isAheadOfApi && primary !== published?.primaryRegion ? primary : undefined,
    regionsAwaitingApproval: filterRegions(
      regions,
      ({ incident }) => incident.outcome === 'answered' && getPendingApproval(incident.value, now),
    ),
    declinedTarget: filterRegions(regions, wasFailoverDeclined).find((region) => region === standby?.region),
    activity: findActivity(status),
    problem: listPagedProblems(regions).find((problem) =>
      isAdviceValid(problem, { availability, isSuccessorConfirmed }),
    ),
    paused: filterRegions(regions, isPaused)[0],
    caveat: listWarnings(status)[0],
    deploymentState: getDeploymentState(regions),
    unreadable: listUnreadableSources(status),
    stopped: undefined,
  };
};

/**
 * gdf reads every Region, so it may know more than the Region that found a problem: that a suspected promotion has
 * happened, or that applications could not write if they left the old primary.
 */
const isAdviceValid = (
  { reason }: OpenProblem,
  { availability, isSuccessorConfirmed }: Pick<Facts, 'availability' | 'isSuccessorConfirmed'>,
): boolean =>
  !(reason === 'PromotionPending' && isSuccessorConfirmed) &&
  !(reason === 'NotDemoted' && availability.state === 'unserved');

/**
 * A replaced primary still publishes itself, under an older epoch. A primary that publishes another Region may have
 * been promoted manually since then.
 */
const isTakeoverConfirmed = (regions: readonly RegionStatus[], primaries: readonly Region[]): boolean => {
  const selfPublished = filterRegions(
    regions,
    ({ region, published }) => valueOrUndefined(published)?.primaryRegion === region,
  );
  return (
    !findUnreadableSuccessor(regions) &&
    primaries.some((region) => region === getHighestPublished(regions)?.primaryRegion) &&
    primaries.every((region) => selfPublished.includes(region))
  );
};

const filterRegions = (regions: readonly RegionStatus[], predicate: (regionState: RegionStatus) => unknown): Region[] =>
  regions.filter(predicate).map(({ region }) => region);

const wasFailoverDeclined = ({ incident }: RegionStatus): boolean => {
  const { approval, outage } = { ...valueOrUndefined(incident) };
  return outage !== undefined && !outage.servedSince && findFailoverDeclineTime(approval, outage) !== undefined;
};

const findActivity = (status: Status): Activity | undefined => {
  const { regions, readAt } = status;
  const [busyRegion] = filterRegions(regions, isLockedByRun);
  if (busyRegion) return { kind: 'run', region: busyRegion };
  if (isPausedByGameDay(status)) return { kind: 'gameDay' };
  const currentPrimary = regions.find(({ region }) => region === getHighestPublished(regions)?.primaryRegion);
  if (currentPrimary && wasJustPublished(currentPrimary, readAt))
    return { kind: 'checks', region: currentPrimary.region };
  const changes = regions.flatMap((regionState) => findChange(regionState, readAt) ?? []);
  return changes.find(({ kind }) => kind === 'promotion') ?? changes[0];
};

/** `Reconcile` also holds the lock for a few seconds during a pass. */
const isLockedByRun = ({ incident }: RegionStatus): boolean => {
  const { claim: lock } = valueOrUndefined(incident) ?? {};
  return lock !== undefined && !isReconcileOwner(lock.owner);
};

/** It takes two checks to see a new primary's heartbeat advance. With `economy`, that can take two minutes. */
const wasJustPublished = ({ incident }: RegionStatus, now: number): boolean => {
  const publishedAt = valueOrUndefined(incident)?.intent?.publishedAt;
  return publishedAt !== undefined && now - Date.parse(publishedAt) <= 2 * minuteMs;
};

const findChange = (regionState: RegionStatus, now: number): Activity | undefined => {
  const { region, group, incident, state: reconcileState } = regionState;
  if (valueOrUndefined(group)?.status !== 'modifying') return undefined;
  const intent = incident.outcome === 'answered' ? getLatestIntent(incident.value) : undefined;
  const since = valueOrUndefined(reconcileState)?.changingSince ?? now;
  const calledAt = isPromotionCallPending(intent) ? Date.parse(intent.calledAt) : undefined;
  // A change that started before the call is not that call's promotion. A cluster that has left the Global Datastore is
  // not being promoted either.
  return calledAt !== undefined && calledAt <= since && getReportedRole(regionState) !== undefined
    ? { kind: 'promotion', region, calledAt, ageMs: now - calledAt }
    : { kind: 'change', ageMs: now - since };
};

/** `gdf resume` deletes the automation switch but does not change the deployed mode. */
const isPaused = ({ switch: parameter, automation: { automation }, deployed }: RegionStatus): boolean =>
  parameter !== undefined && automation !== 'unknown' && automation !== valueOrUndefined(deployed)?.automation;

/**
 * Lists the warnings, most urgent first. They include everything that makes `gdf ready` fail, except open problems and
 * failed reads.
 */
const listWarnings = (status: Status): readonly StatusCaveat[] => {
  const { regions } = status;
  const outageRegion = findRegionInOutage(regions);
  const cooldownEndsAt = findCooldownEnd(status);
  // `probe-ran` may clear on its own.
  const alarms = listActiveAlarms(status).toSorted(
    (a, b) => Number(a.reason === 'probe-ran') - Number(b.reason === 'probe-ran'),
  );
  // A network partition or a blocker identifies a cause. Alarms and outages are only symptoms.
  const recordedWarnings = regions.flatMap((regionState) => findRecordedWarning(regionState, status) ?? []);
  const firingAlarms = regions.some((regionState) => hasJustRecovered(regionState, status.readAt))
    ? []
    : (status.firing ?? []);
  const partitionedRegions = filterRegions(regions, (regionState) => detectPartition(regionState, status).length > 0);
  return [
    ...partitionedRegions.map((region): StatusCaveat => ({ code: 'CheckLink', region })),
    ...firingAlarms.map(({ name, region }): StatusCaveat => ({ code: 'CheckClients', reason: name, region })),
    ...recordedWarnings.filter(({ code }) => code === 'WatchObstacle'),
    ...alarms.map(({ reason, region }): StatusCaveat => ({ code: 'ReadAlarm', reason, region })),
    ...(outageRegion === undefined ? [] : [{ code: 'AwaitOutageEnd', region: outageRegion } as const]),
    ...recordedWarnings,
    ...listUnreachableOldPrimaries(regions).map((region): StatusCaveat => ({ code: 'AwaitRegion', region })),
    ...(cooldownEndsAt === undefined ? [] : [{ code: 'EndCooldown', until: cooldownEndsAt } as const]),
  ];
};

/** A client alarm clears a few minutes after the outage that triggered it. */
const hasJustRecovered = ({ incident }: RegionStatus, now: number): boolean => {
  const servedSince = valueOrUndefined(incident)?.outage?.servedSince;
  return servedSince !== undefined && now - Date.parse(servedSince) <= 5 * minuteMs;
};

const listUnreachableOldPrimaries = (regions: readonly RegionStatus[]): readonly Region[] => {
  const replacedRegions = regions.flatMap(({ incident }) => {
    const { outage } = valueOrUndefined(incident) ?? {};
    return outage?.told.at(-1)?.topic === 'over' ? (outage.replaced ?? []) : [];
  });
  return filterRegions(regions, ({ region, group }) => group.outcome === 'dark' && replacedRegions.includes(region));
};

const findRecordedWarning = (regionState: RegionStatus, status: Status): StatusCaveat | undefined => {
  const { region, state: reconcileState } = regionState;
  if (reconcileState.outcome !== 'answered') return undefined;
  const { checkedAheadAt, standing: activeAlerts = [] } = reconcileState.value ?? {};
  if (isCheckOverdue(checkedAheadAt, status.readAt))
    return { code: areChecksSuspended(regionState, status.readAt) ? 'AwaitRecheck' : 'CheckReconcile', region };
  const blocker = listFailoverProblems(regionState, status).find(isBlocking);
  if (blocker) return { code: 'WatchObstacle', reason: blocker.reason, region };
  const pagedAlert = activeAlerts.find(({ pagedAt }) => pagedAt);
  if (pagedAlert) return { code: 'AwaitEnd', reason: pagedAlert.reason, region };
  return checkedAheadAt === undefined ? { code: 'AwaitReadiness', region } : undefined;
};

/** `Reconcile` skips its readiness checks during an outage and for a few minutes after the failover that ends it. */
const areChecksSuspended = ({ incident }: RegionStatus, now: number): boolean => {
  const { outage } = valueOrUndefined(incident) ?? {};
  return outage !== undefined && !hasEnded(outage, now);
};

const getDeploymentState = (regions: readonly RegionStatus[]): Facts['deploymentState'] => {
  if (regions.every(({ deployed }) => valueOrUndefined(deployed)?.isMissing)) return 'nothing';
  const isUnpublished = regions.every(({ published }) => published.outcome === 'answered' && !published.value);
  return isUnpublished ? 'unpublished' : undefined;
};

const listUnreadableSources = ({ regions, record, flag }: Status): readonly string[] => {
  const isUnreadable = (result: { readonly outcome: string } | undefined): boolean =>
    result !== undefined && result.outcome !== 'answered';
  const unreadableRegions = filterRegions(
    regions,
    ({ region, group, published, probe, incident, state: reconcileState, alarms }) =>
      group.outcome === 'dark' ||
      (isUnreadable(published) && !isInvalidParameter(published)) ||
      [probe, incident, reconcileState, alarms].some(isUnreadable) ||
      (region === flag?.refuge && isUnreadable(flag.isRaised)),
  );
  return isUnreadable(record) ? [...unreadableRegions, 'Route 53'] : unreadableRegions;
};
