import { expect, test } from '@jest/globals';
import { createStates, type StatesDependencies } from '../../sandbox/aws/services/states.ts';
import { History } from '../../sandbox/history.ts';
import { Network } from '../../sandbox/network.ts';
import { callService } from '../support/call-service.ts';
import { manualClock } from '../support/manual-clock.ts';

const wait = { StartAt: 'W', States: { W: { Type: 'Wait', Seconds: 60, End: true } } };

const machineOf = (definition: object, more: Partial<StatesDependencies> = {}) => {
  const clock = manualClock();
  const history = new History(clock);
  const network = new Network(['us-east-1', 'us-west-2'], history);
  const metrics: string[] = [];
  let drawn = 0;
  const states = createStates({
    clock,
    history,
    network,
    account: '111122223333',
    random: () => (drawn++ % 97) / 97,
    invoke: () => Promise.reject(new Error('no functions here')),
    publish: (_, { MetricData }) => void metrics.push(...MetricData.map(({ MetricName = '' }) => MetricName)),
    ...more,
  });
  const spec = { name: 'm', roleArn: 'arn:aws:iam::111122223333:role/r', definition: JSON.stringify(definition) };
  const stateMachineArn = states.createStateMachine({ region: 'us-east-1', ...spec });
  const call = callService(states.service);
  return {
    states,
    clock,
    history,
    network,
    metrics,
    stateMachineArn,
    call,
    elsewhere: callService(states.service, 'us-west-2'),
    start: async (name: string, input = '{}') =>
      (await call('StartExecution', { stateMachineArn, name, input })).executionArn,
  };
};

const refusedAs = (code: string) => expect.objectContaining({ code });

test('StartExecution with the same name and input returns the running execution instead of starting another', async () => {
  const { call, start, stateMachineArn, clock, states } = machineOf(wait);
  const first = await call('StartExecution', { stateMachineArn, name: 'a', input: '{"x":1}' });
  await clock.advance(1_000);
  expect(await call('StartExecution', { stateMachineArn, name: 'a', input: '{"x":1}' })).toEqual(first);
  await expect(start('a', '{"x": 1}')).rejects.toEqual(refusedAs('ExecutionAlreadyExists'));
  expect(await call('ListExecutions', { stateMachineArn })).toMatchObject({ executions: [{ name: 'a' }] });
  await states.stop();
});

test('DescribeExecution reports an execution through to its end', async () => {
  const { start, call, clock, metrics } = machineOf(wait);
  const executionArn = await start('a', '{"x":1}');
  expect(await call('DescribeExecution', { executionArn })).toMatchObject({ status: 'RUNNING', input: '{"x":1}' });
  await clock.advance(60_000);
  expect(await call('DescribeExecution', { executionArn })).toMatchObject({
    status: 'SUCCEEDED',
    output: '{"x":1}',
    startDate: new Date('2026-11-23T08:00:00Z'),
    stopDate: new Date('2026-11-23T08:01:00Z'),
  });
  expect(metrics).toEqual(['ExecutionsStarted', 'ExecutionsSucceeded']);
  const none = `${executionArn}x`;
  await expect(call('DescribeExecution', { executionArn: none })).rejects.toEqual(refusedAs('ExecutionDoesNotExist'));
});

test('StopExecution aborts an execution with the given reason', async () => {
  const { start, call, metrics, clock } = machineOf(wait);
  const executionArn = await start('a');
  await clock.advance(5_000);
  const { stopDate } = await call('StopExecution', { executionArn, error: 'ByHand', cause: 'a drill' });
  expect(stopDate).toEqual(new Date('2026-11-23T08:00:05Z'));
  const described = await call('DescribeExecution', { executionArn });
  expect(described).toMatchObject({ status: 'ABORTED', error: 'ByHand', cause: 'a drill', stopDate });
  expect(metrics).toContain('ExecutionsAborted');
});

test('a redriven execution continues under the same ARN and counts its redrives', async () => {
  const { clock, call, start } = machineOf(wait);
  const executionArn = await start('a');
  const describe = () => call('DescribeExecution', { executionArn });
  await call('StopExecution', { executionArn });
  expect(await describe()).toMatchObject({ status: 'ABORTED', redriveCount: 0, redriveStatus: 'REDRIVABLE' });
  await clock.advance(3_600_000);

  expect(await call('RedriveExecution', { executionArn })).toEqual({ redriveDate: new Date(clock.now()) });
  expect(await describe()).toMatchObject({ status: 'RUNNING', redriveCount: 1, redriveDate: new Date(clock.now()) });
  expect((await describe()).stopDate).toBeUndefined();
  await clock.advance(60_000);
  expect(await describe()).toMatchObject({ status: 'SUCCEEDED', redriveCount: 1, redriveStatus: 'NOT_REDRIVABLE' });

  const { events } = await call('GetExecutionHistory', { executionArn });
  expect(Array.isArray(events) && events.map(({ type }) => type)).toEqual([
    'ExecutionStarted',
    'WaitStateEntered',
    'ExecutionAborted',
    'ExecutionRedriven',
    'WaitStateEntered',
    'WaitStateExited',
    'ExecutionSucceeded',
  ]);
});
