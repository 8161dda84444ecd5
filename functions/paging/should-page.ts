import { isDryRun, type Outcome } from '../contract/execution.ts';
import { isGdfDryRun } from '../contract/execution-name.ts';
import { gameDayRequester } from '../contract/request.ts';
import type { RunState } from '../contract/run-state.ts';
import type { Silence } from './silence.ts';

/**
 * Why a run does not page its end. Undefined if it does: it changed something, or a person started or answered it.
 */
export const whyRunIsSilent = ({ run, approval, unapproved }: RunState, { outcome }: Outcome): Silence | undefined => {
  if (isDryRun(run) && isGdfDryRun(run.execution.name)) return 'GdfShowsIt';
  // A game day starts such a run again, and reports to people at its end.
  if (run.requestedBy === gameDayRequester && outcome === 'held') return 'GameDayReports';
  const wasAnswered = approval !== undefined || unapproved?.Error === 'ApprovalDeclined';
  return run.trigger !== 'automatic' || outcome !== 'held' || wasAnswered ? undefined : 'ReconcilePages';
};
