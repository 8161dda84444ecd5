import {
  DescribeExecutionCommand,
  type DescribeExecutionOutput,
  type ExecutionListItem,
  GetExecutionHistoryCommand,
  type HistoryEvent,
  paginateGetExecutionHistory,
  paginateListExecutions,
  paginateListStateMachines,
  SFNClient,
} from '@aws-sdk/client-sfn';
import { ignoreError } from '../../functions/aws/responses.ts';
import { type Deployment, deploymentNames, getWorkflowName } from '../../functions/contract/deployment.ts';
import { parseJson } from '../../functions/contract/parse-json.ts';
import type { Region } from '../../functions/contract/region.ts';
import type { RunRecord, Step } from '../source.ts';
import type { DatastoreRegion, TimeWindow } from './connect.ts';

/**
 * Reads the execution with this name or ARN from any workflow in the Region. Undefined if Step Functions has deleted
 * it, which happens after 90 days.
 */
export const readExecution = async (
  { connect, deployment }: Pick<DatastoreRegion, 'connect' | 'deployment'>,
  { region, run }: { readonly region: Region; readonly run: string },
): Promise<RunRecord | undefined> => {
  const client = connect(SFNClient, region);
  const arns = run.startsWith('arn:') ? [run] : await listCandidateArns(client, { deployment, run });
  for (const arn of arns) {
    const execution = await ignoreError(
      'ExecutionDoesNotExist',
      client.send(new DescribeExecutionCommand({ executionArn: arn })),
    );
    if (execution) return toRunRecord(execution, await readSteps(client, arn), await readLastState(client, arn));
  }
  return undefined;
};

/** The workflows that a run may belong to, in the order in which they are tried. */
const workflows = ['failover', 'game-day', 'restore'];

const listCandidateArns = async (
  client: SFNClient,
  { deployment, run }: { readonly deployment: Deployment; readonly run: string },
): Promise<readonly string[]> => {
  const machines = new Map<string, string>();
  for await (const { stateMachines = [] } of paginateListStateMachines({ client }, {}))
    for (const { name = '', stateMachineArn = '' } of stateMachines) machines.set(name, stateMachineArn);
  return workflows.flatMap((name) => {
    const arn = machines.get(deploymentNames(deployment).machine(name));
    return arn === undefined ? [] : [`${arn.replace(':stateMachine:', ':execution:')}:${run}`];
  });
};

const toRunRecord = (execution: DescribeExecutionOutput, steps: readonly Step[], state: unknown): RunRecord => {
  const { executionArn: arn = '', name = '', status = 'unknown', startDate, stopDate, output } = execution;
  const [, , , region = '', , , machine = ''] = arn.split(':');
  const { error, cause } = execution;
  return {
    name,
    region,
    workflow: getWorkflowName(machine),
    arn,
    status,
    steps,
    state,
    startedAt: startDate?.getTime() ?? 0,
    endedAt: stopDate?.getTime(),
    output: parseJson(output),
    failure: error === undefined ? undefined : { error, cause: cause ?? '' },
  };
};

/** Reads the events without their data, because an execution can have up to 25,000 of them. */
const readSteps = async (client: SFNClient, executionArn: string): Promise<readonly Step[]> => {
  const events: HistoryEvent[] = [];
  const input = { executionArn, includeExecutionData: false, maxResults: 1000 };
  for await (const page of paginateGetExecutionHistory({ client }, input)) events.push(...(page.events ?? []));
  return extractSteps(events);
};

/**
 * Pairs each state-entered event with the next state-exited event for the same state. A state whose error was caught
 * also has an exit event, and the preceding event in its branch is the failure. Pure.
 */
export const extractSteps = (events: readonly HistoryEvent[]): readonly Step[] => {
  const byId = new Map(events.map((event) => [event.id, event]));
  const steps: Step[] = [];
  for (const event of events) {
    const { timestamp, previousEventId, stateEnteredEventDetails: entered, stateExitedEventDetails: exited } = event;
    const at = timestamp?.getTime() ?? 0;
    if (entered?.name !== undefined) steps.push({ name: entered.name, from: at });
    const openStep = exited && steps.findLast(({ name, to }) => name === exited.name && to === undefined);
    if (openStep) Object.assign(openStep, { to: at, error: extractError(byId.get(previousEventId)) });
  }
  return steps;
};

/** Step Functions uses a different field for each kind of failure, such as `lambdaFunctionTimedOutEventDetails`. */
const extractError = (event: HistoryEvent | undefined): Step['error'] => {
  const [, details] = Object.entries(event ?? {}).find(([name]) => /(Failed|TimedOut)EventDetails$/.test(name)) ?? [];
  return details && { Error: details.error ?? event?.type, Cause: details.cause };
};

/** Reads the input of the last state, which contains all the data that the run collected. */
export const readLastState = async (client: SFNClient, executionArn: string): Promise<unknown> => {
  const command = new GetExecutionHistoryCommand({ executionArn, reverseOrder: true, maxResults: 100 });
  const { events = [] } = await client.send(command);
  return parseJson(events.find(({ stateEnteredEventDetails: entered }) => entered)?.stateEnteredEventDetails?.input);
};

/** Lists the runs that have no journal record, because they are still running or were stopped. */
export const listUnrecordedRuns = async (
  { connect, datastore, region }: DatastoreRegion,
  { stateMachineArn, window }: { readonly stateMachineArn: string; readonly window: TimeWindow },
): Promise<readonly string[]> => {
  const client = connect(SFNClient, region);
  const executions: ExecutionListItem[] = [];
  for (const statusFilter of ['RUNNING', 'ABORTED'] as const)
    for await (const page of paginateListExecutions({ client }, { stateMachineArn, statusFilter }))
      executions.push(...(page.executions ?? []));
  const runNames: string[] = [];
  for (const { executionArn, name = '', startDate, stopDate } of executions) {
    if (Number(startDate) > window.to || (stopDate && stopDate.getTime() < window.from)) continue;
    const { input } = await client.send(new DescribeExecutionCommand({ executionArn }));
    if (Object(parseJson(input)).datastore === datastore) runNames.push(name);
  }
  return runNames;
};
