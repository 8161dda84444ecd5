import { type ExecutionListItem, ListExecutionsCommand } from '@aws-sdk/client-sfn';
import { readAllPages } from '../../functions/aws/paginate.ts';
import { ignoreError } from '../../functions/aws/responses.ts';
import type { Session } from '../aws/session.ts';
import { createStepFunctionsClient, getStateMachineArn, type WorkflowRef } from './start-run.ts';

/** Lists a workflow's running executions. A workflow that is not deployed has none. */
export const listRunningExecutions = async (
  session: Session,
  workflow: WorkflowRef,
): Promise<readonly ExecutionListItem[]> => {
  const client = createStepFunctionsClient(session, workflow.region);
  const stateMachineArn = getStateMachineArn(session, workflow);
  const pages = await ignoreError(
    'StateMachineDoesNotExist',
    readAllPages(
      (nextToken) => client.send(new ListExecutionsCommand({ stateMachineArn, statusFilter: 'RUNNING', nextToken })),
      (page) => page.nextToken,
    ),
  );
  return pages?.flatMap((page) => page.executions ?? []) ?? [];
};
