import type { Site } from '../actions.ts';
import type { Conditions } from '../conditions.ts';
import { arn, type Input, onAll, type Row, type Rows, recordsOf, textOf, textsOf, unique } from './row.ts';

// Each action's resources: https://docs.aws.amazon.com/service-authorization/latest/reference/

// ElastiCache stores identifiers in lower case, so policies must also use lower case.
const idOf = (input: Input, member: string): string | undefined => textOf(input, member)?.toLowerCase();

/** A Global Datastore is not Regional, so its ARN has no Region. */
const onGlobalGroup: Row = (input, { account }) => {
  const id = idOf(input, 'GlobalReplicationGroupId');
  return [id === undefined ? '*' : `arn:aws:elasticache::${account}:globalreplicationgroup:${id}`];
};

/**
 * A request for a specific resource is authorised on that resource. A request for all resources requires permission on
 * `*`.
 */
const describe =
  (member: string, type: string): Row =>
  (input, site) => {
    const id = idOf(input, member);
    return [id === undefined ? '*' : arn(site, 'elasticache', `${type}:${id}`)];
  };

const elasticache: Rows = {
  'elasticache:DescribeGlobalReplicationGroups': onGlobalGroup,
  'elasticache:FailoverGlobalReplicationGroup': onGlobalGroup,
  'elasticache:DisassociateGlobalReplicationGroup': onGlobalGroup,
  'elasticache:DeleteGlobalReplicationGroup': onGlobalGroup,
  // AWS chooses the id prefix, so the permission must cover any id.
  'elasticache:CreateGlobalReplicationGroup': (input, site) => [
    `arn:aws:elasticache::${site.account}:globalreplicationgroup:*`,
    arn(site, 'elasticache', `replicationgroup:${idOf(input, 'PrimaryReplicationGroupId')}`),
  ],
  'elasticache:DescribeReplicationGroups': describe('ReplicationGroupId', 'replicationgroup'),
  'elasticache:DescribeCacheClusters': describe('CacheClusterId', 'cluster'),
  'elasticache:DescribeCacheParameters': describe('CacheParameterGroupName', 'parametergroup'),
  'elasticache:DescribeEvents': onAll,
};

const tableOf = (input: Input, site: Site): string =>
  arn(site, 'dynamodb', `table/${textOf(input, 'TableName') ?? '*'}`);

const onTable: Row = (input, site) => [tableOf(input, site)];

/**
 * `dynamodb:LeadingKeys` is the item's partition key. The sandbox only recognises the journal's key, so a policy with
 * this condition denies every other call.
 */
const onItem: Row = (input, site) => {
  const key = textOf(Object(Object(input.Key ?? input.Item).datastore), 'S');
  const conditions: Conditions = key === undefined ? {} : { 'dynamodb:LeadingKeys': [key] };
  return [{ action: `dynamodb:${site.operation}`, resources: [tableOf(input, site)], conditions }];
};

const dynamodb: Rows = {
  'dynamodb:GetItem': onItem,
  'dynamodb:PutItem': onItem,
  'dynamodb:UpdateItem': onItem,
  'dynamodb:DeleteItem': onItem,
  'dynamodb:Query': onTable,
  'dynamodb:Scan': onTable,
  'dynamodb:DescribeTable': onTable,
  'dynamodb:ListTables': onAll,
};

/** `/a/b` and `a/b` have the same ARN. A selector (`name:3`) is not part of the ARN. */
const parameter = (site: Site, name = ''): string =>
  name.startsWith('arn:') ? name : arn(site, 'ssm', `parameter/${name.replace(/:.*$/, '').replace(/^\/+|\/+$/g, '')}`);

const onName: Row = (input, site) => [parameter(site, textOf(input, 'Name'))];

