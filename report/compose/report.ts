import * as z from 'zod';
import type { Figure, Loss, Report, RunLine, Wait } from '../contract.ts';
import { counted, isoOf, lengthOf, numberOf } from '../format.ts';
import type { Observed, Source } from '../source.ts';
import { decisionOf } from './decision.ts';
import { criteriaOf, gameDayStarter, gameDayVerdict } from './game-day.ts';
import { gameDayOf, type Known, knownOf, movedBy, outageOf } from './known.ts';
import { countedIn, lossOf } from './loss.ts';
import { peopleIn, withoutUnfilled } from './people.ts';
import { plotsOf } from './plots.ts';
import { flagOf, publicationsIn, recordChangeOf } from './published.ts';
import { type Request, requestsAround, requestsOf } from './requests.ts';
import { restoreParts } from './restore.ts';
import { downSinceOf, withOutage } from './restore-outage.ts';
import { withServices } from './services.ts';
import { stagesOf, stagesOfGameDay } from './stages.ts';
import { timelineOf } from './timeline-events.ts';
import { verdictOf } from './verdict.ts';
import { longestMeasured, longestOf, timeWithoutWrites, waitsOf } from './waits.ts';

/** Composes the report from the source data. Pure. */
export const composed = (source: Source): Report => {
  const { run, others, observed, readAt, dnsTarget } = source;
  const [main, ...rest] = [run, ...others].map(knownOf);
  if (!main) throw new Error('a report needs a run');
  const isGameDay = run.workflow === 'game-day';
  const runs = isGameDay ? rest : [main];
  const loss = lossOf(runs, observed, gameDayOf(run).report?.outage?.isLossless);
  const origin = originOf(main, source);
  const waits = [...waitsOf(runs, source)];
  const record = observed?.record ?? recordChangeOf(runs.at(-1) ?? main, dnsTarget);
  const requests = isGameDay ? runs.flatMap(requestsOf) : requestsAround(main, rest);
  const effects = { loss, waits, requests, dnsTarget };
  const stages = isGameDay
    ? stagesOfGameDay(run, rest)
    : stagesOf(main, { requests, others: rest, measured: longestMeasured(waits) });
  const report = withChecks({
    version: 1,
    kind: kindOf(main),
    ...(source.endpoint !== undefined && { rehearsal: 'sandbox' }),
    ...(observed && { rehearsal: 'drill' }),
    datastore: source.datastore,
    region: run.region,
    origin: { at: isoOf(origin.at), what: origin.what },
    writtenAt: isoOf(readAt),
    verdict: isGameDay ? gameDayVerdict(run, effects) : verdictOf(main, effects),
    figures: figuresOf(runs, { loss, waits, origin: isGameDay && runs[0] ? originOf(runs[0], {}) : origin }),
    waits,
    stages: [...stages],
    happenings: [...timelineOf(source, effects)],
    plots: [...plotsOf(source)],
    loss,
    decision: runs[0] && decisionOf(runs[0]),
    people: [...gameDayStarter(run), ...peopleOf(runs, requests)],
    published: [...publicationsIn(source), ...[flagOf(runs.at(-1) ?? main), record].flatMap((each) => each ?? [])],
    criteria: criteriaOf(run),
    checks: [...(observed?.checks ?? [])],
    simulated: [...simulatedIn(source)],
    runs: [main, ...rest].map(lineOf),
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

const kindOf = ({ record, run, outcome }: Known): Report['kind'] => {
  if (record.workflow === 'game-day') return 'game day';
  if (record.workflow === 'restore') return 'restore';
  if (outcome?.outcome === 'planned' || run?.mode === 'dry-run') return 'dry run';
  return run?.mode === 'switchover' ? 'switchover' : 'failover';
};

type Origin = Observed['origin'];

const originOf = (main: Known, { observed }: Pick<Source, 'observed'>): Origin => {
  if (observed) return observed.origin;
  const firstBadAt = outageOf(main)?.firstBadAt ?? downSinceOf(main.record);
  if (firstBadAt !== undefined) return { at: firstBadAt, what: 'the first failed health check' };
  return { at: main.record.startedAt, what: 'the start of the run' };
};

/**
 * Lists the participants of all runs without duplicates, because a game day starts several runs with the same entries.
 */
const peopleOf = (runs: readonly Known[], requests: readonly Request[]): Report['people'] => {
  const lines = runs
    .flatMap((each) => peopleIn(each, requests))
    .map((each) => [`${each.who} ${each.did}`, each] as const);
  return [...new Map(lines).values()];
};

const simulatedIn = ({ endpoint, observed }: Source): readonly string[] => [
  ...(endpoint === undefined ? [] : [`All AWS services: this report was read from the sandbox at ${endpoint}.`]),
  ...(observed?.simulated ?? []),
];

/** The fields that the outputs of all workflows share. */
const Result = z.object({ outcome: z.string().optional(), verdict: z.string().optional(), reason: z.string() });

const lineOf = ({ record }: Known): RunLine => {
  const { arn, name, region, startedAt, endedAt, status, failure } = record;
  const result = Result.safeParse(record.output).data;
  return {
    execution: arn ?? name,
    region,
    startedAt: isoOf(startedAt),
    ...(endedAt !== undefined && { endedAt: isoOf(endedAt) }),
    outcome: result?.outcome ?? result?.verdict ?? status.toLowerCase().replace('_', ' '),
    reason: withoutUnfilled((result?.outcome === 'failed' ? undefined : result?.reason) ?? failure?.error ?? ''),
  };
};

/** Builds the report's key figures. */
const figuresOf = (
  runs: readonly Known[],
  { loss, waits, origin }: { loss: Loss; waits: readonly Wait[]; origin: Origin },
): Report['figures'] => {
  const moves = runs.filter((known) => movedBy(known));
  return moves.length === 0 ? [] : [waitFigure(waits), lossFigure(loss), ...callFigure(moves, origin)];
};

const waitFigure = (waits: readonly Wait[]): Figure => {
  const [first] = waits;
  const name = timeWithoutWrites;
  const longest = longestOf(waits);
  if (longest === undefined) return { name, value: 'not known' };
  const source = first?.by === 'clients' ? 'measured by the clients' : 'estimated by the run';
  return { name, value: lengthOf(longest), note: waits.length > 1 ? `the longest wait, ${source}` : source };
};

const lossFigure = (loss: Loss): Figure => {
  const name = 'Acknowledged writes lost';
  const [first, besides] = countedIn(loss).map(({ lost, acknowledged, settings }) => ({
    value: numberOf(lost),
    note: `of ${numberOf(acknowledged)}, with ${settings} client settings`,
  }));
  if (first) return { name, ...first, ...(besides && { besides }) };
  if (loss.verdict === 'none')
    return { name, value: 'none', note: 'verified: all writes were replicated before the move' };
  return loss.boundMs === undefined
    ? { name, value: 'not known' }
    : { name, value: `about ${lengthOf(loss.boundMs)}`, note: 'of writes may be lost' };
};

const callFigure = ([first]: readonly Known[], origin: Origin): Report['figures'] => {
  if (first?.run?.mode !== 'failover' || first.promotion === undefined) return [];
  const sinceMs = Date.parse(first.promotion.calledAt) - origin.at;
  return [{ name: 'Promotion called after', value: lengthOf(sinceMs), note: `from ${origin.what}` }];
};
