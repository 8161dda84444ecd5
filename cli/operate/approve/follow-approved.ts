import { getOwnerExecutionArn } from '../../../functions/state/lock.ts';
import type { Session } from '../../aws/session.ts';
import { terminal } from '../../output/terminal.ts';
import { UsageError } from '../../output/usage-error.ts';
import { printRunResult } from '../../runs/dry-run-then-run.ts';
import { isApprovalState, type Step } from '../../runs/follow-run.ts';
import { watchRun } from '../../runs/run-workflow.ts';
import { failoverWorkflow } from '../failover/move-primary.ts';
import type { PendingApproval } from './pending-approvals.ts';

/**
 * Follows a run from its approval to its result. The approval has already been sent, so a failure here is only a
 * warning.
 */
export const followApprovedRun = async (session: Session, { request }: PendingApproval): Promise<void> => {
  // The run may have made an earlier, unrelated approval request.
  const isFirstStep = ({ kind, state, at }: Step): boolean =>
    kind === 'left' && isApprovalState(state) && at.getTime() >= Date.parse(request.askedAt);
  const arn = getOwnerExecutionArn(request.owner);
  try {
    printRunResult(session, await watchRun(session, { workflow: failoverWorkflow, arn, isFirstStep }));
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    terminal.printMessage({ text: `Your approval was sent, but ${error.message}`, style: 'warn' });
  }
};
