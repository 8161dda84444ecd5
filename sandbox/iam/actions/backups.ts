import type { Access } from '../../iam.ts';
import type { IamCallContext } from '../actions.ts';
import {
  arn,
  getInputRecords,
  getInputString,
  getInputStrings,
  getViaServiceCondition,
  type Input,
  onAllResources,
  onArn,
  type PermissionRow,
  type PermissionTable,
} from './row.ts';

const toBucketArn = (name = '*'): string => `arn:aws:s3:::${name}`;
const toObjectArn = (input: Input): string =>
  `${toBucketArn(getInputString(input, 'Bucket'))}/${getInputString(input, 'Key') ?? '*'}`;

/** Every sandbox bucket belongs to the sandbox's only account. */
const getResourceAccountCondition = ({ account }: IamCallContext) => ({ 's3:ResourceAccount': account });

const onObject =
  (action: string): PermissionRow =>
  (input, call) => [
    {
      action: getInputString(input, 'VersionId') ? `${action}Version` : action,
      resources: [toObjectArn(input)],
      conditions: getResourceAccountCondition(call),
    },
  ];

const s3: PermissionTable = {
  's3:PutObject': onObject('s3:PutObject'),
  's3:GetObject': onObject('s3:GetObject'),
  's3:HeadObject': onObject('s3:GetObject'),
  's3:DeleteObject': onObject('s3:DeleteObject'),
  's3:ListObjectsV2': (input, call) => {
    const listConditions = {
      's3:prefix': getInputString(input, 'Prefix') ?? '',
      's3:delimiter': getInputString(input, 'Delimiter') ?? '',
    };
    const conditions = { ...listConditions, ...getResourceAccountCondition(call) };
    return [{ action: 's3:ListBucket', resources: [toBucketArn(getInputString(input, 'Bucket'))], conditions }];
  },
  's3:GetBucketLocation': (input) => [toBucketArn(getInputString(input, 'Bucket'))],
  's3:ListBuckets': () => [{ action: 's3:ListAllMyBuckets', resources: ['*'] }],
};

export const toElasticacheArns = (call: IamCallContext, type: string, name: string | undefined): readonly string[] =>
  name === undefined ? [] : [arn(call, 'elasticache', `${type}:${name.toLowerCase()}`)];

export const onNamedResource =
  (type: string, member: string): PermissionRow =>
  (input, call) => {
    const resources = toElasticacheArns(call, type, getInputString(input, member));
    return resources.length > 0 ? resources : ['*'];
  };

const onSnapshot = onNamedResource('snapshot', 'SnapshotName');

/**
 * The additional permissions that a caller needs to export to a bucket. The user guide ("Exporting a backup") requires
 * access to all of its objects, and does not specify which ones ElastiCache uses.
 */
export const getExportBucketAccess = (bucket: string): readonly Access[] => [
  { action: 's3:ListAllMyBuckets', resources: ['*'] },
  ...['s3:GetBucketLocation', 's3:ListBucket', 's3:GetBucketAcl'].map((action) => ({
    action,
    resources: [toBucketArn(bucket)],
  })),
  ...['s3:PutObject', 's3:GetObject', 's3:DeleteObject'].map((action) => ({
    action,
    resources: [`${toBucketArn(bucket)}/*`],
  })),
  { action: 's3:GetObject', resources: [`${toBucketArn(bucket)}/*.rdb`], isIndirect: true },
];

/**
 * The "Dependent actions" of CreateReplicationGroup and DeleteReplicationGroup in the Service Authorization Reference.
 * ElastiCache uses them to attach the nodes to the VPC.
 */
const networkAccess: readonly Access[] = [
  'ec2:CreateNetworkInterface',
  'ec2:DeleteNetworkInterface',
  'ec2:DescribeNetworkInterfaces',
  'ec2:DescribeSubnets',
  'ec2:DescribeVpcs',
].map((action) => ({ action, resources: ['*'] }));

/** ElastiCache uses a customer managed key with the caller's permissions (user guide, "At-Rest Encryption"). */
export const getKmsKeyAccess = (key: string | undefined, call: IamCallContext): readonly Access[] =>
  key === undefined
    ? []
    : ['kms:DescribeKey', 'kms:CreateGrant', 'kms:GenerateDataKey', 'kms:Decrypt'].map((action) => ({
        action,
        resources: [key],
        conditions: getViaServiceCondition(call),
      }));

/**
 * The permissions for a destination that has received these logs before ("Logging destinations" and the CloudWatch Logs
 * user guide).
 */
