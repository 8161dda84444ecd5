import { expect, test } from '@jest/globals';
import type { ServiceId } from '../../sandbox/aws/service.ts';
import { type IamCallContext, authorizeCall as judgeCall, listRequiredAccess } from '../../sandbox/iam/actions.ts';
import { createIam } from '../../sandbox/iam.ts';

const ARN = 'arn:aws:iam::111122223333:role/r';
const PARAMETER = 'arn:aws:ssm:us-west-2:111122223333:parameter/failover/sessions/endpoint';
const role = { kind: 'role', roleArn: ARN } as const;
type Raw = Record<string, unknown>;

const evaluatePolicy = (
  statements: readonly Raw[],
  access: Partial<{ action: string; resource: string; conditions: Record<string, string | string[]> }> = {},
) => {
  const iam = createIam();
  for (const Statement of statements) iam.allow(ARN, { Version: '2012-10-17', Statement });
  const { action = 'ssm:GetParameter', resource = PARAMETER, conditions = {} } = access;
  return iam.authorize(role, { action, resources: [resource], conditions });
};

const allow = (more: Raw = {}): Raw => ({ Effect: 'Allow', Action: 'ssm:GetParameter', Resource: '*', ...more });
const deny = (more: Raw = {}): Raw => ({ ...allow(more), Effect: 'Deny' });

const without = (statement: Raw, name: string): Raw => {
  const { [name]: _, ...rest } = statement;
  return rest;
};

test.each([
  ['nothing granted', [], false],
  ['granted', [allow()], true],
  ['denied and granted', [allow(), deny()], false],
  ['denied elsewhere', [allow(), deny({ Resource: 'arn:aws:ssm:us-east-1:111122223333:parameter/*' })], true],
  ['one of several actions', [allow({ Action: ['ssm:PutParameter', 'ssm:GetParameter'] })], true],
  ['a wildcard in an action', [allow({ Action: 'ssm:Get*' })], true],
  ['a denying NotAction', [allow(), without(deny({ NotAction: 'ssm:PutParameter' }), 'Action')], false],
  ['another Region', [allow({ Resource: PARAMETER.replace('us-west-2', 'us-east-1') })], false],
  ['a wildcard in the middle', [allow({ Resource: 'arn:aws:ssm:us-west-2:111122223333:parameter/*/endpoint' })], true],
  [
    'a wildcard before text does not cross a colon',
    [allow({ Resource: 'arn:aws:ssm:us-*3333:parameter/failover/*' })],
    false,
  ],
  ['a variable', [allow({ Resource: PARAMETER.replace('us-west-2', `\${aws:RequestedRegion}`) })], true],
  ['a variable without a value', [allow({ Resource: `${PARAMETER}*\${aws:SourceArn}` })], false],
] as const)('the policy is evaluated as in AWS: %s', (_, statements, allowed) => {
  const conditions = { 'aws:RequestedRegion': 'us-west-2' };
  expect(evaluatePolicy(statements, { conditions }).allowed).toBe(allowed);
});

const KEY = 'aws:RequestedRegion';
const NAMES = 'route53:ChangeResourceRecordSetsNormalizedRecordNames';
const one = { [KEY]: 'us-west-2' };
const SOURCE = { 'aws:SourceArn': 'arn:aws:cloudwatch:us-west-2:111122223333:alarm:failover-a' };

