import * as z from 'zod';
import { isDryRun, Outcome } from '../../functions/contract/execution.ts';
import { GameDayReport, GameDayState } from '../../functions/contract/game-day.ts';
import { knownParts } from '../../functions/contract/known-parts.ts';
import { type CaughtError, RunState } from '../../functions/contract/run-state.ts';
import { servedAtOf } from '../../functions/failover/outcome.ts';
import type { RunRecord, Source } from '../source.ts';

/**
 * The data may have been written by another version. Any field that this version cannot parse is dropped, and the rest
 * is used.
 */
const lenient = <Type extends z.ZodType>(schema: Type) => schema.optional().catch(undefined);

const members = RunState.shape;
const KnownState = z.object({
  run: lenient(members.run),
  assessment: lenient(members.assessment),
  approval: members.approval,
  unapproved: lenient(members.unapproved),
  promotion: lenient(members.promotion),
  promotionError: lenient(members.promotionError),
  separationApproval: members.separationApproval,
  separation: lenient(members.separation),
  separationError: lenient(members.separationError),
  check: lenient(members.check),
  branches: lenient(members.branches),
  publication: lenient(members.publication),
  verification: lenient(members.verification),
  error: lenient(members.error),
});
type KnownState = z.infer<typeof KnownState>;

/** The facts about a run, taken from its execution or from the journal. */
export interface Known extends KnownState {
  readonly record: RunRecord;
  readonly outcome: Outcome | undefined;
}

export const knownOf = (record: RunRecord): Known => ({
  ...(KnownState.safeParse(record.state).data ?? {}),
  record,
  outcome: knownParts(Outcome, record.output),
});

/** The runs that a report covers: a single run, or a game day and its moves. */
export const ownRuns = ({ run, others }: Source): readonly RunRecord[] =>
  run.workflow === 'game-day' ? [run, ...others] : [run];

/** Returns the error from the run's DNS update. Undefined if the update did not fail. */
export const dnsFailureOf = ({ publication }: Known): CaughtError | undefined =>
  publication && 'failed' in publication[1] ? publication[1].failed : undefined;

/** Parses the state and report of a game day, which may still be running. */
export const gameDayOf = ({ state, output }: RunRecord) => ({
  state: GameDayState.safeParse(state).data,
  report: knownParts(GameDayReport, output),
});

/**
 * The period in which clients could not write, as observed by the run. If the run's state cannot be parsed, the period
 * ends when the run ended.
 */
export const interruptionOf = (known: Known): { from: number; to: number } | undefined => {
  const { outcome } = known;
  if (outcome?.rtoMs === undefined) return undefined;
  const to = Date.parse(servedAtOf(known) ?? outcome.closedAt);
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
export const outageOf = ({ run, assessment }: Known): OutageStart | undefined => {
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
export const calledAtOf = (known: Known): number | undefined => {
  const { run, promotion, separation, outcome } = known;
  const at =
    promotion?.calledAt ?? separation?.calledAt ?? (run?.mode === 'failover' ? outcome?.promotedAt : undefined);
  return at === undefined ? undefined : Date.parse(at);
};

export interface Moved {
  /** The old primary Region, if known. */
  readonly from: string | undefined;
  readonly to: string;
}

/** Returns the primary change that a run made. Undefined if the run did not move the primary. */
export const movedBy = ({ promotion, outcome, record }: Known): Moved | undefined => {
  const isDone = outcome && !['held', 'planned', 'adopted'].includes(outcome.outcome);
  return isDone ? { from: promotion?.from, to: record.region } : undefined;
};