const getLogDeliveryAccess = (deliveries: readonly Input[], call: IamCallContext): readonly Access[] =>
  deliveries.flatMap(({ DestinationDetails }) => {
    const stream = getInputString(Object(Object(DestinationDetails).KinesisFirehoseDetails), 'DeliveryStream');
    const streams = stream === undefined ? [] : [arn(call, 'firehose', `deliverystream/${stream}`)];
    return [
      ...['CreateLogDelivery', 'GetLogDelivery', 'UpdateLogDelivery', 'DeleteLogDelivery', 'ListLogDeliveries'].map(
        (action) => ({ action: `logs:${action}`, resources: ['*'] }),
      ),
      ...streams.map((streamArn) => ({ action: 'firehose:TagDeliveryStream', resources: [streamArn] })),
    ];
  });

/** "CreateSnapshot permission is required to create a final snapshot" (service model). */
const onFinalSnapshot: PermissionRow = (input, call) =>
  toElasticacheArns(call, 'snapshot', getInputString(input, 'FinalSnapshotIdentifier')).flatMap((snapshot) => [
    snapshot,
    { action: 'elasticache:CreateSnapshot', resources: [snapshot] },
  ]);

const elasticache: PermissionTable = {
  'elasticache:CreateSnapshot': (input, call) => [
    ...toElasticacheArns(call, 'snapshot', getInputString(input, 'SnapshotName')),
    ...toElasticacheArns(call, 'cluster', getInputString(input, 'CacheClusterId')),
    ...toElasticacheArns(call, 'replicationgroup', getInputString(input, 'ReplicationGroupId')),
  ],
  'elasticache:CopySnapshot': (input, call) => {
    const [target = '', bucket] = [getInputString(input, 'TargetSnapshotName'), getInputString(input, 'TargetBucket')];
    const snapshots = [getInputString(input, 'SourceSnapshotName'), target].flatMap((name) =>
      toElasticacheArns(call, 'snapshot', name),
    );
    return [...snapshots, ...(bucket === undefined ? [] : getExportBucketAccess(bucket))];
  },
  'elasticache:DeleteReplicationGroup': (input, call) => [
    ...toElasticacheArns(call, 'replicationgroup', getInputString(input, 'ReplicationGroupId')),
    ...onFinalSnapshot(input, call),
    ...networkAccess,
  ],
  'elasticache:DeleteCacheCluster': (input, call) => [
    ...toElasticacheArns(call, 'cluster', getInputString(input, 'CacheClusterId')),
    ...onFinalSnapshot(input, call),
    ...networkAccess,
  ],
  'elasticache:DescribeCacheSubnetGroups': onNamedResource('subnetgroup', 'CacheSubnetGroupName'),
  'elasticache:DescribeCacheParameterGroups': onNamedResource('parametergroup', 'CacheParameterGroupName'),
  'elasticache:DescribeUserGroups': onNamedResource('usergroup', 'UserGroupId'),
  'elasticache:DescribeUsers': onNamedResource('user', 'UserId'),
  'elasticache:DescribeCacheEngineVersions': onAllResources,
  'elasticache:DescribeReservedCacheNodesOfferings': onAllResources,
  'elasticache:ListTagsForResource': onArn('ResourceName'),
  'ec2:DescribeSecurityGroups': onAllResources,
  'ec2:DescribeSubnets': onAllResources,
  'kms:DescribeKey': onArn('KeyId'),
  'elasticache:DescribeSnapshots': onSnapshot,
  'elasticache:DeleteSnapshot': onSnapshot,
  'elasticache:CreateReplicationGroup': (input, call) => {
    const group = toElasticacheArns(call, 'replicationgroup', getInputString(input, 'ReplicationGroupId'));
    const files = getInputStrings(input, 'SnapshotArns');
    return [
      ...group,
      // If no parameter group is specified, IAM evaluates the literal `parametergroup:*` instead of the default group.
      ...toElasticacheArns(call, 'parametergroup', getInputString(input, 'CacheParameterGroupName') ?? '*'),
      ...toElasticacheArns(call, 'subnetgroup', getInputString(input, 'CacheSubnetGroupName')),
      ...getInputStrings(input, 'UserGroupIds').flatMap((id) => toElasticacheArns(call, 'usergroup', id)),
      ...(getInputRecords(input, 'Tags').length > 0
        ? [{ action: 'elasticache:AddTagsToResource', resources: group }]
        : []),
      ...networkAccess,
      ...getKmsKeyAccess(getInputString(input, 'KmsKeyId'), call),
      ...getLogDeliveryAccess(getInputRecords(input, 'LogDeliveryConfigurations'), call),
      ...(files.length > 0 ? [{ action: 's3:GetObject', resources: files, isIndirect: true }] : []),
    ];
  },
};

/** The permissions for backup and restore operations. */
export const backupPermissions: PermissionTable = { ...s3, ...elasticache };