test.each([
  ['StringEquals', { [KEY]: 'us-west-2' }, one, true],
  ['StringEquals', { [KEY]: ['us-east-1', 'us-west-2'] }, one, true],
  ['StringEquals', { [KEY]: 'us-west-2' }, {}, false],
  ['StringNotEquals', { [KEY]: ['us-east-1', 'us-west-2'] }, one, false],
  ['StringNotEquals', { [KEY]: 'us-east-1' }, one, true],
  ['StringNotEquals', { [KEY]: 'us-east-1' }, {}, true],
  ['StringLike', { [KEY]: 'us-*-?' }, one, true],
  ['StringEqualsIfExists', { [KEY]: 'us-west-2' }, {}, true],
  ['ArnLike', { 'aws:SourceArn': 'arn:aws:cloudwatch:*:111122223333:alarm:failover-*' }, SOURCE, true],
  ['ArnLike', { 'aws:SourceArn': 'arn:aws:cloudwatch:*:alarm:failover-*' }, SOURCE, false],
  ['ArnLike', { 'aws:SourceArn': 'arn:aws:cloudwatch:*' }, SOURCE, false],
  ['Bool', { 'aws:SecureTransport': 'true' }, { 'aws:SecureTransport': 'true' }, true],
  ['Bool', { 'aws:SecureTransport': false }, { 'aws:SecureTransport': 'true' }, false],
  ['ForAllValues:StringEquals', { [NAMES]: ['a', 'b'] }, { [NAMES]: ['a'] }, true],
  ['ForAllValues:StringEquals', { [NAMES]: ['a', 'b'] }, { [NAMES]: ['a', 'c'] }, false],
  ['ForAllValues:StringEquals', { [NAMES]: 'a' }, {}, true],
  ['ForAnyValue:StringEquals', { [NAMES]: 'a' }, { [NAMES]: ['c', 'a'] }, true],
  ['ForAnyValue:StringEquals', { [NAMES]: 'a' }, { [NAMES]: ['c'] }, false],
  ['ForAnyValue:StringEquals', { [NAMES]: 'a' }, {}, false],
  ['DateLessThan', { 'aws:RequestedRegion': '2030-01-01' }, one, false],
  ['StringEquals', { 'aws:ResourceTag/team': 'x' }, one, false],
] as const)('the condition %s %j with the context %j is true: %s', (operator, block, conditions, allowed) => {
  const statement = allow({ Condition: { [operator]: block } });
  expect(evaluatePolicy([statement], { conditions: conditions as Record<string, string | string[]> }).allowed).toBe(
    allowed,
  );
});

test("a denial gives the reason in AWS's words, or reports what the sandbox cannot evaluate", () => {
  expect(evaluatePolicy([])).toEqual({
    allowed: false,
    resource: PARAMETER,
    reason: 'because no identity-based policy allows the ssm:GetParameter action',
  });
  expect(evaluatePolicy([allow(), deny()])).toMatchObject({
    reason: 'with an explicit deny in an identity-based policy',
  });
  expect(
    evaluatePolicy([allow(), allow({ Condition: { DateLessThan: { [KEY]: 'x' } } })], { conditions: one }),
  ).toMatchObject({
    reason: 'because the sandbox does not evaluate the condition operator DateLessThan',
  });
  expect(evaluatePolicy([allow({ Condition: { Bool: { 'aws:MultiFactorAuthPresent': 'true' } } })])).toMatchObject({
    reason: 'because the sandbox does not support the condition key aws:MultiFactorAuthPresent',
  });
});

test('a withdrawn statement grants nothing until it is restored', () => {
  const iam = createIam();
  iam.allow(ARN, { Statement: [allow({ Sid: 'Read' }), allow({ Sid: 'Write', Action: 'ssm:PutParameter' })] });
  const may = (action: string) => iam.authorize(role, { action, resources: [PARAMETER] }).allowed;
  const { statements, restore } = iam.withdraw(ARN, ({ sid }) => sid === 'Read');
  expect(statements).toMatchObject([{ sid: 'Read' }]);
  expect([may('ssm:GetParameter'), may('ssm:PutParameter')]).toEqual([false, true]);
  restore();
  expect(may('ssm:GetParameter')).toBe(true);
});

const ACCOUNT = '111122223333';
const STATE_MACHINE = `arn:aws:states:us-west-2:${ACCOUNT}:stateMachine:failover`;

