import * as z from 'zod';
import { isDryRun, Outcome } from '../../functions/contract/execution.ts';
import { GameDayReport, GameDayState } from '../../functions/contract/game-day.ts';
import { parseLenient } from '../../functions/contract/lenient-parse.ts';
import { type CaughtError, RunState } from '../../functions/contract/run-state.ts';
import { getWritableAt } from '../../functions/failover/outcome.ts';
import type { RunRecord, Source } from '../source.ts';

/**
 * The data may have been written by another version. Any field that this version cannot parse is dropped, and the rest
 * is used.
 */
const lenient = <Type extends z.ZodType>(schema: Type) => schema.optional().catch(undefined);

const stateFields = RunState.shape;
const LenientRunState = z.object({
  run: lenient(stateFields.run),
  assessment: lenient(stateFields.assessment),
  approval: stateFields.approval,
  unapproved: lenient(stateFields.unapproved),
  promotion: lenient(stateFields.promotion),
  promotionError: lenient(stateFields.promotionError),
  separationApproval: stateFields.separationApproval,
  separation: lenient(stateFields.separation),
  separationError: lenient(stateFields.separationError),
  check: lenient(stateFields.check),
  branches: lenient(stateFields.branches),
  publication: lenient(stateFields.publication),
  verification: lenient(stateFields.verification),
  error: lenient(stateFields.error),
});
type LenientRunState = z.infer<typeof LenientRunState>;

/** The facts about a run, taken from its execution or from the journal. */
export interface RunFacts extends LenientRunState {
  readonly record: RunRecord;
  readonly outcome: Outcome | undefined;
}

export const extractRunFacts = (record: RunRecord): RunFacts => ({
  ...(LenientRunState.safeParse(record.state).data ?? {}),
  record,
  outcome: parseLenient(Outcome, record.output),
});

/** The runs that a report covers: a single run, or a game day and its moves. */
export const listCoveredRuns = ({ run, otherRuns }: Source): readonly RunRecord[] =>
  run.workflow === 'game-day' ? [run, ...otherRuns] : [run];

/** Returns the error from the run's DNS update. Undefined if the update did not fail. */
export const getDnsFailure = ({ publication }: RunFacts): CaughtError | undefined =>
  publication && 'failed' in publication[1] ? publication[1].failed : undefined;

/** Parses the state and report of a game day, which may still be running. */
export const parseGameDayRun = ({ state, output }: RunRecord) => ({
  state: GameDayState.safeParse(state).data,
  report: parseLenient(GameDayReport, output),
});

/**
 * The period in which clients could not write, as observed by the run. If the run's state cannot be parsed, the period
 * ends when the run ended.
 */
export const getWriteInterruption = (facts: RunFacts): { from: number; to: number } | undefined => {
  const { outcome } = facts;
  if (outcome?.rtoMs === undefined) return undefined;
  const to = Date.parse(getWritableAt(facts) ?? outcome.closedAt);
  return { from: to - outcome.rtoMs, to };
};

/** An outage began between these two health checks. Pages and `gdf status` use the time of the second check. */
export interface OutageStart {
  readonly lastGoodAt: number | undefined;
  readonly firstBadAt: number;
}

/**
 * Returns the start of the outage that a failover observed. Undefined for any other run, or if no health check had
 * failed.
 */
export const getOutageStart = ({ run, assessment }: RunFacts): OutageStart | undefined => {
  if (run?.mode !== 'failover' || isDryRun(run) || assessment?.evidence.badSince === undefined) return undefined;
  const { badSince, dataArriving } = assessment.evidence;
  const { lastMovedAt } = dataArriving;
  return {
    firstBadAt: badSince,
    lastGoodAt: lastMovedAt !== undefined && lastMovedAt < badSince ? lastMovedAt : undefined,
  };
};

/**
 * Returns the time at which the run called ElastiCache. If the response was lost, the time is still available in the
 * outcome.
 */
export const getCallTime = (facts: RunFacts): number | undefined => {
  const { run, promotion, separation, outcome } = facts;
  const at =
    promotion?.calledAt ?? separation?.calledAt ?? (run?.mode === 'failover' ? outcome?.promotedAt : undefined);
  return at === undefined ? undefined : Date.parse(at);
};

export interface PrimaryChange {
  /** The old primary Region, if known. */
  readonly from: string | undefined;
  readonly to: string;
}

/** Returns the primary change that a run made. Undefined unless the run's outcome records one. */
export const getPrimaryChange = ({ promotion, outcome, record }: RunFacts): PrimaryChange | undefined => {
  const hasMovedPrimary = outcome && !['held', 'planned', 'adopted'].includes(outcome.outcome);
  return hasMovedPrimary ? { from: promotion?.from, to: record.region } : undefined;
};
