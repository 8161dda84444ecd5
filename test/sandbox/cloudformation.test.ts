// biome-ignore-all lint/suspicious/noTemplateCurlyInString: it is CloudFormation's own syntax.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { deployAssembly, type Targets } from '../../sandbox/cloudformation.ts';
import { History } from '../../sandbox/history.ts';
import { Network } from '../../sandbox/network.ts';
import { createSchedules, parseTimesOfDayMs, type SchedulesDependencies } from '../../sandbox/schedules.ts';
import { account, targetsForTest } from '../support/deploy-targets.ts';
import { manualClock } from '../support/manual-clock.ts';

/** Writes a cloud assembly with one stack named `app` and one asset `code.zip`, and deploys it. */
const deploy = async (template: object, targets: Targets = targetsForTest()) => {
  const directory = mkdtempSync(join(tmpdir(), 'assembly-'));
  const file = (name: string, content: unknown) => writeFileSync(join(directory, name), JSON.stringify(content));
  mkdirSync(join(directory, 'asset.code'));
  file('app.template.json', template);
  file('app.assets.json', {
    files: { code: { source: { path: 'asset.code' }, destinations: { here: { objectKey: 'code.zip' } } } },
  });
  file('manifest.json', {
    artifacts: {
      'app.assets': { type: 'cdk:asset-manifest', properties: { file: 'app.assets.json' } },
      app: {
        type: 'aws:cloudformation:stack',
        environment: `aws://${account}/us-east-1`,
        properties: { templateFile: 'app.template.json' },
        dependencies: ['app.assets'],
      },
    },
  });
  try {
    const [stack] = await deployAssembly(directory, targets);
    if (!stack) throw new Error('no stack was deployed');
    return stack;
  } finally {
    rmSync(directory, { recursive: true });
  }
};

const trust = (service: string) => ({
  Statement: [{ Effect: 'Allow', Principal: { Service: service }, Action: 'sts:AssumeRole' }],
});

const role = (service = 'lambda.amazonaws.com', more: object = {}) => ({
  Type: 'AWS::IAM::Role',
  Properties: { AssumeRolePolicyDocument: trust(service), ...more },
});

const lambdaFunction = (more: object = {}) => ({
  Type: 'AWS::Lambda::Function',
  Properties: {
    Code: { S3Bucket: { 'Fn::Sub': 'assets-${AWS::AccountId}-${AWS::Region}' }, S3Key: 'code.zip' },
    Handler: 'index.handler',
    Runtime: 'nodejs26.x',
    Role: { 'Fn::GetAtt': ['Role', 'Arn'] },
    ...more,
  },
});

const outputsOf = async (outputs: Readonly<Record<string, unknown>>, more: object = {}) => {
  const Outputs = Object.fromEntries(Object.entries(outputs).map(([name, Value]) => [name, { Value }]));
  const Role = role('lambda.amazonaws.com', { RoleName: 'given' });
  return (await deploy({ Resources: { Role }, Outputs, ...more })).outputs;
};

test('every intrinsic function resolves', async () => {
  const resolved = await outputsOf(
    {
      Ref: { Ref: 'Role' },
      Parameter: { Ref: 'Version' },
      GetAtt: { 'Fn::GetAtt': ['Role', 'Arn'] },
      GetAttText: { 'Fn::GetAtt': 'Role.Arn' },
      Join: { 'Fn::Join': ['-', ['a', { Ref: 'AWS::AccountId' }, 1]] },
      Sub: { 'Fn::Sub': 'arn:${AWS::Partition}:x:${Role.Arn}:${!Literal}:${Role}' },
      SubOwn: { 'Fn::Sub': ['${Own}.${AWS::URLSuffix}', { Own: { Ref: 'AWS::StackName' } }] },
      Select: { 'Fn::Select': ['1', { 'Fn::Split': ['/', 'a/b/c'] }] },
      NoValue: {
        kept: 1,
        gone: { Ref: 'AWS::NoValue' },
        list: [{ Ref: 'AWS::NoValue' }, 2],
      },
    },
    { Parameters: { Version: { Type: 'String', Default: '21' } } },
  );
  expect(resolved).toEqual({
    Ref: 'given',
    Parameter: '21',
    GetAtt: 'arn:aws:iam::111122223333:role/given',
    GetAttText: 'arn:aws:iam::111122223333:role/given',
    Join: 'a-111122223333-1',
    Sub: 'arn:aws:x:arn:aws:iam::111122223333:role/given:${Literal}:given',
    SubOwn: 'app.amazonaws.com',
    Select: 'b',
    NoValue: { kept: 1, list: [2] },
  });
});

