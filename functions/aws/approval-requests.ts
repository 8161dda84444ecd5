import {
  GetExecutionHistoryCommand,
  SendTaskFailureCommand,
  SendTaskSuccessCommand,
  SFNClient,
} from '@aws-sdk/client-sfn';
import { parseJson } from '../contract/parse-json.ts';
import type { Adapter } from '../middleware/runtime.ts';
import type { ApprovalRequests } from '../ports.ts';
import { createClientCache } from './clients.ts';

/** The runs in this Region that are waiting for approval. */
export const approvalRequests: Adapter<ApprovalRequests> = (runtime) =>
  createApprovalRequests(createClientCache(runtime, (options) => new SFNClient(options))(runtime.settings.region));

/** Builds the same adapter from an existing client, because gdf uses its own timeouts. */
export const createApprovalRequests = (client: SFNClient): ApprovalRequests => ({
  read: async (executionArn) => {
    const { events = [] } = await client.send(new GetExecutionHistoryCommand({ executionArn, reverseOrder: true }));
    const taskIndex = events.findIndex(({ type }) => type === 'TaskScheduled');
    const hasFinished = events
      .slice(0, taskIndex)
      .some(({ type }) => /^(Execution|TaskStateExited|TaskFailed|TaskTimedOut)/.test(type ?? ''));
    const { state, token } = Object(
      Object(parseJson(events[taskIndex]?.taskScheduledEventDetails?.parameters)).Payload,
    );
    // Only a step that requests approval receives a task token.
    return hasFinished || typeof token !== 'string' ? undefined : { state, token };
  },

  respond: async (taskToken, answer) => {
    if ('output' in answer) await client.send(new SendTaskSuccessCommand({ taskToken, ...answer }));
    else await client.send(new SendTaskFailureCommand({ taskToken, ...answer }));
  },
});
