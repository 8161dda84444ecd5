import type { BackedUpCache } from '../../contract/backups.ts';
import type { Limits, Manifest } from '../../contract/manifest.ts';
import type { Region } from '../../contract/region.ts';
import type { CreateClusterRequest } from '../../contract/restore.ts';
import type { CurrentCluster } from '../../contract/restore-checks.ts';
import { formatDateTime } from '../../shared/time.ts';
import { canonicalJson } from '../../state/published-parameter.ts';
import type { CallResult } from '../../views.ts';
import type { Finding } from '../checks/findings.ts';
import { findLatestGoodBackup, isComplete, type StoredBackup } from '../choose-backup.ts';
import { compareEngines, formatEngine } from './engine.ts';
import { findReplacementNodeType } from './node-types.ts';
import { getOriginalSettings, isOriginalCluster } from './original-cluster.ts';

/** Warnings about things that would not block a restore but would be a surprise afterwards. Pure. */

const warning = (subject: string, detail: string, remedy: string): readonly Finding[] => [
  { reason: 'RestoreDiffers', subject, detail, todo: remedy },
];

const smallSizes = ['micro', 'small', 'medium', 'large', 'xlarge'];

/** Ranks the sizes within a node family. */
const rankSize = (size: string): number =>
  smallSizes.includes(size) ? smallSizes.indexOf(size) : smallSizes.length + Number.parseInt(size, 10);

/** Undefined for node types from different families, because their names do not show which has more memory. */
const isLarger = (nodeType: string, otherNodeType: string): boolean | undefined => {
  const [[, family, size = ''], [, otherFamily, otherSize = '']] = [nodeType.split('.'), otherNodeType.split('.')];
  return family === otherFamily ? rankSize(size) > rankSize(otherSize) : undefined;
};

/**
 * Returns the node type of a cache that was scaled up after its backup. A scaled-down node type is not used, because it
 * may be too small for the backup. A serverless cache's backup has no node type.
 */
export const getScaledUpNodeType = (
  { nodeType }: CurrentCluster,
  backup: Pick<Manifest, 'nodeType'>,
): string | undefined => (nodeType && (!backup.nodeType || isLarger(nodeType, backup.nodeType)) ? nodeType : undefined);

/**
 * Describes how a restored cluster would differ from the cache's current state or, if that is unknown, its state at the
 * backup.
 */
export const listChangeWarnings = (
  request: Pick<CreateClusterRequest, 'nodeType' | 'replicas' | 'kept'>,
  { present, manifest }: { readonly present: CurrentCluster; readonly manifest: Manifest },
): readonly Finding[] => {
  const { shards = 0, replicas = 0 } = present;
  const shortfalls = [
    ...(shards > manifest.shards.length ? [`${manifest.shards.length} of its ${shards} shards`] : []),
    ...(replicas > request.replicas ? [`${request.replicas} of its ${replicas} replicas per shard`] : []),
  ];
  return [
    ...listEngineWarnings(manifest, present),
    ...(request.nodeType ? listClusterModeWarnings(manifest, present) : []),
    ...listLimitWarnings(request.kept?.limits, present),
    ...listNodeTypeWarnings(request.nodeType, { present, manifest }),
    ...(shortfalls.length > 0
      ? warning(
          'layout',
          `The cache has grown since the backup, so the restored cluster would have ${shortfalls.join(', and ')}`,
          'Add the rest after the restore.',
        )
      : []),
  ];
};

const listNodeTypeWarnings = (
  requested: string | undefined,
  { present, manifest }: Parameters<typeof listChangeWarnings>[1],
): readonly Finding[] => {
  const { nodeType = manifest.nodeType } = present;
  if (!nodeType || !requested || isLarger(nodeType, requested) === false) return [];
  if (findReplacementNodeType(nodeType)) return listRetiredTypeWarnings(nodeType, requested);
  return warning(
    'nodeType',
    `The restored cluster would run on ${requested}, but the cache ${present.nodeType ? 'runs' : 'ran'} on ${nodeType}`,
    `If it needs that capacity, request node type ${nodeType}.`,
  );
};

/** Warns if a cluster would have the original's ID, but differ from it in an immutable setting. */
export const listReplacementWarnings = (
  { replicationGroupId: id, kmsKey }: CreateClusterRequest,
  { manifest, cache, region }: { readonly manifest: Manifest; readonly cache: BackedUpCache; readonly region: string },
): readonly Finding[] => {
  const original = isOriginalCluster(cache, { region, id }) ? getOriginalSettings(manifest, cache) : undefined;
  if (!original) return [];
  // ElastiCache may report a key by its ID, which is the end of its ARN.
  const [keyId, originalKeyId] = [kmsKey, original.kmsKey].map((key) => key?.split('/').at(-1));
  const differences = [
    ...(keyId === originalKeyId ? [] : ['KMS key']),
    ...(original.networkType ? ['network type'] : []),
  ];
  if (differences.length === 0) return [];
  return warning(
    'replacement',
    `The restored cluster would have a different ${differences.join(' and ')} than the original ${id}. If Terraform or CloudFormation manages it, the next deployment may delete it`,
    'Stop your pipeline until its plan no longer replaces the cluster.',
  );
};

