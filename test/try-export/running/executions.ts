import { SFN } from '@aws-sdk/client-sfn';
import type { AwsOptions } from './account.ts';

export interface Execution {
  readonly arn: string;
  readonly status: string;
  readonly input: Readonly<Record<string, unknown>>;
  readonly output: Readonly<Record<string, unknown>>;
  /** The states that it entered, in order. */
  readonly states: readonly string[];
  /** Why its tasks or the execution itself failed. */
  readonly failures: readonly string[];
}

/** Reads every execution of a Region's state machines from the emulator. */
export const listExecutions = async (aws: AwsOptions, region: string): Promise<Execution[]> => {
  const sfn = new SFN(aws(region));
  const { stateMachines = [] } = await sfn.listStateMachines({});
  const listed = await Promise.all(stateMachines.map(({ stateMachineArn }) => sfn.listExecutions({ stateMachineArn })));
  const arns = listed.flatMap(({ executions = [] }) => executions.map(({ executionArn }) => `${executionArn}`));
  return Promise.all(arns.map((arn) => readExecution(sfn, arn)));
};

const readExecution = async (sfn: SFN, executionArn: string): Promise<Execution> => {
  const { status, input, output } = await sfn.describeExecution({ executionArn });
  const { events = [] } = await sfn.getExecutionHistory({ executionArn, maxResults: 1000 });
  return {
    arn: executionArn,
    status: `${status}`,
    input: JSON.parse(input ?? '{}'),
    output: JSON.parse(output ?? '{}'),
    states: events.flatMap((event) => event.stateEnteredEventDetails?.name ?? []),
    failures: events
      .flatMap((event) => event.taskFailedEventDetails ?? event.executionFailedEventDetails ?? [])
      .map(({ error, cause }) => `${error}: ${cause}`),
  };
};

export const describeExecution = ({ arn, status, states, failures, output }: Execution): string =>
  [`${status} ${arn}`, states.join(' '), ...new Set(failures), ...(output.summary ? [output.summary] : [])].join(
    '\n  ',
  );
