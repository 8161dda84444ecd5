import type { MetricDatum } from '@aws-sdk/client-cloudwatch';
import type { Clock } from '../../../clock.ts';
import type { History } from '../../../history.ts';
import type { Network } from '../../../network.ts';
import { type Definition, parseDefinition, type WorkflowPorts } from '../../../workflow.ts';
import type { Events } from '../events.ts';
import { stepFunctionsErrors } from './errors.ts';

export interface Machine extends MachineSpec {
  readonly arn: string;
  readonly parsed: Definition;
  readonly createdAt: number;
}

/** The state machines of all Regions, by ARN. */
export class Machines {
  readonly #machines = new Map<string, Machine>();

  /** Creates or replaces a state machine. Throws `InvalidDefinition`. */
  put(spec: MachineSpec, { account, now }: { account: string; now: number }): Machine {
    const arn = `arn:aws:states:${spec.region}:${account}:stateMachine:${spec.name}`;
    const machine = { ...spec, arn, parsed: parseDefinition(spec.definition), createdAt: now };
    this.#machines.set(arn, machine);
    return machine;
  }

  remove(arn: string): void {
    this.#machines.delete(arn);
  }

  list(region: string): readonly Machine[] {
    return [...this.#machines.values()].filter((machine) => machine.region === region);
  }

  get(arn: string, region: string): Machine {
    if (!/^arn:aws:states:[\w-]+:\d{12}:stateMachine:[^:]+$/.test(arn)) throw stepFunctionsErrors.arn(arn);
    const machine = arn.split(':')[3] === region ? this.#machines.get(arn) : undefined;
    if (!machine) throw stepFunctionsErrors.noMachine(arn);
    return machine;
  }
}

export interface StatesDependencies {
  readonly clock: Clock;
  readonly history: History;
  readonly network: Network;
  readonly account: string;
  /** In [0, 1). Used for task tokens, default names and jitter. */
  readonly random: () => number;
  /** Invokes a function with a state machine's role. */
  readonly invoke: WorkflowPorts['invoke'];
  /** Publishes to SNS with a state machine's role. */
  readonly notify?: WorkflowPorts['notify'];
  /** Receives the `AWS/States` metrics. */
  readonly publish?: (region: string, metrics: { Namespace: string; MetricData: readonly MetricDatum[] }) => void;
  /** Receives the `aws.states` events, without execution data. */
  readonly emit?: Events['emit'];
}

/** The CloudFormation properties of an `AWS::StepFunctions::StateMachine`. */
export interface MachineSpec {
  readonly region: string;
  readonly name: string;
  readonly roleArn: string;
  /** ASL as text, after all substitutions. */
  readonly definition: string;
  readonly tracingEnabled?: boolean;
}

interface RecordingContext {
  readonly history: History;
  readonly region: string;
  /** The execution's name. */
  readonly execution: string;
}

/**
 * Wraps `invoke` to record which execution each invocation belongs to, and each decision that the function returns.
 * After the execution ends, the history is the only place where the decision is stored.
 */
export const withInvocationHistory =
  (invoke: WorkflowPorts['invoke'], { history, region, execution }: RecordingContext): WorkflowPorts['invoke'] =>
  async (request) => {
    const result = await invoke(request);
    const name = request.functionName.split(':').at(-1) ?? request.functionName;
    const { requestId, functionError } = result;
    const ids = { ...(requestId && { requestId }), execution };
    // The runtime records failures in its own entry, so each failure has only one entry.
    history.append({ kind: 'function', region, name, detail: { phase: 'answered', ...ids } });
    const { decision, evidence, next } = parsePayload(result.payload);
    if (!functionError && decision !== undefined)
      history.append({ kind: 'decision', region, name, detail: { ...ids, decision, evidence, next } });
    return result;
  };

const parsePayload = (text: string): { decision?: unknown; evidence?: unknown; next?: unknown } => {
  try {
    return Object(JSON.parse(text));
  } catch {
    return {};
  }
};
