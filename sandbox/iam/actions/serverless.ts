import type { Access } from '../../iam.ts';
import type { IamCallContext } from '../actions.ts';
import { getExportBucketAccess, getKmsKeyAccess, onNamedResource, toElasticacheArns } from './backups.ts';
import { arn, getInputRecords, getInputString, getInputStrings, type Input, type PermissionTable } from './row.ts';

const toCacheArns = (input: Input, call: IamCallContext) =>
  toElasticacheArns(call, 'serverlesscache', getInputString(input, 'ServerlessCacheName'));

const toSnapshotArns = (input: Input, call: IamCallContext, member = 'ServerlessCacheSnapshotName') =>
  toElasticacheArns(call, 'serverlesscachesnapshot', getInputString(input, member));

const getTaggingAccess = (input: Input, resources: readonly string[]): readonly Access[] =>
  getInputRecords(input, 'Tags').length > 0 ? [{ action: 'elasticache:AddTagsToResource', resources }] : [];

/**
 * The dependent actions of CreateServerlessCache in the Service Authorization Reference, with the conditions that
 * `AmazonElastiCacheFullAccess` expects. That policy does not include `ec2:DeleteVpcEndpoints`, so the caller does not
 * need it.
 */
const getVpcEndpointAccess = (input: Input, call: IamCallContext): readonly Access[] => {
  const endpoint = [arn(call, 'ec2', 'vpc-endpoint/*')];
  const service = `com.amazonaws.elasticache.serverless.${call.region}.vpce-svc-0a1b2c3d4e5f60718`;
  const network = [
    'vpc/*',
    ...getInputStrings(input, 'SubnetIds').map((id) => `subnet/${id}`),
    ...getInputStrings(input, 'SecurityGroupIds').map((id) => `security-group/${id}`),
  ];
  return [
    { action: 'ec2:CreateVpcEndpoint', resources: endpoint, conditions: { 'ec2:VpceServiceName': service } },
    { action: 'ec2:CreateVpcEndpoint', resources: network.map((resource) => arn(call, 'ec2', resource)) },
    { action: 'ec2:CreateTags', resources: endpoint, conditions: { 'ec2:CreateAction': 'CreateVpcEndpoint' } },
    ...['SecurityGroups', 'Subnets', 'Tags', 'VpcEndpoints', 'Vpcs'].map((resourceType) => ({
      action: `ec2:Describe${resourceType}`,
      resources: ['*'],
    })),
  ];
};

/** The permissions for serverless cache operations. */
export const serverlessPermissions: PermissionTable = {
  'elasticache:DescribeServerlessCaches': onNamedResource('serverlesscache', 'ServerlessCacheName'),
  'elasticache:DescribeServerlessCacheSnapshots': (input, call) => {
    const resources = [...toSnapshotArns(input, call), ...toCacheArns(input, call)];
    return toSnapshotArns(input, call).length > 0 ? resources : ['*'];
  },
  'elasticache:CreateServerlessCacheSnapshot': (input, call) => [
    ...toSnapshotArns(input, call),
    ...toCacheArns(input, call),
    ...getTaggingAccess(input, toSnapshotArns(input, call)),
    ...getKmsKeyAccess(getInputString(input, 'KmsKeyId'), call),
  ],
  'elasticache:ExportServerlessCacheSnapshot': (input, call) => [
    ...toSnapshotArns(input, call),
    ...getExportBucketAccess(getInputString(input, 'S3BucketName') ?? '*'),
  ],
  'elasticache:DeleteServerlessCacheSnapshot': onNamedResource(
    'serverlesscachesnapshot',
    'ServerlessCacheSnapshotName',
  ),
  'elasticache:CreateServerlessCache': (input, call) => {
    const sources = getInputStrings(input, 'SnapshotArnsToRestore');
    const files = sources.filter((source) => source.includes(':s3:::'));
    return [
      ...toCacheArns(input, call),
      ...sources.filter((source) => !files.includes(source)),
      ...toElasticacheArns(call, 'usergroup', getInputString(input, 'UserGroupId')),
      ...getTaggingAccess(input, toCacheArns(input, call)),
      ...getVpcEndpointAccess(input, call),
      ...getKmsKeyAccess(getInputString(input, 'KmsKeyId'), call),
      ...(files.length > 0 ? [{ action: 's3:GetObject', resources: files, isIndirect: true }] : []),
    ];
  },
  'elasticache:DeleteServerlessCache': (input, call) => [
    ...toCacheArns(input, call),
    // "CreateServerlessCacheSnapshot permission is required to create a final snapshot" (service model).
    ...toSnapshotArns(input, call, 'FinalSnapshotName').flatMap((snapshot) => [
      snapshot,
      { action: 'elasticache:CreateServerlessCacheSnapshot', resources: [snapshot] },
    ]),
    { action: 'ec2:DescribeTags', resources: ['*'] },
  ],
};