/** Warns if a restore must use another node type, which may have less memory. */
export const listRetiredTypeWarnings = (
  nodeType: string | undefined,
  replacement = findReplacementNodeType(nodeType),
): readonly Finding[] =>
  replacement
    ? warning(
        'nodeType',
        `ElastiCache no longer creates ${nodeType} nodes, so a restore uses ${replacement}`,
        'If the data needs more memory, choose a larger node type.',
      )
    : [];

/** A restore preserves an upgrade, but an engine cannot load files from a later version. */
const listEngineWarnings = (manifest: Manifest, { runs }: CurrentCluster): readonly Finding[] =>
  runs && compareEngines(runs, manifest) < 0
    ? warning(
        'engine',
        `The restored cluster would run ${formatEngine(manifest)} like its backup, but the cache runs ${formatEngine(runs)}`,
        'Check that your clients work with that engine.',
      )
    : [];

/** To its clients, a serverless cache behaves as if cluster mode were enabled. */
const listClusterModeWarnings = (
  manifest: Manifest,
  { cluster = manifest.cluster }: CurrentCluster,
): readonly Finding[] =>
  cluster === manifest.cluster
    ? []
    : warning(
        'clusterMode',
        `The restored cluster would have cluster mode ${manifest.cluster ? 'enabled' : 'disabled'} like its backup, unlike the cache`,
        'Its clients must be configured for that mode.',
      );

const listLimitWarnings = (requested: Limits | undefined, { limits }: CurrentCluster): readonly Finding[] =>
  limits && canonicalJson(limits) !== canonicalJson({ ...requested })
    ? warning(
        'layout',
        `The usage limits have changed since the backup, so the restored cache would have ${formatLimits({ ...requested })}`,
        'Change them after the restore.',
      )
    : [];

/** Describes a serverless cache's usage limits as a sentence fragment. */
export const formatLimits = ({ minGb, maxGb, minEcpu, maxEcpu }: Limits): string => {
  const formatRange = (min: number | undefined, max: number | undefined, unit: string): string[] =>
    max === undefined ? (min === undefined ? [] : [`at least ${min} ${unit}`]) : [`${min ?? 'up'} to ${max} ${unit}`];
  const parts = [...formatRange(minGb, maxGb, 'GB'), ...formatRange(minEcpu, maxEcpu, 'ECPUs per second')];
  return parts.join(', and ') || 'no usage limits';
};

interface RemoteBackup {
  readonly cache: BackedUpCache;
  readonly remoteRegion: Region;
  /** The latest good backup created in that Region. */
  readonly newest: CallResult<Manifest | undefined>;
}

/**
 * ElastiCache loads files only from its own Region, so a backup that has not replicated yet cannot be used. `backups`
 * lists the local backups.
 */
export const listNewerBackupWarnings = (
  backups: readonly StoredBackup[],
  { cache, remoteRegion: otherRegion, newest }: RemoteBackup,
): readonly Finding[] => {
  const subject = 'newerBackup';
  if (newest.outcome !== 'answered') {
    const detail = `whether ${otherRegion} has a newer backup: ${newest.detail}`;
    return [{ reason: 'NotChecked', subject, detail, todo: 'List the backups to compare both Regions.' }];
  }
  if (!newest.value) return [];
  const { backup, dataFrom } = newest.value;
  const latestLocalBackup = findLatestGoodBackup(backups)?.manifest;
  // This Region may have the copy but consider it suspect.
  const isCopied = backups.filter(isComplete).some(({ manifest }) => manifest.dataFrom === dataFrom);
  if (isCopied || (latestLocalBackup && Date.parse(dataFrom) <= Date.parse(latestLocalBackup.dataFrom))) return [];
  return warning(
    subject,
    `${otherRegion} has a newer backup, ${backup}, with data as of ${formatDateTime(dataFrom)}. S3 has not replicated it to this Region yet`,
    `To get that data, wait for it to replicate${cache.restore[otherRegion] ? `, or restore in ${otherRegion}` : ''}.`,
  );
};

/** `blocker` is the reason that Route 53 would not allow the DNS record to be changed. */
export const listDnsWarnings = (record: string, blocker: CallResult<string | undefined>): readonly Finding[] => {
  const cause = blocker.outcome === 'answered' ? blocker.value : `Route 53 cannot be read (${blocker.detail})`;
  return cause === undefined
    ? []
    : warning(
        'dns',
        `The DNS record ${record} cannot currently be updated: ${cause}`,
        'Point its clients to the new endpoint manually. The DNS record will be updated as soon as possible, even if the old cluster has recovered by then.',
      );
};
