import { minuteMs } from '../../functions/shared/time.ts';
import type { TimelineEvent } from '../contract.ts';
import { toIsoString } from '../format.ts';
import type { RunRecord, Source } from '../source.ts';
import { formatDowntimeEvent } from './downtime.ts';
import { describeApprovalResponse } from './participants.ts';
import { listPhaseEvents } from './phases.ts';
import { listPublicationEvents } from './published.ts';
import type { ReportedApproval } from './requests.ts';
import { getClusterReadyTime } from './restore.ts';
import { extractRunFacts, getOutageStart, listCoveredRuns, parseGameDayRun, type RunFacts } from './run-facts.ts';
import type { RunEffects } from './verdict.ts';

/** Lists all events in the report, oldest first. For other runs, only the approval requests are included. */
export const buildTimeline = (source: Source, { waits, requests }: RunEffects): readonly TimelineEvent[] => {
  const runs = listCoveredRuns(source);
  const { lastGoodAt } = getOutageStart(extractRunFacts(source.run)) ?? {};
  const getRunLabel = ({ region, workflow }: RunRecord): string =>
    workflow === 'game-day' ? 'The game day' : `The run${runs.length === 1 ? '' : ` in ${region}`}`;
  return [
    ...(source.observed?.events ?? []),
    ...listAlarmEvents(source),
    ...listCreationEvents(source),
    ...runs.flatMap((run) => [
      // A game day has its own entry for each move, so only a move's failed steps are listed.
      ...listPhaseEvents(run, getRunLabel(run)).filter(({ isFailed }) => run === source.run || isFailed),
      ...listPromotionEvents(extractRunFacts(run)),
    ]),
    ...requests.filter(({ run }) => run !== source.run).map(toRequestEvent),
    ...waits.map(({ who, from: at, until, by }) => ({
      at,
      what: formatDowntimeEvent(who),
      kind: 'trouble' as const,
      ...(by === 'run' &&
        Date.parse(at) === lastGoodAt && {
          detail: 'Measured from the last good health check. It may have begun one check earlier.',
        }),
      ...(until === undefined ? { detail: 'Writes did not resume.' } : { until }),
    })),
    ...listPublicationEvents(source),
  ].sort((a, b) => Date.parse(a.at) - Date.parse(b.at));
};

/** A run that leaves the cutover to a later one has not failed, so the wait replaces its last steps. */
const listCreationEvents = ({ run: cutover, creatingRuns = [] }: Source): readonly TimelineEvent[] => {
  const readyAt = getClusterReadyTime(creatingRuns);
  const events = creatingRuns.flatMap((run) => {
    const steps = run.steps.filter(({ name, error }) => error || (name !== 'PublishCache' && name !== 'CloseRestore'));
    return listPhaseEvents({ ...run, steps }, 'An earlier run');
  });
  if (readyAt === undefined || readyAt >= cutover.startedAt) return events;
  const [at, until] = [toIsoString(readyAt), toIsoString(cutover.startedAt)];
  return [...events, { at, until, what: 'The restored cluster waits for the cutover', kind: 'people' }];
};

const toRequestEvent = (request: ReportedApproval): TimelineEvent => ({
  at: toIsoString(request.from),
  ...(request.to !== undefined && { until: toIsoString(request.to) }),
  what: `Another run in ${request.region} waits for approval`,
  detail: request.response === 'none' ? 'There was no response during that time.' : describeApprovalResponse(request),
  kind: 'people',
});

/** CloudWatch needs a few minutes of metrics, so an outage's alarm can fire after a quick failover has finished. */
const alarmDelayMs = 3 * minuteMs;

/**
 * Lists the ALARM periods that began during this outage or run. Each lasts from a change to ALARM until the next
 * change.
 */
const listAlarmEvents = ({ alarms, run, readAt }: Source): readonly TimelineEvent[] => {
  const { badSince } = extractRunFacts(run).assessment?.evidence ?? {};
  const since = Math.min(run.startedAt, badSince ?? run.startedAt);
  const until = (run.endedAt ?? readAt) + (badSince === undefined ? 0 : alarmDelayMs);
  return alarms.flatMap(({ name, region, at, to }, index) => {
    if (to !== 'ALARM' || at < since || at > until) return [];
    const next = alarms.slice(index + 1).find((change) => change.region === region && change.name === name);
    return {
      at: toIsoString(at),
      ...(next && { until: toIsoString(next.at) }),
      what: `CloudWatch in ${region} reports the primary as down`,
      detail: `Alarm ${name}${parseGameDayRun(run).state?.alarm ? '. A game day forces it once, as a test.' : ''}`,
      kind: 'trouble' as const,
    };
  });
};

const listPromotionEvents = ({ promotion, record }: RunFacts): readonly TimelineEvent[] =>
  promotion?.outcome === 'requested'
    ? [{ at: promotion.calledAt, what: `The promotion of ${record.region} is requested`, kind: 'change' }]
    : [];
