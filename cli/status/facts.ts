import type { Facts, Remark, UnderWay } from '../../functions/advice/facts.ts';
import type { Region } from '../../functions/contract/region.ts';
import { isCallOpen, newestIntent } from '../../functions/decision/promoted.ts';
import { recentCheck } from '../../functions/health/signs-of-probes.ts';
import { hasEnded } from '../../functions/paging/outage-log.ts';
import { isCheckOverdue } from '../../functions/problems/memory.ts';
import { isBlocking } from '../../functions/problems/problem.ts';
import { pendingQuestion } from '../../functions/reconcile/question.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { isLoginRefusal } from '../../functions/shared/redis-errors.ts';
import { minuteMs } from '../../functions/shared/time.ts';
import { isReconcile } from '../../functions/state/claim.ts';
import { isGarbled } from '../../functions/state/published-parameter.ts';
import { highestPublishedIn, primariesIn, strandedIn } from './clients.ts';
import { cutLink, obstaclesOf } from './obstacles.ts';
import { cooldownEnd, pagedProblemsIn, raisedAlarmsIn, regionInOutage } from './open-problems.ts';
import { type RegionReading, roleOf } from './read-region.ts';
import type { Status } from './read-status.ts';
import { standbyIn } from './standby.ts';
import { isPausedByGameDay, unreadSuccessor } from './stored-verdict.ts';

/** Collects the facts that the Regions have stored, plus one that only gdf knows: what it could not read. Pure. */
export const factsOfStatus = (status: Status): Facts => {
  const { availability, datastore, regions, readAt: now } = status;
  const lead = highestPublishedIn(regions);
  const primaries = primariesIn(status);
  const isContested = primaries.length > 1;
  const [primary] = primaries;
  const probes = regions.flatMap((each) => recentCheck(each, { datastore, now })?.probe ?? []);
  // A recovering old primary also reports itself as PRIMARY, so the published Region must itself report that it was
  // replaced.
  const isReplaced = regions.some((each) => each.region === lead?.primaryRegion && roleOf(each) === 'SECONDARY');
  // The break-glass procedure publishes a cluster as soon as it accepts writes. The API may report its role much later.
  const isAheadOfApi = lead?.byHand && regions.some(({ group }) => valueIfAnswered(group)?.status === 'modifying');
  const { standby, leaving } = standbyIn(status);
  return {
    availability: { ...availability, ...strandedIn(status) },
    primary,
    isPrimarySilent: probes.some(({ badSince }) => badSince !== undefined),
    isLoginRefused: probes.some(({ failedWrite }) => isLoginRefusal(failedWrite?.refusal)),
    standby,
    leaving,
    others: regions.some(({ group }) => valueIfAnswered(group)?.status === 'primary-only') ? 'none' : undefined,
    // gdf itself does not have a role. Regions whose role it could not read are listed in `unread`.
    blind: undefined,
    separated: lead?.separated ? lead.primaryRegion : undefined,
    successor: unreadSuccessor(regions)?.epoch.region ?? (isContested ? lead?.primaryRegion : undefined),
    isContested,
    unpublished: isReplaced && !isAheadOfApi && primary !== lead?.primaryRegion ? primary : undefined,
    asking: where(regions, ({ incident }) => incident.outcome === 'answered' && pendingQuestion(incident.value, now)),
    underWay: underWayIn(status),
    problem: pagedProblemsIn(regions)[0],
    paused: where(regions, isPaused)[0],
    remark: remarksIn(status)[0],
    deployed: deployedIn(regions),
    unread: unreadIn(status),
    stopped: undefined,
  };
};

const where = (regions: readonly RegionReading[], applies: (reading: RegionReading) => unknown): Region[] =>
  regions.filter(applies).map(({ region }) => region);

