import { expect, test } from '@jest/globals';
import { Stack } from 'aws-cdk-lib';
import type { Config } from '../../functions/contract/config.ts';
import { deploymentNames } from '../../functions/contract/deployment.ts';
import { BackupBucket } from '../../infra/constructs/backup-buckets.ts';
import { namesWithCapitals } from './configurations.ts';
import { synthesise, templatesOf } from './synthesised.ts';
import { type SynthesisedStack, stackOf } from './templates.ts';

const region = 'us-west-2';
const readerTag = { Key: 'failover:reads-backups', Value: 'true' };

const listTaggedRoles = ({ resources }: SynthesisedStack): readonly string[] =>
  Object.entries(resources).flatMap(([id, resource]) =>
    JSON.stringify(resource).includes(JSON.stringify(readerTag)) ? id : [],
  );

test.each([
  [undefined, 'ExportSnapshot'],
  [true, 'TakeSnapshot'],
])(
  'with compact %s, only the roles of %s and CreateCluster are tagged, and before the Deny applies',
  (compact, exporter) => {
    const stack = stackOf(synthesise({ ...namesWithCapitals, compact } as Config), `failover-${region}`);
    const roles = listTaggedRoles(stack);
    expect(roles).toEqual([expect.stringContaining(`${exporter}Role`), expect.stringContaining('CreateClusterRole')]);
    expect(stack.ofType('AWS::S3::BucketPolicy')).toMatchObject([{ DependsOn: expect.arrayContaining([...roles]) }]);
  },
);

test("the Deny covers a backup's earlier versions, because the buckets keep deleted files", () => {
  const stacks = synthesise(namesWithCapitals);
  for (const name of [`failover-${region}`, `failover-copies-${region}`]) {
    const [policy] = stackOf(stacks, name).ofType('AWS::S3::BucketPolicy');
    expect(Object(policy?.Properties.PolicyDocument).Statement).toContainEqual(
      expect.objectContaining({ Sid: 'NoDownloads', Action: ['s3:GetObject', 's3:GetObjectVersion'] }),
    );
  }
});

test("the reader role has the deployment's name, tags and permissions boundary, and is deleted with its stack", () => {
  const config = { ...namesWithCapitals, name: 'staging', tags: { team: 'shop' }, permissionsBoundary: 'Boundary' };
  const [role, ...others] = stackOf(synthesise(config), `staging-failover-copies-${region}`).ofType('AWS::IAM::Role');
  expect([role?.DeletionPolicy, others]).toEqual([undefined, []]);
  expect(role?.Properties).toMatchObject({
    RoleName: `staging-failover-backup-reader-${region}`,
    PermissionsBoundary: `arn:aws:iam::${config.account}:policy/Boundary`,
    Tags: [readerTag, { Key: 'team', Value: 'shop' }],
  });
});

test("tags that leave no room for the reader's tag are refused at synthesis", () => {
  const tags = Object.fromEntries(Array.from({ length: 50 }, (_, index) => [`tag-${index}`, 'value']));
  expect(() => synthesise({ ...namesWithCapitals, tags })).toThrow(/tags: expected at most 49/);
});

test("the longest name of a reader role is within IAM's limit", () => {
  const { backupReaderRole } = deploymentNames({ account: '', name: 'a'.repeat(12) });
  expect(backupReaderRole('ap-southeast-7').length).toBeLessThanOrEqual(64);
});

test('each other Region of a cache gets a replication rule with its own ID and priority', () => {
  const { account, backups } = namesWithCapitals;
  const catalog = Object(backups?.catalog);
  const wide = { ...catalog, replicationGroups: { ...catalog.replicationGroups, 'eu-west-1': 'wide-euw1' } };
  const context = { config: { ...namesWithCapitals, datastores: {}, backups: { wide, catalog } }, region };
  const stacks = templatesOf(
    (app) => new BackupBucket(new Stack(app, 'Member', { env: { account, region } }), 'Bucket', { context }),
  );
  const { Rules } = Object(stackOf(stacks, 'Member').ofType('AWS::S3::Bucket')[0]?.Properties.ReplicationConfiguration);
  const summarise = ({ Id, Priority, Destination }: Record<string, unknown>) =>
    `${Id} ${Priority} ${/copies-\d+-([\w-]+)/.exec(JSON.stringify(Destination))?.[1]}`;
  expect(Rules.map(summarise)).toEqual(['wide 0 us-east-1', 'wide.eu-west-1 2 eu-west-1', 'catalog 1 us-east-1']);
});
