import type { IamCallContext } from '../actions.ts';
import type { Conditions } from '../conditions.ts';
import {
  arn,
  getInputRecords,
  getInputString,
  getInputStrings,
  type Input,
  onAllResources,
  type PermissionRow,
  type PermissionTable,
  unique,
} from './row.ts';

// Each action's resources: https://docs.aws.amazon.com/service-authorization/latest/reference/

// ElastiCache stores identifiers in lower case, so policies must also use lower case.
const getId = (input: Input, member: string): string | undefined => getInputString(input, member)?.toLowerCase();

/** A Global Datastore is not Regional, so its ARN has no Region. */
const onGlobalGroup: PermissionRow = (input, { account }) => {
  const id = getId(input, 'GlobalReplicationGroupId');
  return [id === undefined ? '*' : `arn:aws:elasticache::${account}:globalreplicationgroup:${id}`];
};

/**
 * A request for a specific resource is authorised on that resource. A request for all resources requires permission on
 * `*`.
 */
const onDescribe =
  (member: string, type: string): PermissionRow =>
  (input, call) => {
    const id = getId(input, member);
    return [id === undefined ? '*' : arn(call, 'elasticache', `${type}:${id}`)];
  };

const elasticache: PermissionTable = {
  'elasticache:DescribeGlobalReplicationGroups': onGlobalGroup,
  'elasticache:FailoverGlobalReplicationGroup': onGlobalGroup,
  'elasticache:DisassociateGlobalReplicationGroup': onGlobalGroup,
  'elasticache:DeleteGlobalReplicationGroup': onGlobalGroup,
  // AWS chooses the id prefix, so the permission must cover any id.
  'elasticache:CreateGlobalReplicationGroup': (input, call) => [
    `arn:aws:elasticache::${call.account}:globalreplicationgroup:*`,
    arn(call, 'elasticache', `replicationgroup:${getId(input, 'PrimaryReplicationGroupId')}`),
  ],
  'elasticache:DescribeReplicationGroups': onDescribe('ReplicationGroupId', 'replicationgroup'),
  'elasticache:DescribeCacheClusters': onDescribe('CacheClusterId', 'cluster'),
  'elasticache:DescribeCacheParameters': onDescribe('CacheParameterGroupName', 'parametergroup'),
  'elasticache:DescribeEvents': onAllResources,
};

const toTableArn = (input: Input, call: IamCallContext): string =>
  arn(call, 'dynamodb', `table/${getInputString(input, 'TableName') ?? '*'}`);

const onTable: PermissionRow = (input, call) => [toTableArn(input, call)];

/**
 * `dynamodb:LeadingKeys` is the item's partition key. The sandbox only recognises the journal's key, so a policy with
 * this condition denies every other call.
 */
const onItem: PermissionRow = (input, call) => {
  const key = getInputString(Object(Object(input.Key ?? input.Item).datastore), 'S');
  const conditions: Conditions = key === undefined ? {} : { 'dynamodb:LeadingKeys': [key] };
  return [{ action: `dynamodb:${call.operation}`, resources: [toTableArn(input, call)], conditions }];
};

const dynamodb: PermissionTable = {
  'dynamodb:GetItem': onItem,
  'dynamodb:PutItem': onItem,
  'dynamodb:UpdateItem': onItem,
  'dynamodb:DeleteItem': onItem,
  'dynamodb:Query': onTable,
  'dynamodb:Scan': onTable,
  'dynamodb:DescribeTable': onTable,
  'dynamodb:ListTables': onAllResources,
};

/** `/a/b` and `a/b` have the same ARN. A selector (`name:3`) is not part of the ARN. */
const toParameterArn = (call: IamCallContext, name = ''): string =>
  name.startsWith('arn:') ? name : arn(call, 'ssm', `parameter/${name.replace(/:.*$/, '').replace(/^\/+|\/+$/g, '')}`);

const onName: PermissionRow = (input, call) => [toParameterArn(call, getInputString(input, 'Name'))];

