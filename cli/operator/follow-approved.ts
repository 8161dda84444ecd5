import { executionArnOf } from '../../functions/state/claim.ts';
import { asksPeople, type Step } from '../runs/follow-run.ts';
import { failoverWorkflow } from '../runs/move-primary.ts';
import { conclude } from '../runs/rehearse-then-run.ts';
import { watchRun } from '../runs/run-workflow.ts';
import type { Session } from '../session.ts';
import { terminal } from '../terminal.ts';
import { UsageError } from '../usage-error.ts';
import type { Question } from './open-questions.ts';

/** Shows what a run does after its approval, and how it ends. The approval was sent, so nothing here is an error of gdf. */
export const followApproved = async (session: Session, { request }: Question): Promise<void> => {
  // The run may have asked before, about something else.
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
