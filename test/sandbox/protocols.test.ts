import {
  CloudWatchClient,
  type CloudWatchClientConfig,
  DescribeAlarmsCommand,
  PutMetricDataCommand,
  ResourceNotFound,
  SetAlarmStateCommand,
} from '@aws-sdk/client-cloudwatch';
import { ConditionalCheckFailedException, DynamoDBClient, UpdateItemCommand } from '@aws-sdk/client-dynamodb';
import {
  DescribeGlobalReplicationGroupsCommand,
  ElastiCacheClient,
  FailoverGlobalReplicationGroupCommand,
  InvalidGlobalReplicationGroupStateFault,
} from '@aws-sdk/client-elasticache';
import { InvokeCommand, LambdaClient, TooManyRequestsException } from '@aws-sdk/client-lambda';
import {
  ChangeResourceRecordSetsCommand,
  InvalidChangeBatch,
  ListResourceRecordSetsCommand,
  Route53Client,
} from '@aws-sdk/client-route-53';
import {
  DescribeExecutionCommand,
  ExecutionAlreadyExists,
  SFNClient,
  StartExecutionCommand,
} from '@aws-sdk/client-sfn';
import { PublishCommand, SNSClient } from '@aws-sdk/client-sns';
import { GetParameterCommand, ParameterNotFound, PutParameterCommand, SSMClient } from '@aws-sdk/client-ssm';
import { AwsQueryProtocol, AwsSmithyRpcV2CborProtocol } from '@aws-sdk/core/protocols';
import { afterEach, expect, test } from '@jest/globals';
import { AwsError, type Operation } from '../../sandbox/aws/service.ts';
import { admin, signed, textOf, toyFront } from './toy-front.ts';

const at = new Date(1_700_000_000_123);
const refuse = (...args: ConstructorParameters<typeof AwsError>): Operation => {
  return () => {
    throw new AwsError(...args);
  };
};

const closing: (() => unknown)[] = [];
afterEach(async () => {
  for (const close of closing.splice(0).reverse()) await close();
});

/** Services behind a real port, and the SDK client options for reaching them. */
const served = async (answers: Parameters<typeof toyFront>[0]) => {
  const world = toyFront(answers);
  const { url: endpoint, close } = await world.front.listen({ host: '127.0.0.1', port: 0 });
  closing.push(close);
  return { ...world, options: { endpoint, region: 'us-west-2', credentials: admin, maxAttempts: 1 } };
};

test('the Query protocol works for ElastiCache and SNS', async () => {
  const GlobalReplicationGroups = [
    { GlobalReplicationGroupId: 'g', GlobalReplicationGroupDescription: 'a <b> & "c"', Members: [{ Role: 'PRIMARY' }] },
  ];
  const { options, inputs } = await served({
    elasticache: {
      DescribeGlobalReplicationGroups: () => ({ GlobalReplicationGroups }),
      FailoverGlobalReplicationGroup: refuse('InvalidGlobalReplicationGroupState', 'not available'),
    },
    sns: { Publish: () => ({ MessageId: 'm-1' }) },
  });
  const client = new ElastiCacheClient(options);
  const input = { ShowMemberInfo: true, MaxRecords: 20, GlobalReplicationGroupId: 'a&b=c' };
  expect(await client.send(new DescribeGlobalReplicationGroupsCommand(input))).toMatchObject({
    GlobalReplicationGroups,
  });
  const failover = { GlobalReplicationGroupId: 'g', PrimaryRegion: 'us-west-2', PrimaryReplicationGroupId: 'r' };
  const refused = client.send(new FailoverGlobalReplicationGroupCommand(failover));
  await expect(refused).rejects.toBeInstanceOf(InvalidGlobalReplicationGroupStateFault);
  const message = {
    Message: 'ü\n1 + 1 = 2 & more',
    MessageAttributes: { a: { DataType: 'String', StringValue: 'b' } },
  };
  expect(await new SNSClient(options).send(new PublishCommand(message))).toMatchObject({ MessageId: 'm-1' });
  expect(inputs).toEqual([input, failover, message]);
});