const ssm: PermissionTable = {
  'ssm:GetParameter': onName,
  'ssm:GetParameterHistory': onName,
  'ssm:DeleteParameter': onName,
  'ssm:GetParameters': (input, call) => getInputStrings(input, 'Names').map((name) => toParameterArn(call, name)),
  'ssm:PutParameter': (input, call) => {
    const resources = [toParameterArn(call, getInputString(input, 'Name'))];
    const conditions = { 'ssm:Overwrite': String(input.Overwrite === true) };
    const write = { action: 'ssm:PutParameter', resources, conditions };
    return getInputRecords(input, 'Tags').length > 0
      ? [write, { action: 'ssm:AddTagsToResource', resources }]
      : [write];
  },
  'ssm:GetParametersByPath': (input, call) => [
    {
      action: 'ssm:GetParametersByPath',
      resources: [toParameterArn(call, getInputString(input, 'Path'))],
      conditions: { 'ssm:Recursive': String(input.Recursive === true) },
    },
  ],
  'ssm:DescribeParameters': onAllResources,
};

const secretsmanager: PermissionTable = {
  'secretsmanager:GetSecretValue': (input, call) => {
    const id = getInputString(input, 'SecretId') ?? '*';
    // AWS chooses the last six characters of the ARN. A request by name does not include them, so the permission must
    // cover any suffix.
    const resource = id.startsWith('arn:') ? id : arn(call, 'secretsmanager', `secret:${id}-??????`);
    const version = getInputString(input, 'VersionId');
    const conditions = {
      'secretsmanager:SecretId': resource,
      'secretsmanager:VersionStage': getInputString(input, 'VersionStage') ?? 'AWSCURRENT',
      ...(version !== undefined && { 'secretsmanager:VersionId': version }),
    };
    return [{ action: 'secretsmanager:GetSecretValue', resources: [resource], conditions }];
  },
};

/** An id can have its type as a prefix: `/hostedzone/Z1`. */
const toRoute53Arn = (kind: string, id = ''): string => `arn:aws:route53:::${kind}/${id.split('/').at(-1)}`;
const onZone =
  (member: string): PermissionRow =>
  (input) => [toRoute53Arn('hostedzone', getInputString(input, member))];

/**
 * Converts a name to lower case, removes the trailing dot, and octal-escapes everything except a-z, 0-9, `-`, `_` and
 * `.`.
 */
const normaliseRecordName = (name = ''): string =>
  [...Buffer.from(name.toLowerCase().replace(/\.$/, ''))]
    .map((byte) => {
      const character = String.fromCharCode(byte);
      return /[a-z0-9._-]/.test(character) ? character : `\\${byte.toString(8).padStart(3, '0')}`;
    })
    .join('');

const route53: PermissionTable = {
  'route53:ListHostedZones': onAllResources,
  'route53:GetHostedZone': onZone('Id'),
  'route53:ListResourceRecordSets': onZone('HostedZoneId'),
  'route53:ListResourceRecordSetProtections': onZone('HostedZoneId'),
  'route53:CreateResourceRecordSetProtections': onZone('HostedZoneId'),
  'route53:DeleteResourceRecordSetProtections': onZone('HostedZoneId'),
  'route53:GetChange': (input) => [toRoute53Arn('change', getInputString(input, 'Id'))],
  // https://docs.aws.amazon.com/Route53/latest/DeveloperGuide/specifying-rrset-conditions.html
  'route53:ChangeResourceRecordSets': (input) => {
    const changes = getInputRecords(Object(input.ChangeBatch), 'Changes');
    const sets = changes.map(({ ResourceRecordSet }): Input => Object(ResourceRecordSet));
    const key = 'route53:ChangeResourceRecordSets';
    const conditions = {
      [`${key}NormalizedRecordNames`]: unique(sets.map((set) => normaliseRecordName(getInputString(set, 'Name')))),
      [`${key}RecordTypes`]: unique(sets.map((set) => getInputString(set, 'Type'))),
      [`${key}Actions`]: unique(changes.map((change) => getInputString(change, 'Action'))),
    };
    return [
      { action: key, resources: [toRoute53Arn('hostedzone', getInputString(input, 'HostedZoneId'))], conditions },
    ];
  },
};

/** The permissions for operations on datastores, DNS records and parameters. */
export const storagePermissions: PermissionTable = {
  ...elasticache,
  ...dynamodb,
  ...ssm,
  ...secretsmanager,
  ...route53,
};
