import { expect, test } from '@jest/globals';
import { createIam } from '../../sandbox/iam.ts';
import { createScheduleInvoker } from '../../sandbox/world/schedule-invoker.ts';

test('a schedule starts a state machine with its input, if its role allows that', async () => {
  const started: unknown[] = [];
  const operations = { StartExecution: (input: unknown) => started.push(input) };
  const { allow, authorize } = createIam();
  const start = createScheduleInvoker({
    invokeAs: () => Promise.reject(new Error('the target is not a function')),
    states: { service: { id: 'states', operations } },
    authorize,
    account: '111122223333',
  });
  const stateMachineArn = 'arn:aws:states:us-east-1:111122223333:stateMachine:backup';
  const fire = () => start({ targetArn: stateMachineArn, roleArn: 'scheduler', region: 'us-east-1', payload: '{}' });

  await expect(fire()).rejects.toThrow('scheduler is not authorized to perform: states:StartExecution');
  allow('scheduler', { Statement: { Effect: 'Allow', Action: 'states:StartExecution', Resource: stateMachineArn } });
  await fire();
  expect(started).toEqual([{ stateMachineArn, input: '{}' }]);
});
