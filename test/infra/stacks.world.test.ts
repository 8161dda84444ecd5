import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { Runtime } from 'aws-cdk-lib/aws-lambda';
import config from '../../failover.config.ts';
import { deploymentNames, unnamedDeployment } from '../../functions/contract/deployment.ts';
import { names } from '../../functions/contract/names.ts';
import { freshAssembly } from '../../sandbox/world/assembly.ts';
import { anchorsOf, pageOf } from '../docs/markdown.ts';
import { tasks, text } from '../state-machines/definition.ts';
import { synthesise } from './synthesised.ts';
import { demoTemplates, functionsIn, grantsIn, stackOf, templateIn } from './templates.ts';

const stacks = await demoTemplates();
const west = stackOf(stacks, 'failover-us-west-2');
const alarm = (name: string) =>
  [...west.ofType('AWS::CloudWatch::Alarm'), ...west.ofType('AWS::CloudWatch::CompositeAlarm')].find(
    ({ Properties }) => Properties.AlarmName === name,
  )?.Properties;
const idOf = (type: string, matches: (properties: Readonly<Record<string, unknown>>) => boolean): string | undefined =>
  Object.entries(west.resources).find(([, it]) => it.Type === type && matches(it.Properties))?.[0];
const topic = {
  Ref: idOf('AWS::SNS::Topic', ({ TopicName }) => TopicName === deploymentNames(unnamedDeployment).topic),
};
const receiveAlarm = {
  'Fn::GetAtt': [idOf('AWS::Lambda::Function', (it) => JSON.stringify(it).includes('"ReceiveAlarm"')), 'Arn'],
};

test('no stack depends on another stack or a custom resource, or owns an endpoint or DNS record', () => {
  for (const { resources, text } of stacks.values()) {
    const types = Object.values(resources).map(({ Type }) => Type);
    // Endpoints and DNS records must not be resources, because a stack update would reset them.
    expect(types.filter((type) => /^(Custom::|AWS::(CloudFormation|SSM|Route53|ElastiCache)::)/.test(type))).toEqual(
      [],
    );
    expect(text.match(/Fn::ImportValue|Fn::GetStackOutput|dummy-value-for/g)).toBeNull();
  }
});

test("each task state has a function whose timeout is shorter than the state's", () => {
  const [machine] = west.ofType('AWS::StepFunctions::StateMachine');
  const runner = grantsIn(west).find(({ sid }) => sid === 'RunTasks');
  for (const { name, state } of tasks) {
    const functionId = idOf('AWS::Lambda::Function', (it) => JSON.stringify(it).includes(`SERVICE_NAME":"${name}"`));
    const arn = { 'Fn::GetAtt': [functionId, 'Arn'] };
    expect(machine?.Properties.DefinitionSubstitutions).toMatchObject({ [name]: arn });
    expect(runner?.resources).toContainEqual(arn);
    const timeout = Number(functionsIn(west).get(name)?.Timeout);
    expect(timeout).toBeLessThan(Number(state.TimeoutSeconds ?? Number.POSITIVE_INFINITY));
    // The function needs time for its slowest call: 20 s for the promotion after re-reading the evidence, and otherwise
    // 6 s for `TouchCache` after one or two reads.
    expect(timeout).toBeGreaterThan(name === 'PromoteRegion' ? 20 + 15 : 15);
  }
});

test('the state machine may invoke exactly these functions, and does not log execution data, which would include tokens', () => {
  const [machine] = west.ofType('AWS::StepFunctions::StateMachine');
  expect(grantsIn(west).find(({ sid }) => sid === 'RunTasks')?.resources).toHaveLength(tasks.length);
  expect(JSON.parse(String(machine?.Properties.DefinitionString))).toEqual(
    JSON.parse(text.replace(/\$\{Partition\}/g, 'aws')),
  );
  expect(machine?.Properties).toMatchObject({
    StateMachineName: names.stateMachine,
    LoggingConfiguration: { Level: 'ALL', IncludeExecutionData: false },
    TracingConfiguration: { Enabled: true },
  });
});

