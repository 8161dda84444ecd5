import type { BackedUpCache } from '../../contract/backups.ts';
import type { Limits, Manifest } from '../../contract/manifest.ts';
import type { Region } from '../../contract/region.ts';
import type { ClusterOrder } from '../../contract/restore.ts';
import type { Present } from '../../contract/restore-checks.ts';
import type { CallResult } from '../../ports.ts';
import { dateOf } from '../../shared/time.ts';
import { canonical } from '../../state/published-parameter.ts';
import type { Finding } from '../checks/findings.ts';
import { type FoundBackup, isComplete, newestBackup } from '../choose-backup.ts';
import { compareEngines, engineText } from './engine.ts';

/** What would not stop a restore, but would surprise people afterwards. All of this file is pure. */

const warning = (subject: string, detail: string, todo: string): readonly Finding[] => [
  { reason: 'RestoreDiffers', subject, detail, todo },
];

const smallSizes = ['micro', 'small', 'medium', 'large', 'xlarge'];

/** Orders the sizes of one family. */
const rankOf = (size: string): number =>
  smallSizes.includes(size) ? smallSizes.indexOf(size) : smallSizes.length + Number.parseInt(size, 10);

/** Undefined for types of different families, whose names do not say which has more memory. */
const isLarger = (nodeType: string, than: string): boolean | undefined => {
  const [[, family, size = ''], [, otherFamily, otherSize = '']] = [nodeType.split('.'), than.split('.')];
  return family === otherFamily ? rankOf(size) > rankOf(otherSize) : undefined;
};

/**
 * The node type of a cache that was scaled up since its backup. One that was scaled down may be too small for it.
 * A backup of a serverless cache has none.
 */
export const grownNodeType = ({ nodeType }: Present, backup: Pick<Manifest, 'nodeType'>): string | undefined =>
  nodeType && (!backup.nodeType || isLarger(nodeType, backup.nodeType)) ? nodeType : undefined;

/** How a restored cluster would differ from the cache as it is now, or else was at its backup. */
export const changeWarnings = (
  order: Pick<ClusterOrder, 'nodeType' | 'replicas' | 'kept'>,
  { present, manifest }: { readonly present: Present; readonly manifest: Manifest },
): readonly Finding[] => {
  const { nodeType = manifest.nodeType, shards = 0, replicas = 0 } = present;
  const fewer = [
    ...(shards > manifest.shards.length ? [`${manifest.shards.length} of its ${shards} shards`] : []),
    ...(replicas > order.replicas ? [`${order.replicas} of its ${replicas} replicas in each shard`] : []),
  ];
  return [
    ...otherEngine(manifest, present),
    ...(order.nodeType ? otherMode(manifest, present) : []),
    ...otherLimits(order.kept?.limits, present),
    ...(!nodeType || !order.nodeType || isLarger(nodeType, order.nodeType) === false
      ? []
      : warning(
          'nodeType',
          `The restored cluster would run on ${order.nodeType}, and the cache ${present.nodeType ? 'runs' : 'ran'} on ${nodeType}`,
          `If it needs those nodes, ask for the node type ${nodeType}.`,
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

/** A restore keeps an upgrade. But no engine loads the files of a later one. */
const otherEngine = (manifest: Manifest, { runs }: Present): readonly Finding[] =>
  runs && compareEngines(runs, manifest) < 0
    ? warning(
        'engine',
        `The restored cluster would run ${engineText(manifest)} like its backup, and the cache runs ${engineText(runs)}`,
        'Check that your clients work with it.',
      )
    : [];

/** To its clients, a serverless cache has cluster mode. */
const otherMode = (manifest: Manifest, { cluster = manifest.cluster }: Present): readonly Finding[] =>
  cluster === manifest.cluster
    ? []
    : warning(
        'clusterMode',
        `The restored cluster would have cluster mode ${manifest.cluster ? 'enabled' : 'disabled'} like its backup, unlike the cache`,
        'Its clients must be set up for that mode.',
      );

const otherLimits = (ordered: Limits | undefined, { limits }: Present): readonly Finding[] =>
  limits && canonical(limits) !== canonical({ ...ordered })
    ? warning(
        'layout',
        `The usage limits have changed since the backup, so the restored cache would have ${limitsText({ ...ordered })}`,
        'Change them after the restore.',
      )
    : [];

/** The usage limits of a serverless cache, as a part of a sentence. */
export const limitsText = ({ minGb, maxGb, minEcpu, maxEcpu }: Limits): string => {
  const range = (min: number | undefined, max: number | undefined, unit: string): string[] =>
    max === undefined ? (min === undefined ? [] : [`at least ${min} ${unit}`]) : [`${min ?? 'up'} to ${max} ${unit}`];
  const parts = [...range(minGb, maxGb, 'GB'), ...range(minEcpu, maxEcpu, 'ECPUs a second')];
  return parts.join(', and ') || 'no usage limits';
};

interface Abroad {
  readonly cache: BackedUpCache;
  readonly there: Region;
  /** The newest good backup that was made there. */
  readonly newest: CallResult<Manifest | undefined>;
}

/** ElastiCache loads only files of its own Region, so a backup whose copy is late is out of reach. `found` is what is here. */
export const newerBackupWarnings = (
  found: readonly FoundBackup[],
  { cache, there, newest }: Abroad,
): readonly Finding[] => {
  const subject = 'newerBackup';
  if (newest.outcome !== 'answered') {
    const detail = `whether ${there} has a newer backup: ${newest.detail}`;
    return [{ reason: 'NotChecked', subject, detail, todo: 'List the backups to see those of both Regions.' }];
  }
  if (!newest.value) return [];
  const { backup, dataFrom } = newest.value;
  const best = newestBackup(found)?.manifest;
  // This Region may have the copy, and distrust it.
  const isCopied = found.filter(isComplete).some(({ manifest }) => manifest.dataFrom === dataFrom);
  if (isCopied || (best && Date.parse(dataFrom) <= Date.parse(best.dataFrom))) return [];
  return warning(
    subject,
    `${there} has the newer backup ${backup}, with the data of ${dateOf(dataFrom)}. S3 has not copied it here`,
    `To get that data, wait for the copy${cache.restore[there] ? `, or restore in ${there}` : ''}.`,
  );
};

/** `obstacle` is what Route 53 has against a change of the record. */
export const dnsWarnings = (record: string, obstacle: CallResult<string | undefined>): readonly Finding[] => {
  const why = obstacle.outcome === 'answered' ? obstacle.value : `Route 53 cannot be read (${obstacle.detail})`;
  return why === undefined
    ? []
    : warning(
        'dns',
        `The DNS record ${record} could not follow now: ${why}`,
        'Point its clients to the new endpoint yourself. The record follows as soon as it can, even if the old cluster has returned by then.',
      );
};
