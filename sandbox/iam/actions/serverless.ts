import type { Access } from '../../iam.ts';
import type { Site } from '../actions.ts';
import { named, onNamed, toBucket, toKey } from './backups.ts';
import { arn, type Input, type Rows, recordsOf, textOf, textsOf } from './row.ts';

const cacheOf = (input: Input, site: Site) => named(site, 'serverlesscache', textOf(input, 'ServerlessCacheName'));

const snapshotOf = (input: Input, site: Site, member = 'ServerlessCacheSnapshotName') =>
  named(site, 'serverlesscachesnapshot', textOf(input, member));

const toTag = (input: Input, resources: readonly string[]): readonly Access[] =>
  recordsOf(input, 'Tags').length > 0 ? [{ action: 'elasticache:AddTagsToResource', resources }] : [];

/**
 * The dependent actions of CreateServerlessCache in the Service Authorization Reference, with the conditions that
 * `AmazonElastiCacheFullAccess` expects. That policy does not include `ec2:DeleteVpcEndpoints`, so the caller does not
 * need it.
 */
const toEndpoint = (input: Input, site: Site): readonly Access[] => {
  const endpoint = [arn(site, 'ec2', 'vpc-endpoint/*')];
  const service = `com.amazonaws.elasticache.serverless.${site.region}.vpce-svc-0a1b2c3d4e5f60718`;
  const network = [
    'vpc/*',
    ...textsOf(input, 'SubnetIds').map((id) => `subnet/${id}`),
    ...textsOf(input, 'SecurityGroupIds').map((id) => `security-group/${id}`),
  ];
  return [
    { action: 'ec2:CreateVpcEndpoint', resources: endpoint, conditions: { 'ec2:VpceServiceName': service } },
    { action: 'ec2:CreateVpcEndpoint', resources: network.map((each) => arn(site, 'ec2', each)) },
    { action: 'ec2:CreateTags', resources: endpoint, conditions: { 'ec2:CreateAction': 'CreateVpcEndpoint' } },
    ...['SecurityGroups', 'Subnets', 'Tags', 'VpcEndpoints', 'Vpcs'].map((what) => ({
      action: `ec2:Describe${what}`,
      resources: ['*'],
    })),
  ];
};

/** The permissions for serverless cache operations. */
export const serverless: Rows = {
  'elasticache:DescribeServerlessCaches': onNamed('serverlesscache', 'ServerlessCacheName'),
  'elasticache:DescribeServerlessCacheSnapshots': (input, site) => {
    const resources = [...snapshotOf(input, site), ...cacheOf(input, site)];
    return snapshotOf(input, site).length > 0 ? resources : ['*'];
  },
  'elasticache:CreateServerlessCacheSnapshot': (input, site) => [
    ...snapshotOf(input, site),
    ...cacheOf(input, site),
    ...toTag(input, snapshotOf(input, site)),
    ...toKey(textOf(input, 'KmsKeyId'), site),
  ],
  'elasticache:ExportServerlessCacheSnapshot': (input, site) => [
    ...snapshotOf(input, site),
    ...toBucket(textOf(input, 'S3BucketName') ?? '*'),
  ],
  'elasticache:DeleteServerlessCacheSnapshot': onNamed('serverlesscachesnapshot', 'ServerlessCacheSnapshotName'),
  'elasticache:CreateServerlessCache': (input, site) => {
    const sources = textsOf(input, 'SnapshotArnsToRestore');
    const files = sources.filter((source) => source.includes(':s3:::'));
    return [
      ...cacheOf(input, site),
      ...sources.filter((source) => !files.includes(source)),
      ...named(site, 'usergroup', textOf(input, 'UserGroupId')),
      ...toTag(input, cacheOf(input, site)),
      ...toEndpoint(input, site),
      ...toKey(textOf(input, 'KmsKeyId'), site),
      ...(files.length > 0 ? [{ action: 's3:GetObject', resources: files }] : []),
    ];
  },
  'elasticache:DeleteServerlessCache': (input, site) => [
    ...cacheOf(input, site),
    // "CreateServerlessCacheSnapshot permission is required to create a final snapshot" (service model).
    ...snapshotOf(input, site, 'FinalSnapshotName').flatMap((snapshot) => [
      snapshot,
      { action: 'elasticache:CreateServerlessCacheSnapshot', resources: [snapshot] },
    ]),
    { action: 'ec2:DescribeTags', resources: ['*'] },
  ],
};