test('a CDK that lacks the runtime is reported with the version that package.json requires', () => {
  const required = JSON.parse(readFileSync('package.json', 'utf8')).peerDependencies['aws-cdk-lib'].slice(1);
  const { NODEJS_26_X } = Runtime;
  Object.assign(Runtime, { NODEJS_26_X: undefined });
  try {
    expect(() => synthesise(config)).toThrow(`aws-cdk-lib is too old: install ${required} or later`);
  } finally {
    Object.assign(Runtime, { NODEJS_26_X });
  }
});

test('every function runs on arm64 with Node 26 and ignores endpoint URLs in its environment', () => {
  for (const [name, properties] of [...stacks.values()].flatMap((stack) => [...functionsIn(stack)]))
    expect([name, properties]).toMatchObject([
      name,
      {
        Runtime: 'nodejs26.x',
        Architectures: ['arm64'],
        Environment: { Variables: { AWS_IGNORE_CONFIGURED_ENDPOINT_URLS: 'true' } },
      },
    ]);
});

test('TouchCache runs in the configured network', () => {
  const { subnets, securityGroups } = config.datastores.sessions?.network['us-west-2'] ?? {};
  expect(functionsIn(west).get('TouchCache')).toMatchObject({
    VpcConfig: { SubnetIds: subnets, SecurityGroupIds: securityGroups },
  });
  expect(functionsIn(west).get('Probe')).not.toHaveProperty('VpcConfig');
});

test('Probe and Reconcile run every minute, and a missed run is not retried', () => {
  const schedules = west
    .ofType('AWS::Scheduler::Schedule')
    .filter(({ Properties }) => Properties.ScheduleExpression === 'rate(1 minute)');
  // The third schedule is for the backed-up caches.
  expect(schedules).toHaveLength(3);
  for (const { Properties } of schedules)
    expect(Properties).toMatchObject({
      Target: { RetryPolicy: { MaximumRetryAttempts: 0, MaximumEventAgeInSeconds: 60 } },
    });
});

test('no backup can start before ElastiCache may export it and S3 may replicate it', () => {
  const id = idOf('AWS::StepFunctions::StateMachine', ({ StateMachineName }) => StateMachineName === names.backup);
  expect(west.resources[id ?? '']?.DependsOn).toEqual(
    expect.arrayContaining([
      expect.stringContaining('BucketBackupsPolicy'),
      expect.stringContaining('ReplicationDefaultPolicy'),
    ]),
  );
  const schedules = west.ofType('AWS::Scheduler::Schedule');
  expect(schedules.find(({ Properties }) => Properties.Description === 'Backs catalog up.')?.Properties).toMatchObject({
    Target: { Arn: { Ref: id } },
  });
});

test('the first backup, which starts when its schedule is created, waits for its permission and for the function that counts keys', () => {
  const schedules = west.ofType('AWS::Scheduler::Schedule');
  const backup = schedules.find(({ Properties }) => Properties.Description === 'Backs catalog up.');
  const touchCache = idOf('AWS::Lambda::Function', ({ FunctionName }) => FunctionName === names.touchCache('catalog'));
  expect(backup?.DependsOn).toContain(touchCache);
  expect(backup?.DependsOn).toContainEqual(expect.stringContaining('SchedulesRoleDefaultPolicy'));
  // The same id as for a datastore, so that CloudFormation keeps the function when the cache gets a standby.
  expect(touchCache).toMatch(/^FailoverTouchCachecatalog/);
});

test("CloudWatch may only publish to the topic for this product's alarms in this account", () => {
  const [policy] = west.ofType('AWS::SNS::TopicPolicy');
  expect(policy?.Properties).toMatchObject({
    PolicyDocument: {
      Statement: expect.arrayContaining([
        expect.objectContaining({
          Effect: 'Allow',
          Principal: { Service: 'cloudwatch.amazonaws.com' },
          Action: 'sns:Publish',
          Resource: topic,
          Condition: {
            StringEquals: { 'aws:SourceAccount': config.account },
            ArnLike: { 'aws:SourceArn': 'arn:aws:cloudwatch:us-west-2:111122223333:alarm:failover-*' },
          },
        }),
      ]),
    },
  });
  expect(west.ofType('AWS::SNS::Subscription').map(({ Properties }) => Properties.Endpoint)).toEqual(config.pageTo);
});

