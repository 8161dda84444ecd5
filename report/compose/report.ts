import * as z from 'zod';
import type { Figure, Loss, Report, RunLine, Wait } from '../contract.ts';
import { counted, formatElapsed, formatNumber, toIsoString } from '../format.ts';
import type { DrillObservations, Source } from '../source.ts';
import { buildDecision } from './decision.ts';
import { gameDayStarter, gameDayVerdict, listGameDayCriteria } from './game-day.ts';
import { summariseLoss, totalClientCounts } from './loss.ts';
import { listParticipants, removePlaceholders } from './people.ts';
import { buildPlots } from './plots.ts';
import { getDnsRecordChange, getTakeoverFlagChange, listPublications } from './published.ts';
import { listOutageApprovals, listRunApprovals, type ReportedApproval } from './requests.ts';
import { restoreParts } from './restore.ts';
import { getRestoreOutageStart, withOutage } from './restore-outage.ts';
import { extractRunFacts, getOutageStart, getPrimaryChange, parseGameDayRun, type RunFacts } from './run-facts.ts';
import { withServices } from './services.ts';
import { listDowntimeStages, listGameDayStages } from './stages.ts';
import { buildTimeline } from './timeline-events.ts';
import { buildRunVerdict } from './verdict.ts';
import { listWriteWaits, longestMeasured, longestWaitMs, timeWithoutWrites } from './waits.ts';

/** Composes the report from the source data. Pure. */
export const composeReport = (source: Source): Report => {
  const { run, others, observed, readAt, dnsTarget } = source;
  const [main, ...rest] = [run, ...others].map(extractRunFacts);
  if (!main) throw new Error('a report needs a run');
  const isGameDay = run.workflow === 'game-day';
  const runs = isGameDay ? rest : [main];
  const loss = summariseLoss(runs, observed, parseGameDayRun(run).report?.outage?.isLossless);
  const origin = getOrigin(main, source);
  const waits = [...listWriteWaits(runs, source)];
  const record = observed?.record ?? getDnsRecordChange(runs.at(-1) ?? main, dnsTarget);
  const requests = isGameDay ? runs.flatMap(listRunApprovals) : listOutageApprovals(main, rest);
  const effects = { loss, waits, requests, dnsTarget };
  const stages = isGameDay
    ? listGameDayStages(run, rest)
    : listDowntimeStages(main, { requests, others: rest, measured: longestMeasured(waits) });
  const report = withChecks({
    version: 1,
    kind: getReportKind(main),
    ...(source.endpoint !== undefined && { rehearsal: 'sandbox' }),
    ...(observed && { rehearsal: 'drill' }),
    datastore: source.datastore,
    region: run.region,
    origin: { at: toIsoString(origin.at), what: origin.what },
    writtenAt: toIsoString(readAt),
    verdict: isGameDay ? gameDayVerdict(run, effects) : buildRunVerdict(main, effects),
    figures: buildFigures(runs, { loss, waits, origin: isGameDay && runs[0] ? getOrigin(runs[0], {}) : origin }),
    waits,
    stages: [...stages],
    happenings: [...buildTimeline(source, effects)],
    plots: [...buildPlots(source)],
    loss,
    decision: runs[0] && buildDecision(runs[0]),
    people: [...gameDayStarter(run), ...listAllParticipants(runs, requests)],
    published: [
      ...listPublications(source),
      ...[getTakeoverFlagChange(runs.at(-1) ?? main), record].flatMap((each) => each ?? []),
    ],
    criteria: listGameDayCriteria(run),
    checks: [...(observed?.checks ?? [])],
    simulated: [...listSimulatedParts(source)],
    runs: [main, ...rest].map(toRunLine),
    unread: [...source.unread],
    ...(run.workflow === 'restore' && restoreParts(run)),
  });
  return withServices(run.workflow === 'restore' ? withOutage(report, source) : report, source);
};

