import * as z from 'zod';
import { approvalRequests } from '../aws/approval-requests.ts';
import { journal } from '../aws/journal.ts';
import type { ApprovalTerms } from '../contract/approval.ts';
import {
  type ApprovalWorkflowOutput,
  type ConsoleResponse,
  parseConsoleResponse,
} from '../contract/approval-response.ts';
import { InvalidRequest } from '../contract/errors.ts';
import { Run } from '../contract/execution.ts';
import { names } from '../contract/names.ts';
import type { Settings } from '../contract/settings.ts';
import { throwIfMisdirected } from '../contract/workflow-inputs.ts';
import { checkSecondApprover, requireOpenRequest, toTaskResponse } from '../decision/approval-response.ts';
import { toLambdaHandler } from '../middleware/lambda-handler.ts';
import { clock } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import type { ApprovalRequests, Ports } from '../ports.ts';
import { buildExecutionLink } from '../shared/console-link.ts';
import { retryWhileThrottled } from '../shared/retry-throttled.ts';
import { getOwnerExecutionArn } from '../state/lock.ts';
import { getDatastore } from '../state/observation.ts';
import { parsePrincipal } from '../state/principal.ts';

type HandlerPorts = Pick<Ports, 'clock' | 'journal'> & { readonly approvalRequests: ApprovalRequests };

const ResponseInput = z.object({ answer: z.unknown() });

/** Only the fields that are needed from the waiting run, which may have started under a different release. */
const WaitingRun = z.object({ run: Run.pick({ trigger: true, requestedBy: true }).loose() });

/**
 * Task state `AnswerRequest`: approves or declines one request, like `gdf approve`.
 *
 * An invalid or late response fails with `InvalidRequest` and leaves the request unchanged. Safe to retry, because a
 * task token accepts only one response.
 */
export const answerRequest =
  ({ clock, journal, approvalRequests }: HandlerPorts, { region, config }: Settings) =>
  async (input: z.infer<typeof ResponseInput>): Promise<ApprovalWorkflowOutput> => {
    throwIfMisdirected(config, names.approval, input.answer);
    const response = parseConsoleResponse(input.answer);
    getDatastore(config, response.datastore);
    const incident = await journal.readIncident(response.datastore);
    const { owner, asked: terms } = requireOpenRequest(incident, {
      id: response.request,
      region,
      now: clock.now().getTime(),
    });
    const principal = parsePrincipal(response.by);
    if ('problem' in principal) throw new InvalidRequest(`Enter your own name in "by": ${principal.problem}.`);

    const execution = getOwnerExecutionArn(owner);
    const link = buildExecutionLink(execution);
    const closedMessage = `The run has already received a response or has ended. See ${link ?? execution}`;
    const waitingTask = await retryWhileThrottled({ clock }, () => approvalRequests.read(execution));
    if (!waitingTask) throw new InvalidRequest(closedMessage);
    if (checkSecondApprover({ ...WaitingRun.parse(waitingTask.state), requestedTerms: terms }, response) !== undefined)
      throw new InvalidRequest(`${response.by} started this run, so a different person must approve it.`);

    if (!response.dryRun)
      await approvalRequests.respond(waitingTask.token, toTaskResponse(terms, response)).catch((cause: unknown) => {
        throw isTokenClosed(cause) ? new InvalidRequest(closedMessage, { cause }) : cause;
      });
    return { ...describeResult(terms, response), link, execution };
  };

/** https://docs.aws.amazon.com/step-functions/latest/apireference/API_SendTaskSuccess.html */
const isTokenClosed = (error: unknown): boolean => ['TaskTimedOut', 'TaskDoesNotExist'].includes(Object(error).name);

const describeResult = (
  { action, datastore, target }: ApprovalTerms,
  { by, decline, dryRun }: ConsoleResponse,
): Pick<ApprovalWorkflowOutput, 'summary' | 'outcome'> => {
  const change =
    action === 'promote' ? `the failover of ${datastore} to ${target}` : `the separation of ${datastore} in ${target}`;
  if (dryRun)
    return { summary: `Dry run: ${by} would ${decline ? 'decline' : 'approve'} ${change}.`, outcome: 'planned' };
  return decline
    ? { summary: `${by} declined ${change}.`, outcome: 'declined' }
    : { summary: `${by} approved ${change}. The run is rechecking everything.`, outcome: 'approved' };
};

export const answerRequestStep = step(ResponseInput, { clock, journal, approvalRequests }, answerRequest);
export const handler = toLambdaHandler(answerRequestStep);
