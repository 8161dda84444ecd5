import { accessDeniedError } from '../aws/protocols/common-errors.ts';
import type { Service } from '../aws/service.ts';
import type { Authorize } from '../iam.ts';
import type { SchedulesDependencies } from '../schedules.ts';
import { callAsAdministrator } from './administrator.ts';
import type { createRoleInvoker } from './deliveries.ts';

interface Dependencies {
  readonly invokeAs: ReturnType<typeof createRoleInvoker>;
  readonly states: { readonly service: Service };
  readonly authorize: Authorize;
  readonly account: string;
}

/** Invokes a schedule's target, either a function or a state machine, if the schedule's role allows it. */
export const createScheduleInvoker =
  ({ invokeAs, states, authorize, account }: Dependencies): SchedulesDependencies['invoke'] =>
  async ({ targetArn, roleArn, region, payload }) => {
    if (!targetArn.startsWith('arn:aws:states:')) {
      await invokeAs({
        functionName: targetArn,
        invocationType: 'Event',
        session: 'scheduler',
        roleArn,
        region,
        payload,
      });
      return;
    }
    const action = 'states:StartExecution';
    const verdict = authorize({ kind: 'role', roleArn }, { action, resources: [targetArn] });
    if (!verdict.allowed)
      throw accessDeniedError('states', `${roleArn} is not authorized to perform: ${action} ${verdict.reason}`);
    const input = { stateMachineArn: targetArn, input: payload };
    await callAsAdministrator(states.service, 'StartExecution', { input, region, account });
  };
