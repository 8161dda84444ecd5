import type { Activity, Caveat, Facts } from '../../functions/advice/facts.ts';
import type { Region } from '../../functions/contract/region.ts';
import { isCallOpen, latestIntent } from '../../functions/decision/promoted.ts';
import { recentCheck } from '../../functions/health/probe-signals.ts';
import { hasEnded } from '../../functions/paging/outage-log.ts';
import { isCheckOverdue } from '../../functions/problems/memory.ts';
import { isBlocking } from '../../functions/problems/problem.ts';
import { getPendingApproval } from '../../functions/reconcile/approval-request.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { isAuthError } from '../../functions/shared/redis-errors.ts';
import { minuteMs } from '../../functions/shared/time.ts';
import { isReconcile } from '../../functions/state/claim.ts';
import { isGarbled } from '../../functions/state/published-parameter.ts';
import { findStrandedClients, getHighestPublished, listSelfReportedPrimaries } from './clients.ts';
import { detectPartition, listFailoverProblems } from './failover-problems.ts';
import { cooldownEnd, listActiveAlarms, listPagedProblems, regionInOutage } from './open-problems.ts';
import { getReportedRole, type RegionReading } from './read-region.ts';
import type { Status } from './read-status.ts';
import { findStandby } from './standby.ts';
import { findUnreadSuccessor, isPausedByGameDay } from './stored-availability.ts';

/** Collects the facts that the Regions have stored, and the list of sources that gdf could not read. Pure. */
export const collectStatusFacts = (status: Status): Facts => {
  const { availability, datastore, regions, readAt: now } = status;
  const leader = getHighestPublished(regions);
  const primaries = listSelfReportedPrimaries(status);
  const isContested = primaries.length > 1;
  const [primary] = primaries;
  const probes = regions.flatMap((each) => recentCheck(each, { datastore, now })?.probe ?? []);
  // A recovering old primary also reports itself as PRIMARY, so the published Region must itself report that it was
  // replaced.
  const isReplaced = regions.some(
    (each) => each.region === leader?.primaryRegion && getReportedRole(each) === 'SECONDARY',
  );
  // The break-glass procedure publishes a cluster as soon as it accepts writes. The API may report its role much later.
  const isAheadOfApi = leader?.byHand && regions.some(({ group }) => valueIfAnswered(group)?.status === 'modifying');
  const { standby, leaving } = findStandby(status);
  return {
    availability: { ...availability, ...findStrandedClients(status) },
    primary,
    isPrimaryUnresponsive: probes.some(({ badSince }) => badSince !== undefined),
    isAuthRejected: probes.some(({ failedWrite }) => isAuthError(failedWrite?.refusal)),
    standby,
    leaving,
    others: regions.some(({ group }) => valueIfAnswered(group)?.status === 'primary-only') ? 'none' : undefined,
    // gdf itself does not have a role. Regions whose role it could not read are listed in `unread`.
    blind: undefined,
    separated: leader?.separated ? leader.primaryRegion : undefined,
    successor: findUnreadSuccessor(regions)?.epoch.region ?? (isContested ? leader?.primaryRegion : undefined),
    isContested,
    unpublished: isReplaced && !isAheadOfApi && primary !== leader?.primaryRegion ? primary : undefined,
    asking: filterRegions(
      regions,
      ({ incident }) => incident.outcome === 'answered' && getPendingApproval(incident.value, now),
    ),
    activity: findActivity(status),
    problem: listPagedProblems(regions)[0],
    paused: filterRegions(regions, isPaused)[0],
    caveat: listWarnings(status)[0],
    deployed: getDeploymentState(regions),
    unread: listUnreadSources(status),
    stopped: undefined,
  };
};

const filterRegions = (regions: readonly RegionReading[], applies: (reading: RegionReading) => unknown): Region[] =>
  regions.filter(applies).map(({ region }) => region);

const findActivity = (status: Status): Activity | undefined => {
  const { regions, readAt } = status;
  const [busyRegion] = filterRegions(regions, isClaimedByRun);
  if (busyRegion) return { kind: 'run', region: busyRegion };
  if (isPausedByGameDay(status)) return { kind: 'gameDay' };
  const leader = regions.find(({ region }) => region === getHighestPublished(regions)?.primaryRegion);
  if (leader && wasJustPublished(leader, readAt)) return { kind: 'checks', region: leader.region };
  const changes = regions.flatMap((reading) => findChange(reading, readAt) ?? []);
  return changes.find(({ kind }) => kind === 'promotion') ?? changes[0];
};

/** `Reconcile` also holds the lock for a few seconds during a pass. */
const isClaimedByRun = ({ incident }: RegionReading): boolean => {
  const { claim } = valueIfAnswered(incident) ?? {};
  return claim !== undefined && !isReconcile(claim.owner);
};

/** It takes two checks to see a new primary's heartbeat advance. With `economy`, that can take two minutes. */
const wasJustPublished = ({ incident }: RegionReading, now: number): boolean => {
  const publishedAt = valueIfAnswered(incident)?.intent?.publishedAt;
  return publishedAt !== undefined && now - Date.parse(publishedAt) <= 2 * minuteMs;
};

