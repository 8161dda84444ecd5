import { AwsError, type Service } from '../aws/service.ts';
import type { Authorize } from '../iam.ts';
import type { WorkflowPorts } from '../workflow.ts';
import { callAsAdministrator } from './administrator.ts';

interface Dependencies {
  readonly sns: { readonly service: Service };
  readonly authorize: Authorize;
  readonly account: string;
}

/** Publishes to a topic with a state machine's role, if the role's policies allow it. */
export const createRolePublisher =
  ({ sns, authorize, account }: Dependencies): NonNullable<WorkflowPorts['notify']> =>
  async ({ region, roleArn, message }) => {
    const input: unknown = JSON.parse(message);
    const action = 'sns:Publish';
    const verdict = authorize({ kind: 'role', roleArn }, { action, resources: [String(Object(input).TopicArn)] });
    if (!verdict.allowed)
      throw new AwsError('AuthorizationError', `${roleArn} is not authorized to perform: ${action} ${verdict.reason}`);
    return JSON.stringify(await callAsAdministrator(sns.service, 'Publish', { input, region, account }));
  };
