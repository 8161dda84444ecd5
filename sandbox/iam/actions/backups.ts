import type { Access } from '../../iam.ts';
import type { Site } from '../actions.ts';
import { arn, type Input, onAll, onArn, type Row, type Rows, recordsOf, textOf, textsOf, viaService } from './row.ts';

const bucketArn = (name = '*'): string => `arn:aws:s3:::${name}`;
const objectArn = (input: Input): string => `${bucketArn(textOf(input, 'Bucket'))}/${textOf(input, 'Key') ?? '*'}`;

/** Every sandbox bucket belongs to the sandbox's only account. */
const ownedBy = ({ account }: Site) => ({ 's3:ResourceAccount': account });

const onObject =
  (action: string): Row =>
  (input, site) => [
    {
      action: textOf(input, 'VersionId') ? `${action}Version` : action,
      resources: [objectArn(input)],
      conditions: ownedBy(site),
    },
  ];

const s3: Rows = {
  's3:PutObject': onObject('s3:PutObject'),
  's3:GetObject': onObject('s3:GetObject'),
  's3:HeadObject': onObject('s3:GetObject'),
  's3:DeleteObject': onObject('s3:DeleteObject'),
  's3:ListObjectsV2': (input, site) => {
    const listed = { 's3:prefix': textOf(input, 'Prefix') ?? '', 's3:delimiter': textOf(input, 'Delimiter') ?? '' };
    const conditions = { ...listed, ...ownedBy(site) };
    return [{ action: 's3:ListBucket', resources: [bucketArn(textOf(input, 'Bucket'))], conditions }];
  },
  's3:GetBucketLocation': (input) => [bucketArn(textOf(input, 'Bucket'))],
  's3:ListBuckets': () => [{ action: 's3:ListAllMyBuckets', resources: ['*'] }],
};

export const named = (site: Site, type: string, name: string | undefined): readonly string[] =>
  name === undefined ? [] : [arn(site, 'elasticache', `${type}:${name.toLowerCase()}`)];

export const onNamed =
  (type: string, member: string): Row =>
  (input, site) => {
    const resources = named(site, type, textOf(input, member));
    return resources.length > 0 ? resources : ['*'];
  };

const onSnapshot = onNamed('snapshot', 'SnapshotName');

/**
 * The additional permissions that a caller needs to export to a bucket. The user guide ("Exporting a backup") requires
 * access to all of its objects, and does not specify which ones ElastiCache uses.
 */
export const toBucket = (bucket: string): readonly Access[] => [
  { action: 's3:ListAllMyBuckets', resources: ['*'] },
  ...['s3:GetBucketLocation', 's3:ListBucket', 's3:GetBucketAcl'].map((action) => ({
    action,
    resources: [bucketArn(bucket)],
  })),
  ...['s3:PutObject', 's3:GetObject', 's3:DeleteObject'].map((action) => ({
    action,
    resources: [`${bucketArn(bucket)}/*`],
  })),
];

/**
 * The "Dependent actions" of CreateReplicationGroup and DeleteReplicationGroup in the Service Authorization Reference.
 * ElastiCache uses them to attach the nodes to the VPC.
 */
const toNetwork: readonly Access[] = [
  'ec2:CreateNetworkInterface',
  'ec2:DeleteNetworkInterface',
  'ec2:DescribeNetworkInterfaces',
  'ec2:DescribeSubnets',
  'ec2:DescribeVpcs',
].map((action) => ({ action, resources: ['*'] }));

/** ElastiCache uses a customer managed key with the caller's permissions (user guide, "At-Rest Encryption"). */
export const toKey = (key: string | undefined, site: Site): readonly Access[] =>
  key === undefined
    ? []
    : ['kms:DescribeKey', 'kms:CreateGrant', 'kms:GenerateDataKey', 'kms:Decrypt'].map((action) => ({
        action,
        resources: [key],
        conditions: viaService(site),
      }));

/**
 * The permissions for a destination that has received these logs before ("Logging destinations" and the CloudWatch Logs
 * user guide).
 */