const site = (name: string, more: Partial<IamCallContext> = {}): IamCallContext => {
  const [service, operation = ''] = name.split(':');
  return { service: service as ServiceId, operation, region: 'us-west-2', account: ACCOUNT, principal: role, ...more };
};

const arn = (service: string, rest: string) => `arn:aws:${service}:us-west-2:${ACCOUNT}:${rest}`;
const group = (id: string) => `arn:aws:elasticache::${ACCOUNT}:globalreplicationgroup:${id}`;
const zone = 'arn:aws:route53:::hostedzone/Z1';

test.each([
  [
    'elasticache:FailoverGlobalReplicationGroup',
    { GlobalReplicationGroupId: 'ldgnf-S' },
    'elasticache:FailoverGlobalReplicationGroup',
    [group('ldgnf-s')],
  ],
  [
    'elasticache:DescribeGlobalReplicationGroups',
    { GlobalReplicationGroupId: 'g' },
    'elasticache:DescribeGlobalReplicationGroups',
    [group('g')],
  ],
  ['monitoring:DescribeAlarms', { AlarmNames: ['a'] }, 'cloudwatch:DescribeAlarms', [arn('cloudwatch', 'alarm:*')]],
  ['monitoring:SetAlarmState', { AlarmName: 'a' }, 'cloudwatch:SetAlarmState', [arn('cloudwatch', 'alarm:a')]],
  ['ssm:GetParameter', { Name: '/a/b:3' }, 'ssm:GetParameter', [arn('ssm', 'parameter/a/b')]],
  [
    'ssm:GetParameters',
    { Names: ['/a', '/b'] },
    'ssm:GetParameters',
    [arn('ssm', 'parameter/a'), arn('ssm', 'parameter/b')],
  ],
  ['states:StartExecution', { stateMachineArn: STATE_MACHINE }, 'states:StartExecution', [STATE_MACHINE]],
  ['states:SendTaskSuccess', { taskToken: 'known' }, 'states:SendTaskSuccess', [STATE_MACHINE]],
  ['states:SendTaskSuccess', { taskToken: 'other' }, 'states:SendTaskSuccess', ['*']],
  ['sns:Publish', { TopicArn: 'arn:t' }, 'SNS:Publish', ['arn:t']],
  [
    'events:PutEvents',
    { Entries: [{}, { EventBusName: 'b' }, {}] },
    'events:PutEvents',
    [arn('events', 'event-bus/default'), arn('events', 'event-bus/b')],
  ],
  ['lambda:Invoke', { FunctionName: 'f', Qualifier: '2' }, 'lambda:InvokeFunction', [arn('lambda', 'function:f:2')]],
  ['s3:HeadObject', { Bucket: 'b', Key: 'c/d' }, 's3:GetObject', ['arn:aws:s3:::b/c/d']],
  ['s3:ListObjectsV2', { Bucket: 'b', Prefix: 'c' }, 's3:ListBucket', ['arn:aws:s3:::b']],
  ['dynamodb:UpdateItem', { TableName: 't' }, 'dynamodb:UpdateItem', [arn('dynamodb', 'table/t')]],
  [
    'secretsmanager:GetSecretValue',
    { SecretId: 's' },
    'secretsmanager:GetSecretValue',
    [arn('secretsmanager', 'secret:s-??????')],
  ],
  [
    'logs:FilterLogEvents',
    { logGroupName: '/aws/lambda/f' },
    'logs:FilterLogEvents',
    [arn('logs', 'log-group:/aws/lambda/f:log-stream:')],
  ],
] as const)('the call %s %j needs permission for %s', (name, input, action, resources) => {
  const findStateMachine = (token: string) => (token === 'known' ? STATE_MACHINE : undefined);
  expect(listRequiredAccess(site(name, { findStateMachine }), input)).toMatchObject([{ action, resources }]);
});

