import type { Severity } from '../../../functions/contract/advice.ts';
import type { ActiveAlert } from '../../../functions/contract/journal.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { getRecentCheck } from '../../../functions/health/probe-signals.ts';
import { listPagesSinceEnd } from '../../../functions/paging/outage-log.ts';
import { getAlertDetail, listOpenAlerts } from '../../../functions/problems/active-alerts.ts';
import {
  getProblemDefinition,
  getRunbookHeading,
  isBlocking,
  isPagedDaily,
  preventsParameterSync,
} from '../../../functions/problems/problem.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { assessAcknowledgement } from '../../../functions/state/acknowledgement.ts';
import { getLatestPromotionTime } from '../../../functions/state/published-parameter.ts';
import { type PagingAlarm, pagingAlarms } from './paging-state.ts';
import type { RegionStatus } from './read-region.ts';
import type { Status } from './read-status.ts';

/** An ongoing problem that has been paged. */
export interface OpenProblem {
  readonly region: Region;
  readonly reason: string;
  readonly detail: string;
  readonly since?: string | undefined;
  /** The heading of the problem's runbook section. */
  readonly section: string;
  readonly severity: Severity;
}

/** Lists the open problems and alarms in all Regions, most urgent first. Pure. */
export const listOpenProblems = (status: Status): readonly OpenProblem[] => [
  ...listPagedProblems(status.regions),
  ...listActiveAlarms(status),
];

export const listPagedProblems = (regions: readonly RegionStatus[]): readonly OpenProblem[] => {
  const problems = regions.flatMap(({ region, state: reconcileState }) =>
    listCurrentAlerts(valueOrUndefined(reconcileState)?.standing).map((problem) => ({ ...problem, region })),
  );
  return problems
    .toSorted((a, b) => getRank(a, problems) - getRank(b, problems))
    .map((problem) => {
      const { region, reason, firstSeenAt: since } = problem;
      const section = getRunbookHeading(reason);
      return { region, reason, detail: getAlertDetail(problem), since, section, severity: getSeverity(problem) };
    });
};

/**
 * An alert stays open after the last pass that found it, because its fault may continue under another name. Once that
 * name is open too, the earlier alert and its advice are out of date.
 */
const listCurrentAlerts = (alerts: readonly ActiveAlert[] | undefined): readonly ActiveAlert[] => {
  const openAlerts = listOpenAlerts(alerts);
  const foundAlerts = openAlerts.filter(({ detail }) => detail !== undefined);
  return foundAlerts.every(isPagedDaily) ? openAlerts : foundAlerts;
};

const getSeverity = (problem: ActiveAlert): Severity => {
  if (getProblemDefinition(problem).dataLossFollowUp) return 'loss';
  return isBlocking(problem) || !isPagedDaily(problem) ? 'blocker' : 'warning';
};

/**
 * Ranks risks to writes first, then current client impact, and then failover blockers. A cause ranks before its
 * symptom.
 */
const getRank = (problem: ActiveAlert, allProblems: readonly ActiveAlert[]): number => {
  const isSymptom = problem.reason === 'NotFollowing' && allProblems.some(preventsParameterSync);
  return [
    getProblemDefinition(problem).dataLossFollowUp,
    !isPagedDaily(problem) && !isSymptom,
    getProblemDefinition(problem).blocksFailover && !isSymptom,
    true,
  ].findIndex(Boolean);
};

export const listActiveAlarms = ({ regions, datastore, readAt: now }: Status): readonly OpenProblem[] =>
  regions.flatMap((regionState) =>
    (valueOrUndefined(regionState.alarms) ?? [])
      .filter((alarm) => !isOutdated(alarm, getRecentCheck(regionState, { datastore, now })))
      .map((reason) => ({
        region: regionState.region,
        reason,
        detail: pagingAlarms[reason].means,
        section: reason,
        severity: reason === 'primary-down' ? 'outage' : 'blocker',
      })),
  );

/** An alarm clears a few minutes after its cause, so a recent health check can show that it is stale. */
const isOutdated = (alarm: PagingAlarm, check: ReturnType<typeof getRecentCheck>): boolean => {
  if (!check) return false;
  const { probe, report } = check;
  const wasPromotedAfterCheck =
    Date.parse(valueOrUndefined(report.incident)?.intent?.publishedAt ?? '') >= probe.lookedAt;
  if (probe.role === 'PRIMARY' || wasPromotedAfterCheck)
    return alarm === 'primary-down' || alarm === 'replication-broken';
  return alarm === 'primary-down' && probe.primaryReachedAt === probe.lookedAt;
};

/** Finds a Region that has paged an outage and has not observed its end. Pure. */
export const findRegionInOutage = (regions: readonly RegionStatus[]): Region | undefined =>
  regions.find(({ incident }) => {
    const { outage } = valueOrUndefined(incident) ?? {};
    return outage && outage.servedSince === undefined && listPagesSinceEnd(outage).length > 0;
  })?.region;

/** The end of the last failover's cooldown, as Unix time in milliseconds. Undefined if no cooldown is active. Pure. */
export const findCooldownEnd = ({ regions, datastore, readAt }: Status): number | undefined => {
  const published = new Map(regions.map((regionState) => [regionState.region, regionState.published]));
  const endsAt = (getLatestPromotionTime({ published }) ?? 0) + datastore.policy.cooldown * 1000;
  const acknowledged = new Map(regions.flatMap(({ region, acknowledged: read }) => (read ? [[region, read]] : [])));
  const recordEpoch = { outcome: 'answered', value: undefined } as const;
  const assessment = assessAcknowledgement({
    localRegion: regions[0]?.region ?? '',
    acknowledged,
    published,
    recordEpoch,
  });
  return endsAt > readAt && !(assessment && 'by' in assessment) ? endsAt : undefined;
};
