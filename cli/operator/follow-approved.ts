import { executionArnOf } from '../../functions/state/claim.ts';
import { asksPeople, type Step } from '../runs/follow-run.ts';
import { failoverWorkflow } from '../runs/move-primary.ts';
import { conclude } from '../runs/rehearse-then-run.ts';
import { watchRun } from '../runs/run-workflow.ts';
import type { Session } from '../session.ts';
import { terminal } from '../terminal.ts';
import { UsageError } from '../usage-error.ts';
import type { Question } from './open-questions.ts';

/**
 * Follows a run from its approval to its result. The approval has already been sent, so a failure here is only a
 * warning.
 */
export const followApproved = async (session: Session, { request }: Question): Promise<void> => {
  // The run may have made an earlier, unrelated approval request.
  const beginsAt = ({ kind, state, at }: Step): boolean =>
    kind === 'left' && asksPeople(state) && at.getTime() >= Date.parse(request.askedAt);
  const arn = executionArnOf(request.owner);
  try {
    conclude(session, await watchRun(session, { workflow: failoverWorkflow, arn, beginsAt }));
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    terminal.say({ text: `Your approval was sent, but ${error.message}`, style: 'warn' });
  }
};
