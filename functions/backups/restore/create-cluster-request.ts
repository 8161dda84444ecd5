import { getRegionPartition } from '../../contract/aws-regions.ts';
import type { BackedUpCache } from '../../contract/backups.ts';
import { getKindTraits } from '../../contract/kinds.ts';
import { emptyOrigin } from '../../contract/lineage.ts';
import type { Engine } from '../../contract/manifest.ts';
import { type ClusterSettings, InheritedSettings, type Manifest } from '../../contract/manifest.ts';
import type { CreateClusterRequest } from '../../contract/restore.ts';
import type { CompleteBackup } from '../choose-backup.ts';
import { withUpgrade } from './engine.ts';
import { toCurrentNodeType } from './node-types.ts';
import { getOriginalSettings, isOriginalCluster } from './original-cluster.ts';

interface CreateOptions {
  readonly cache: BackedUpCache;
  readonly region: string;
  readonly nodeType?: string | undefined;
  /** The engine that the cache currently runs. It is used only if it is an upgrade. */
  readonly runningEngine?: Engine | undefined;
  readonly empty?: boolean | undefined;
  /** Leave out the cache's parameter group, unless the configuration names it. */
  readonly omitsInheritedGroup?: boolean;
  /** The ID, if it is not the Region's first one. */
  readonly identity?: Pick<CreateClusterRequest, 'replicationGroupId' | 'testedBy'> | undefined;
}

/**
 * Builds the create request for a cluster that is restored from a backup. Undefined if the Region has no restore
 * settings. Pure.
 */
export const buildCreateRequest = (
  backup: Pick<CompleteBackup, 'manifest' | 'bucket'>,
  { cache, region, nodeType: requestedNodeType, runningEngine, empty, identity, omitsInheritedGroup }: CreateOptions,
): CreateClusterRequest | undefined => {
  const [manifest, bucket] = [withUpgrade(backup.manifest, runningEngine), backup.bucket];
  const { [region]: settings } = cache.restore;
  const { [region]: replicationGroupId } = cache.replicationGroups;
  if (!settings || replicationGroupId === undefined) return undefined;
  const { warmUp: _, testSchedule: __, spare: ___, ...configuredSettings } = settings;
  // ElastiCache rejects optional TLS in combination with a password or a user group.
  // https://github.com/cloudposse/terraform-aws-elasticache-redis/issues/239
  const isTlsOptional =
    manifest.settings?.isTlsOptional === true && cache.access.auth === 'none' && !configuredSettings.userGroups;
  const tls = cache.access.tls || isTlsOptional;
  const nodeType = getKindTraits(cache).hasNodes
    ? (requestedNodeType ?? toCurrentNodeType(settings.nodeType ?? manifest.nodeType))
    : undefined;
  const inheritedGroup = omitsInheritedGroup ? undefined : findInheritedGroup(manifest, { cache, region });
  // Encrypting the original cluster would make Terraform replace it. A configured key asks for encryption.
  const isUnencrypted =
    isOriginalCluster(cache, { region, id: identity?.replicationGroupId ?? replicationGroupId }) &&
    getOriginalSettings(manifest, cache)?.isUnencrypted === true &&
    settings.kmsKey === undefined;
  return {
    ...(manifest.cluster && nodeType !== undefined && { parameterGroup: getClusterModeParameterGroup(manifest) }),
    ...configuredSettings,
    ...(inheritedGroup && !settings.parameterGroup && { parameterGroup: inheritedGroup }),
    replicationGroupId,
    cache: manifest.cache,
    backup: empty ? emptyOrigin : manifest.backup,
    engine: manifest.engine,
    engineVersion: toRequestVersion(manifest.engineVersion),
    ...(nodeType !== undefined && { nodeType }),
    port: manifest.port,
    replicas: manifest.replicas,
    slots: manifest.cluster ? getSlotRanges(manifest.shards) : [],
    files: (empty ? [] : manifest.shards).map(
      ({ key }) => `arn:${getRegionPartition(region) ?? 'aws'}:s3:::${bucket}/${key}`,
    ),
    tls,
    ...(manifest.settings && {
      kept: {
        ...getKeptSettings(manifest, { nodeType, tls }),
        ...(isTlsOptional && { isTlsOptional }),
        ...(isUnencrypted && { isUnencrypted }),
        ...getLogSettings(region, manifest),
      },
    }),
    ...identity,
  };
};

/**
 * Parameter groups are Regional, so a cluster gets the one that the cache last had in its Region. The group that
 * ElastiCache generates for a member of a Global Datastore belongs to that datastore.
 */
const findInheritedGroup = (
  manifest: Manifest,
  { cache, region }: Pick<CreateOptions, 'cache' | 'region'>,
): string | undefined => {
  const group =
    (region === manifest.region ? manifest.settings?.parameterGroup : undefined) ??
    (region === cache.home ? getOriginalSettings(manifest, cache)?.parameterGroup : undefined);
  return group?.startsWith('global-datastore-') ? undefined : group;
};

/**
 * Durability requires TLS and one of these node families. A cluster without durability is better than no cluster.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/Durability.Limitations.html
 */
