import { describe, expect, test } from '@jest/globals';
import demo from '../../failover.config.ts';
import type { Config } from '../../functions/contract/config.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { listOwnedResources } from '../../infra/constructs/ownership.ts';
import { cacheOf, everyKind, kmsKey } from './configurations.ts';
import { holdersIn } from './holder.ts';
import { memberStack } from './synthesised.ts';
import { demoTemplates, grantsIn, stackOf } from './templates.ts';

const { account } = demo;
const [east, west] = ['us-east-1', 'us-west-2'];
const own = `failover-backups-${account}-${west}`;
const backup = 'carts-202612222000';
const cache = (ServerlessCacheName: string) => ({ ServerlessCacheName });
const snapshot = { ServerlessCacheSnapshotName: backup };

const creation = (name: string) => ({
  ...cache(name),
  SnapshotArnsToRestore: [`arn:aws:s3:::failover-copies-${account}-${west}/${backup}/${backup}-0001.rdb`],
  ...{ SubnetIds: ['subnet-0a'], SecurityGroupIds: ['sg-0'], UserGroupId: 'carts-users', KmsKeyId: kmsKey },
  Tags: [{ Key: 'team', Value: 'shop' }],
});

const describers = ['OpenBackup', 'OpenRestore', 'PublishCache', 'WatchCaches'];
const ownDescribers = ['TakeSnapshot', 'WriteManifest', 'PruneBackups', 'CreateCluster', 'CheckCluster', 'WarmUp'];
const testDescribers = ['OpenRestore', 'CreateCluster', 'CheckCluster', 'PruneBackups', 'MeasureBackups'];

type Call = readonly [holders: readonly string[], called: `${'elasticache' | 'ec2' | 's3'}:${string}`, object, string?];

const needed: readonly Call[] = [
  [[...describers, ...ownDescribers, 'PeopleReader'], 'elasticache:DescribeServerlessCaches', cache('carts-w-b')],
  [testDescribers, 'elasticache:DescribeServerlessCaches', cache('restore-test-carts')],
  [describers, 'elasticache:DescribeServerlessCaches', cache('carts-e'), east],
  [describers, 'elasticache:DescribeCacheClusters', { CacheClusterId: 'jobs-e' }, east],
  [describers, 'elasticache:DescribeReplicationGroups', { ReplicationGroupId: 'jobs-e' }, east],
  [['TakeSnapshot'], 'elasticache:CreateServerlessCacheSnapshot', { ...cache('carts-w'), ...snapshot }],
  [['TakeSnapshot', 'ExportSnapshot', 'WriteManifest'], 'elasticache:DescribeServerlessCacheSnapshots', snapshot],
  [['ExportSnapshot'], 'elasticache:ExportServerlessCacheSnapshot', { ...snapshot, S3BucketName: own }],
  [['WriteManifest', 'CloseBackup'], 'elasticache:DeleteServerlessCacheSnapshot', snapshot],
  [
    ['WriteManifest'],
    'elasticache:ListTagsForResource',
    { ResourceName: `arn:aws:elasticache:${west}:${account}:serverlesscache:carts-w` },
  ],
  [['OpenRestore', 'MeasureBackups'], 'ec2:DescribeSubnets', {}],
  [['CreateCluster'], 'elasticache:CreateServerlessCache', creation('carts-w-b')],
  [['CreateCluster'], 'elasticache:CreateServerlessCache', creation('restore-test-carts')],
  [['MeasureBackups'], 'elasticache:DeleteServerlessCache', cache('restore-test-carts')],
  [['CloseRestore'], 's3:PutObject', { Bucket: own, Key: 'carts-proof.json' }],
  [['PruneBackups'], 's3:DeleteObject', { Bucket: own, Key: `${backup}/${backup}-0001.rdb` }],
];

