import { expect, test } from '@jest/globals';
import { bus } from '../../../functions/aws/bus.ts';
import { clusters } from '../../../functions/aws/clusters.ts';
import { executions } from '../../../functions/aws/executions.ts';
import { objects } from '../../../functions/aws/objects.ts';
import { parameters } from '../../../functions/aws/parameters.ts';
import { queue } from '../../../functions/aws/queue.ts';
import { snapshots } from '../../../functions/aws/snapshots.ts';
import { AwsError, type Operation, type ServiceId } from '../../../sandbox/aws/service.ts';
import { createSsm } from '../../../sandbox/aws/services/ssm.ts';
import { realClock } from '../../../sandbox/clock.ts';
import { History } from '../../../sandbox/history.ts';
import { account, frontWorld, scripted } from './front-world.ts';

const refusing =
  (code: string): Operation =>
  () => {
    throw new AwsError(code, 'refused', { status: 400 });
  };
const worldOf = (service: ServiceId, operation: string, answer: Operation) =>
  frontWorld([scripted(service, operation, [answer])]).world;

test('each write gives a parameter a higher version, and any Region can read it', async () => {
  const ssm = createSsm({ clock: realClock, history: new History(realClock), account });
  const port = parameters(frontWorld([ssm]).world);
  const read = (region: string) => port.read(region, '/failover/sessions/endpoint');
  expect(await read('us-west-2')).toEqual({ outcome: 'answered', value: undefined });
  expect(await port.write('/failover/sessions/endpoint', 'one')).toBe(1);
  expect(await port.write('/failover/sessions/endpoint', 'two')).toBe(2);
  expect(await read('us-west-2')).toEqual({
    outcome: 'answered',
    value: { value: 'two', version: 2, changedAt: expect.any(Date) },
  });
  expect(await read('us-east-1')).toEqual({ outcome: 'answered', value: undefined });
});

test.each<[outcome: string, what: string, answer: Operation]>([
  ['refused', 'may not be read', refusing('AccessDeniedException')],
  ['unknown', 'has a value that is not text', () => ({ Parameters: [{ Name: '/x', Value: 5, Version: 1 }] })],
  [
    'unknown',
    'has a version that is not an integer',
    () => ({ Parameters: [{ Name: '/x', Value: 'a', Version: 1.5 }] }),
  ],
  ['unknown', 'is missing in the response', () => ({ Parameters: [], InvalidParameters: [] })],
])('a parameter is %s, not absent, if it %s', async (outcome, _, answer) => {
  expect(await parameters(worldOf('ssm', 'GetParameters', answer)).read('us-west-2', '/x')).toMatchObject({ outcome });
});

test('a throttled read is retried in this Region, and not in another one', async () => {
  for (const [region, outcome] of [
    ['us-west-2', 'answered'],
    ['us-east-1', 'refused'],
  ] as const) {
    let asked = 0;
    const answer: Operation = () => {
      asked += 1;
      // The SDK itself gives up after its third attempt.
      if (asked <= 3) throw new AwsError('ThrottlingException', 'Rate exceeded', { status: 400 });
      return { Parameters: [{ Name: '/x', Value: 'auto', Version: 1 }] };
    };
    expect(await parameters(worldOf('ssm', 'GetParameters', answer)).read(region, '/x')).toMatchObject({ outcome });
  }
});

test('a write that conflicts with another writer is retried a limited number of times', async () => {
  const ssm = createSsm({ clock: realClock, history: new History(realClock), account });
  let elapsedMs = 0;
  const sleep = async (): Promise<void> => {
    elapsedMs += 1000;
  };
  const port = parameters({ ...frontWorld([ssm]).world, clock: { now: () => new Date(elapsedMs), sleep } });
  ssm.behaviour.contendedWrites = 3;
  expect(await port.write('/x', 'one')).toBe(1);
  ssm.behaviour.contendedWrites = Number.POSITIVE_INFINITY;
  await expect(port.write('/x', 'two')).rejects.toMatchObject({ name: 'TooManyUpdates' });
});

test('concurrent parameter reads share calls, and each reader gets its own value', async () => {
  const ssm = createSsm({ clock: realClock, history: new History(realClock), account });
  const { world, calls } = frontWorld([ssm]);
  const port = parameters(world);
  for (const value of ['one', 'two']) await port.write('/b', value);
  const names = ['/a', '/b', '/b:1', ...Array.from({ length: 10 }, (_, index) => `/c/${index}`), '/b'];
  const found = await Promise.all(names.map((name) => port.read('us-west-2', name)));
  const values = found.map((look) => (look.outcome === 'answered' ? look.value?.value : look.outcome));
  expect(values).toEqual([undefined, 'two', 'one', ...Array(10).fill(undefined), 'two']);
  expect(calls().filter((call) => call.startsWith('ssm:Get'))).toHaveLength(2);
});

test('a SecureString is marked as encrypted', async () => {
  const answer = () => ({ Parameters: [{ Name: '/x', Value: 'AQICAH', Version: 1, Type: 'SecureString' }] });
  const value = { value: 'AQICAH', version: 1, isEncrypted: true };
  expect(await parameters(worldOf('ssm', 'GetParameters', answer)).read('us-west-2', '/x')).toMatchObject({ value });
});

const arn = 'arn:aws:states:us-west-2:111122223333:execution:failover:x';

