import type { CfnFunction } from 'aws-cdk-lib/aws-lambda';
import { getRegionPartition } from '../../functions/contract/aws-regions.ts';
import type { BackedUpCache } from '../../functions/contract/backups.ts';
import { isSecretArn } from '../../functions/contract/cache-access.ts';
import type { Config, Datastore } from '../../functions/contract/config.ts';
import { type BackupEntry, listBackupEntries } from '../../functions/contract/default-backups.ts';
import { deploymentNames } from '../../functions/contract/deployment.ts';
import { type EcsService, formatServiceName } from '../../functions/contract/ecs-services.ts';
import { names } from '../../functions/contract/names.ts';
import type { Region } from '../../functions/contract/region.ts';

/** A stack's Region and its configuration. */
export interface RegionContext {
  readonly config: Config;
  readonly region: Region;
  /** The VPC that was passed to the construct. */
  readonly vpcConfig?: CfnFunction.VpcConfigProperty | undefined;
}

/** Lists the datastores that have a member in this Region, with their names. */
export const listLocalDatastores = ({ config, region }: RegionContext): readonly (readonly [string, Datastore])[] =>
  Object.entries(config.datastores).filter(([, { replicationGroups }]) => replicationGroups[region] !== undefined);

/** Lists the caches that this Region backs up or restores, with their names. */
export const listLocalCaches = ({ config, region }: RegionContext): readonly (readonly [string, BackedUpCache])[] =>
  Object.entries(config.backups ?? {}).filter(([, { replicationGroups }]) => replicationGroups[region] !== undefined);

/** Lists everything that this Region backs up: its caches, and the default entries of its datastores. */
export const listLocalBackups = ({ config, region }: RegionContext): readonly BackupEntry[] =>
  listBackupEntries(config).filter(([, { replicationGroups }]) => replicationGroups[region] !== undefined);

interface ProtectedEntry extends Pick<Datastore, 'dns' | 'replicationGroups'> {
  readonly name: string;
  /** The path of its settings in the configuration. */
  readonly setting: string;
}

/** Lists a Region's datastores and backed-up caches. */
export const listProtectedEntries = (context: RegionContext): readonly ProtectedEntry[] => [
  ...listLocalDatastores(context).map(([name, entry]) => ({ ...entry, name, setting: `datastores.${name}` })),
  ...listLocalCaches(context).map(([name, entry]) => ({ ...entry, name, setting: `backups.${name}` })),
];

/**
 * Lists a datastore's Regions, starting with this one. The fixed order keeps the templates consistent across Regions.
 */
export const listRegionsLocalFirst = (
  { replicationGroups }: Pick<Datastore, 'replicationGroups'>,
  { region }: RegionContext,
): readonly Region[] => [
  ...(replicationGroups[region] === undefined ? [] : [region]),
  ...Object.keys(replicationGroups).filter((otherRegion) => otherRegion !== region),
];

/** Every other Region that shares a datastore with this one. */
export const listPeerRegions = (context: RegionContext): readonly Region[] => [
  ...new Set(
    listLocalDatastores(context).flatMap(([, datastore]) => listRegionsLocalFirst(datastore, context).slice(1)),
  ),
];

/**
 * Builds the ARNs of resources that have fixed names. They are plain strings, because references would create
 * dependencies between stacks or constructs. `region` is the resource's Region.
 */
export const createArnBuilder = ({ config, region: localRegion }: RegionContext) => {
  const { account } = config;
  const { machine } = deploymentNames(config);
  const partition = getRegionPartition(localRegion) ?? 'aws';
  const arn = (service: string, region: string, rest: string) => `arn:${partition}:${service}:${region}:${rest}`;
  // ElastiCache stores all names in lowercase, and IAM compares ARNs case-sensitively.
  // https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/IAM.ResourceLevelPermissions.html
  const elastiCache = (region: string, resource: string) =>
    arn('elasticache', region, `${account}:${resource.toLowerCase()}`);

  return {
    partition,
    function: (name: string, region: string = localRegion) => arn('lambda', region, `${account}:function:${name}`),
    alarm: (name: string) => arn('cloudwatch', localRegion, `${account}:alarm:${name}`),
    parameter: (name: string, region: string = localRegion) => arn('ssm', region, `${account}:parameter${name}`),
    stateMachine: arn('states', localRegion, `${account}:stateMachine:${machine(names.stateMachine)}`),
    workflow: (name: string, region: string = localRegion) =>
      arn('states', region, `${account}:stateMachine:${machine(name)}`),
    executionPattern: (name: string, region: string = localRegion) =>
      arn('states', region, `${account}:execution:${machine(name)}:*`),
    defaultBus: arn('events', localRegion, `${account}:event-bus/default`),
    scheduleGroup: arn('scheduler', localRegion, `${account}:schedule-group/default`),
    /** The ARN of a global replication group does not include a Region. */
    globalReplicationGroup: (id: string) => elastiCache('', `globalreplicationgroup:${id}`),
    replicationGroup: (id: string, region: string) => elastiCache(region, `replicationgroup:${id}`),
    snapshot: (name: string) => elastiCache(localRegion, `snapshot:${name}`),
    cluster: (id: string, region: string = localRegion) => elastiCache(region, `cluster:${id}`),
    serverlessCache: (name: string, region: string) => elastiCache(region, `serverlesscache:${name}`),
    serverlessSnapshot: (name: string) => elastiCache(localRegion, `serverlesscachesnapshot:${name}`),
    /** A resource that a new cluster references. `kind` is `subnetgroup`, `parametergroup` or `usergroup`. */
    cacheSetting: (kind: string, name: string) => elastiCache(localRegion, `${kind}:${name}`),
    ecsService: (service: EcsService) => arn('ecs', localRegion, `${account}:service/${formatServiceName(service)}`),
    /** For a name, `??????` matches the random suffix. Unlike `*`, it does not match a secret with a longer name. */
    secret: (id: string): string =>
      isSecretArn(id) ? id : arn('secretsmanager', localRegion, `${account}:secret:${id}-??????`),
    bucket: (name: string) => `arn:${partition}:s3:::${name}`,
    cacheUser: (id: string, region: string) => elastiCache(region, `user:${id}`),
    /** Any KMS key in this Region, including keys that other accounts share. */
    anyKey: arn('kms', localRegion, '*:key/*'),
    /** Any resource of this type in this Region, in any account, because a shared subnet belongs to another account. */
    anyEc2Resource: (type: string) => arn('ec2', localRegion, `*:${type}/*`),
    role: (name: string) => arn('iam', '', `${account}:role/${name}`),
    accountRoot: arn('iam', '', `${account}:root`),
    policy: (pathAndName: string) => arn('iam', '', `${account}:policy/${pathAndName}`),
    zone: (id: string) => arn('route53', '', `:hostedzone/${id}`),
    anyRecordChange: arn('route53', '', ':change/*'),
  };
};

/** Whether any datastore in this Region has `announcePrimary` enabled. */
export const hasAnnouncePrimary = (context: RegionContext): boolean =>
  listLocalDatastores(context).some(([, { announcePrimary }]) => announcePrimary);