const findChange = (reading: RegionReading, now: number): Activity | undefined => {
  const { region, group, incident, memory } = reading;
  if (valueIfAnswered(group)?.status !== 'modifying') return undefined;
  const intent = incident.outcome === 'answered' ? latestIntent(incident.value) : undefined;
  const since = valueIfAnswered(memory)?.changingSince ?? now;
  const calledAt = isCallOpen(intent) ? Date.parse(intent.calledAt) : undefined;
  // A change that started before the call is not that call's promotion. A cluster that has left the Global Datastore is
  // not being promoted either.
  return calledAt !== undefined && calledAt <= since && getReportedRole(reading) !== undefined
    ? { kind: 'promotion', region, calledAt, ageMs: now - calledAt }
    : { kind: 'change', ageMs: now - since };
};

/** `gdf resume` deletes the automation switch but does not change the deployed mode. */
const isPaused = ({ switch: parameter, automation: { automation }, deployed }: RegionReading): boolean =>
  parameter !== undefined && automation !== 'unknown' && automation !== valueIfAnswered(deployed)?.automation;

/**
 * Lists the warnings, most urgent first. They include everything that makes `gdf ready` fail, except open problems and
 * failed reads.
 */
const listWarnings = (status: Status): readonly Caveat[] => {
  const { regions } = status;
  const inOutage = regionInOutage(regions);
  const until = cooldownEnd(status);
  // `probe-ran` may clear on its own.
  const alarms = listActiveAlarms(status).toSorted(
    (a, b) => Number(a.reason === 'probe-ran') - Number(b.reason === 'probe-ran'),
  );
  // A network partition or a blocker identifies a cause. Alarms and outages are only symptoms.
  const recorded = regions.flatMap((reading) => findRecordedWarning(reading, status) ?? []);
  const firing = regions.some((reading) => hasJustRecovered(reading, status.readAt)) ? [] : (status.firing ?? []);
  const partitioned = filterRegions(regions, (reading) => detectPartition(reading, status).length > 0);
  return [
    ...partitioned.map((region): Caveat => ({ code: 'CheckLink', region })),
    ...firing.map(({ name, region }): Caveat => ({ code: 'CheckClients', reason: name, region })),
    ...recorded.filter(({ code }) => code === 'WatchObstacle'),
    ...alarms.map(({ reason, region }): Caveat => ({ code: 'ReadAlarm', reason, region })),
    ...(inOutage === undefined ? [] : [{ code: 'AwaitOutageEnd', region: inOutage } as const]),
    ...recorded,
    ...listUnreachableOldPrimaries(regions).map((region): Caveat => ({ code: 'AwaitRegion', region })),
    ...(until === undefined ? [] : [{ code: 'EndCooldown', until } as const]),
  ];
};

/** A client alarm clears a few minutes after the outage that triggered it. */
const hasJustRecovered = ({ incident }: RegionReading, now: number): boolean => {
  const servedSince = valueIfAnswered(incident)?.outage?.servedSince;
  return servedSince !== undefined && now - Date.parse(servedSince) <= 5 * minuteMs;
};

const listUnreachableOldPrimaries = (regions: readonly RegionReading[]): readonly Region[] => {
  const replaced = regions.flatMap(({ incident }) => {
    const { outage } = valueIfAnswered(incident) ?? {};
    return outage?.told.at(-1)?.topic === 'over' ? (outage.replaced ?? []) : [];
  });
  return filterRegions(regions, ({ region, group }) => group.outcome === 'dark' && replaced.includes(region));
};

const findRecordedWarning = (reading: RegionReading, status: Status): Caveat | undefined => {
  const { region, memory } = reading;
  if (memory.outcome !== 'answered') return undefined;
  const { checkedAheadAt, standing = [] } = memory.value ?? {};
  if (isCheckOverdue(checkedAheadAt, status.readAt))
    return { code: areChecksSuspended(reading, status.readAt) ? 'AwaitRecheck' : 'CheckReconcile', region };
  const blocker = listFailoverProblems(reading, status).find(isBlocking);
  if (blocker) return { code: 'WatchObstacle', reason: blocker.reason, region };
  const ended = standing.find(({ pagedAt }) => pagedAt);
  if (ended) return { code: 'AwaitEnd', reason: ended.reason, region };
  return checkedAheadAt === undefined ? { code: 'AwaitReadiness', region } : undefined;
};

/** `Reconcile` skips its readiness checks during an outage and for a few minutes after the failover that ends it. */
const areChecksSuspended = ({ incident }: RegionReading, now: number): boolean => {
  const { outage } = valueIfAnswered(incident) ?? {};
  return outage !== undefined && !hasEnded(outage, now);
};

const getDeploymentState = (regions: readonly RegionReading[]): Facts['deployed'] => {
  if (regions.every(({ deployed }) => valueIfAnswered(deployed)?.isMissing)) return 'nothing';
  const isEmpty = regions.every(({ published }) => published.outcome === 'answered' && !published.value);
  return isEmpty ? 'unpublished' : undefined;
};

const listUnreadSources = ({ regions, record, flag }: Status): readonly string[] => {
  const isUnread = (result: { readonly outcome: string } | undefined): boolean =>
    result !== undefined && result.outcome !== 'answered';
  const unreadRegions = filterRegions(
    regions,
    ({ region, group, published, probe, incident, memory, alarms }) =>
      group.outcome === 'dark' ||
      (isUnread(published) && !isGarbled(published)) ||
      [probe, incident, memory, alarms].some(isUnread) ||
      (region === flag?.refuge && isUnread(flag.isRaised)),
  );
  return isUnread(record) ? [...unreadRegions, 'Route 53'] : unreadRegions;
};