test('an execution with the same name is started once', async () => {
  const start = (answer: Operation) => executions(worldOf('states', 'StartExecution', answer)).start('x', '{}');
  expect(await start(() => ({ executionArn: arn, startDate: new Date(0) }))).toBe('started');
  expect(await start(refusing('ExecutionAlreadyExists'))).toBe('already-started');
  await expect(start(refusing('InvalidName'))).rejects.toThrow();
});

test('an execution is running, ended or gone, and a failed lookup is an error', async () => {
  const status = (answer: Operation) => executions(worldOf('states', 'DescribeExecution', answer)).status(arn);
  const is = (status: string, stopDate?: Date) => () => ({
    executionArn: arn,
    stateMachineArn: arn,
    startDate: new Date(0),
    status,
    stopDate,
  });
  for (const ended of ['SUCCEEDED', 'FAILED', 'TIMED_OUT', 'ABORTED'])
    expect(await status(is(ended, new Date(5000)))).toEqual({ state: 'ended', at: new Date(5000) });
  for (const running of ['RUNNING', 'PENDING_REDRIVE']) expect(await status(is(running))).toEqual({ state: 'running' });
  expect(await status(refusing('ExecutionDoesNotExist'))).toEqual({ state: 'gone' });
  await expect(status(refusing('AccessDeniedException'))).rejects.toMatchObject({ name: 'AccessDeniedException' });
});

test('an event that EventBridge rejects is an error, although the status is 200', async () => {
  const emit = (answer: object) =>
    bus(worldOf('events', 'PutEvents', () => answer)).emit({ type: 'Failover closed', detail: {} });
  await emit({ FailedEntryCount: 0, Entries: [{ EventId: 'e' }] });
  const refused = { FailedEntryCount: 1, Entries: [{ ErrorCode: 'X', ErrorMessage: 'no room' }] };
  await expect(emit(refused)).rejects.toThrow(/no room/);
});

test('a message that SQS rejects is an error, although the status is 200', async () => {
  const send = (Failed: readonly object[]) => {
    const world = worldOf('sqs', 'SendMessageBatch', () => ({ Successful: [], Failed }));
    const settings = { ...world.settings, queueUrl: `https://sqs.us-west-2.amazonaws.com/${account}/checks` };
    return queue({ ...world, settings }).send([{ body: '{}', delaySeconds: 10 }]);
  };
  await send([]);
  await expect(send([{ Id: '0', SenderFault: false, Code: 'X', Message: 'no room' }])).rejects.toThrow(/no room/);
});

test('a bucket listing includes the files from all pages', async () => {
  const file = (Key: string) => ({ Key, Size: 1, ETag: '"1"', LastModified: new Date(0) });
  const answer: Operation = ({ ContinuationToken }) =>
    ContinuationToken === 'next'
      ? { Contents: [file('newer')] }
      : { Contents: [file('older')], IsTruncated: true, NextContinuationToken: 'next' };
  const listed = await objects(worldOf('s3', 'ListObjectsV2', answer)).list('backups', '');
  expect(listed.map(({ key }) => key)).toEqual(['older', 'newer']);
});

test('a rejected export of a snapshot is an error, unless ElastiCache is only busy', async () => {
  const refusedWith = (code: string) =>
    snapshots(worldOf('elasticache', 'CopySnapshot', refusing(code))).export('catalog-202612220000', 'backups');
  await refusedWith('InvalidSnapshotState');
  await expect(refusedWith('AccessDenied')).rejects.toMatchObject({ name: 'AccessDenied' });
});

test('snapshot shards are sorted in file order, regardless of the order in which ElastiCache lists them', async () => {
  const node = (NodeGroupId: string, Slots: string) => ({ NodeGroupId, NodeGroupConfiguration: { Slots } });
  const NodeSnapshots = [node('0002', '8192-16383'), node('0001', '0-8191')];
  const facts = { SnapshotStatus: 'available', Engine: 'valkey', EngineVersion: '8.0', CacheNodeType: 'any' };
  const port = snapshots(
    worldOf('elasticache', 'DescribeSnapshots', () => ({ Snapshots: [{ ...facts, NodeSnapshots }] })),
  );
  expect((await port.read('catalog-202612220000'))?.shards).toEqual([{ slots: '0-8191' }, { slots: '8192-16383' }]);
});

const order = {
  replicationGroupId: 'catalog-usw2',
  subnetGroup: 'caches',
  slots: [],
  files: [],
  securityGroups: [],
  replicas: 0,
};

test.each([undefined, 'a key'])('a restored cluster is encrypted at rest, with the key %s', async (kmsKey) => {
  const asked: Record<string, unknown>[] = [];
  const port = clusters(worldOf('elasticache', 'CreateReplicationGroup', (input) => void asked.push(input)));
  await port.create({ ...order, kmsKey } as never, undefined);
  expect(asked.map((input) => [input.AtRestEncryptionEnabled, input.KmsKeyId])).toEqual([[true, kmsKey]]);
});

test.each([
  ['ThrottlingException', 'ThrottlingException'],
  ['InvalidParameterValue', 'ClusterRefused'],
])('a create request to which ElastiCache responds with %s ends with %s', async (code, name) => {
  const port = clusters(worldOf('elasticache', 'CreateReplicationGroup', refusing(code)));
  await expect(port.create(order as never, undefined)).rejects.toMatchObject({ name });
});
