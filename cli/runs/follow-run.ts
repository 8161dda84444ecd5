import { GetExecutionHistoryCommand, type HistoryEvent, type SFNClient } from '@aws-sdk/client-sfn';
import { parseJson } from '../../functions/contract/parse-json.ts';
import { classifyCallFailure, isThrottled } from '../../functions/shared/call-result.ts';
import { pause } from '../aws/concurrency.ts';
import type { Session } from '../aws/session.ts';
import { explainFailure, formatErrorSummary, isCredentialFailure } from '../output/failure.ts';
import { terminal } from '../output/terminal.ts';
import { OutcomeUnknown } from '../output/usage-error.ts';
import { createStepFunctionsClient } from './start-run.ts';

/** An execution entered or exited a state. `payload` is the state's input or output. */
export interface Step {
  readonly kind: 'entered' | 'left';
  readonly state: string;
  readonly at: Date;
  readonly payload: unknown;
}

/** Whether the state waits for approval. */
export const isApprovalState = (state: string): boolean => state === 'RequestApproval' || state === 'RequestSeparation';

/** The result of an execution. */
export interface RunEnd {
  readonly status: 'SUCCEEDED' | 'FAILED' | 'ABORTED' | 'TIMED_OUT';
  readonly output?: unknown;
  readonly error?: string | undefined;
  readonly cause?: string | undefined;
}

/** A finished execution, with the input of the workflow's last state. */
export interface CompletedRun {
  readonly arn: string;
  readonly end: RunEnd;
  readonly state: unknown;
}

const defaultPollMs = 700;

/** Reports each step of an execution as it happens and returns the result. Read-only. */
export const followRun = async (
  session: Session,
  { executionArn, pollMs = defaultPollMs }: { readonly executionArn: string; readonly pollMs?: number | undefined },
  onStep: (step: Step) => void,
): Promise<CompletedRun> => {
  const region = executionArn.split(':')[3] ?? '';
  const client = createStepFunctionsClient(session, region);
  let lastEventId = 0;
  let state: unknown;
  for (;;) {
    const events = await withRetries(session, region, () =>
      readEventsAfter(client, { executionArn, last: lastEventId }),
    );
    for (const event of events) {
      const step = toStep(event);
      if (step) onStep(step);
      if (step?.kind === 'entered') state = step.payload;
      const end = toRunEnd(event);
      if (end) return { arn: executionArn, end, state };
    }
    lastEventId = events.at(-1)?.id ?? lastEventId;
    await pause(session, pollMs);
  }
};

/**
 * Retries a failed read, because the run continues in the meantime. Throws `OutcomeUnknown` if a retry cannot help, for
 * example if the credentials have expired.
 */
const withRetries = async (
  session: Session,
  region: string,
  read: () => Promise<readonly HistoryEvent[]>,
): Promise<readonly HistoryEvent[]> => {
  const target = session.target(region);
  for (let failures = 0; ; failures++) {
    try {
      return await read();
    } catch (error) {
      const text = formatErrorSummary(error);
      if (isCredentialFailure(text) || (classifyCallFailure(error) === 'refused' && !isThrottled(error)))
        throw new OutcomeUnknown(`the run is continuing, but gdf cannot follow it: ${explainFailure(text, target)}`, {
          cause: error,
        });
      if (failures === 0)
        terminal.printMessage(`${target.region} is not responding. The run continues in that Region. Retrying.`);
      await pause(session, defaultPollMs);
    }
  }
};

/**
 * Reads events in reverse order and stops at the first known one, so that a long history is not reread on every poll.
 */
const readEventsAfter = async (
  client: SFNClient,
  { executionArn, last: lastEventId }: { readonly executionArn: string; readonly last: number },
): Promise<readonly HistoryEvent[]> => {
  const events: HistoryEvent[] = [];
  let nextToken: string | undefined;
  do {
    const page = await client.send(
      new GetExecutionHistoryCommand({ executionArn, reverseOrder: true, includeExecutionData: true, nextToken }),
    );
    const newEvents = (page.events ?? []).filter(({ id = 0 }) => id > lastEventId);
    events.push(...newEvents);
    nextToken = newEvents.length === page.events?.length ? page.nextToken : undefined;
  } while (nextToken !== undefined);
  return events.reverse();
};

const toStep = (event: HistoryEvent): Step | undefined => {
  const {
    stateEnteredEventDetails: enteredDetails,
    stateExitedEventDetails: exitedDetails,
    timestamp: at = new Date(),
  } = event;
  if (enteredDetails?.name)
    return { kind: 'entered', state: enteredDetails.name, at, payload: parseJson(enteredDetails.input) };
  return exitedDetails?.name
    ? { kind: 'left', state: exitedDetails.name, at, payload: parseJson(exitedDetails.output) }
    : undefined;
};

const toRunEnd = (event: HistoryEvent): RunEnd | undefined => {
  switch (event.type) {
    case 'ExecutionSucceeded':
      return { status: 'SUCCEEDED', output: parseJson(event.executionSucceededEventDetails?.output) };
    case 'ExecutionFailed':
      return { status: 'FAILED', ...event.executionFailedEventDetails };
    case 'ExecutionAborted':
      return { status: 'ABORTED', ...event.executionAbortedEventDetails };
    case 'ExecutionTimedOut':
      return { status: 'TIMED_OUT', ...event.executionTimedOutEventDetails };
    default:
      return undefined;
  }
};
