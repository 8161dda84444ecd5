import * as z from 'zod';
import { formatUpperBound } from '../../functions/shared/time.ts';
import type { Downtime, Figure, Loss, Report, RunSummary } from '../contract.ts';
import { formatElapsed, formatNumber, pluralise, toIsoString } from '../format.ts';
import type { DrillObservations, Source } from '../source.ts';
import { buildDecision } from './decision.ts';
import {
  downtimeFigureName,
  findLongestMeasuredDowntime,
  getEarliestStart,
  getLongestDowntimeMs,
  listWriteDowntimes,
} from './downtime.ts';
import { buildGameDayVerdict, listGameDayCriteria, listGameDayInitiators } from './game-day.ts';
import { summariseLoss, totalClientCounts } from './loss.ts';
import { listParticipants, removePlaceholders } from './participants.ts';
import { buildPlots } from './plots.ts';
import { getDnsRecordChange, getTakeoverFlagChange, listPublications } from './published.ts';
import { listOutageApprovals, listRunApprovals, type ReportedApproval } from './requests.ts';
import { buildRestoreSections } from './restore.ts';
import { getRestoreOutageStart, withOutage } from './restore-outage.ts';
import { extractRunFacts, getOutageStart, getPrimaryChange, parseGameDayRun, type RunFacts } from './run-facts.ts';
import { buildServiceDowntimeFigure, findServiceDowntime } from './service-downtime.ts';
import { withServices } from './services.ts';
import { listDowntimeStages, listGameDayStages } from './stages.ts';
import { buildTimeline } from './timeline-events.ts';
import { buildRunVerdict, type RunEffects } from './verdict.ts';

/** Composes the report from the source data. Pure. */
export const composeReport = (source: Source): Report => {
  const { run, otherRuns: others, observed, readAt, dnsTarget } = source;
  const [mainRun, ...otherRuns] = [run, ...others].map(extractRunFacts);
  if (!mainRun) throw new Error('a report needs a run');
  const isGameDay = run.workflow === 'game-day';
  const runs = isGameDay ? otherRuns : [mainRun];
  const loss = summariseLoss(runs, observed, parseGameDayRun(run).report?.outage?.isLossless);
  const origin = getOrigin(mainRun, source);
  const downtimes = [...listWriteDowntimes(runs, source)];
  const record = observed?.record ?? getDnsRecordChange(runs.at(-1) ?? mainRun, dnsTarget);
  const requests = isGameDay ? runs.flatMap(listRunApprovals) : listOutageApprovals(mainRun, otherRuns);
  const serviceWaits = runs
    .filter(getPrimaryChange)
    .flatMap((move) => findServiceDowntime({ ...source, run: move.record }, getEarliestStart(move, run)));
  const effects = { loss, waits: downtimes, serviceWaits, requests, dnsTarget };
  const stages = isGameDay
    ? listGameDayStages(run, otherRuns)
    : listDowntimeStages(mainRun, { requests, otherRuns, measured: findLongestMeasuredDowntime(downtimes) });
  const report = withChecks({
    version: 1,
    kind: getReportKind(mainRun),
    ...(source.endpoint !== undefined && { rehearsal: 'sandbox' }),
    ...(observed && { rehearsal: 'drill' }),
    datastore: source.datastore,
    region: run.region,
    origin: { at: toIsoString(origin.at), what: origin.description },
    writtenAt: toIsoString(readAt),
    verdict: isGameDay ? buildGameDayVerdict(run, effects) : buildRunVerdict(mainRun, effects),
    figures: buildFigures(runs, {
      loss,
      waits: downtimes,
      serviceWaits,
      origin: isGameDay && runs[0] ? getOrigin(runs[0], {}) : origin,
    }),
    waits: downtimes,
    ...(serviceWaits.length > 0 && { serviceWaits }),
    stages: [...stages],
    happenings: [...buildTimeline(source, effects)],
    plots: [...buildPlots(source)],
    loss,
    decision: runs[0] && buildDecision(runs[0]),
    people: [...listGameDayInitiators(run), ...listAllParticipants(runs, requests)],
    published: [
      ...listPublications(source),
      ...[getTakeoverFlagChange(runs.at(-1) ?? mainRun), record].flatMap((item) => item ?? []),
    ],
    criteria: listGameDayCriteria(run),
    checks: [...(observed?.checks ?? [])],
    simulated: [...listSimulatedParts(source)],
    runs: [mainRun, ...otherRuns].map(toRunSummary),
    unread: [...source.readErrors],
    ...(run.workflow === 'restore' && buildRestoreSections(source)),
  });
  return withServices(run.workflow === 'restore' ? withOutage(report, source) : report, source);
};

