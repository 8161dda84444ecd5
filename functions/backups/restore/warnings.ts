import type { BackedUpCache } from '../../contract/backups.ts';
import type { Limits, Manifest } from '../../contract/manifest.ts';
import type { Region } from '../../contract/region.ts';
import type { CreateClusterRequest } from '../../contract/restore.ts';
import type { CurrentCluster } from '../../contract/restore-checks.ts';
import type { CallResult } from '../../ports.ts';
import { formatDateTime } from '../../shared/time.ts';
import { canonicalJson } from '../../state/published-parameter.ts';
import type { Finding } from '../checks/findings.ts';
import { type FoundBackup, findLatestGoodBackup, isComplete } from '../choose-backup.ts';
import { compareEngines, engineText } from './engine.ts';

/** Warnings about things that would not block a restore but would be a surprise afterwards. Pure. */

const warning = (subject: string, detail: string, todo: string): readonly Finding[] => [
  { reason: 'RestoreDiffers', subject, detail, todo },
];

const smallSizes = ['micro', 'small', 'medium', 'large', 'xlarge'];

/** Ranks the sizes within a node family. */
const rankSize = (size: string): number =>
  smallSizes.includes(size) ? smallSizes.indexOf(size) : smallSizes.length + Number.parseInt(size, 10);

/** Undefined for node types from different families, because their names do not show which has more memory. */
const isLarger = (nodeType: string, than: string): boolean | undefined => {
  const [[, family, size = ''], [, otherFamily, otherSize = '']] = [nodeType.split('.'), than.split('.')];
  return family === otherFamily ? rankSize(size) > rankSize(otherSize) : undefined;
};

/**
 * Returns the node type of a cache that was scaled up after its backup. A scaled-down node type is not used, because it
 * may be too small for the backup. A serverless cache's backup has no node type.
 */
export const grownNodeType = ({ nodeType }: CurrentCluster, backup: Pick<Manifest, 'nodeType'>): string | undefined =>
  nodeType && (!backup.nodeType || isLarger(nodeType, backup.nodeType)) ? nodeType : undefined;

/**
 * Describes how a restored cluster would differ from the cache's current state or, if that is unknown, its state at the
 * backup.
 */
export const changeWarnings = (
  order: Pick<CreateClusterRequest, 'nodeType' | 'replicas' | 'kept'>,
  { present, manifest }: { readonly present: CurrentCluster; readonly manifest: Manifest },
): readonly Finding[] => {
  const { nodeType = manifest.nodeType, shards = 0, replicas = 0 } = present;
  const fewer = [
    ...(shards > manifest.shards.length ? [`${manifest.shards.length} of its ${shards} shards`] : []),
    ...(replicas > order.replicas ? [`${order.replicas} of its ${replicas} replicas per shard`] : []),
  ];
  return [
    ...engineWarnings(manifest, present),
    ...(order.nodeType ? clusterModeWarnings(manifest, present) : []),
    ...limitWarnings(order.kept?.limits, present),
    ...(!nodeType || !order.nodeType || isLarger(nodeType, order.nodeType) === false
      ? []
      : warning(
          'nodeType',
          `The restored cluster would run on ${order.nodeType}, but the cache ${present.nodeType ? 'runs' : 'ran'} on ${nodeType}`,
          `If it needs that capacity, request node type ${nodeType}.`,
        )),
    ...(fewer.length > 0
      ? warning(
          'layout',
          `The cache has grown since the backup, so the restored cluster would have ${fewer.join(', and ')}`,
          'Add the rest after the restore.',
        )
      : []),
  ];
};

/** A restore preserves an upgrade, but an engine cannot load files from a later version. */
const engineWarnings = (manifest: Manifest, { runs }: CurrentCluster): readonly Finding[] =>
  runs && compareEngines(runs, manifest) < 0
    ? warning(
        'engine',
        `The restored cluster would run ${engineText(manifest)} like its backup, but the cache runs ${engineText(runs)}`,
        'Check that your clients work with that engine.',
      )
    : [];

/** To its clients, a serverless cache behaves as if cluster mode were enabled. */
const clusterModeWarnings = (manifest: Manifest, { cluster = manifest.cluster }: CurrentCluster): readonly Finding[] =>
  cluster === manifest.cluster
    ? []
    : warning(
        'clusterMode',
        `The restored cluster would have cluster mode ${manifest.cluster ? 'enabled' : 'disabled'} like its backup, unlike the cache`,
        'Its clients must be configured for that mode.',
      );

const limitWarnings = (requested: Limits | undefined, { limits }: CurrentCluster): readonly Finding[] =>
  limits && canonicalJson(limits) !== canonicalJson({ ...requested })
    ? warning(
        'layout',
        `The usage limits have changed since the backup, so the restored cache would have ${limitsText({ ...requested })}`,
        'Change them after the restore.',
      )
    : [];

/** Describes a serverless cache's usage limits as a sentence fragment. */
export const limitsText = ({ minGb, maxGb, minEcpu, maxEcpu }: Limits): string => {
  const range = (min: number | undefined, max: number | undefined, unit: string): string[] =>
    max === undefined ? (min === undefined ? [] : [`at least ${min} ${unit}`]) : [`${min ?? 'up'} to ${max} ${unit}`];
  const parts = [...range(minGb, maxGb, 'GB'), ...range(minEcpu, maxEcpu, 'ECPUs per second')];
  return parts.join(', and ') || 'no usage limits';
};

interface RemoteBackup {
  readonly cache: BackedUpCache;
  readonly there: Region;
  /** The latest good backup created in that Region. */
  readonly newest: CallResult<Manifest | undefined>;
}

/**
 * ElastiCache loads files only from its own Region, so a backup that has not replicated yet cannot be used. `backups`
 * lists the local backups.
 */
export const newerBackupWarnings = (
  found: readonly FoundBackup[],
  { cache, there, newest }: RemoteBackup,
): readonly Finding[] => {
  const subject = 'newerBackup';
  if (newest.outcome !== 'answered') {
    const detail = `whether ${there} has a newer backup: ${newest.detail}`;
    return [{ reason: 'NotChecked', subject, detail, todo: 'List the backups to compare both Regions.' }];
  }
  if (!newest.value) return [];
  const { backup, dataFrom } = newest.value;
  const best = findLatestGoodBackup(found)?.manifest;
  // This Region may have the copy but consider it suspect.
  const isCopied = found.filter(isComplete).some(({ manifest }) => manifest.dataFrom === dataFrom);
  if (isCopied || (best && Date.parse(dataFrom) <= Date.parse(best.dataFrom))) return [];
  return warning(
    subject,
    `${there} has a newer backup, ${backup}, with data as of ${formatDateTime(dataFrom)}. S3 has not replicated it to this Region yet`,
    `To get that data, wait for it to replicate${cache.restore[there] ? `, or restore in ${there}` : ''}.`,
  );
};

/** `blocker` is the reason that Route 53 would not allow the DNS record to be changed. */
export const dnsWarnings = (record: string, blocker: CallResult<string | undefined>): readonly Finding[] => {
  const why = blocker.outcome === 'answered' ? blocker.value : `Route 53 cannot be read (${blocker.detail})`;
  return why === undefined
    ? []
    : warning(
        'dns',
        `The DNS record ${record} cannot currently be updated: ${why}`,
        'Point its clients to the new endpoint manually. The DNS record will be updated as soon as possible, even if the old cluster has recovered by then.',
      );
};
