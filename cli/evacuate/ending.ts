import { Outcome } from '../../functions/contract/execution.ts';
import { knownParts } from '../../functions/contract/known-parts.ts';
import type { EndedRun } from '../runs/run-workflow.ts';
import { failureOf } from './run-to-end.ts';

/** What the evacuation did with one datastore. */
export type Ending =
  | { readonly kind: 'ended'; readonly execution: string; readonly outcome: Outcome }
  | { readonly kind: 'failed'; readonly execution?: string; readonly failure: string }
  /** gdf does not know whether the run began, or how it ended. */
  | { readonly kind: 'unknown'; readonly failure: string }
  /** Another run was faster, or it asks people. */
  | { readonly kind: 'skipped'; readonly isAsking: boolean };

export const endingOf = (run: EndedRun): Ending => {
  const outcome = knownParts(Outcome, run.end.output);
  if (outcome) return { kind: 'ended', execution: run.arn, outcome };
  const failure = failureOf(run);
  return run.end.status === 'SUCCEEDED'
    ? { kind: 'unknown', failure }
    : { kind: 'failed', execution: run.arn, failure };
};

/** Whether a switchover proved that the next ones are safe to start. Pure. */
export const isFlawless = (ending: Ending): boolean =>
  ending.kind === 'ended' && ending.outcome.outcome === 'lossless' && ending.outcome.degraded.length === 0;
