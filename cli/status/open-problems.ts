import type { ActiveAlert } from '../../functions/contract/journal.ts';
import type { Region } from '../../functions/contract/region.ts';
import { recentCheck } from '../../functions/health/probe-signals.ts';
import { pagesSinceEnd } from '../../functions/paging/outage-log.ts';
import { getAlertDetail, openProblems } from '../../functions/problems/memory.ts';
import {
  getProblemDefinition,
  getRunbookHeading,
  isDaily,
  keepsFromFollowing,
} from '../../functions/problems/problem.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { assessAcknowledgement } from '../../functions/state/acknowledgement.ts';
import { latestPromotionTime } from '../../functions/state/published-parameter.ts';
import { type PagingAlarm, pagingAlarms } from './read-paged.ts';
import type { RegionReading } from './read-region.ts';
import type { Status } from './read-status.ts';

/** An ongoing problem that has been paged. */
export interface OpenProblem {
  readonly region: Region;
  readonly reason: string;
  readonly detail: string;
  readonly since?: string | undefined;
  /** The heading of the problem's runbook section. */
  readonly section: string;
}

/** Lists the open problems and alarms in all Regions, most urgent first. Pure. */
export const listOpenProblems = (status: Status): readonly OpenProblem[] => [
  ...listPagedProblems(status.regions),
  ...listActiveAlarms(status),
];

export const listPagedProblems = (regions: readonly RegionReading[]): readonly OpenProblem[] => {
  const open = regions.flatMap(({ region, memory }) =>
    openProblems(valueIfAnswered(memory)?.standing).map((problem) => ({ ...problem, region })),
  );
  return open
    .toSorted((a, b) => getRank(a, open) - getRank(b, open))
    .map((problem) => {
      const { region, reason, firstSeenAt: since } = problem;
      return { region, reason, detail: getAlertDetail(problem), since, section: getRunbookHeading(reason) };
    });
};

/**
 * Ranks risks to writes first, then current client impact, and then failover blockers. A cause ranks before its
 * symptom.
 */
const getRank = (problem: ActiveAlert, all: readonly ActiveAlert[]): number => {
  const isSymptom = problem.reason === 'NotFollowing' && all.some(keepsFromFollowing);
  return [
    getProblemDefinition(problem).afterLoss,
    !isDaily(problem) && !isSymptom,
    getProblemDefinition(problem).blocks && !isSymptom,
    true,
  ].findIndex(Boolean);
};

export const listActiveAlarms = ({ regions, datastore, readAt: now }: Status): readonly OpenProblem[] =>
  regions.flatMap((reading) =>
    (valueIfAnswered(reading.alarms) ?? [])
      .filter((alarm) => !isOutdated(alarm, recentCheck(reading, { datastore, now })))
      .map((reason) => ({ region: reading.region, reason, detail: pagingAlarms[reason].means, section: reason })),
  );

/** An alarm clears a few minutes after its cause, so a recent health check can show that it is stale. */
const isOutdated = (alarm: PagingAlarm, check: ReturnType<typeof recentCheck>): boolean => {
  if (!check) return false;
  const { probe, report } = check;
  const isPromotedSince = Date.parse(valueIfAnswered(report.incident)?.intent?.publishedAt ?? '') >= probe.lookedAt;
  if (probe.role === 'PRIMARY' || isPromotedSince) return alarm === 'primary-down' || alarm === 'replication-broken';
  return alarm === 'primary-down' && probe.primaryReachedAt === probe.lookedAt;
};

/** Finds a Region that has paged an outage and has not observed its end. Pure. */
export const regionInOutage = (regions: readonly RegionReading[]): Region | undefined =>
  regions.find(({ incident }) => {
    const { outage } = valueIfAnswered(incident) ?? {};
    return outage && outage.servedSince === undefined && pagesSinceEnd(outage).length > 0;
  })?.region;

/** The end of the last failover's cooldown, as Unix time in milliseconds. Undefined if no cooldown is active. Pure. */
export const cooldownEnd = ({ regions, datastore, readAt }: Status): number | undefined => {
  const published = new Map(regions.map((reading) => [reading.region, reading.published]));
  const end = (latestPromotionTime({ published }) ?? 0) + datastore.policy.cooldown * 1000;
  const acknowledged = new Map(regions.flatMap(({ region, acknowledged: read }) => (read ? [[region, read]] : [])));
  const recordEpoch = { outcome: 'answered', value: undefined } as const;
  const assessment = assessAcknowledgement({ here: regions[0]?.region ?? '', acknowledged, published, recordEpoch });
  return end > readAt && !(assessment && 'by' in assessment) ? end : undefined;
};