const toLogs = (deliveries: readonly Input[], site: Site): readonly Access[] =>
  deliveries.flatMap(({ DestinationDetails }) => {
    const stream = textOf(Object(Object(DestinationDetails).KinesisFirehoseDetails), 'DeliveryStream');
    const streams = stream === undefined ? [] : [arn(site, 'firehose', `deliverystream/${stream}`)];
    return [
      ...['CreateLogDelivery', 'GetLogDelivery', 'UpdateLogDelivery', 'DeleteLogDelivery', 'ListLogDeliveries'].map(
        (action) => ({ action: `logs:${action}`, resources: ['*'] }),
      ),
      ...streams.map((each) => ({ action: 'firehose:TagDeliveryStream', resources: [each] })),
    ];
  });

/** "CreateSnapshot permission is required to create a final snapshot" (service model). */
const finalSnapshot: Row = (input, site) =>
  named(site, 'snapshot', textOf(input, 'FinalSnapshotIdentifier')).flatMap((snapshot) => [
    snapshot,
    { action: 'elasticache:CreateSnapshot', resources: [snapshot] },
  ]);

const elasticache: Rows = {
  'elasticache:CreateSnapshot': (input, site) => [
    ...named(site, 'snapshot', textOf(input, 'SnapshotName')),
    ...named(site, 'cluster', textOf(input, 'CacheClusterId')),
    ...named(site, 'replicationgroup', textOf(input, 'ReplicationGroupId')),
  ],
  'elasticache:CopySnapshot': (input, site) => {
    const [target = '', bucket] = [textOf(input, 'TargetSnapshotName'), textOf(input, 'TargetBucket')];
    const snapshots = [textOf(input, 'SourceSnapshotName'), target].flatMap((name) => named(site, 'snapshot', name));
    return [...snapshots, ...(bucket === undefined ? [] : toBucket(bucket))];
  },
  'elasticache:DeleteReplicationGroup': (input, site) => [
    ...named(site, 'replicationgroup', textOf(input, 'ReplicationGroupId')),
    ...finalSnapshot(input, site),
    ...toNetwork,
  ],
  'elasticache:DeleteCacheCluster': (input, site) => [
    ...named(site, 'cluster', textOf(input, 'CacheClusterId')),
    ...finalSnapshot(input, site),
    ...toNetwork,
  ],
  'elasticache:DescribeCacheSubnetGroups': onNamed('subnetgroup', 'CacheSubnetGroupName'),
  'elasticache:DescribeCacheParameterGroups': onNamed('parametergroup', 'CacheParameterGroupName'),
  'elasticache:DescribeUserGroups': onNamed('usergroup', 'UserGroupId'),
  'elasticache:DescribeUsers': onNamed('user', 'UserId'),
  'elasticache:DescribeCacheEngineVersions': onAll,
  'elasticache:ListTagsForResource': onArn('ResourceName'),
  'ec2:DescribeSecurityGroups': onAll,
  'ec2:DescribeSubnets': onAll,
  'kms:DescribeKey': onArn('KeyId'),
  'elasticache:DescribeSnapshots': onSnapshot,
  'elasticache:DeleteSnapshot': onSnapshot,
  'elasticache:CreateReplicationGroup': (input, site) => {
    const group = named(site, 'replicationgroup', textOf(input, 'ReplicationGroupId'));
    const files = textsOf(input, 'SnapshotArns');
    return [
      ...group,
      // If no parameter group is specified, IAM evaluates the literal `parametergroup:*` instead of the default group.
      ...named(site, 'parametergroup', textOf(input, 'CacheParameterGroupName') ?? '*'),
      ...named(site, 'subnetgroup', textOf(input, 'CacheSubnetGroupName')),
      ...textsOf(input, 'UserGroupIds').flatMap((id) => named(site, 'usergroup', id)),
      ...(recordsOf(input, 'Tags').length > 0 ? [{ action: 'elasticache:AddTagsToResource', resources: group }] : []),
      ...toNetwork,
      ...toKey(textOf(input, 'KmsKeyId'), site),
      ...toLogs(recordsOf(input, 'LogDeliveryConfigurations'), site),
      ...(files.length > 0 ? [{ action: 's3:GetObject', resources: files }] : []),
    ];
  },
};

/** The permissions for backup and restore operations. */
export const backups: Rows = { ...s3, ...elasticache };