test.each([
  [{ Ref: 'Missing' }, 'Ref refers to Missing'],
  [{ 'Fn::GetAtt': ['Missing', 'Arn'] }, 'Missing.Arn, which is not a resource'],
  [{ 'Fn::GetAtt': ['Role', 'Colour'] }, 'Role.Colour, which is not an attribute'],
  [{ 'Fn::Sub': 'x-${Missing}' }, 'Ref refers to Missing'],
  [{ 'Fn::Transform': {} }, 'Fn::Transform is not supported'],
  [{ 'Fn::Select': [3, ['a']] }, 'Fn::Select has no item'],
])(
  'the role name %j fails with one line that includes the stack, the logical id and the type',
  async (RoleName, words) => {
    const Other = role('lambda.amazonaws.com', { RoleName: 'other' });
    const failure = deploy({ Resources: { Role: Other, Bad: role('lambda.amazonaws.com', { RoleName }) } });
    await expect(failure).rejects.toMatchObject({
      name: 'SandboxError',
      message: expect.stringMatching(/^stack app, Bad \(AWS::IAM::Role\): [^\n]+$/),
    });
    await expect(failure).rejects.toThrow(words);
  },
);

const functionArn = { 'Fn::GetAtt': ['Function', 'Arn'] };

test('a function gets its code, its defaults and its role', async () => {
  const targets = targetsForTest();
  const plain = lambdaFunction({
    FunctionName: 'f',
    Environment: { Variables: { TABLE: { Ref: 'AWS::Region' } } },
    VpcConfig: { SubnetIds: ['subnet-1'], SecurityGroupIds: ['sg-1'] },
  });
  await deploy({ Resources: { Function: plain, Role: role() } }, targets);
  expect(targets.functions.get('f')).toMatchObject({
    arn: 'arn:aws:lambda:us-east-1:111122223333:function:f',
    region: 'us-east-1',
    roleArn: expect.stringMatching(/^arn:aws:iam::111122223333:role\/app-Role-/),
    codeDirectory: expect.stringMatching(/asset\.code$/),
    environment: { TABLE: 'us-east-1' },
    timeoutMs: 3_000,
    memoryMb: 128,
    logGroup: '/aws/lambda/f',
    inVpc: true,
  });
});

test("a configuration's tags and permissions boundary do not block a deployment", async () => {
  const Tags = [{ Key: 'team', Value: 'payments' }];
  const Targets = [{ Id: 'one', Arn: `arn:aws:lambda:us-east-1:${account}:function:f`, Input: '{}' }];
  const { resources } = await deploy({
    Resources: {
      Role: role('lambda.amazonaws.com', { Tags, PermissionsBoundary: `arn:aws:iam::${account}:policy/Boundary` }),
      Rule: { Type: 'AWS::Events::Rule', Properties: { EventPattern: { source: ['aws.states'] }, Targets, Tags } },
      Board: { Type: 'AWS::CloudWatch::Dashboard', Properties: { DashboardName: 'd', DashboardBody: '{}', Tags } },
    },
  });
  expect(resources).toHaveLength(3);
});

