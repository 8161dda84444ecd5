import type {
  DescribeExecutionInput,
  DescribeStateMachineForExecutionInput,
  DescribeStateMachineInput,
  GetExecutionHistoryInput,
  ListExecutionsInput,
  ListStateMachinesInput,
  RedriveExecutionInput,
  SendTaskFailureInput,
  SendTaskHeartbeatInput,
  SendTaskSuccessInput,
  StartExecutionInput,
  StopExecutionInput,
} from '@aws-sdk/client-sfn';
import { type ExecutionOutcome, TaskTokens } from '../../workflow.ts';
import type { Call, Operation, Service } from '../service.ts';
import { Executions } from './states/executions.ts';
import { getHistoryPage } from './states/history-pages.ts';
import { type MachineSpec, Machines, type StatesDependencies } from './states/machines.ts';
import { describeExecution, describeMachine, paginateStatesApi, toExecutionListItem } from './states/views.ts';

export type { StatesDependencies } from './states/machines.ts';

export interface States {
  readonly service: Service;
  /** Creates or replaces a state machine, for CloudFormation. Returns the ARN. Throws `InvalidDefinition`. */
  readonly createStateMachine: (spec: MachineSpec) => string;
  /** Deletes a state machine. Its executions run to completion. */
  readonly deleteStateMachine: (arn: string) => void;
  /** Resolves with an execution's outcome once it has ended. Throws if no execution has that ARN. */
  readonly settled: (executionArn: string) => Promise<ExecutionOutcome>;
  /**
   * Returns the ARN of the state machine whose execution is waiting for this token. IAM authorises SendTask… against
   * this ARN.
   */
  readonly findStateMachine: (taskToken: string) => string | undefined;
  /** Aborts every execution and resolves when all have ended. */
  readonly stop: () => Promise<void>;
}

/** Simulates AWS Step Functions Standard workflows in all Regions. Regions are isolated. */
export const createStates = (dependencies: StatesDependencies): States => {
  const machines = new Machines();
  const executions = new Executions(dependencies);
  const tokens = new Map<string, TaskTokens>();
  const getTaskTokens = (region: string): TaskTokens => {
    const regionTokens = tokens.get(region) ?? new TaskTokens(dependencies.random);
    tokens.set(region, regionTokens);
    return regionTokens;
  };
  const operationDependencies: OperationDependencies = { ...dependencies, machines, executions, getTaskTokens };

  return {
    service: {
      id: 'states',
      operations: {
        ...createMachineOperations(operationDependencies),
        ...createExecutionOperations(operationDependencies),
        ...createTaskOperations(operationDependencies),
      },
    },
    createStateMachine: (spec) =>
      machines.put(spec, { account: dependencies.account, now: dependencies.clock.now() }).arn,
    deleteStateMachine: (arn) => machines.remove(arn),
    settled: (arn) => executions.get(arn, arn.split(':')[3] ?? '').run.settled,
    findStateMachine: (token) =>
      [...tokens.values()].map((regionTokens) => regionTokens.stateMachineOf(token)).find((arn) => arn !== undefined),
    stop: async () => {
      const runningExecutions = executions.running();
      for (const { run } of runningExecutions) run.abort({ error: 'Sandbox.Stopped', cause: 'the sandbox went down' });
      await Promise.all(runningExecutions.map(({ run }) => run.settled));
    },
  };
};

interface OperationDependencies extends StatesDependencies {
  readonly machines: Machines;
  readonly executions: Executions;
  readonly getTaskTokens: (region: string) => TaskTokens;
}

const createMachineOperations = ({ machines, executions }: OperationDependencies): Record<string, Operation> => ({
  ListStateMachines: (input: ListStateMachinesInput, { region }: Call) => {
    const { items, nextToken } = paginateStatesApi(machines.list(region), input);
    const stateMachines = items.map(({ arn, name, createdAt }) => ({
      stateMachineArn: arn,
      name,
      type: 'STANDARD',
      creationDate: new Date(createdAt),
    }));
    return { stateMachines, nextToken };
  },
  DescribeStateMachine: ({ stateMachineArn = '' }: DescribeStateMachineInput, { region }: Call) =>
    describeMachine(machines.get(stateMachineArn, region)),
  DescribeStateMachineForExecution: (
    { executionArn = '' }: DescribeStateMachineForExecutionInput,
    { region }: Call,
  ) => {
    const { machine } = executions.get(executionArn, region);
    const { creationDate: updateDate, type: _type, status: _status, ...description } = describeMachine(machine);
    return { ...description, updateDate };
  },
});

const createExecutionOperations = ({
  machines,
  executions,
  getTaskTokens,
  random,
  clock,
}: OperationDependencies): Record<string, Operation> => ({
  StartExecution: ({ stateMachineArn = '', name, input = '{}' }: StartExecutionInput, { region }: Call) => {
    const machine = machines.get(stateMachineArn, region);
    const execution = executions.start(machine, { name: name ?? generateUuid(random), input }, getTaskTokens(region));
    return { executionArn: execution.arn, startDate: new Date(execution.startedAt) };
  },
  StopExecution: async ({ executionArn = '', error, cause }: StopExecutionInput, { region }: Call) => {
    const execution = executions.get(executionArn, region);
    execution.run.abort({ error, cause });
    await execution.run.settled;
    return { stopDate: new Date(execution.stoppedAt ?? 0) };
  },
  RedriveExecution: ({ executionArn = '', clientToken }: RedriveExecutionInput, { region }: Call) => ({
    redriveDate: new Date(executions.redrive(executions.get(executionArn, region), clientToken)),
  }),
  DescribeExecution: ({ executionArn = '' }: DescribeExecutionInput, { region }: Call) =>
    describeExecution(executions.get(executionArn, region), clock.now()),
  ListExecutions: (input: ListExecutionsInput, { region }: Call) => {
    const summaries = executions.of(machines.get(input.stateMachineArn ?? '', region)).map(toExecutionListItem);
    const { items, nextToken } = paginateStatesApi(
      summaries.filter(({ status }) => input.statusFilter === undefined || status === input.statusFilter),
      input,
    );
    return { executions: items, nextToken };
  },
  GetExecutionHistory: (input: GetExecutionHistoryInput, { region }: Call) =>
    getHistoryPage(executions.get(input.executionArn ?? '', region).run.log.events, input),
});

const createTaskOperations = ({ getTaskTokens }: OperationDependencies): Record<string, Operation> => ({
  SendTaskSuccess: ({ taskToken = '', output = '' }: SendTaskSuccessInput, { region }: Call) => {
    getTaskTokens(region).succeed(taskToken, output);
    return {};
  },
  SendTaskFailure: ({ taskToken = '', error, cause }: SendTaskFailureInput, { region }: Call) => {
    getTaskTokens(region).fail(taskToken, { error, cause });
    return {};
  },
  SendTaskHeartbeat: ({ taskToken = '' }: SendTaskHeartbeatInput, { region }: Call) => {
    getTaskTokens(region).heartbeat(taskToken);
    return {};
  },
});

const generateUuid = (random: () => number): string =>
  'xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx'.replaceAll('x', () => Math.floor(random() * 16).toString(16));
