import { partitionOf } from '../contract/aws-regions.ts';
import type { BackedUpCache } from '../contract/backups.ts';
import type { ClusterOrder } from '../contract/restore.ts';
import type { CompleteBackup } from './choose-backup.ts';

/**
 * The settings for the cluster that is created from a backup. Undefined if the configuration restores nothing in the
 * Region. Pure.
 */
export const clusterOrder = (
  { manifest, bucket }: Pick<CompleteBackup, 'manifest' | 'bucket'>,
  { cache, region, nodeType }: { cache: BackedUpCache; region: string; nodeType?: string | undefined },
): ClusterOrder | undefined => {
  const { [region]: settings } = cache.restore;
  const { [region]: replicationGroupId } = cache.replicationGroups;
  if (!settings || replicationGroupId === undefined) return undefined;
  const { warmUp: _, ...given } = settings;
  return {
    ...(manifest.cluster && { parameterGroup: groupOfClusters(manifest) }),
    ...given,
    replicationGroupId,
    cache: manifest.cache,
    backup: manifest.backup,
    engine: manifest.engine,
    engineVersion: versionToAskFor(manifest.engineVersion),
    nodeType: nodeType ?? settings.nodeType ?? manifest.nodeType,
    port: manifest.port,
    replicas: manifest.replicas,
    slots: manifest.cluster ? rangesOf(manifest.shards) : [],
    files: manifest.shards.map(({ key }) => `arn:${partitionOf(region) ?? 'aws'}:s3:::${bucket}/${key}`),
    tls: cache.access.tls,
  };
};

const slotCount = 16_384;

/**
 * One slot range for each shard, as ElastiCache requires it. After a resharding, a shard may have several ranges. Then
 * the slots are spread evenly, and ElastiCache puts each key into the right shard.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/backups-seeding-redis.html
 */
const rangesOf = (shards: CompleteBackup['manifest']['shards']): string[] => {
  const start = (shard: number): number => Math.round((shard * slotCount) / shards.length);
  const isSimple = shards.every(({ slots }) => /^\d+-\d+$/.test(slots ?? ''));
  return shards.map(({ slots = '' }, shard) => (isSimple ? slots : `${start(shard)}-${start(shard + 1) - 1}`));
};

/**
 * The default parameter group with cluster mode enabled. It must be named, because ElastiCache otherwise creates a
 * cluster of one shard with cluster mode disabled.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/ParameterGroups.Engine.html
 */
const groupOfClusters = ({ engine, engineVersion }: CompleteBackup['manifest']): string => {
  const [major = '', minor = '0'] = engineVersion.split('.');
  const older = major === '6' ? '6.x' : `${major}.${minor}`;
  return `default.${engine}${Number(major) >= 7 ? major : older}.cluster.on`;
};

/**
 * From version 6 on, ElastiCache reports a patch version, but does not accept one in a request.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/engine-versions.html
 */
const versionToAskFor = (version: string): string => {
  const [major = '', minor = '0'] = version.split('.');
  return Number(major) >= 6 ? `${major}.${minor}` : version;
};