test('an export needs permissions for its bucket, and a new cluster needs them for its files and network', () => {
  const others = (name: string, input: object) =>
    listRequiredAccess(site(name), input)?.flatMap(({ action }) => (name === action ? [] : [action]));
  const copy = { SourceSnapshotName: 's', TargetSnapshotName: 's' };
  expect(others('elasticache:CopySnapshot', copy)).toEqual([]);
  const exported = others('elasticache:CopySnapshot', { ...copy, TargetBucket: 'b' });
  expect(exported).toEqual(expect.arrayContaining(['s3:ListAllMyBuckets', 's3:GetBucketAcl', 's3:PutObject']));
  const made = others('elasticache:CreateReplicationGroup', { SnapshotArns: ['arn:aws:s3:::b/c'], Tags: [{}] });
  const needed = ['s3:GetObject', 'elasticache:AddTagsToResource', 'ec2:CreateNetworkInterface'];
  expect(made).toEqual(expect.arrayContaining(needed));
});

test("condition keys are taken from the call's input", () => {
  const change = (Action: string, Name: string, Type: string) => ({ Action, ResourceRecordSet: { Name, Type } });
  const Changes = [change('DELETE', 'Sessions.Example.Internal.', 'CNAME'), change('CREATE', '*.ü.x', 'TXT')];
  const input = { HostedZoneId: 'Z1', ChangeBatch: { Changes } };
  expect(listRequiredAccess(site('route53:ChangeResourceRecordSets', { region: 'us-east-1' }), input)).toEqual([
    {
      action: 'route53:ChangeResourceRecordSets',
      resources: [zone],
      conditions: {
        'aws:RequestedRegion': 'us-east-1',
        'aws:SecureTransport': 'true',
        'aws:PrincipalAccount': ACCOUNT,
        'aws:PrincipalIsAWSService': 'false',
        'aws:ViaAWSService': 'false',
        'aws:PrincipalArn': ARN,
        'aws:PrincipalType': 'AssumedRole',
        'route53:ChangeResourceRecordSetsNormalizedRecordNames': ['sessions.example.internal', '\\052.\\303\\274.x'],
        'route53:ChangeResourceRecordSetsRecordTypes': ['CNAME', 'TXT'],
        'route53:ChangeResourceRecordSetsActions': ['DELETE', 'CREATE'],
      },
    },
  ]);
  const conditionsOf = (name: string, given: unknown) => listRequiredAccess(site(name), given)?.[0]?.conditions;
  expect(conditionsOf('monitoring:PutMetricData', { Namespace: 'N' })).toMatchObject({ 'cloudwatch:namespace': 'N' });
  expect(conditionsOf('ssm:PutParameter', { Name: 'a', Overwrite: true })).toMatchObject({ 'ssm:Overwrite': 'true' });
});

test('grants with wildcards match the intended resources', () => {
  const iam = createIam();
  const grants = [
    ['lambda:InvokeFunction', `${arn('lambda', 'function:f')}:*`],
    ['logs:FilterLogEvents', `${arn('logs', 'log-group:/aws/lambda/f')}:*`],
    ['secretsmanager:GetSecretValue', arn('secretsmanager', 'secret:s-??????')],
  ];
  for (const [Action, Resource] of grants) iam.allow(ARN, { Statement: { Effect: 'Allow', Action, Resource } });
  const allowed = (name: string, input: unknown) => judgeCall(iam.authorize, site(name), input).verdict.allowed;
  expect(allowed('lambda:Invoke', { FunctionName: 'f:live' })).toBe(true);
  // The unqualified function is a different resource from its versions and aliases.
  expect(allowed('lambda:Invoke', { FunctionName: 'f' })).toBe(false);
  expect(allowed('logs:FilterLogEvents', { logGroupName: '/aws/lambda/f' })).toBe(true);
  expect(allowed('secretsmanager:GetSecretValue', { SecretId: 's' })).toBe(true);
  expect(allowed('secretsmanager:GetSecretValue', { SecretId: 'other' })).toBe(false);
});