const forbidden: readonly Call[] = [
  [['Backups'], 'elasticache:DeleteServerlessCache', cache('carts-w')],
  [['Backups'], 'elasticache:DeleteServerlessCache', cache('restore-test-other')],
  [['Backups'], 'elasticache:DeleteServerlessCache', cache('restore-test-jobs')],
  [['Backups'], 'elasticache:DeleteCacheCluster', { CacheClusterId: 'jobs-e' }, east],
  [['Backups'], 'elasticache:DeleteServerlessCache', { ...cache('restore-test-carts'), FinalSnapshotName: backup }],
  [['Backups'], 'elasticache:CreateServerlessCache', creation('other')],
  [['Backups'], 'elasticache:CreateServerlessCache', { ...creation('carts-w'), UserGroupId: 'other' }],
  [['Backups'], 'elasticache:DeleteServerlessCacheSnapshot', { ServerlessCacheSnapshotName: 'mine' }],
  [['ExportSnapshot', 'MeasureBackups'], 's3:PutObject', { Bucket: own, Key: 'carts-proof.json' }],
];

const more = Object.fromEntries(['a', 'b'].map((name) => [name, cacheOf('serverless', name)]));

describe.each<[string, Config]>([
  ['one cache of each kind', everyKind],
  ['many caches', { ...everyKind, backups: { ...everyKind.backups, ...more } }],
])('with %s', (_, config) => {
  const holderOf = holdersIn(memberStack(defineConfig(config), west), west);
  const those = (calls: readonly Call[], isAllowed: boolean) =>
    calls.flatMap(([holders, called, input, region]) =>
      holders
        .filter((name) => holderOf(name).call(called, input, region).verdict.allowed === isAllowed)
        .map((name) => `${name} ${called} ${JSON.stringify(input)}`),
    );

  test('each function is allowed to make its calls for serverless caches and standalone nodes', () => {
    expect(those(needed, false)).toEqual([]);
  });

  test('no role may delete anything but a test cache, keep its data, or create another cache', () => {
    expect(those(forbidden, true)).toEqual([]);
  });

  test('IAM authentication works on a serverless cache and its test cache, and a VPC endpoint is limited to those caches', () => {
    const resources = ['carts-w', 'restore-test-carts'].map(
      (name) => `arn:aws:elasticache:${west}:${account}:serverlesscache:${name}`,
    );
    expect(holderOf('CheckCluster').may({ action: 'elasticache:Connect', resources })).toBe(true);
    const toS3 = {
      action: 'ec2:CreateVpcEndpoint',
      resources: [`arn:aws:ec2:${west}:${account}:vpc-endpoint/*`],
      conditions: { 'ec2:VpceServiceName': `com.amazonaws.${west}.s3` },
    };
    expect(holderOf('CreateCluster').may(toS3)).toBe(false);
  });
});

test('a deployment without such caches has none of their permissions', async () => {
  const granted = grantsIn(stackOf(await demoTemplates(), `failover-${west}`)).filter(({ holder }) =>
    holder.startsWith('Backups'),
  );
  expect(JSON.stringify(granted).match(/serverless|VpcEndpoint|proof/gi)).toBeNull();
});

test('with only serverless caches, there are no permissions for nodes, their network interfaces or their logs', () => {
  const stack = memberStack({ ...demo, datastores: {}, backups: { carts: cacheOf('serverless', 'carts') } }, west);
  const actions = grantsIn(stack).flatMap(({ holder, actions }) => (holder.startsWith('Backups') ? actions : []));
  const nodePermissions =
    /ReplicationGroup|(Create|Copy|Describe|Delete)Snapshot|DescribeCache|NetworkInterface|firehose/;
  expect(actions).toContain('ec2:CreateVpcEndpoint');
  expect(actions.filter((action) => nodePermissions.test(action))).toEqual([]);
});

test("a serverless cache does not claim another deployment's replication group with the same name, but a node does", () => {
  const claimed = listOwnedResources({ config: everyKind, region: east }).map(({ exportName }) => exportName);
  expect(claimed.filter((name) => /carts|jobs/.test(name)).sort()).toEqual([
    'failover:cluster:jobs-e',
    'failover:cluster:jobs-e-b',
    'failover:serverless:carts-e',
    'failover:serverless:carts-e-b',
  ]);
});