/** A failed drill is flagged at the top of the report, even if its run succeeded. */
const withChecks = (report: Report): Report => {
  const { verdict, checks } = report;
  const failed = checks.filter(({ passed }) => !passed).length;
  if (failed === 0) return report;
  const sentences = [`The drill failed ${counted(failed, 'check')}.`, ...verdict.sentences];
  return { ...report, verdict: { ...verdict, mark: 'bad', sentences } };
};

const getReportKind = ({ record, run, outcome }: RunFacts): Report['kind'] => {
  if (record.workflow === 'game-day') return 'game day';
  if (record.workflow === 'restore') return 'restore';
  if (outcome?.outcome === 'planned' || run?.mode === 'dry-run') return 'dry run';
  return run?.mode === 'switchover' ? 'switchover' : 'failover';
};

type Origin = DrillObservations['origin'];

const getOrigin = (main: RunFacts, { observed }: Pick<Source, 'observed'>): Origin => {
  if (observed) return observed.origin;
  const firstBadAt = getOutageStart(main)?.firstBadAt ?? getRestoreOutageStart(main.record);
  if (firstBadAt !== undefined) return { at: firstBadAt, what: 'the first failed health check' };
  return { at: main.record.startedAt, what: 'the start of the run' };
};

/**
 * Lists the participants of all runs without duplicates, because a game day starts several runs with the same entries.
 */
const listAllParticipants = (runs: readonly RunFacts[], requests: readonly ReportedApproval[]): Report['people'] => {
  const lines = runs
    .flatMap((each) => listParticipants(each, requests))
    .map((each) => [`${each.who} ${each.did}`, each] as const);
  return [...new Map(lines).values()];
};

const listSimulatedParts = ({ endpoint, observed }: Source): readonly string[] => [
  ...(endpoint === undefined ? [] : [`All AWS services: this report was read from the sandbox at ${endpoint}.`]),
  ...(observed?.simulated ?? []),
];

/** The fields that the outputs of all workflows share. */
const Result = z.object({ outcome: z.string().optional(), verdict: z.string().optional(), reason: z.string() });

const toRunLine = ({ record }: RunFacts): RunLine => {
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
  { loss, waits, origin }: { loss: Loss; waits: readonly Wait[]; origin: Origin },
): Report['figures'] => {
  const moves = runs.filter((facts) => getPrimaryChange(facts));
  return moves.length === 0 ? [] : [waitFigure(waits), lossFigure(loss), ...callFigure(moves, origin)];
};

const waitFigure = (waits: readonly Wait[]): Figure => {
  const [first] = waits;
  const name = timeWithoutWrites;
  const longest = longestWaitMs(waits);
  if (longest === undefined) return { name, value: 'not known' };
  const source = first?.by === 'clients' ? 'measured by the clients' : 'estimated by the run';
  return { name, value: formatElapsed(longest), note: waits.length > 1 ? `the longest wait, ${source}` : source };
};

const lossFigure = (loss: Loss): Figure => {
  const name = 'Acknowledged writes lost';
  const [first, besides] = totalClientCounts(loss).map(({ lost, acknowledged, settings }) => ({
    value: formatNumber(lost),
    note: `of ${formatNumber(acknowledged)}, with ${settings} client settings`,
  }));
  if (first) return { name, ...first, ...(besides && { besides }) };
  if (loss.verdict === 'none')
    return { name, value: 'none', note: 'verified: all writes were replicated before the move' };
  return loss.boundMs === undefined
    ? { name, value: 'not known' }
    : { name, value: `about ${formatElapsed(loss.boundMs)}`, note: 'of writes may be lost' };
};

const callFigure = ([first]: readonly RunFacts[], origin: Origin): Report['figures'] => {
  if (first?.run?.mode !== 'failover' || first.promotion === undefined) return [];
  const sinceMs = Date.parse(first.promotion.calledAt) - origin.at;
  return [{ name: 'Promotion called after', value: formatElapsed(sinceMs), note: `from ${origin.what}` }];
};
