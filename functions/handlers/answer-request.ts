import * as z from 'zod';
import { approvalRequests } from '../aws/approval-requests.ts';
import { journal } from '../aws/journal.ts';
import { type ApprovalWorkflowOutput, type ConsoleAnswer, parseAnswer } from '../contract/answer.ts';
import type { ApprovalTerms } from '../contract/approval.ts';
import { InvalidRequest } from '../contract/errors.ts';
import { Run } from '../contract/execution.ts';
import type { Settings } from '../contract/settings.ts';
import { checkSecondApprover, requireOpenRequest, toTaskAnswer } from '../decision/answer.ts';
import { deployed } from '../middleware/deployed.ts';
import { clock } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import type { ApprovalRequests, Ports } from '../ports.ts';
import { executionLink } from '../shared/console-link.ts';
import { whileThrottled } from '../shared/while-throttled.ts';
import { ownerExecutionArn } from '../state/claim.ts';
import { getDatastore } from '../state/observation.ts';
import { parsePrincipal } from '../state/principal.ts';

type HandlerPorts = Pick<Ports, 'clock' | 'journal'> & { readonly questions: ApprovalRequests };

const AnswerInput = z.object({ answer: z.unknown() });

/** Only the fields that are needed from the waiting run, which may have started under a different release. */
const WaitingRun = z.object({ run: Run.pick({ trigger: true, requestedBy: true }).loose() });

/**
 * Task state `AnswerRequest`: approves or declines one request, like `gdf approve`.
 *
 * An invalid or late response fails with `InvalidRequest` and leaves the request unchanged. Safe to retry, because a
 * task token accepts only one response.
 */
export const answerRequest =
  ({ clock, journal, questions }: HandlerPorts, { region, config }: Settings) =>
  async (input: z.infer<typeof AnswerInput>): Promise<ApprovalWorkflowOutput> => {
    const answer = parseAnswer(input.answer);
    getDatastore(config, answer.datastore);
    const incident = await journal.readIncident(answer.datastore);
    const { owner, asked } = requireOpenRequest(incident, { id: answer.request, region, now: clock.now().getTime() });
    const person = parsePrincipal(answer.by);
    if ('problem' in person) throw new InvalidRequest(`Enter your own name in "by": ${person.problem}.`);

    const execution = ownerExecutionArn(owner);
    const link = executionLink(execution);
    const closed = `The run has already received a response or has ended. See ${link ?? execution}`;
    const waiting = await whileThrottled({ clock }, () => questions.read(execution));
    if (!waiting) throw new InvalidRequest(closed);
    if (checkSecondApprover({ ...WaitingRun.parse(waiting.state), asked }, answer) !== undefined)
      throw new InvalidRequest(`${answer.by} started this run, so a different person must approve it.`);

    if (!answer.dryRun)
      await questions.answer(waiting.token, toTaskAnswer(asked, answer)).catch((cause: unknown) => {
        throw isTokenClosed(cause) ? new InvalidRequest(closed, { cause }) : cause;
      });
    return { ...describeResult(asked, answer), link, execution };
  };

/** https://docs.aws.amazon.com/step-functions/latest/apireference/API_SendTaskSuccess.html */
const isTokenClosed = (error: unknown): boolean => ['TaskTimedOut', 'TaskDoesNotExist'].includes(Object(error).name);

const describeResult = (
  { action, datastore, target }: ApprovalTerms,
  { by, decline, dryRun }: ConsoleAnswer,
): Pick<ApprovalWorkflowOutput, 'summary' | 'outcome'> => {
  const change =
    action === 'promote' ? `the failover of ${datastore} to ${target}` : `the separation of ${datastore} in ${target}`;
  if (dryRun)
    return { summary: `Dry run: ${by} would ${decline ? 'decline' : 'approve'} ${change}.`, outcome: 'planned' };
  return decline
    ? { summary: `${by} declined ${change}.`, outcome: 'declined' }
    : { summary: `${by} approved ${change}. The run is rechecking everything.`, outcome: 'approved' };
};

export const answerRequestStep = step(AnswerInput, { clock, journal, questions: approvalRequests }, answerRequest);
export const handler = deployed(answerRequestStep);
