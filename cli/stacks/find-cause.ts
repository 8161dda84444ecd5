import {
  DescribeEventsCommand,
  paginateDescribeStackEvents,
  type Stack,
  type StackEvent,
} from '@aws-sdk/client-cloudformation';
import { formatErrorSummary } from '../failure.ts';
import type { StackConnection } from './connect.ts';
import { explainDeployFailure, explainReason } from './explain.ts';

/** Explains why a stack's latest operation failed. Never rejects. */
export const findFailureCause = async (connection: StackConnection, stack: Stack): Promise<string> => {
  const { target, name } = connection;
  try {
    const events = await readLatestOperation(connection);
    // After the first failure, CloudFormation cancels the other resources, and the rollback may fail too.
    const failure = events.findLast(
      ({ ResourceStatus = '', ResourceStatusReason }) =>
        /FAILED$|ROLLBACK_IN_PROGRESS$/.test(ResourceStatus) &&
        ResourceStatusReason &&
        !/^Resource \w+ cancelled/.test(ResourceStatusReason),
    );
    const reason = failure?.ResourceStatusReason ?? stack.StackStatusReason ?? 'CloudFormation gave no reason';
    const resource = failure?.LogicalResourceId ?? name;
    return `${explainReason(reason, target)}${resource === name ? '' : ` (resource ${resource})`}`;
  } catch (error) {
    return `the cause cannot be read, because ${explainDeployFailure(formatErrorSummary(error), target)}`;
  }
};

/** Returns the operation's events, newest first. */
const readLatestOperation = async ({ client, name }: StackConnection): Promise<readonly StackEvent[]> => {
  const events: StackEvent[] = [];
  for await (const { StackEvents = [] } of paginateDescribeStackEvents({ client }, { StackName: name }))
    for (const event of StackEvents) {
      const isStart = /^(CREATE|UPDATE|DELETE|IMPORT)_IN_PROGRESS$/.test(event.ResourceStatus ?? '');
      if (isStart && event.LogicalResourceId === name) return events;
      events.push(event);
    }
  return events;
};

/**
 * Explains why a change set failed. Never rejects. After a failed pre-deployment validation, the reason only names the
 * check, such as `AWS::EarlyValidation::ResourceExistenceCheck`. `DescribeEvents` has the details, given the ARN.
 */
export const findRejectionCause = async (
  { client, target }: StackConnection,
  { arn, reason }: { readonly arn: string; readonly reason: string },
): Promise<string> => {
  const summary = explainReason(reason, target);
  if (!reason.includes('AWS::EarlyValidation')) return summary;
  try {
    const { OperationEvents = [] } = await client.send(
      new DescribeEventsCommand({ ChangeSetName: arn, Filters: { FailedEvents: true } }),
    );
    const failure = OperationEvents.find(
      (event) => event.ValidationStatusReason && event.ValidationFailureMode !== 'WARN',
    );
    if (!failure?.ValidationStatusReason) return summary;
    return `${explainReason(failure.ValidationStatusReason, target)} (resource ${failure.LogicalResourceId})`;
  } catch (error) {
    return `it failed validation. The details cannot be read, because ${explainDeployFailure(formatErrorSummary(error), target)}`;
  }
};
