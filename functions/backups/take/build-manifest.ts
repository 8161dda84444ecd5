import type { ClusterView, ObjectView, SnapshotView } from '../../backup-ports.ts';
import type { Backup } from '../../contract/backup-run.ts';
import type { BackedUpCache } from '../../contract/backups.ts';
import { BackupFailed } from '../../contract/errors.ts';
import type { ClusterSettings, Manifest, Tags } from '../../contract/manifest.ts';
import type { Region } from '../../contract/region.ts';
import type { StoredBackup } from '../choose-backup.ts';
import { getOriginalSettings, isOriginalCluster } from '../restore/original-cluster.ts';
import { validateExportFiles } from './exported-files.ts';

interface ExportResult {
  readonly region: Region;
  readonly source: NonNullable<Backup['source']>;
  readonly snapshot: SnapshotView;
  readonly bucket: string;
  /** In shard order. */
  readonly files: readonly ObjectView[];
  readonly group: ClusterView | undefined;
  /** Undefined if the tags could not be read. */
  readonly tags?: Tags | undefined;
  readonly earlierBackups?: readonly StoredBackup[];
}

/**
 * Builds a backup's manifest, and returns when its last shard's snapshot was taken. Throws if a shard's file is
 * missing.
 */
export const buildManifest = (
  { cache, name, openedAt }: Backup,
  exportResult: ExportResult,
): { readonly manifest: Manifest; readonly takenAt: string } => {
  const { region, source, snapshot, bucket, files, group } = exportResult;
  // More files may have arrived since `ExportSnapshot` checked them.
  const exportError = snapshot.hasHiddenShards && validateExportFiles(files);
  if (exportError) throw new BackupFailed(`ElastiCache exported ${name} ${exportError}`);
  const parts: SnapshotView['shards'] = snapshot.hasHiddenShards ? files.map(() => ({})) : snapshot.shards;
  const shards = parts.map(({ slots }, shard) => {
    const { [shard]: file } = files;
    if (!file) throw new BackupFailed(`file ${shard + 1} of ${name} is not in ${bucket}`);
    return { key: file.key, bytes: file.bytes, etag: file.etag, ...(slots !== undefined && { slots }) };
  });
  // Use the earliest time across all shards, because later writes may be missing from one of them.
  const [dataFrom = openedAt, ...laterTimes] = snapshot.shards.flatMap((shard) => shard.dataFrom ?? []).sort();
  const { contents, cluster, port, replicas } = source;
  const { engine, engineVersion, nodeType, storedBytes } = snapshot;
  const manifest: Manifest = {
    version: nodeType === undefined ? 2 : 1,
    cache,
    backup: name,
    region,
    clusterId: source.replicationGroupId,
    dataFrom,
    engine,
    engineVersion,
    ...(nodeType !== undefined && { nodeType }),
    ...(storedBytes !== undefined && { storedBytes }),
    cluster,
    port,
    replicas,
    shards,
    ...contents,
    settings: { ...group?.settings, ...snapshot.settings, ...getInheritedSettings(exportResult) },
    ...(group?.replicas?.some((node) => node === snapshot.node) && { fromReplica: true }),
  };
  return { manifest, takenAt: laterTimes.at(-1) ?? dataFrom };
};

/**
 * Returns the settings that may have to come from an earlier backup. A busy cluster does not report its tags, so the
 * last known tags are used. The same applies to the usage limits, which cap the bill. Tags that begin with `aws:`, such
 * as CloudFormation's, are dropped because they cannot be set.
 */
const getInheritedSettings = ({
  region,
  tags: currentTags,
  group,
  earlierBackups = [],
}: ExportResult): ClusterSettings => {
  const previousManifests = listManifests(earlierBackups);
  const tags = currentTags
    ? Object.fromEntries(Object.entries(currentTags).filter(([key]) => !/^aws:/i.test(key)))
    : previousManifests.map(({ settings }) => settings?.tags).find((previousTags) => previousTags !== undefined);
  const { region: origin, settings: lastSettings = {} } = previousManifests[0] ?? {};
  const logsElsewhere = origin === region ? lastSettings.logsElsewhere : lastSettings.logs;
  return {
    ...(tags ? { tags } : { areTagsUnknown: true }),
    ...(logsElsewhere && { logsElsewhere }),
    ...(!group && lastSettings.limits && { limits: lastSettings.limits }),
  };
};

/**
 * Adds the original cluster's settings from earlier backups, unless this backup has just read them from that cluster.
 */
export const withOriginalSettings = (
  manifest: Manifest,
  {
    cache,
    region,
    source,
    group,
    earlierBackups,
  }: ExportResult & Required<Pick<ExportResult, 'earlierBackups'>> & { readonly cache: BackedUpCache },
): Manifest => {
  if (group && isOriginalCluster(cache, { region, id: source.replicationGroupId })) return manifest;
  const [original] = listManifests(earlierBackups).flatMap((earlier) => getOriginalSettings(earlier, cache) ?? []);
  return original ? { ...manifest, settings: { ...manifest.settings, original } } : manifest;
};

/** Newest first. */
const listManifests = (backups: readonly StoredBackup[]): readonly Manifest[] =>
  backups.toSorted((a, b) => b.at - a.at).flatMap(({ manifest }) => manifest ?? []);

/** Returns the manifest of a backup that an operator has accepted. */
export const markAccepted = ({ doubt: _, low: __, ...manifest }: Manifest): Manifest => ({
  ...manifest,
  accepted: true,
});
