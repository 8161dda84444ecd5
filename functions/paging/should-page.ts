import { isDryRun, type Outcome } from '../contract/execution.ts';
import { isGdfDryRun } from '../contract/execution-name.ts';
import { gameDayRequester } from '../contract/request.ts';
import type { RunState } from '../contract/run-state.ts';
import type { SuppressionReason } from './suppression.ts';

/**
 * Returns the reason that a run's result is not paged. Undefined if it is paged, because the run changed something or
 * an operator started or responded to it.
 */
export const getRunSuppressionReason = (
  { run, approval, unapproved }: RunState,
  { outcome }: Outcome,
): SuppressionReason | undefined => {
  if (isDryRun(run) && isGdfDryRun(run.execution.name)) return 'GdfShowsIt';
  // A game day retries such a run and reports the result when it finishes.
  if (run.requestedBy === gameDayRequester && outcome === 'held') return 'GameDayReports';
  const hasOperatorResponded = approval !== undefined || unapproved?.Error === 'ApprovalDeclined';
  return run.trigger !== 'automatic' || outcome !== 'held' || hasOperatorResponded ? undefined : 'ReconcilePages';
};