test('the lost primary alarm starts the workflow, and the broken replication alarm only sends a page', () => {
  const noData = 'ALARM("failover-sessions-data-arriving")';
  const reachable = 'OK("failover-sessions-primary-reachable")';
  expect(alarm(names.primaryDownAlarm('sessions'))).toMatchObject({
    AlarmRule: `${noData} AND NOT ${reachable}`,
    AlarmActions: [receiveAlarm],
  });
  expect(alarm(names.replicationBrokenAlarm('sessions'))).toMatchObject({
    AlarmRule: `${noData} AND ${reachable}`,
    AlarmActions: [topic],
  });
  // This alarm does not page on its own, because it also changes state when an operator promotes a Region.
  expect(alarm(names.dataArrivingAlarm('sessions'))).not.toHaveProperty('AlarmActions');
});

test("only this account's lost primary alarm may invoke ReceiveAlarm, which is tried three times within an hour", () => {
  expect(west.ofType('AWS::Lambda::Permission').map(({ Properties }) => Properties)).toEqual([
    {
      Action: 'lambda:InvokeFunction',
      FunctionName: receiveAlarm,
      Principal: 'lambda.alarms.cloudwatch.amazonaws.com',
      SourceAccount: config.account,
      SourceArn: 'arn:aws:cloudwatch:us-west-2:111122223333:alarm:failover-*-primary-down',
    },
    // The rule that starts `Reconcile` after a run has died.
    expect.objectContaining({ Principal: 'events.amazonaws.com' }),
  ]);
  expect(west.ofType('AWS::Lambda::EventInvokeConfig').map(({ Properties }) => Properties)).toContainEqual(
    expect.objectContaining({
      FunctionName: { Ref: receiveAlarm['Fn::GetAtt'][0] },
      MaximumRetryAttempts: 2,
      MaximumEventAgeInSeconds: 3600,
    }),
  );
});

test.each([
  ['executions-failed', 'AWS/States', 'ExecutionsFailed'],
  ['executions-timed-out', 'AWS/States', 'ExecutionsTimedOut'],
  ['executions-aborted', 'AWS/States', 'ExecutionsAborted'],
  ['game-days-failed', 'AWS/States', 'ExecutionsFailed'],
  ['game-days-aborted', 'AWS/States', 'ExecutionsAborted'],
  ['reconcile-failing', 'AWS/Lambda', 'Errors'],
  ['alarms-dropped', 'AWS/Lambda', 'AsyncEventsDropped'],
] as const)('the %s alarm pages on %s %s and links to the runbook', (trouble, Namespace, MetricName) => {
  expect(alarm(deploymentNames(unnamedDeployment).operationAlarm(trouble))).toMatchObject({
    Namespace,
    MetricName,
    AlarmActions: [topic],
    Threshold: 1,
    TreatMissingData: 'notBreaching',
    AlarmDescription: expect.stringContaining(`docs/runbook.md#${trouble}`),
  });
});