const underWayIn = (status: Status): UnderWay | undefined => {
  const { regions, readAt } = status;
  const [atWork] = where(regions, isClaimedByRun);
  if (atWork) return { kind: 'run', region: atWork };
  if (isPausedByGameDay(status)) return { kind: 'gameDay' };
  const lead = regions.find(({ region }) => region === highestPublishedIn(regions)?.primaryRegion);
  if (lead && wasJustPublished(lead, readAt)) return { kind: 'checks', region: lead.region };
  const changes = regions.flatMap((reading) => changeIn(reading, readAt) ?? []);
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

const changeIn = (reading: RegionReading, now: number): UnderWay | undefined => {
  const { region, group, incident, memory } = reading;
  if (valueIfAnswered(group)?.status !== 'modifying') return undefined;
  const intent = incident.outcome === 'answered' ? newestIntent(incident.value) : undefined;
  const since = valueIfAnswered(memory)?.changingSince ?? now;
  const calledAt = isCallOpen(intent) ? Date.parse(intent.calledAt) : undefined;
  // A change that started before the call is not that call's promotion. A cluster that has left the Global Datastore is
  // not being promoted either.
  return calledAt !== undefined && calledAt <= since && roleOf(reading) !== undefined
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
const remarksIn = (status: Status): readonly Remark[] => {
  const { regions } = status;
  const inOutage = regionInOutage(regions);
  const until = cooldownEnd(status);
  // `probe-ran` may clear on its own.
  const alarms = raisedAlarmsIn(status).toSorted(
    (a, b) => Number(a.reason === 'probe-ran') - Number(b.reason === 'probe-ran'),
  );
  // A network partition or a blocker identifies a cause. Alarms and outages are only symptoms.
  const noted = regions.flatMap((reading) => remarkOnMemory(reading, status) ?? []);
  const firing = regions.some((reading) => hasJustRecovered(reading, status.readAt)) ? [] : (status.firing ?? []);
  const cutOff = where(regions, (reading) => cutLink(reading, status).length > 0);
  return [
    ...cutOff.map((region): Remark => ({ code: 'CheckLink', region })),
    ...firing.map(({ name, region }): Remark => ({ code: 'CheckClients', reason: name, region })),
    ...noted.filter(({ code }) => code === 'WatchObstacle'),
    ...alarms.map(({ reason, region }): Remark => ({ code: 'ReadAlarm', reason, region })),
    ...(inOutage === undefined ? [] : [{ code: 'AwaitOutageEnd', region: inOutage } as const]),
    ...noted,
    ...replacedAndDark(regions).map((region): Remark => ({ code: 'AwaitRegion', region })),
    ...(until === undefined ? [] : [{ code: 'EndCooldown', until } as const]),
  ];
};

/** A client alarm clears a few minutes after the outage that triggered it. */
const hasJustRecovered = ({ incident }: RegionReading, now: number): boolean => {
  const servedSince = valueIfAnswered(incident)?.outage?.servedSince;
  return servedSince !== undefined && now - Date.parse(servedSince) <= 5 * minuteMs;
};

const replacedAndDark = (regions: readonly RegionReading[]): readonly Region[] => {
  const replaced = regions.flatMap(({ incident }) => {
    const { outage } = valueIfAnswered(incident) ?? {};
    return outage?.told.at(-1)?.topic === 'over' ? (outage.replaced ?? []) : [];
  });
  return where(regions, ({ region, group }) => group.outcome === 'dark' && replaced.includes(region));
};

const remarkOnMemory = (reading: RegionReading, status: Status): Remark | undefined => {
  const { region, memory } = reading;
  if (memory.outcome !== 'answered') return undefined;
  const { checkedAheadAt, standing = [] } = memory.value ?? {};
  if (isCheckOverdue(checkedAheadAt, status.readAt))
    return { code: areChecksSuspended(reading, status.readAt) ? 'AwaitRecheck' : 'CheckReconcile', region };
  const obstacle = obstaclesOf(reading, status).find(isBlocking);
  if (obstacle) return { code: 'WatchObstacle', reason: obstacle.reason, region };
  const ended = standing.find(({ pagedAt }) => pagedAt);
  if (ended) return { code: 'AwaitEnd', reason: ended.reason, region };
  return checkedAheadAt === undefined ? { code: 'AwaitReadiness', region } : undefined;
};

/** `Reconcile` skips its readiness checks during an outage and for a few minutes after the failover that ends it. */
const areChecksSuspended = ({ incident }: RegionReading, now: number): boolean => {
  const { outage } = valueIfAnswered(incident) ?? {};
  return outage !== undefined && !hasEnded(outage, now);
};

const deployedIn = (regions: readonly RegionReading[]): Facts['deployed'] => {
  if (regions.every(({ deployed }) => valueIfAnswered(deployed)?.isMissing)) return 'nothing';
  const isEmpty = regions.every(({ published }) => published.outcome === 'answered' && !published.value);
  return isEmpty ? 'unpublished' : undefined;
};

const unreadIn = ({ regions, record, flag }: Status): readonly string[] => {
  const isUnread = (result: { readonly outcome: string } | undefined): boolean =>
    result !== undefined && result.outcome !== 'answered';
  const silent = where(
    regions,
    ({ region, group, published, probe, incident, memory, alarms }) =>
      group.outcome === 'dark' ||
      (isUnread(published) && !isGarbled(published)) ||
      [probe, incident, memory, alarms].some(isUnread) ||
      (region === flag?.refuge && isUnread(flag.isRaised)),
  );
  return isUnread(record) ? [...silent, 'Route 53'] : silent;
};
