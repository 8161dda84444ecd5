import type { HistoryEvent, HistoryEventType } from '@aws-sdk/client-sfn';
import type { Clock } from '../clock.ts';
import type { Json, Scope } from './dataflow.ts';
import type { StateFailure } from './failure.ts';
import type { TaskCall } from './lambda-call.ts';

type Details = Omit<HistoryEvent, 'id' | 'previousEventId' | 'timestamp' | 'type'>;

/** An execution's history, as GetExecutionHistory returns it. Ids start at 1. */
export class EventLog {
  readonly events: HistoryEvent[] = [];
  readonly #clock: Clock;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Appends an event after `previous` (0 for the first). Returns its id. */
  add(type: HistoryEventType, previous: number, details: Details = {}): number {
    const id = this.events.length + 1;
    this.events.push({ id, previousEventId: previous, timestamp: new Date(this.#clock.now()), type, ...details });
    return id;
  }
}

/** The event chain of one branch, in which each event refers to the previous one. */
export class EventChain {
  readonly #log: EventLog;
  #last: number;

  constructor(log: EventLog, last = 0) {
    this.#log = log;
    this.#last = last;
  }

  get last(): number {
    return this.#last;
  }

  add(type: HistoryEventType, details: Details = {}): number {
    this.#last = this.#log.add(type, this.#last, details);
    return this.#last;
  }

  /** Starts a separate chain from the latest event. */
  fork(): EventChain {
    return new EventChain(this.#log, this.#last);
  }
}

/**
 * Tracks the progress of a sequence of states. A redrive resumes at the state that did not succeed, with its original
 * input. In a Parallel state, it only resumes the unfinished branches.
 */
export class Progress {
  #at: { readonly name: string; readonly input: Json } | undefined;
  #ended: { readonly output: Json } | undefined;
  #branches: readonly Progress[] | undefined;

  /** The last state that was entered and not yet exited. */
  get at(): { readonly name: string; readonly input: Json } | undefined {
    return this.#at;
  }

  /** The output of the whole sequence, once it has ended. */
  get ended(): { readonly output: Json } | undefined {
    return this.#ended;
  }

  /** Enters a state. The progress of its branches is kept only if a redrive resumes at this state. */
  enter(name: string, input: Json, { resumed }: { resumed: boolean }): void {
    this.#at = { name, input };
    if (!resumed) this.#branches = undefined;
  }

  end(output: Json): void {
    this.#ended = { output };
  }

  /** Returns the progress of each branch of the current Parallel state. */
  branches(count: number): readonly Progress[] {
    this.#branches ??= Array.from({ length: count }, () => new Progress());
    return this.#branches;
  }

  /** Retrying a Parallel state reruns all of its branches from the start. */
  resetBranches(): void {
    this.#branches = undefined;
  }
}

interface Limits {
  readonly timeout: number | undefined;
  readonly heartbeat: number | undefined;
}

/** Writes the events of one Task attempt to the execution's history. */
export interface TaskEventWriter {
  readonly scheduled: (limits: Limits) => void;
  readonly started: () => void;
  /** The function has received the token, and the wait begins. */
  readonly submitted: (output: string) => void;
  readonly succeeded: (output: string) => void;
  readonly failed: (failure: StateFailure) => void;
  readonly aborted: () => void;
}

/** A Task whose resource is a function's ARN has `LambdaFunction…` events. A service integration has `Task…` events. */
export const createTaskEventWriter = (call: TaskCall, scope: Scope): TaskEventWriter =>
  call.optimized ? createIntegrationEventWriter(call, scope) : createFunctionEventWriter(call, scope);

const isTimeout = ({ error }: StateFailure): boolean =>
  error === 'States.Timeout' || error === 'States.HeartbeatTimeout';

const createFunctionEventWriter = ({ resource, payload }: TaskCall, { eventChain }: Scope): TaskEventWriter => ({
  scheduled: ({ timeout }) =>
    eventChain.add('LambdaFunctionScheduled', {
      lambdaFunctionScheduledEventDetails: { resource, input: payload, timeoutInSeconds: timeout },
    }),
  started: () => eventChain.add('LambdaFunctionStarted'),
  submitted: () => {},
  succeeded: (output) => eventChain.add('LambdaFunctionSucceeded', { lambdaFunctionSucceededEventDetails: { output } }),
  failed: (failure) => {
    const details = { error: failure.error, cause: failure.text };
    if (isTimeout(failure)) eventChain.add('LambdaFunctionTimedOut', { lambdaFunctionTimedOutEventDetails: details });
    else eventChain.add('LambdaFunctionFailed', { lambdaFunctionFailedEventDetails: details });
  },
  aborted: () => eventChain.add('TaskStateAborted'),
});

const createIntegrationEventWriter = (call: TaskCall, { eventChain, region }: Scope): TaskEventWriter => {
  const invokeResource = call.waits ? 'invoke.waitForTaskToken' : 'invoke';
  const kind = { resourceType: call.service, resource: call.service === 'sns' ? 'publish' : invokeResource };
  return {
    scheduled: ({ timeout, heartbeat }) => {
      const limits = { timeoutInSeconds: timeout, heartbeatInSeconds: heartbeat };
      const taskScheduledEventDetails = { ...kind, region, parameters: call.parameters, ...limits };
      eventChain.add('TaskScheduled', { taskScheduledEventDetails });
    },
    started: () => eventChain.add('TaskStarted', { taskStartedEventDetails: kind }),
    submitted: (output) => eventChain.add('TaskSubmitted', { taskSubmittedEventDetails: { ...kind, output } }),
    succeeded: (output) => eventChain.add('TaskSucceeded', { taskSucceededEventDetails: { ...kind, output } }),
    failed: (failure) => {
      const details = { ...kind, error: failure.error, cause: failure.text };
      if (isTimeout(failure)) eventChain.add('TaskTimedOut', { taskTimedOutEventDetails: details });
      else eventChain.add('TaskFailed', { taskFailedEventDetails: details });
    },
    aborted: () => eventChain.add('TaskStateAborted'),
  };
};
