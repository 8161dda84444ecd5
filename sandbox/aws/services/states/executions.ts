import { exceedsPayloadLimit, maximumPayloadBytes } from '../../../workflow/dataflow.ts';
import {
  type Execution,
  type ExecutionOutcome,
  runExecution,
  type TaskTokens,
  type WorkflowPorts,
} from '../../../workflow.ts';
import { stepFunctionsErrors } from './errors.ts';
import { type Machine, type StatesDependencies, withInvocationHistory } from './machines.ts';

export interface ExecutionRecord {
  readonly arn: string;
  readonly name: string;
  readonly machine: Machine;
  readonly input: string;
  readonly startedAt: number;
  /** A redrive replaces this but continues the same history. */
  run: Execution;
  outcome?: ExecutionOutcome | undefined;
  stoppedAt?: number | undefined;
  redrives: number;
  redrivenAt?: number;
  /** The client tokens of recent redrives, with the time each was first used. */
  readonly redriveTokens: { readonly token: string; readonly at: number }[];
}

/**
 * "Name": 1 to 80 characters, without spaces, brackets, wildcards, `"#%\^|~`$&,;:/` and control characters
 * (StartExecution).
 */
// biome-ignore lint/suspicious/noControlCharactersInRegex: the naming rule forbids them.
const namePattern = /^[^\s<>{}[\]?*"#%\\^|~`$&,;:/\u0000-\u001f\u007f-\u009f]{1,80}$/u;

const metricSuffixes = { SUCCEEDED: 'Succeeded', FAILED: 'Failed', ABORTED: 'Aborted', TIMED_OUT: 'TimedOut' } as const;

/** All executions ever started, by ARN. A name cannot be reused while the sandbox is running. */
export class Executions {
  readonly #executions = new Map<string, ExecutionRecord>();
  readonly #ports: StatesDependencies;

  constructor(ports: StatesDependencies) {
    this.#ports = ports;
  }

  /** Starts an execution, or returns the running execution with the same name and input. */
  start(machine: Machine, request: { name: string; input: string }, tokens: TaskTokens): ExecutionRecord {
    const { name, input } = request;
    validateStartRequest(request);
    const arn = `arn:aws:states:${machine.region}:${this.#ports.account}:execution:${machine.name}:${name}`;
    const existing = this.#executions.get(arn);
    if (existing && !existing.outcome && existing.input === input) return existing;
    if (existing) throw stepFunctionsErrors.exists(arn);

    this.#record('RUNNING', machine, { execution: name, input });
    const startedAt = this.#ports.clock.now();
    const run = this.#run(machine, { arn, name, input }, tokens);
    const record: ExecutionRecord = { arn, name, machine, input, startedAt, run, redrives: 0, redriveTokens: [] };
    this.#executions.set(arn, record);
    record.run.settled.then((outcome) => this.#settle(record, outcome));
    return record;
  }

  /**
   * Resumes an execution that failed, was stopped or timed out within the last 14 days, from the unsuccessful state
   * (RedriveExecution). Reusing one of the last 10 client tokens within 15 minutes has no effect.
   */
  redrive(execution: ExecutionRecord, token: string | undefined): number {
    const now = this.#ports.clock.now();
    const previousRedrive = execution.redriveTokens.find(
      (other) => other.token === token && now - other.at <= tokenLifetimeMs,
    );
    if (token !== undefined && previousRedrive) return previousRedrive.at;
    const blocker = findRedriveBlocker(execution, now);
    if (blocker) throw stepFunctionsErrors.notRedrivable(execution.arn, blocker);

    execution.run = execution.run.redrive();
    execution.redrives++;
    execution.redrivenAt = now;
    execution.outcome = undefined;
    execution.stoppedAt = undefined;
    if (token !== undefined) execution.redriveTokens.push({ token, at: now });
    execution.redriveTokens.splice(0, execution.redriveTokens.length - 10);
    const { name, machine, redrives } = execution;
    this.#record('RUNNING', machine, { execution: name, redrives });
    execution.run.settled.then((outcome) => this.#settle(execution, outcome));
    return now;
  }

  get(arn: string, region: string): ExecutionRecord {
    if (!/^arn:aws:states:[\w-]+:\d{12}:execution:[^:]+:[^:]+$/.test(arn)) throw stepFunctionsErrors.arn(arn);
    const execution = arn.split(':')[3] === region ? this.#executions.get(arn) : undefined;
    if (!execution) throw stepFunctionsErrors.noExecution(arn);
    return execution;
  }

  /** Latest first. */
  of(machine: Machine): readonly ExecutionRecord[] {
    return [...this.#executions.values()].filter((execution) => execution.machine.arn === machine.arn).reverse();
  }

  running(): readonly ExecutionRecord[] {
    return [...this.#executions.values()].filter(({ outcome }) => !outcome);
  }

  #run(stateMachine: Machine, execution: { arn: string; name: string; input: string }, tokens: TaskTokens): Execution {
    const { clock, random, invoke, notify, history } = this.#ports;
    const { region, roleArn, parsed: definition } = stateMachine;
    const spec = { definition, region, roleArn, stateMachine, execution, input: execution.input };
    const onState: WorkflowPorts['onState'] = ({ name, ...step }) =>
      history.append({ kind: 'state', region, name, detail: { ...step, execution: execution.name } });
    const recordingInvoke = withInvocationHistory(invoke, { history, region, execution: execution.name });
    return runExecution(spec, {
      clock,
      random,
      invoke: recordingInvoke,
      notify,
      tokens,
      onState,
      waitUntilReachable: () => this.#alive(region),
    });
  }

  #settle(record: ExecutionRecord, outcome: ExecutionOutcome): void {
    record.outcome = outcome;
    record.stoppedAt = this.#ports.clock.now();
    this.#record(outcome.status, record.machine, { execution: record.name, ...outcome });
  }

  #record(
    status: 'RUNNING' | ExecutionOutcome['status'],
    machine: Machine,
    detail: Readonly<Record<string, unknown>> & { readonly execution: string },
  ): void {
    const { region } = machine;
    const entryDetail = { arn: machine.arn, stateMachine: machine.name, ...detail };
    this.#ports.history.append({ kind: 'execution', region, name: status, detail: entryDetail });
    this.#ports.publish?.(region, {
      Namespace: 'AWS/States',
      MetricData: [
        {
          MetricName: `Executions${status === 'RUNNING' ? 'Started' : metricSuffixes[status]}`,
          Dimensions: [{ Name: 'StateMachineArn', Value: machine.arn }],
          Timestamp: new Date(this.#ports.clock.now()),
          Unit: 'Count',
          Value: 1,
        },
      ],
    });
    // https://docs.aws.amazon.com/step-functions/latest/dg/eventbridge-integration.html
    this.#ports.emit?.(region, {
      source: 'aws.states',
      'detail-type': 'Step Functions Execution Status Change',
      detail: { stateMachineArn: machine.arn, name: detail.execution, status },
    });
  }

  /** Resolves once the Region is reachable. Executions in an unreachable Region pause, and resume when it recovers. */
  #alive(region: string): Promise<void> {
    const { network } = this.#ports;
    if (!network.isUnreachable(region)) return Promise.resolve();
    return new Promise((resolve) => {
      const unsubscribe = network.onChange(() => {
        if (network.isUnreachable(region)) return;
        unsubscribe();
        resolve();
      });
    });
  }
}

