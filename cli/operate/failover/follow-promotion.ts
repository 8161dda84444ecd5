import { Outcome } from '../../../functions/contract/execution.ts';
import { parseLenient } from '../../../functions/contract/lenient-parse.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { formatDuration, formatTime } from '../../../functions/shared/time.ts';
import type { Session } from '../../aws/session.ts';
import { formatAsInPage } from '../../output/format-advice.ts';
import { gdf } from '../../output/programs.ts';
import type { Piece } from '../../output/text.ts';
import { OutcomeUnknown, UsageError } from '../../output/usage-error.ts';
import { type CompletedRun, isApprovalState, type Step } from '../../runs/follow-run.ts';
import { describeRunFailure } from '../../runs/run-to-end.ts';
import { createStepHandler } from '../../runs/step-lines.ts';
import { failoverWorkflow } from './move-primary.ts';

/** Reports on one of several failovers or switchovers that run at the same time. */

/** Prints a line about one datastore. A step has the number of seconds since the run's first step. */
export type PrintDetail = (detail: Piece, seconds?: number) => void;

export const formatStarting = (to: Region): Piece => ({ text: `starting in ${to}`, style: 'dim' });

export const formatFollowing = (to: Region): Piece => ({
  text: `another run is in progress in ${to}; waiting for it to finish`,
  style: 'dim',
});

/** The dry-run table has already shown the results of these states. */
const initialStates: readonly string[] = ['OpenIncident', 'AssessHealth'];

export const createStepReporter = (session: Session, print: PrintDetail): ((step: Step) => void) => {
  const report = createStepHandler(
    (step) => {
      const detail = initialStates.includes(step.state)
        ? undefined
        : failoverWorkflow.describeStep(step, session.flags);
      return detail && formatAsInPage(session, detail);
    },
    ({ hasChanged, detail, seconds }) => hasChanged && print(detail, seconds),
  );
  const text = `waiting for approval; in another terminal, run: ${gdf} approve --all${session.flags}`;
  return (step) =>
    step.kind === 'entered' && isApprovalState(step.state) ? print({ text, style: 'strong' }) : report(step);
};

export type PromotionResult =
  | { readonly kind: 'ended'; readonly execution: string; readonly outcome: Outcome }
  | { readonly kind: 'failed'; readonly execution?: string; readonly failure: string }
  /** gdf does not know whether the run started or how it ended. */
  | { readonly kind: 'unknown'; readonly failure: string };

/** Does not throw `UsageError`. If one run cannot be started or followed, gdf must still follow the others. */
export const awaitResult = (run: Promise<CompletedRun>): Promise<PromotionResult> =>
  run.then(toResult, (error: unknown) => {
    if (!(error instanceof UsageError)) throw error;
    return { kind: error instanceof OutcomeUnknown ? 'unknown' : 'failed', failure: error.message };
  });

const toResult = (run: CompletedRun): PromotionResult => {
  const outcome = parseLenient(Outcome, run.end.output);
  if (outcome) return { kind: 'ended', execution: run.arn, outcome };
  const failure = describeRunFailure(run);
  return run.end.status === 'SUCCEEDED'
    ? { kind: 'unknown', failure }
    : { kind: 'failed', execution: run.arn, failure };
};

type Mode = 'failover' | 'switchover';

/** Describes a result in one table cell. Pure. */
export const describeResult = (result: PromotionResult, mode: Mode): string =>
  result.kind === 'ended'
    ? [describeOutcome(result.outcome, mode), ...result.outcome.degraded].join('; ')
    : `${result.kind}: ${result.failure}`;

const describeOutcome = ({ outcome, reason, rtoMs, rpoBoundMs, recoveryPoint }: Outcome, mode: Mode): string => {
  if (outcome === 'lossless')
    return `lossless${rtoMs === undefined ? '' : `; the cache paused writes for ${formatDuration(rtoMs)}`}`;
  if (mode === 'switchover' && recoveryPoint !== undefined)
    return `${outcome}: ${reason}; writes to the old primary since ${formatTime(recoveryPoint)} may be lost`;
  if (outcome !== 'lossy' || mode === 'switchover') return `${outcome}: ${reason}`;
  return rpoBoundMs === undefined
    ? 'lossy: the number of lost writes is unknown'
    : `lossy: about ${formatDuration(rpoBoundMs)} of writes may be lost`;
};
