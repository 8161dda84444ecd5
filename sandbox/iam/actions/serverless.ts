import type { Access } from '../../iam.ts';
import type { IamCallContext } from '../actions.ts';
import { elasticacheArns, exportBucketAccess, kmsKeyAccess, onNamedResource } from './backups.ts';
import { arn, getInputRecords, getInputString, getInputStrings, type Input, type PermissionTable } from './row.ts';

const cacheArns = (input: Input, call: IamCallContext) =>
  elasticacheArns(call, 'serverlesscache', getInputString(input, 'ServerlessCacheName'));

const snapshotArns = (input: Input, call: IamCallContext, member = 'ServerlessCacheSnapshotName') =>
  elasticacheArns(call, 'serverlesscachesnapshot', getInputString(input, member));

const taggingAccess = (input: Input, resources: readonly string[]): readonly Access[] =>
  getInputRecords(input, 'Tags').length > 0 ? [{ action: 'elasticache:AddTagsToResource', resources }] : [];

/**
 * The dependent actions of CreateServerlessCache in the Service Authorization Reference, with the conditions that
 * `AmazonElastiCacheFullAccess` expects. That policy does not include `ec2:DeleteVpcEndpoints`, so the caller does not
 * need it.
 */
const vpcEndpointAccess = (input: Input, call: IamCallContext): readonly Access[] => {
  const endpoint = [arn(call, 'ec2', 'vpc-endpoint/*')];
  const service = `com.amazonaws.elasticache.serverless.${call.region}.vpce-svc-0a1b2c3d4e5f60718`;
  const network = [
    'vpc/*',
    ...getInputStrings(input, 'SubnetIds').map((id) => `subnet/${id}`),
    ...getInputStrings(input, 'SecurityGroupIds').map((id) => `security-group/${id}`),
  ];
  return [
    { action: 'ec2:CreateVpcEndpoint', resources: endpoint, conditions: { 'ec2:VpceServiceName': service } },
    { action: 'ec2:CreateVpcEndpoint', resources: network.map((each) => arn(call, 'ec2', each)) },
    { action: 'ec2:CreateTags', resources: endpoint, conditions: { 'ec2:CreateAction': 'CreateVpcEndpoint' } },
    ...['SecurityGroups', 'Subnets', 'Tags', 'VpcEndpoints', 'Vpcs'].map((resourceType) => ({
      action: `ec2:Describe${resourceType}`,
      resources: ['*'],
    })),
  ];
};

/** The permissions for serverless cache operations. */
export const serverless: PermissionTable = {
  'elasticache:DescribeServerlessCaches': onNamedResource('serverlesscache', 'ServerlessCacheName'),
  'elasticache:DescribeServerlessCacheSnapshots': (input, call) => {
    const resources = [...snapshotArns(input, call), ...cacheArns(input, call)];
    return snapshotArns(input, call).length > 0 ? resources : ['*'];
  },
  'elasticache:CreateServerlessCacheSnapshot': (input, call) => [
    ...snapshotArns(input, call),
    ...cacheArns(input, call),
    ...taggingAccess(input, snapshotArns(input, call)),
    ...kmsKeyAccess(getInputString(input, 'KmsKeyId'), call),
  ],
  'elasticache:ExportServerlessCacheSnapshot': (input, call) => [
    ...snapshotArns(input, call),
    ...exportBucketAccess(getInputString(input, 'S3BucketName') ?? '*'),
  ],
  'elasticache:DeleteServerlessCacheSnapshot': onNamedResource(
    'serverlesscachesnapshot',
    'ServerlessCacheSnapshotName',
  ),
  'elasticache:CreateServerlessCache': (input, call) => {
    const sources = getInputStrings(input, 'SnapshotArnsToRestore');
    const files = sources.filter((source) => source.includes(':s3:::'));
    return [
      ...cacheArns(input, call),
      ...sources.filter((source) => !files.includes(source)),
      ...elasticacheArns(call, 'usergroup', getInputString(input, 'UserGroupId')),
      ...taggingAccess(input, cacheArns(input, call)),
      ...vpcEndpointAccess(input, call),
      ...kmsKeyAccess(getInputString(input, 'KmsKeyId'), call),
      ...(files.length > 0 ? [{ action: 's3:GetObject', resources: files }] : []),
    ];
  },
  'elasticache:DeleteServerlessCache': (input, call) => [
    ...cacheArns(input, call),
    // "CreateServerlessCacheSnapshot permission is required to create a final snapshot" (service model).
    ...snapshotArns(input, call, 'FinalSnapshotName').flatMap((snapshot) => [
      snapshot,
      { action: 'elasticache:CreateServerlessCacheSnapshot', resources: [snapshot] },
    ]),
    { action: 'ec2:DescribeTags', resources: ['*'] },
  ],
};