const durableFamilies = ['r8g', 'r7g', 'r6g', 'm8g', 'm7g', 'm6g', 'c8gn', 'c7gn'];

const getKeptSettings = (
  manifest: Manifest,
  { nodeType, tls }: Pick<CreateClusterRequest, 'nodeType' | 'tls'>,
): InheritedSettings => {
  const {
    durability,
    isTlsOptional: _,
    logs: __,
    isUnencrypted: ___,
    ...otherSettings
  } = InheritedSettings.parse(manifest.settings);
  const [family, originalFamily] = [nodeType, manifest.nodeType].map((type) => type?.split('.')[1]);
  const supportsDurability = tls && family !== undefined && [originalFamily, ...durableFamilies].includes(family);
  return { ...otherSettings, ...(durability !== undefined && supportsDurability && { durability }) };
};

/**
 * Log destinations are Regional, so a cluster gets the ones that the cache last had in its Region. There is no need to
 * check the engine: log delivery requires a minimum version, and a restore never downgrades.
 */
const getLogSettings = (region: string, { settings, region: origin }: Manifest): InheritedSettings => {
  const logs = region === origin ? settings?.logs : settings?.logsElsewhere;
  return logs ? { logs } : {};
};

/** Lists the settings that the backed-up cluster had and the restored one lacks, as sentence fragments. Pure. */
export const listMissingSettings = (
  { settings: original = {} }: Manifest,
  request: CreateClusterRequest,
): readonly string[] => {
  const { parameterGroup, kmsKey } = findDroppedResources(original, request);
  return [
    original.durability && !request.kept?.durability && `durability (${original.durability})`,
    original.tls && !request.tls && 'TLS (set access.tls)',
    original.isTlsOptional &&
      request.tls &&
      !request.kept?.isTlsOptional &&
      'connections without TLS (authentication requires TLS)',
    parameterGroup && `the parameter group ${parameterGroup} (set parameterGroup)`,
    original.userGroup && !request.userGroups && `the user group ${original.userGroup} (set userGroups)`,
    kmsKey && 'your own KMS key (set kmsKey)',
    original.networkType && 'IPv6',
    original.deliversLogs && !request.kept?.logs && 'log delivery',
    original.areTagsUnknown && 'tags (they could not be read)',
    original.notificationTopic && 'SNS notifications',
  ].filter((setting) => typeof setting === 'string');
};

export const hasCustomGroup = ({ parameterGroup = 'default.' }: CreateClusterRequest): boolean =>
  !parameterGroup.startsWith('default.');

/** Returns the cache's parameter group and KMS key, if the request has none. An earlier restore may have dropped them. */
export const findDroppedResources = (
  settings: ClusterSettings | undefined,
  request: CreateClusterRequest,
): Pick<ClusterSettings, 'parameterGroup' | 'kmsKey'> => {
  const { parameterGroup, kmsKey } = { ...settings?.original, ...settings };
  return { ...(!hasCustomGroup(request) && { parameterGroup }), ...(!request.kmsKey && { kmsKey }) };
};

/** Lists the features that a restored cluster gets although the backed-up one lacked them. Pure. */
export const listAddedSettings = (
  { settings, replicas }: Manifest,
  { kept }: CreateClusterRequest,
): readonly string[] => [
  ...(settings?.isUnencrypted && !kept?.isUnencrypted ? ['encryption at rest'] : []),
  ...(settings?.lacksMultiAz && replicas > 0 ? ['Multi-AZ'] : []),
];

const slotCount = 16_384;

/**
 * Returns one slot range per shard, as ElastiCache requires. After resharding, a shard may have several ranges. In that
 * case the slots are spread evenly, and ElastiCache puts each key into the correct shard.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/backups-seeding-redis.html
 */
const getSlotRanges = (shards: CompleteBackup['manifest']['shards']): string[] => {
  const getFirstSlot = (shard: number): number => Math.round((shard * slotCount) / shards.length);
  const hasSingleRanges = shards.every(({ slots = '' }) => /^\d+-\d+$/.test(slots));
  return shards.map(({ slots = '' }, shard) =>
    hasSingleRanges ? slots : `${getFirstSlot(shard)}-${getFirstSlot(shard + 1) - 1}`,
  );
};

/**
 * Returns the default parameter group for cluster mode enabled. It must be specified, because ElastiCache otherwise
 * creates a single-shard cluster with cluster mode disabled.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/ParameterGroups.Engine.html
 */
const getClusterModeParameterGroup = ({ engine, engineVersion }: CompleteBackup['manifest']): string => {
  const [major, minor = '0'] = engineVersion.split('.');
  const legacyFamily = major === '6' ? '6.x' : `${major}.${minor}`;
  return `default.${engine}${Number(major) >= 7 ? major : legacyFamily}.cluster.on`;
};

/**
 * For version 6 and later, ElastiCache reports a patch version but does not accept one in a request.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/engine-versions.html
 */
export const toRequestVersion = (version: string): string => {
  const [major, minor = '0'] = version.split('.');
  return Number(major) >= 6 ? `${major}.${minor}` : version;
};