test('inline, attached and managed policies all grant permissions to their role', async () => {
  const targets = targetsForTest();
  const document = (Action: string) => ({ Statement: [{ Effect: 'Allow', Action, Resource: '*' }] });
  const Properties = { PolicyName: 'p', Roles: [{ Ref: 'Role' }], PolicyDocument: document('sns:Publish') };
  await deploy(
    {
      Resources: {
        Policy: { Type: 'AWS::IAM::Policy', Properties },
        Managed: { Type: 'AWS::IAM::ManagedPolicy', Properties: { PolicyDocument: document('ssm:GetParameter') } },
        Role: role('lambda.amazonaws.com', {
          RoleName: 'r',
          Policies: [{ PolicyName: 'inline', PolicyDocument: document('events:PutEvents') }],
          ManagedPolicyArns: [
            { Ref: 'Managed' },
            { 'Fn::Sub': 'arn:${AWS::Partition}:iam::aws:policy/service-role/AWSLambdaBasicExecutionRole' },
          ],
        }),
      },
    },
    targets,
  );
  const principal = { kind: 'role', roleArn: 'arn:aws:iam::111122223333:role/r' } as const;
  const may = (action: string) => targets.iam.authorize(principal, { action, resources: ['x'] }).allowed;
  expect(['sns:Publish', 'ssm:GetParameter', 'events:PutEvents', 'logs:PutLogEvents'].map(may)).toEqual([
    true,
    true,
    true,
    true,
  ]);
  expect(may('ssm:PutParameter')).toBe(false);
});

test('topics, log groups and schedules are created', async () => {
  const targets = targetsForTest();
  const schedule = {
    Name: 's',
    ScheduleExpression: 'rate(1 minute)',
    FlexibleTimeWindow: { Mode: 'OFF' },
    Target: { Arn: functionArn, RoleArn: { 'Fn::GetAtt': ['Caller', 'Arn'] }, Input: '{"looks":6}' },
  };
  const stack = await deploy(
    {
      Resources: {
        Topic: { Type: 'AWS::SNS::Topic', Properties: { TopicName: 't' } },
        Mail: {
          Type: 'AWS::SNS::Subscription',
          Properties: { TopicArn: { Ref: 'Topic' }, Protocol: 'email', Endpoint: 'a@example.com' },
        },
        Group: { Type: 'AWS::Logs::LogGroup', Properties: { RetentionInDays: 30 } },
        Schedule: { Type: 'AWS::Scheduler::Schedule', Properties: schedule },
        Function: lambdaFunction({ FunctionName: 'f' }),
        Role: role(),
        Caller: role('scheduler.amazonaws.com'),
      },
      Outputs: { Topic: { Value: { 'Fn::GetAtt': ['Topic', 'TopicName'] } } },
    },
    targets,
  );
  expect(stack.outputs).toEqual({ Topic: 't' });
  expect(targets.schedules.list()).toMatchObject([{ name: 's', everyMs: 60_000, input: '{"looks":6}', enabled: true }]);
});

const scheduled = (mode: SchedulesDependencies['mode'], more: Partial<SchedulesDependencies> = {}) => {
  const clock = manualClock();
  const history = new History(clock);
  const network = new Network(['us-east-1'], history);
  const payloads: string[] = [];
  const invoke = async ({ payload }: { payload: string }) => void payloads.push(payload);
  const schedules = createSchedules({ clock, history, network, account: '111122223333', mode, invoke, ...more });
  const spec = {
    region: 'us-east-1',
    name: 's',
    arn: 'arn:aws:scheduler:us-east-1:111122223333:schedule/default/s',
    everyMs: 60_000,
    targetArn: 'arn:aws:lambda:us-east-1:111122223333:function:f',
    roleArn: 'arn:aws:iam::111122223333:role/r',
    input: '{}',
    enabled: true,
  };
  schedules.add(spec);
  return { schedules, spec, clock, history, network, payloads };
};

