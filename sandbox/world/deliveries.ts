import { AwsError } from '../aws/service.ts';
import type { CloudwatchDependencies } from '../aws/services/cloudwatch/ports.ts';
import type { EventsDependencies } from '../aws/services/events.ts';
import { type Clock, sleep } from '../clock.ts';
import type { Permissions } from '../cloudformation.ts';
import type { History } from '../history.ts';
import type { Authorize } from '../iam.ts';
import type { InvocationResult, LambdaRuntime } from '../lambda.ts';

interface Dependencies {
  readonly lambda: Pick<LambdaRuntime, 'invoke'>;
  readonly permissions: Permissions;
  readonly history: History;
  readonly account: string;
}

interface Delivery {
  readonly region: string;
  readonly functionArn: string;
  readonly principal: string;
  readonly sourceArn: string;
  readonly event: unknown;
}

/**
 * Invokes functions on behalf of AWS services. Invocations are asynchronous, and only happen if the function's resource
 * policy allows that service and source. As in AWS, a denied invocation fails silently; it is only recorded in the
 * history.
 */
export const createDeliveries = ({ lambda, permissions, history, account }: Dependencies) => {
  const deliver = async ({ region, functionArn, principal, sourceArn, event }: Delivery): Promise<void> => {
    const detail = { functionArn, principal, sourceArn };
    if (!permissions.allow({ functionArn, principal, sourceArn, sourceAccount: account })) {
      history.append({ kind: 'effect', region, name: 'lambda:DeliveryRefused', detail });
      return;
    }
    try {
      const payload = JSON.stringify(event);
      await lambda.invoke({ functionName: functionArn, region, payload, invocationType: 'Event', from: region });
    } catch (error) {
      history.append({
        kind: 'effect',
        region,
        name: 'lambda:DeliveryFailed',
        detail: { ...detail, error: String(error) },
      });
    }
  };
  const alarm: CloudwatchDependencies['actions']['lambda'] = ({ region, functionArn, alarmArn, event }) => {
    const principal = 'lambda.alarms.cloudwatch.amazonaws.com';
    void deliver({ region, functionArn, principal, sourceArn: alarmArn, event });
  };
  const rule: EventsDependencies['deliver'] = ({ region, functionArn, arn, input }) =>
    void deliver({ region, functionArn, principal: 'events.amazonaws.com', sourceArn: arn, event: input });
  return { alarm, rule };
};

interface RoleInvocation {
  readonly functionName: string;
  readonly region: string;
  readonly roleArn: string;
  readonly payload: string;
  readonly invocationType: 'RequestResponse' | 'Event';
  /** The session name of the assumed role, as shown in access-denied messages. */
  readonly session: string;
}

interface RoleDependencies {
  readonly lambda: Pick<LambdaRuntime, 'find' | 'invoke'>;
  readonly authorize: Authorize;
  readonly history: History;
  readonly account: string;
}

/**
 * Invokes a function with a role that an AWS service has assumed (Step Functions, Scheduler). The role's policies must
 * allow `lambda:InvokeFunction` on the function. Throws `AwsError` if IAM or Lambda rejects the call.
 */
export const createRoleInvoker =
  ({ lambda, authorize, history, account }: RoleDependencies) =>
  async (request: RoleInvocation): Promise<InvocationResult> => {
    const { functionName, region, roleArn, payload, invocationType } = request;
    const arn = toFunctionArn(functionName, { region, account });
    const verdict = authorize({ kind: 'role', roleArn }, { action: 'lambda:InvokeFunction', resources: [arn] });
    const recordCall = (outcome: string): void =>
      history.append({
        kind: 'call',
        region,
        name: 'lambda:Invoke',
        detail: { from: region, principal: roleArn, outcome, input: { FunctionName: functionName } },
      });

    if (!verdict.allowed) {
      recordCall('AccessDeniedException');
      const user = `arn:aws:sts::${account}:assumed-role/${roleArn.split('/').at(-1)}/${request.session}`;
      const message = `User: ${user} is not authorized to perform: lambda:InvokeFunction on resource: ${verdict.resource} ${verdict.reason}`;
      throw new AwsError('AccessDeniedException', message, { status: 403 });
    }
    try {
      const result = await lambda.invoke({
        functionName,
        region,
        payload,
        invocationType,
        from: region,
        callerRoleArn: roleArn,
      });
      recordCall('OK');
      return result;
    } catch (error) {
      recordCall(error instanceof AwsError ? error.code : 'Failed');
      throw error;
    }
  };

const toFunctionArn = (functionName: string, { region, account }: { region: string; account: string }): string =>
  functionName.startsWith('arn:') ? functionName : `arn:aws:lambda:${region}:${account}:function:${functionName}`;

export interface DeliveryQuality {
  dropRate: number;
  duplicate: number;
  delayMs: number;
}

/**
 * Makes event delivery from AWS services less reliable. Delivery is normally at least once; `quality` adds losses,
 * duplicates and delays.
 */
export const withUnreliableDelivery = (
  lambda: LambdaRuntime,
  { clock, random, quality }: { clock: Clock; random: () => number; quality: DeliveryQuality },
): LambdaRuntime => ({
  ...lambda,
  invoke: async (invocation) => {
    const { invocationType, callerRoleArn } = invocation;
    if (invocationType !== 'Event' || callerRoleArn !== undefined) return await lambda.invoke(invocation);
    if (random() < quality.duplicate)
      void sleep(clock, 1 + quality.delayMs * random()).then(() => lambda.invoke(invocation));
    if (quality.delayMs > 0) await sleep(clock, quality.delayMs);
    if (random() < quality.dropRate)
      return { requestId: 'lost', statusCode: 202, payload: '', executedVersion: '$LATEST', logTail: '' };
    return await lambda.invoke(invocation);
  },
});