const ssm: Rows = {
  'ssm:GetParameter': onName,
  'ssm:GetParameterHistory': onName,
  'ssm:DeleteParameter': onName,
  'ssm:GetParameters': (input, site) => textsOf(input, 'Names').map((name) => parameter(site, name)),
  'ssm:PutParameter': (input, site) => {
    const resources = [parameter(site, textOf(input, 'Name'))];
    const conditions = { 'ssm:Overwrite': String(input.Overwrite === true) };
    const write = { action: 'ssm:PutParameter', resources, conditions };
    return recordsOf(input, 'Tags').length > 0 ? [write, { action: 'ssm:AddTagsToResource', resources }] : [write];
  },
  'ssm:GetParametersByPath': (input, site) => [
    {
      action: 'ssm:GetParametersByPath',
      resources: [parameter(site, textOf(input, 'Path'))],
      conditions: { 'ssm:Recursive': String(input.Recursive === true) },
    },
  ],
  'ssm:DescribeParameters': onAll,
};

const secretsmanager: Rows = {
  'secretsmanager:GetSecretValue': (input, site) => {
    const id = textOf(input, 'SecretId') ?? '*';
    // AWS chooses the last six characters of the ARN. A request by name does not include them, so the permission must
    // cover any suffix.
    const resource = id.startsWith('arn:') ? id : arn(site, 'secretsmanager', `secret:${id}-??????`);
    const version = textOf(input, 'VersionId');
    const conditions = {
      'secretsmanager:SecretId': resource,
      'secretsmanager:VersionStage': textOf(input, 'VersionStage') ?? 'AWSCURRENT',
      ...(version !== undefined && { 'secretsmanager:VersionId': version }),
    };
    return [{ action: 'secretsmanager:GetSecretValue', resources: [resource], conditions }];
  },
};

/** An id can have its type as a prefix: `/hostedzone/Z1`. */
const route53Arn = (kind: string, id = ''): string => `arn:aws:route53:::${kind}/${id.split('/').at(-1)}`;
const onZone =
  (member: string): Row =>
  (input) => [route53Arn('hostedzone', textOf(input, member))];

/**
 * Converts a name to lower case, removes the trailing dot, and octal-escapes everything except a-z, 0-9, `-`, `_` and
 * `.`.
 */
const normalized = (name = ''): string =>
  [...Buffer.from(name.toLowerCase().replace(/\.$/, ''))]
    .map((byte) => {
      const character = String.fromCharCode(byte);
      return /[a-z0-9._-]/.test(character) ? character : `\\${byte.toString(8).padStart(3, '0')}`;
    })
    .join('');

const route53: Rows = {
  'route53:ListHostedZones': onAll,
  'route53:GetHostedZone': onZone('Id'),
  'route53:ListResourceRecordSets': onZone('HostedZoneId'),
  'route53:ListResourceRecordSetProtections': onZone('HostedZoneId'),
  'route53:CreateResourceRecordSetProtections': onZone('HostedZoneId'),
  'route53:DeleteResourceRecordSetProtections': onZone('HostedZoneId'),
  'route53:GetChange': (input) => [route53Arn('change', textOf(input, 'Id'))],
  // https://docs.aws.amazon.com/Route53/latest/DeveloperGuide/specifying-rrset-conditions.html
  'route53:ChangeResourceRecordSets': (input) => {
    const changes = recordsOf(Object(input.ChangeBatch), 'Changes');
    const sets = changes.map(({ ResourceRecordSet }): Input => Object(ResourceRecordSet));
    const key = 'route53:ChangeResourceRecordSets';
    const conditions = {
      [`${key}NormalizedRecordNames`]: unique(sets.map((set) => normalized(textOf(set, 'Name')))),
      [`${key}RecordTypes`]: unique(sets.map((set) => textOf(set, 'Type'))),
      [`${key}Actions`]: unique(changes.map((one) => textOf(one, 'Action'))),
    };
    return [{ action: key, resources: [route53Arn('hostedzone', textOf(input, 'HostedZoneId'))], conditions }];
  },
};

/** The permissions for operations on datastores, DNS records and parameters. */
export const stores: Rows = { ...elasticache, ...dynamodb, ...ssm, ...secretsmanager, ...route53 };
