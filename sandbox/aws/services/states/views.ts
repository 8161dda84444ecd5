import type {
  DescribeExecutionOutput,
  DescribeStateMachineOutput,
  ExecutionListItem,
  HistoryEvent,
} from '@aws-sdk/client-sfn';
import { stepFunctionsErrors } from './errors.ts';
import { type ExecutionRecord, findRedriveBlocker } from './executions.ts';
import type { Machine } from './machines.ts';

const getStatus = ({ outcome }: ExecutionRecord) => outcome?.status ?? 'RUNNING';

const toStopDate = ({ stoppedAt }: ExecutionRecord) =>
  stoppedAt === undefined ? {} : { stopDate: new Date(stoppedAt) };

const toRedriveDate = ({ redrivenAt }: ExecutionRecord) =>
  redrivenAt === undefined ? {} : { redriveDate: new Date(redrivenAt) };

export const describeExecution = (execution: ExecutionRecord, now: number): DescribeExecutionOutput => {
  const blocker = findRedriveBlocker(execution, now);
  const { arn, name, machine, input, startedAt, outcome, redrives } = execution;
  return {
    executionArn: arn,
    stateMachineArn: machine.arn,
    name,
    status: getStatus(execution),
    startDate: new Date(startedAt),
    ...toStopDate(execution),
    input,
    inputDetails: { included: true },
    ...(outcome?.status === 'SUCCEEDED'
      ? { output: outcome.output, outputDetails: { included: true } }
      : { error: outcome?.error, cause: outcome?.cause }),
    redriveCount: redrives,
    ...toRedriveDate(execution),
    ...(blocker
      ? { redriveStatus: 'NOT_REDRIVABLE', redriveStatusReason: `${blocker}.` }
      : { redriveStatus: 'REDRIVABLE' }),
  };
};

export const toExecutionListItem = (execution: ExecutionRecord): ExecutionListItem => ({
  executionArn: execution.arn,
  stateMachineArn: execution.machine.arn,
  name: execution.name,
  status: getStatus(execution),
  startDate: new Date(execution.startedAt),
  ...toStopDate(execution),
  redriveCount: execution.redrives,
  ...toRedriveDate(execution),
});

export const describeMachine = (machine: Machine): DescribeStateMachineOutput => ({
  stateMachineArn: machine.arn,
  name: machine.name,
  status: 'ACTIVE',
  definition: machine.definition,
  roleArn: machine.roleArn,
  type: 'STANDARD',
  creationDate: new Date(machine.createdAt),
  tracingConfiguration: { enabled: machine.tracingEnabled ?? false },
});

/** `includeExecutionData: false`: the same events without inputs, outputs and parameters. */
export const withoutData = (event: HistoryEvent): HistoryEvent => {
  const strip = (value: unknown): unknown => {
    if (typeof value !== 'object' || value === null || value instanceof Date) return value;
    const remainingEntries = Object.entries(value).filter(([key]) => !['input', 'output', 'parameters'].includes(key));
    return Object.fromEntries(remainingEntries.map(([key, item]) => [key, strip(item)]));
  };
  return { ...event, ...Object(strip(event)), id: event.id };
};

/** One page of a list, as Step Functions returns it: 100 items by default, 1,000 at most. */
export const paginateStatesApi = <T>(
  items: readonly T[],
  { maxResults, nextToken }: { maxResults?: number | undefined; nextToken?: string | undefined },
): { readonly items: readonly T[]; readonly nextToken?: string } => {
  if (maxResults !== undefined && (maxResults < 0 || maxResults > 1_000))
    throw stepFunctionsErrors.validation(
      `Value '${maxResults}' at 'maxResults' failed to satisfy constraint: Member must have value less than or equal to 1000`,
    );
  const start = nextToken === undefined ? 0 : readToken(nextToken);
  const end = start + (maxResults || 100);
  return { items: items.slice(start, end), ...(end < items.length ? { nextToken: writeToken(end) } : {}) };
};

const writeToken = (start: number): string => Buffer.from(`from:${start}`).toString('base64');

const readToken = (token: string): number => {
  const match = /^from:(\d+)$/.exec(Buffer.from(token, 'base64').toString());
  if (!match) throw stepFunctionsErrors.token();
  return Number(match[1]);
};
