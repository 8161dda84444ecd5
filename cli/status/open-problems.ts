import type { Standing } from '../../functions/contract/journal.ts';
import type { Region } from '../../functions/contract/region.ts';
import { recentCheck } from '../../functions/health/signs-of-probes.ts';
import { pagesSinceEnd } from '../../functions/paging/outage-log.ts';
import { detailOf, openProblems } from '../../functions/problems/memory.ts';
import { isDaily, keepsFromFollowing, rowOf, sectionOf } from '../../functions/problems/problem.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { assessAcknowledgement } from '../../functions/state/acknowledgement.ts';
import { newestPromotion } from '../../functions/state/published-parameter.ts';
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
export const openProblemsIn = (status: Status): readonly OpenProblem[] => [
  ...pagedProblemsIn(status.regions),
  ...raisedAlarmsIn(status),
];

export const pagedProblemsIn = (regions: readonly RegionReading[]): readonly OpenProblem[] => {
  const open = regions.flatMap(({ region, memory }) =>
    openProblems(valueIfAnswered(memory)?.standing).map((one) => ({ ...one, region })),
  );
  return open
    .toSorted((a, b) => rankOf(a, open) - rankOf(b, open))
    .map((one) => {
      const { region, reason, firstSeenAt: since } = one;
      return { region, reason, detail: detailOf(one), since, section: sectionOf(reason) };
    });
};

/**
 * Ranks risks to writes first, then current client impact, and then failover blockers. A cause ranks before its
 * symptom.
 */
const rankOf = (one: Standing, all: readonly Standing[]): number => {
  const isSymptom = one.reason === 'NotFollowing' && all.some(keepsFromFollowing);
  return [rowOf(one).afterLoss, !isDaily(one) && !isSymptom, rowOf(one).blocks && !isSymptom, true].findIndex(Boolean);
};

export const raisedAlarmsIn = ({ regions, datastore, readAt: now }: Status): readonly OpenProblem[] =>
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
  const end = (newestPromotion({ published }) ?? 0) + datastore.policy.cooldown * 1000;
  const acknowledged = new Map(regions.flatMap(({ region, acknowledged: read }) => (read ? [[region, read]] : [])));
  const recordEpoch = { outcome: 'answered', value: undefined } as const;
  const verdict = assessAcknowledgement({ here: regions[0]?.region ?? '', acknowledged, published, recordEpoch });
  return end > readAt && !(verdict && 'by' in verdict) ? end : undefined;
};