/** A failed drill is flagged at the top of the report, even if its run succeeded. */
const withChecks = (report: Report): Report => {
  const { verdict, checks } = report;
  const failedCount = checks.filter(({ passed }) => !passed).length;
  if (failedCount === 0) return report;
  const sentences = [`The drill failed ${pluralise(failedCount, 'check')}.`, ...verdict.sentences];
  return { ...report, verdict: { ...verdict, mark: 'bad', sentences } };
};

const getReportKind = ({ record, run, outcome }: RunFacts): Report['kind'] => {
  if (record.workflow === 'game-day') return 'game day';
  if (record.workflow === 'restore') return 'restore';
  if (outcome?.outcome === 'planned' || run?.mode === 'dry-run') return 'dry run';
  return run?.mode === 'switchover' ? 'switchover' : 'failover';
};

type Origin = DrillObservations['origin'];

const getOrigin = (
  mainRun: RunFacts,
  { observed, creatingRuns: [creation] = [] }: Pick<Source, 'observed' | 'creatingRuns'>,
): Origin => {
  if (observed) return observed.origin;
  const firstFailureAt = getOutageStart(mainRun)?.firstBadAt ?? getRestoreOutageStart(mainRun.record);
  if (firstFailureAt !== undefined) return { at: firstFailureAt, description: 'the first failed health check' };
  if (creation) return { at: creation.startedAt, description: 'the start of the restore' };
  return { at: mainRun.record.startedAt, description: 'the start of the run' };
};

/**
 * Lists the participants of all runs without duplicates, because a game day starts several runs with the same entries.
 */
const listAllParticipants = (runs: readonly RunFacts[], requests: readonly ReportedApproval[]): Report['people'] => {
  const lines = runs
    .flatMap((item) => listParticipants(item, requests))
    .map((item) => [`${item.who} ${item.did}`, item] as const);
  return [...new Map(lines).values()];
};

const listSimulatedParts = ({ endpoint, observed }: Source): readonly string[] => [
  ...(endpoint === undefined ? [] : [`All AWS services: this report was read from the sandbox at ${endpoint}.`]),
  ...(observed?.simulated ?? []),
];

/** The fields that the outputs of all workflows share. */
const Result = z.object({ outcome: z.string().optional(), verdict: z.string().optional(), reason: z.string() });

const toRunSummary = ({ record }: RunFacts): RunSummary => {
  const { arn, name, region, startedAt, endedAt, status, failure } = record;
  const result = Result.safeParse(record.output).data;
  return {
    execution: arn ?? name,
    region,
    startedAt: toIsoString(startedAt),
    ...(endedAt !== undefined && { endedAt: toIsoString(endedAt) }),
    outcome: result?.outcome ?? result?.verdict ?? status.toLowerCase().replace('_', ' '),
    reason: removePlaceholders((result?.outcome === 'failed' ? undefined : result?.reason) ?? failure?.error ?? ''),
  };
};

/** Builds the report's key figures. */
const buildFigures = (
  runs: readonly RunFacts[],
  { loss, waits: downtimes, serviceWaits, origin }: Omit<RunEffects, 'requests'> & { origin: Origin },
): Report['figures'] => {
  const moves = runs.filter((facts) => getPrimaryChange(facts));
  return moves.length === 0
    ? []
    : [
        buildDowntimeFigure(downtimes),
        ...buildServiceDowntimeFigure(serviceWaits),
        buildLossFigure(loss),
        ...buildPromotionFigure(moves, origin),
      ];
};

const buildDowntimeFigure = (downtimes: readonly Downtime[]): Figure => {
  const [first] = downtimes;
  const name = downtimeFigureName;
  const longest = getLongestDowntimeMs(downtimes);
  if (longest === undefined) return { name, value: 'not known' };
  const source = first?.by === 'clients' ? 'measured by the clients' : 'for the cache, estimated by the run';
  return { name, value: formatElapsed(longest), note: downtimes.length > 1 ? `the longest wait, ${source}` : source };
};

const buildLossFigure = (loss: Loss): Figure => {
  const name = 'Acknowledged writes lost';
  const [first, secondAmount] = totalClientCounts(loss).map(({ lost, acknowledged, settings }) => ({
    value: formatNumber(lost),
    note: `of ${formatNumber(acknowledged)}, with ${settings} client settings`,
  }));
  if (first) return { name, ...first, ...(secondAmount && { besides: secondAmount }) };
  if (loss.verdict === 'none')
    return { name, value: 'none', note: 'verified: all writes were replicated before the move' };
  return loss.boundMs === undefined
    ? { name, value: 'not known' }
    : { name, value: `about ${formatUpperBound(loss.boundMs)}`, note: 'of writes may be lost' };
};

const buildPromotionFigure = ([first]: readonly RunFacts[], origin: Origin): Report['figures'] => {
  if (first?.run?.mode !== 'failover' || first.promotion === undefined) return [];
  const sinceMs = Date.parse(first.promotion.calledAt) - origin.at;
  return [{ name: 'Promotion called after', value: formatElapsed(sinceMs), note: `from ${origin.description}` }];
};