test('the JSON protocols work for Step Functions and SSM, and the history contains no secrets', async () => {
  const { options, inputs, history } = await served({
    states: {
      StartExecution: refuse('ExecutionAlreadyExists', 'Execution Already Exists: n'),
      DescribeExecution: () => ({ executionArn: 'arn:x', status: 'RUNNING', startDate: at, input: '{"ü":1}' }),
    },
    ssm: { PutParameter: () => ({ Version: 3 }), GetParameter: refuse('ParameterNotFound', '') },
  });
  const states = new SFNClient(options);
  const describe = new DescribeExecutionCommand({ executionArn: 'arn:x' });
  expect(await states.send(describe)).toMatchObject({ status: 'RUNNING', startDate: at, input: '{"ü":1}' });
  const start = states.send(new StartExecutionCommand({ stateMachineArn: 'arn:m', name: 'n' }));
  await expect(start).rejects.toBeInstanceOf(ExecutionAlreadyExists);
  const ssm = new SSMClient(options);
  const secret = { Name: '/a', Value: 'hush', Type: 'SecureString' as const };
  expect(await ssm.send(new PutParameterCommand(secret))).toMatchObject({ Version: 3 });
  await expect(ssm.send(new GetParameterCommand({ Name: '/a' }))).rejects.toBeInstanceOf(ParameterNotFound);
  expect(inputs).toEqual([{ executionArn: 'arn:x' }, { stateMachineArn: 'arn:m', name: 'n' }, secret, { Name: '/a' }]);
  expect(JSON.stringify(history.entries)).not.toContain('hush');
});

test("the JSON protocol passes DynamoDB's typed values unchanged", async () => {
  const Item = { id: { S: 'x' }, n: { N: '1' } };
  const refused = refuse('ConditionalCheckFailedException', 'The conditional request failed', { members: { Item } });
  const { options } = await served({ dynamodb: { UpdateItem: refused } });
  const update = new DynamoDBClient(options).send(new UpdateItemCommand({ TableName: 't', Key: { id: { S: 'x' } } }));
  const error = await update.catch((reason: unknown) => reason);
  expect(error).toBeInstanceOf(ConditionalCheckFailedException);
  expect(error).toMatchObject({ Item });
});

test.each<[string, CloudWatchClientConfig]>([
  ['JSON', {}],
  ['CBOR', { protocol: AwsSmithyRpcV2CborProtocol }],
  ['query', { protocol: AwsQueryProtocol }],
])('CloudWatch over %s passes times, numbers, lists and errors', async (_, config) => {
  const MetricAlarms = [{ AlarmName: 'a', StateUpdatedTimestamp: at, Threshold: 0.25, ActionsEnabled: false }];
  const { options, inputs } = await served({
    monitoring: {
      PutMetricData: () => undefined,
      DescribeAlarms: () => ({ MetricAlarms, CompositeAlarms: [] }),
      SetAlarmState: refuse('ResourceNotFound', 'no alarm x', { status: 404 }),
    },
  });
  const client = new CloudWatchClient({ ...options, ...config });
  const Dimensions = [{ Name: 'Datastore', Value: 'sessions' }];
  const data = { Namespace: 'N', MetricData: [{ MetricName: 'm', Value: 1.5, Timestamp: at, Dimensions }] };
  await client.send(new PutMetricDataCommand(data));
  expect(inputs).toEqual([data]);
  expect(await client.send(new DescribeAlarmsCommand({ AlarmNames: ['a'] }))).toMatchObject({ MetricAlarms });
  const set = client.send(new SetAlarmStateCommand({ AlarmName: 'x', StateValue: 'OK', StateReason: 'r' }));
  await expect(set).rejects.toBeInstanceOf(ResourceNotFound);
});

