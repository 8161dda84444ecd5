import type { BackupPorts, ObjectView } from '../../backup-ports.ts';
import { getSpareId, listClusterIdsInRegion } from '../../contract/backup-clusters.ts';
import { deploymentNames } from '../../contract/deployment.ts';
import {
  type ClusterRecord,
  type CompletedCutover,
  CompletedCutovers,
  getRestoresKey,
} from '../../contract/lineage.ts';
import { parseJson } from '../../contract/parse-json.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { RestoreState, StartedRestore } from '../../contract/restore.ts';
import type { Settings } from '../../contract/settings.ts';
import { updateClusterRecord } from '../../state/io/cluster-record.ts';
import type { LocalCache } from '../cache-entry.ts';
import { getBackedUpEntry } from '../cache-entry.ts';
import { getRunClusterId, isSameCluster, toCluster } from '../clusters.ts';
import { applyCutover, applyReplacement, toRestoredRecord } from '../watch/cluster-record.ts';
import { toClusterRecordKey } from './records.ts';

/**
 * A restored cluster is recorded in the journal when it is requested, and again when clients move to it. The record
 * then moves to the bucket, so that both Regions know which backups were skipped.
 */

type LineagePorts = Pick<BackupPorts, 'journal' | 'objects'>;

/**
 * Clears the "in use" marker left by an earlier cluster with the same ID. This happens before the run creates its
 * cluster, because the run may crash before it records anything else. Never rejects.
 */
export const clearPreviousClusterRecord = async (
  ports: RecordPorts,
  settings: Settings,
  restore: StartedRestore,
): Promise<void> => {
  const { cache } = getBackedUpEntry(settings, restore.cache);
  const newCluster = { region: settings.region, id: getRunClusterId(settings, restore) };
  const isInUse = isSameCluster(restore.inUse && toCluster(cache, restore.inUse), newCluster);
  await updateRunCluster(ports, { settings, restore }, (record) =>
    applyReplacement(record, { isInUse, isDeleting: true }),
  );
};

/** Records that a run is creating its cluster. Never rejects. */
export const recordClusterCreation = (ports: RecordPorts, settings: Settings, restore: StartedRestore): Promise<void> =>
  updateRunCluster(ports, { settings, restore }, (record) => ({ ...record, restored: toRestoredRecord(restore) }));

type RecordPorts = Pick<BackupPorts, 'journal' | 'log'>;

/** A restore does not depend on the journal, so a failure is only logged. */
const updateRunCluster = async (
  { journal, log }: RecordPorts,
  { settings, restore }: { readonly settings: Settings; readonly restore: StartedRestore },
  update: (record: ClusterRecord) => ClusterRecord,
): Promise<void> => {
  const cacheEntry = getBackedUpEntry(settings, restore.cache);
  if (!toRestoredRecord(restore) || cacheEntry.kind === 'copy') return;
  try {
    await updateClusterRecord(journal, toClusterRecordKey(cacheEntry, getRunClusterId(settings, restore)), update);
  } catch (error) {
    log.warn('could not record the restored cluster', { name: cacheEntry.name, reason: String(error) });
  }
};

/** Records that a run has moved clients to its cluster. Works even if either the journal or S3 fails. Idempotent. */
export const recordRestoreCutover = async (
  ports: LineagePorts & Pick<BackupPorts, 'clock'>,
  settings: Settings,
  { restore, published }: RestoreState,
): Promise<void> => {
  const cacheEntry = getBackedUpEntry(settings, restore.cache);
  const movedAt = getMovedAt(cacheEntry, published?.record);
  const withCutover = (record: ClusterRecord) => applyCutover(record, { restore, movedAt, now: ports.clock.now() });
  try {
    await updateClusterRecord(
      ports.journal,
      toClusterRecordKey(cacheEntry, getRunClusterId(settings, restore)),
      withCutover,
    );
  } catch (error) {
    await archiveToBucket(ports, settings, { cache: restore.cache, record: withCutover({ shards: [] }) });
    throw error;
  }
  await archiveRestoreRecords(ports, settings, restore.cache);
};

/** Derives the cutover time from a parameter that points to a cluster in this Region. */
export const getMovedAt = (
  { localRegion, cache }: LocalCache,
  parameter: PublishedEndpoint | undefined,
): string | undefined => getSpareId(cache, localRegion) && parameter?.promotedAt;

/**
 * Moves a restored cluster's record to the bucket once clients are using the cluster. Clients can cut over even if the
 * run crashed.
 */
export const archiveRestoreRecords = async (ports: LineagePorts, settings: Settings, cache: string): Promise<void> => {
  const cacheEntry = getBackedUpEntry(settings, cache);
  // Sequential, because each iteration rewrites the same file.
  for (const id of listClusterIdsInRegion(cacheEntry.cache, cacheEntry.localRegion))
    await updateClusterRecord(ports.journal, toClusterRecordKey(cacheEntry, id), (record) =>
      archiveToBucket(ports, settings, { cache, record }),
    );
};

const maxRestores = 100;

/** Returns the part of the record that stays in the journal. */
const archiveToBucket = async (
  { objects }: LineagePorts,
  { config, region }: Settings,
  { cache, record }: { readonly cache: string; readonly record: ClusterRecord },
): Promise<ClusterRecord> => {
  const { restored, ...rest } = record;
  if (restored?.usedAt === undefined) return record;
  const [bucket, key] = [deploymentNames(config).backupBucket(region), getRestoresKey(cache)];
  const archivedRestores = await readCompletedCutovers(
    { objects },
    { bucket, cache, objects: await objects.list(bucket, key) },
  );
  if (!archivedRestores.some(({ openedAt }) => openedAt === restored.openedAt))
    await objects.write(bucket, key, JSON.stringify([...archivedRestores, restored].slice(-maxRestores)));
  return rest;
};

/** A file that cannot be parsed is treated as empty, because it must not block a restore. */
export const readCompletedCutovers = async (
  { objects }: Pick<BackupPorts, 'objects'>,
  {
    bucket,
    cache,
    objects: files,
  }: { readonly bucket: string; readonly cache: string; readonly objects: readonly ObjectView[] },
): Promise<readonly CompletedCutover[]> =>
  files.some(({ key }) => key === getRestoresKey(cache))
    ? (CompletedCutovers.safeParse(parseJson(await objects.read(bucket, getRestoresKey(cache)))).data ?? [])
    : [];
