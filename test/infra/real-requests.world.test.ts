import { expect, test } from '@jest/globals';
import demo from '../../failover.config.ts';
import type { ServiceId } from '../../sandbox/aws/service.ts';
import { pageOf } from '../docs/markdown.ts';
import { kmsKey, namesWithCapitals, restore } from './configurations.ts';
import { holdersIn } from './holder.ts';
import { memberStack } from './synthesised.ts';

/** Evaluates the synthesised policies as AWS would, for a configuration with realistic mixed-case names. */
const { account } = demo;
const region = 'us-west-2';
const stack = memberStack(namesWithCapitals, region);

const holderOf = holdersIn(stack, region);
const allowed = { allowed: true };
const [own, copies] = ['backups', 'copies'].map((kind) => `failover-${kind}-${account}-${region}`);
const backup = 'catalog-202612222000';

test('a cluster may be restored without a named parameter group, with capitals in its names, and with its own key', () => {
  const { verdict } = holderOf('CreateCluster').call('elasticache:CreateReplicationGroup', {
    ReplicationGroupId: 'catalog-usw2',
    SnapshotArns: [`arn:aws:s3:::${copies}/${backup}-0001.rdb`],
    CacheSubnetGroupName: restore.subnetGroup,
    UserGroupIds: restore.userGroups,
    KmsKeyId: kmsKey,
  });
  expect(verdict).toEqual(allowed);
});

test('a user with a capital in its name may authenticate to datastores and caches', () => {
  const resources = [`arn:aws:elasticache:${region}:${account}:user:failover`];
  for (const name of ['ProbeProbe', 'WatchCaches'])
    expect([name, holderOf(name).may({ action: 'elasticache:Connect', resources })]).toEqual([name, true]);
});

test('a node with any name may be backed up, but only under a backup name', () => {
  const take = (SnapshotName: string) =>
    holderOf('TakeSnapshot').call('elasticache:CreateSnapshot', {
      SnapshotName,
      CacheClusterId: 'older-than-its-group',
    });
  expect(take(backup).verdict).toEqual(allowed);
  expect(take('mine').verdict.allowed).toBe(false);
});

test("a backup's snapshot may be tagged, but a node may not", () => {
  const mayTag = (resource: string) =>
    holderOf('TakeSnapshot').may({
      action: 'elasticache:AddTagsToResource',
      resources: [`arn:aws:elasticache:${region}:${account}:${resource}`],
      conditions: { 'aws:TagKeys': ['team'] },
    });
  expect([`snapshot:${backup}`, 'cluster:production-001'].filter(mayTag)).toEqual([`snapshot:${backup}`]);
});

test('keys may be used only through ElastiCache', () => {
  for (const name of ['CreateCluster', 'TakeSnapshot', 'ExportSnapshot'])
    for (const action of ['kms:CreateGrant', 'kms:Decrypt']) {
      const may = (conditions = {}) => holderOf(name).may({ action, resources: [kmsKey], conditions });
      expect([name, may(), may({ 'kms:ViaService': `elasticache.${region}.amazonaws.com` })]).toEqual([
        name,
        false,
        true,
      ]);
    }
});

test('the export has the permissions that AWS documents, and cannot write or delete a manifest', () => {
  const { call } = holderOf('ExportSnapshot');
  const input = { SourceSnapshotName: backup, TargetSnapshotName: backup, TargetBucket: own };
  expect(call('elasticache:CopySnapshot', input).verdict).toEqual(allowed);
  for (const called of ['s3:PutObject', 's3:DeleteObject'] as const)
    expect(call(called, { Bucket: own, Key: `${backup}.json` }).verdict.allowed).toBe(false);
});

test("only the export and cluster creation may read a backup's data", () => {
  const roles = ['TakeSnapshot', 'ExportSnapshot', 'WriteManifest', 'PruneBackups', 'MeasureBackups', 'OpenRestore'];
  const mayRead = (name: string) =>
    [own, copies].some(
      (Bucket) => holderOf(name).call('s3:GetObject', { Bucket, Key: `${backup}-0001.rdb` }).verdict.allowed,
    );
  expect([...roles, 'CreateCluster', 'PeopleReader'].filter(mayRead)).toEqual(['ExportSnapshot', 'CreateCluster']);
});