test('a bucket replicates to another bucket, and its policy can allow ElastiCache', async () => {
  const elasticache = { Service: 'us-east-1.elasticache-snapshot.amazonaws.com' };
  const versioned = { VersioningConfiguration: { Status: 'Enabled' } };
  const allowed = { Effect: 'Allow', Principal: elasticache, Action: 's3:PutObject', Resource: 'arn:aws:s3:::home/*' };
  const encrypted = { Effect: 'Deny', Principal: '*', Action: 's3:*', Resource: '*' };
  const policy = (...Statement: object[]) => ({
    Type: 'AWS::S3::BucketPolicy',
    Properties: { Bucket: { Ref: 'Home' }, PolicyDocument: { Statement } },
  });
  const trust = {
    Statement: { Effect: 'Allow', Principal: { Service: 's3.amazonaws.com' }, Action: 'sts:AssumeRole' },
  };
  const rule = { Status: 'Enabled', Destination: { Bucket: { 'Fn::GetAtt': ['Away', 'Arn'] } } };
  const copying = { Role: { 'Fn::GetAtt': ['Copier', 'Arn'] }, Rules: [rule] };
  const resources = {
    Away: { Type: 'AWS::S3::Bucket', Properties: versioned },
    Home: {
      Type: 'AWS::S3::Bucket',
      Properties: { BucketName: 'home', ...versioned, ReplicationConfiguration: copying },
    },
    Copier: { Type: 'AWS::IAM::Role', Properties: { AssumeRolePolicyDocument: trust } },
  };
  const withoutTls = { ...encrypted, Condition: { Bool: { 'aws:SecureTransport': 'false' } } };
  const targets = targetsForTest();
  await deploy({ Resources: { ...resources, Policy: policy(allowed, withoutTls) } }, targets);

  const asked = ['s3:PutObject', 's3:GetObject'];
  expect(targets.s3.listDeniedActions({ bucket: 'home', key: 'a' }, elasticache.Service, asked)).toEqual([
    's3:GetObject',
  ]);
  await deploy({ Resources: { ...resources, Policy: policy(allowed, encrypted) } }, targets);
  expect(targets.s3.listDeniedActions({ bucket: 'home', key: 'a' }, elasticache.Service, asked)).toEqual(asked);
  const forOneRole = { ...encrypted, Principal: { AWS: 'arn:aws:iam::111122223333:role/one' } };
  await expect(deploy({ Resources: { ...resources, Policy: policy(forOneRole) } })).rejects.toThrow(
    'does not support statement',
  );
  const bare = { ...resources, Away: { Type: 'AWS::S3::Bucket' } };
  await expect(deploy({ Resources: bare })).rejects.toThrow('both buckets must exist and be versioned');
});

test('a schedule that fires late passes the scheduled time to its target', async () => {
  const { schedules, spec, clock, payloads } = scheduled('running', { lateMs: () => 42_000 });
  schedules.add({ ...spec, input: '<aws.scheduler.scheduled-time>' });
  schedules.start();
  await clock.advance(102_000);
  expect(Date.parse(payloads[1] ?? '') - Date.parse(payloads[0] ?? '')).toBe(60_000);
});

test('a daily schedule first runs a day after the sandbox starts', async () => {
  const { schedules, spec, clock, payloads } = scheduled('running');
  schedules.add({ ...spec, everyMs: 86_400_000 });
  schedules.start();
  await clock.advance(86_399_999);
  expect(payloads).toEqual([]);
  await clock.advance(1);
  expect(payloads).toHaveLength(1);
});

test('a cron expression fires at its times each day, and not at startup', async () => {
  const { schedules, spec, clock, payloads } = scheduled('running');
  const times = { everyMs: Number.POSITIVE_INFINITY, timesOfDayMs: parseTimesOfDayMs('cron(30 3,15 * * ? *)') };
  schedules.add({ ...spec, ...times, input: '<aws.scheduler.scheduled-time>' });
  schedules.start();
  await clock.advance(2 * 86_400_000);
  expect(payloads.map((time) => time.slice(11)).sort()).toEqual(['03:30:00Z', '03:30:00Z', '15:30:00Z', '15:30:00Z']);
  expect(parseTimesOfDayMs('cron(0 10 ? * TUE#1 *)')).toBeUndefined();
});

test('schedules run once, in every period until they are stopped, or never', async () => {
  const countAfterThreeMinutes = async (mode: SchedulesDependencies['mode']) => {
    const { schedules, clock, payloads } = scheduled(mode);
    schedules.start();
    await clock.advance(180_000);
    schedules.stop();
    await clock.advance(180_000);
    return payloads.length;
  };
  expect(await countAfterThreeMinutes('once')).toBe(1);
  expect(await countAfterThreeMinutes('running')).toBe(4);
  expect(await countAfterThreeMinutes('never')).toBe(0);
});