/** "These client tokens are valid for up to 15 minutes after they are first used" (RedriveExecution). */
const tokenLifetimeMs = 15 * 60_000;
/**
 * "The redrivable period of 14 days … starts from the day a state machine completes its execution" (RedriveExecution).
 */
const redrivablePeriodMs = 14 * 86_400_000;
/** "The execution event history count is less than 24,999" (RedriveExecution). */
const maxEvents = 24_999;
/** "The maximum open time of one year" (RedriveExecution). */
const maxOpenMs = 365 * 86_400_000;

/** Returns the reason why an execution cannot be redriven, worded like DescribeExecution's `redriveStatusReason`. */
export const findRedriveBlocker = (execution: ExecutionRecord, now: number): string | undefined => {
  const { outcome, stoppedAt, startedAt, run } = execution;
  if (!outcome) return 'Execution is RUNNING and cannot be redriven';
  if (outcome.status === 'SUCCEEDED') return 'Execution is SUCCEEDED and cannot be redriven';
  if (run.log.events.length >= maxEvents) return 'Execution history event limit exceeded';
  if (now - startedAt > maxOpenMs) return 'Execution has exceeded the max execution time';
  return now - (stoppedAt ?? now) > redrivablePeriodMs ? 'Execution redrivable period exceeded' : undefined;
};

const validateStartRequest = ({ name, input }: { name: string; input: string }): void => {
  if (!namePattern.test(name)) throw stepFunctionsErrors.name(name);
  if (exceedsPayloadLimit(input))
    throw stepFunctionsErrors.validation(
      `Value at 'input' failed to satisfy constraint: Member must have length less than or equal to ${maximumPayloadBytes}`,
    );
  try {
    JSON.parse(input);
  } catch {
    throw stepFunctionsErrors.input(input);
  }
};