test("backups cannot be copied to or read from another account's bucket", () => {
  const asked = [
    ['BucketReplication', 's3:ReplicateObject', `failover-copies-${account}-us-east-1/${backup}.json`],
    ['OpenRestore', 's3:GetObject', `${copies}/${backup}.json`],
  ] as const;
  for (const [name, action, object] of asked) {
    const mayIn = (owner: string) =>
      holderOf(name).may({
        action,
        resources: [`arn:aws:s3:::${object}`],
        conditions: { 's3:ResourceAccount': owner },
      });
    expect([name, mayIn(account), mayIn('999999999999')]).toEqual([name, true, false]);
  }
});

test('readers may make the calls for gdf status, history and report', () => {
  const Name = '/failover/sessions/endpoint';
  const executionArn = `arn:aws:states:${region}:${account}:execution:restore:one`;
  const calls: Readonly<Record<`${ServiceId}:${string}`, object>> = {
    'elasticache:DescribeGlobalReplicationGroups': { GlobalReplicationGroupId: 'ldgnf-sessions' },
    'elasticache:DescribeReplicationGroups': {},
    'monitoring:GetMetricData': {},
    'monitoring:DescribeAlarmHistory': {},
    'ssm:GetParameters': { Names: [Name, '/failover/sessions/switch'] },
    'ssm:GetParameter': { Name },
    'ssm:GetParameterHistory': { Name },
    'lambda:GetFunctionConfiguration': { FunctionName: 'failover-Reconcile' },
    'dynamodb:GetItem': { TableName: 'journal' },
    'dynamodb:Query': { TableName: 'journal' },
    'route53:ListResourceRecordSets': { HostedZoneId: 'Z0SESSIONS0EXAMPLE' },
    'states:ListStateMachines': {},
    'states:ListExecutions': { stateMachineArn: `arn:aws:states:${region}:${account}:stateMachine:failover` },
    'states:DescribeExecution': { executionArn },
    'states:GetExecutionHistory': { executionArn },
  };
  const { call } = holderOf('PeopleReader');
  expect(Object.entries(calls).filter(([called, input]) => !call(called as never, input).verdict.allowed)).toEqual([]);
});

/** The statements that SECURITY.md tells you to attach to your engineers' roles. */
const denials = JSON.parse(/```json\n([^`]*"Deny"[^`]*)```/.exec(pageOf('SECURITY.md').text)?.[1] ?? '');

test("the manual's Deny statements protect backup data even from an administrator, but let readers read the manifest", () => {
  const administrator = holderOf('nobody', denials, { Statement: [{ Effect: 'Allow', Action: '*', Resource: '*' }] });
  const reader = holderOf('PeopleReader', denials);
  for (const Bucket of [own, copies]) {
    expect(administrator.call('s3:GetObject', { Bucket, Key: `${backup}-0001.rdb` }).verdict.allowed).toBe(false);
    expect(reader.call('s3:GetObject', { Bucket, Key: `${backup}.json` }).verdict).toEqual(allowed);
  }
});

test("under the manual's Deny statements, operators can start every state machine except restore, and invoke only Reconcile", () => {
  const { call } = holderOf('PeopleOperator', denials, {
    Statement: [{ Effect: 'Allow', Action: 'lambda:InvokeFunction', Resource: '*' }],
  });
  const mayStart = (name: string) =>
    call('states:StartExecution', { stateMachineArn: `arn:aws:states:${region}:${account}:stateMachine:${name}` })
      .verdict.allowed;
  expect(['failover', 'game-day', 'backup', 'restore'].filter(mayStart)).toEqual(['failover', 'game-day', 'backup']);
  const functions = ['Reconcile', 'FenceCache-sessions', `${region}-FailoverWorkflowPromoteRegion-1A2B`];
  const mayInvoke = (name: string) => call('lambda:Invoke', { FunctionName: `failover-${name}` }).verdict.allowed;
  expect(functions.filter(mayInvoke)).toEqual(['Reconcile']);
});

const economical = Object.entries(demo.datastores).map(([name, it]) => [name, { ...it, profile: 'economy' }]);
const home = memberStack({ ...demo, datastores: Object.fromEntries(economical), backups: {} }, 'us-east-1');

test('with the economy profile, alarms evaluate whole minutes', () => {
  const periods = home.ofType('AWS::CloudWatch::Alarm').map(({ Properties }) => Properties.Period);
  expect(new Set(periods)).toEqual(new Set([60, 3600]));
});

test('readers may list the runs of a state machine that does not exist in the Region', () => {
  const [, policy] = Object.entries(home.resources).find(([id]) => id.includes('PeopleReader')) ?? [];
  expect(JSON.stringify(policy)).toMatch(/stateMachine:game-day.*stateMachine:restore/);
});
