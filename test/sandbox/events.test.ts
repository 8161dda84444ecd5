import { expect, test } from '@jest/globals';
import { createEvents } from '../../sandbox/aws/services/events.ts';
import { History } from '../../sandbox/history.ts';
import { callService } from '../support/call-service.ts';
import { manualClock } from '../support/manual-clock.ts';

const eventsBench = () => {
  const clock = manualClock(Date.parse('2026-11-23T08:00:00.500Z'));
  const history = new History(clock);
  const delivered: unknown[] = [];
  const events = createEvents({ clock, history, deliver: ({ input }) => void delivered.push(input) });
  return { ...events, history, delivered, call: callService(events.service, 'us-west-2') };
};

const entry = { Source: 'failover', DetailType: 'Failover Closed', Detail: '{"outcome":"lossless"}' };

test('an event on the default bus is recorded in the form that rules match', async () => {
  const { call, history } = eventsBench();
  const result = await call('PutEvents', { Entries: [{ ...entry, Resources: ['r'] }] });
  expect(result).toMatchObject({ FailedEntryCount: 0, Entries: [{ EventId: expect.any(String) }] });
  expect(history.entries).toMatchObject([
    {
      kind: 'effect',
      name: 'events:PutEvents',
      region: 'us-west-2',
      detail: {
        'detail-type': 'Failover Closed',
        source: 'failover',
        account: '111122223333',
        time: '2026-11-23T08:00:00Z',
        resources: ['r'],
        detail: { outcome: 'lossless' },
      },
    },
  ]);
});

test('each invalid entry fails individually, and valid entries are accepted', async () => {
  const { call, history } = eventsBench();
  const wrong = [
    { ...entry, Source: undefined },
    { ...entry, DetailType: '' },
    { ...entry, Detail: undefined },
    { ...entry, Detail: 'not json' },
    { ...entry, Detail: '[]' },
    { ...entry, Source: 'aws.cloudwatch' },
  ];
  const { FailedEntryCount, Entries } = await call('PutEvents', { Entries: [...wrong, entry] });
  expect(FailedEntryCount).toBe(6);
  expect(Entries).toMatchObject([
    { ErrorCode: 'InvalidArgument', ErrorMessage: expect.stringContaining('Source') },
    { ErrorCode: 'InvalidArgument', ErrorMessage: expect.stringContaining('DetailType') },
    { ErrorCode: 'InvalidArgument', ErrorMessage: expect.stringContaining('Detail') },
    { ErrorCode: 'MalformedDetail' },
    { ErrorCode: 'MalformedDetail' },
    { ErrorCode: 'NotAuthorizedForSourceException' },
    { EventId: expect.any(String) },
  ]);
  expect(history.entries).toHaveLength(1);
});

test('a rule without an input forwards each event that matches its prefix and suffix', () => {
  const { putRule, emit, delivered } = eventsBench();
  const pattern = { resources: [{ prefix: '/failover/' }], detail: { name: [{ suffix: '/primary' }] } };
  putRule({ region: 'us-west-2', arn: 'arn:rule', functionArn: 'arn:function', pattern });
  for (const name of ['/failover/a/primary', '/failover/a/primary/b', '/a/failover/primary', undefined])
    emit('us-west-2', { source: 'aws.ssm', resources: ['other', name], detail: { name } });
  expect(delivered).toMatchObject([{ source: 'aws.ssm', detail: { name: '/failover/a/primary' } }]);
});

test('a rule invokes its function for matching events in its Region until it is removed', () => {
  const { putRule, removeRule, emit, delivered } = eventsBench();
  const rule = { region: 'us-west-2', arn: 'arn:rule', functionArn: 'arn:function', input: { about: 'runs' } };
  putRule({ ...rule, pattern: { source: ['aws.states'], detail: { status: ['FAILED', 'ABORTED'] } } });
  const ended = (status: string) => ({ source: 'aws.states', detail: { status, name: 'r' } });
  emit('us-west-2', ended('ABORTED'));
  emit('us-west-2', ended('SUCCEEDED'));
  emit('us-east-1', ended('ABORTED'));
  expect(delivered).toEqual([{ about: 'runs' }]);
  removeRule('arn:rule');
  emit('us-west-2', ended('ABORTED'));
  expect(delivered).toHaveLength(1);
});
