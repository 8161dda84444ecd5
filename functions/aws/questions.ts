import {
  GetExecutionHistoryCommand,
  SendTaskFailureCommand,
  SendTaskSuccessCommand,
  SFNClient,
} from '@aws-sdk/client-sfn';
import { parseJson } from '../contract/parse-json.ts';
import type { Adapter } from '../middleware/runtime.ts';
import type { Questions } from '../ports.ts';
import { clientsOf } from './clients.ts';

/** The runs in this Region that are waiting for approval. */
export const questions: Adapter<Questions> = (runtime) =>
  questionsThrough(clientsOf(runtime, (options) => new SFNClient(options))(runtime.settings.region));

/** Builds the same adapter from an existing client, because gdf uses its own timeouts. */
export const questionsThrough = (client: SFNClient): Questions => ({
  read: async (executionArn) => {
    const { events = [] } = await client.send(new GetExecutionHistoryCommand({ executionArn, reverseOrder: true }));
    const waiting = events.findIndex(({ type }) => type === 'TaskScheduled');
    const isOver = events
      .slice(0, waiting)
      .some(({ type }) => /^(Execution|TaskStateExited|TaskFailed|TaskTimedOut)/.test(type ?? ''));
    const { state, token } = Object(Object(parseJson(events[waiting]?.taskScheduledEventDetails?.parameters)).Payload);
    // Only a step that requests approval receives a task token.
    return isOver || typeof token !== 'string' ? undefined : { state, token };
  },

  answer: async (taskToken, answer) => {
    if ('output' in answer) await client.send(new SendTaskSuccessCommand({ taskToken, ...answer }));
    else await client.send(new SendTaskFailureCommand({ taskToken, ...answer }));
  },
});