test('the REST-XML protocol works for Route 53', async () => {
  const set = { Name: 'c.example.internal.', Type: 'CNAME' as const, TTL: 5, ResourceRecords: [{ Value: 'x' }] };
  const { options, inputs } = await served({
    route53: {
      ChangeResourceRecordSets: refuse('InvalidChangeBatch', '[Tried to delete it, but it was not found]'),
      ListResourceRecordSets: () => ({ ResourceRecordSets: [set], IsTruncated: false, MaxItems: 300 }),
    },
  });
  const client = new Route53Client(options);
  const list = { HostedZoneId: 'Z1', StartRecordName: 'c d', StartRecordType: 'CNAME' as const, MaxItems: 1 };
  expect(await client.send(new ListResourceRecordSetsCommand(list))).toMatchObject({ ResourceRecordSets: [set] });
  const ChangeBatch = { Comment: '<&>', Changes: [{ Action: 'DELETE' as const, ResourceRecordSet: set }] };
  const change = client.send(new ChangeResourceRecordSetsCommand({ HostedZoneId: 'Z1', ChangeBatch }));
  const error = await change.catch((reason: unknown) => reason);
  expect(error).toBeInstanceOf(InvalidChangeBatch);
  expect(error).toMatchObject({ message: '[Tried to delete it, but it was not found]' });
  expect(inputs).toEqual([list, { HostedZoneId: 'Z1', ChangeBatch }]);
});

test('the REST-JSON protocol works for Lambda, with the payload as the body and the result in headers', async () => {
  const { options } = await served({
    lambda: {
      Invoke: ({ FunctionName, Payload }) => {
        if (FunctionName === 'busy') throw new AwsError('TooManyRequestsException', 'Rate Exceeded.');
        return { StatusCode: 200, FunctionError: 'Unhandled', LogResult: 'bG9n', Payload };
      },
    },
  });
  const client = new LambdaClient(options);
  const output = await client.send(new InvokeCommand({ FunctionName: 'f:live', Payload: '{"a":1}' }));
  expect(output).toMatchObject({ StatusCode: 200, FunctionError: 'Unhandled', LogResult: 'bG9n' });
  expect(output.Payload?.transformToString()).toBe('{"a":1}');
  const busy = client.send(new InvokeCommand({ FunctionName: 'busy' }));
  await expect(busy).rejects.toBeInstanceOf(TooManyRequestsException);
});

const json = (target: string) => ({ 'content-type': 'application/x-amz-json-1.1', 'x-amz-target': target });
const xml = '/2013-04-01/hostedzone/Z1/rrset/';
test.each([
  ['an unknown action', signed('elasticache', {}, { body: 'Action=DeleteUser' }), '<Code>InvalidAction</Code>'],
  ['an unknown target', signed('ssm', json('AmazonSSM.DeleteActivation')), 'UnknownOperationException'],
  ['an unknown path', signed('route53', {}, { path: '/2013-04-01/nope' }), '<Code>InvalidAction</Code>'],
  [
    'a missing parameter',
    signed('elasticache', {}, { body: 'Action=FailoverGlobalReplicationGroup' }),
    'MissingParameter',
  ],
  ['a missing member', signed('ssm', json('AmazonSSM.GetParameter'), { body: '{}' }), "Value null at 'name' failed"],
  ['a missing element', signed('route53', {}, { path: xml }), "Value null at 'changeBatch' failed"],
  ['no JSON', signed('ssm', json('AmazonSSM.GetParameter'), { body: '{"Name":' }), 'SerializationException'],
  ['another type', signed('ssm', json('AmazonSSM.GetParameter'), { body: '{"Name":1}' }), 'SerializationException'],
  ['no XML', signed('route53', {}, { path: xml, body: '<Change' }), '<Code>InvalidInput</Code>'],
])("%s is rejected with the service's own message", async (_, request, words) => {
  const { front, inputs } = toyFront({
    elasticache: { FailoverGlobalReplicationGroup: () => ({}) },
    ssm: { GetParameter: () => ({}) },
    route53: { ChangeResourceRecordSets: () => ({}) },
  });
  const response = await front.handle(request, 'outside');
  expect([response.status, textOf(response)]).toEqual([400, expect.stringContaining(words)]);
  expect(inputs).toEqual([]);
});