test('each alarm links to a runbook section, and each such section belongs to an alarm', () => {
  const alarms = [...west.ofType('AWS::CloudWatch::Alarm'), ...west.ofType('AWS::CloudWatch::CompositeAlarm')];
  const linked = alarms.map(({ Properties }) => /runbook\.md#([\w-]+)$/.exec(String(Properties.AlarmDescription))?.[1]);
  const runbook = pageOf('docs/runbook.md');
  const [, prose = ''] = /^## Alarms$(.*?)^## /ms.exec(runbook.prose) ?? [];
  // The demo has no pager, chat or ECS services.
  const optional = [
    'backups-unmeasured',
    'backups-unreported',
    'restores-unreported',
    'checks-stopped',
    'services-unwatched',
  ];
  expect(new Set([...linked, ...optional])).toEqual(new Set(anchorsOf({ ...runbook, prose })));
});

test('the journal table is protected against deletion', () => {
  expect(west.ofType('AWS::DynamoDB::Table')).toMatchObject([
    {
      DeletionPolicy: 'Retain',
      Properties: {
        KeySchema: [
          { AttributeName: 'datastore', KeyType: 'HASH' },
          { AttributeName: 'item', KeyType: 'RANGE' },
        ],
        BillingMode: 'PAY_PER_REQUEST',
        DeletionProtectionEnabled: true,
        PointInTimeRecoverySpecification: { PointInTimeRecoveryEnabled: true },
        TimeToLiveSpecification: { AttributeName: 'expiresAt', Enabled: true },
      },
    },
  ]);
});

test.each([names.backupAgeAlarm('catalog'), deploymentNames(unnamedDeployment).operationAlarm('caches-unwatched')])(
  'the %s alarm does not page before its first data, but pages if the data stops',
  (name) => {
    const pages = { AlarmActions: [topic], InsufficientDataActions: [topic] };
    expect(alarm(name)).toMatchObject({ TreatMissingData: 'missing', ...pages });
  },
);

const takeover = templateIn((await freshAssembly()).directory, 'failover-takeover-us-west-2');

// A new inverted check starts out unhealthy, so a replacement would send all clients to the takeover Region.
test("nothing changes that would replace a takeover flag's health check", () => {
  expect(takeover.resources.TakeoverChecksessionsB71D8C6A).toMatchObject({
    Properties: {
      HealthCheckConfig: {
        Type: 'HTTPS',
        RequestInterval: 30,
        Inverted: true,
        ResourcePath: '/sessions',
        FullyQualifiedDomainName: 'failover-flags-111122223333-us-west-2.s3.us-west-2.amazonaws.com',
      },
    },
  });
  expect(takeover.text).not.toMatch(/MeasureLatency|Disabled/);
});

test('deleting the stack retains the takeover names, their health checks and the bucket, but not the bucket policy', () => {
  const retained = Object.values(takeover.resources).filter((it) => Object(it).DeletionPolicy?.startsWith('Retain'));
  expect(retained.map(({ Type }) => Type).toSorted()).toEqual([
    'AWS::Route53::HealthCheck',
    'AWS::Route53::RecordSetGroup',
    'AWS::S3::Bucket',
  ]);
});

test("the canary's DNS name is created last, because a stack cannot roll back once the canary is in its bucket", () => {
  const last = Object.keys(takeover.resources).filter((id) => id.startsWith('TakeoverCanary'));
  const check = last.find((id) => id.includes('CanaryCheck')) ?? '';
  const others = Object.keys(takeover.resources).filter((id) => !last.includes(id) && !id.includes('Check'));
  expect(takeover.resources[check]?.DependsOn?.toSorted()).toEqual(others.toSorted());
});

test('only UpdateDns and Reconcile in the takeover Region may raise a flag', () => {
  const raising = (stack: typeof west) => grantsIn(stack).filter(({ sid }) => sid === 'RaiseFlags');
  expect(
    raising(west)
      .map(({ holder }) => holder)
      .toSorted(),
  ).toEqual(['Reconcile', 'UpdateDns']);
  expect(stackOf(stacks, 'failover-us-east-1').text).not.toContain('failover-flags');
});

test('the bucket for backup copies lets ElastiCache read them and does not let anyone change them', async () => {
  const { directory } = await freshAssembly();
  const [policy] = templateIn(directory, 'failover-copies-us-west-2').ofType('AWS::S3::BucketPolicy');
  const { Statement } = Object(policy?.Properties.PolicyDocument);
  expect(Statement.filter(({ Effect }: { Effect: string }) => Effect === 'Allow')).toMatchObject([
    { Action: expect.arrayOf(expect.stringMatching(/^s3:(Get|List)/)) },
  ]);
});

test('a backup that is deleted in one Region is kept in the other', () => {
  const buckets = stackOf(stacks, 'failover-us-east-1').ofType('AWS::S3::Bucket');
  expect(buckets.flatMap(({ Properties }) => Properties.ReplicationConfiguration ?? [])).toMatchObject([
    { Rules: ['catalog', 'sessions-backup'].map((Id) => ({ Id, DeleteMarkerReplication: { Status: 'Disabled' } })) },
  ]);
});
