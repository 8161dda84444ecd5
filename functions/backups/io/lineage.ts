import type { BackupPorts, ObjectView } from '../../backup-ports.ts';
import { clusterIdsInRegion, getSpareId } from '../../contract/backup-clusters.ts';
import { deploymentNames } from '../../contract/deployment.ts';
import { type ClusterRecord, restoresKey, type UsedRestore, UsedRestores } from '../../contract/lineage.ts';
import { parseJson } from '../../contract/parse-json.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { OpenedRestore, RestoreState } from '../../contract/restore.ts';
import type { Settings } from '../../contract/settings.ts';
import { updateClusterRecord } from '../../state/io/cluster-record.ts';
import { getRunClusterId, type LocalCache } from '../catalog.ts';
import { isSameCluster, toCluster } from '../clusters.ts';
import { getBackedUpEntry } from '../subject.ts';
import { applyCutover, applyReplacement, toRestoredRecord } from '../watch/cluster-record.ts';
import { toClusterHolder } from './records.ts';

/**
 * A restored cluster is recorded in the journal when it is requested, and again when clients move to it. The record
 * then moves to the bucket, so that both Regions know which backups were skipped.
 */

type LineagePorts = Pick<BackupPorts, 'journal' | 'objects'>;

/**
 * Clears the "in use" marker left by an earlier cluster with the same ID. This happens before the run creates its
 * cluster, because the run may crash before it records anything else. Never rejects.
 */
export const forgetPredecessor = async (
  ports: RecordPorts,
  settings: Settings,
  restore: OpenedRestore,
): Promise<void> => {
  const { cache } = getBackedUpEntry(settings, restore.cache);
  const created = { region: settings.region, id: getRunClusterId(settings, restore) };
  const isInUse = isSameCluster(restore.inUse && toCluster(cache, restore.inUse), created);
  await updateRunCluster(ports, { settings, restore }, (held) => applyReplacement(held, { isInUse, isDeleting: true }));
};

/** Records that a run is creating its cluster. Never rejects. */
export const recordClusterCreation = (ports: RecordPorts, settings: Settings, restore: OpenedRestore): Promise<void> =>
  updateRunCluster(ports, { settings, restore }, (held) => ({ ...held, restored: toRestoredRecord(restore) }));

type RecordPorts = Pick<BackupPorts, 'journal' | 'log'>;

/** A restore does not depend on the journal, so a failure is only logged. */
const updateRunCluster = async (
  { journal, log }: RecordPorts,
  { settings, restore }: { readonly settings: Settings; readonly restore: OpenedRestore },
  change: (held: ClusterRecord) => ClusterRecord,
): Promise<void> => {
  const subject = getBackedUpEntry(settings, restore.cache);
  if (!toRestoredRecord(restore) || subject.kind === 'copy') return;
  try {
    await updateClusterRecord(journal, toClusterHolder(subject, getRunClusterId(settings, restore)), change);
  } catch (error) {
    log.warn('could not record the restored cluster', { name: subject.name, reason: String(error) });
  }
};

/** Records that a run has moved clients to its cluster. Works even if either the journal or S3 fails. Idempotent. */
export const recordClientArrival = async (
  ports: LineagePorts & Pick<BackupPorts, 'clock'>,
  settings: Settings,
  { restore, published }: RestoreState,
): Promise<void> => {
  const subject = getBackedUpEntry(settings, restore.cache);
  const movedAt = getMovedAt(subject, published?.record);
  const moved = (held: ClusterRecord) => applyCutover(held, { restore, movedAt, now: ports.clock.now() });
  try {
    await updateClusterRecord(ports.journal, toClusterHolder(subject, getRunClusterId(settings, restore)), moved);
  } catch (error) {
    await share(ports, settings, { cache: restore.cache, held: moved({ shards: [] }) });
    throw error;
  }
  await shareRestore(ports, settings, restore.cache);
};

/** Derives the cutover time from a parameter that points to a cluster in this Region. */
export const getMovedAt = ({ here, cache }: LocalCache, parameter: PublishedEndpoint | undefined): string | undefined =>
  getSpareId(cache, here) && parameter?.promotedAt;

/**
 * Moves a restored cluster's record to the bucket once clients are using the cluster. Clients can cut over even if the
 * run crashed.
 */
export const shareRestore = async (ports: LineagePorts, settings: Settings, cache: string): Promise<void> => {
  const subject = getBackedUpEntry(settings, cache);
  // Sequential, because each iteration rewrites the same file.
  for (const id of clusterIdsInRegion(subject.cache, subject.here))
    await updateClusterRecord(ports.journal, toClusterHolder(subject, id), (held) =>
      share(ports, settings, { cache, held }),
    );
};

const maxRestores = 100;

/** Returns the part of the record that stays in the journal. */
const share = async (
  { objects }: LineagePorts,
  { config, region }: Settings,
  { cache, held }: { readonly cache: string; readonly held: ClusterRecord },
): Promise<ClusterRecord> => {
  const { restored, ...rest } = held;
  if (restored?.usedAt === undefined) return held;
  const [bucket, key] = [deploymentNames(config).backupBucket(region), restoresKey(cache)];
  const known = await readUsedRestores({ objects }, { bucket, cache, listed: await objects.list(bucket, key) });
  if (!known.some(({ openedAt }) => openedAt === restored.openedAt))
    await objects.write(bucket, key, JSON.stringify([...known, restored].slice(-maxRestores)));
  return rest;
};

/** A file that cannot be parsed is treated as empty, because it must not block a restore. */
export const readUsedRestores = async (
  { objects }: Pick<BackupPorts, 'objects'>,
  {
    bucket,
    cache,
    listed,
  }: { readonly bucket: string; readonly cache: string; readonly listed: readonly ObjectView[] },
): Promise<readonly UsedRestore[]> =>
  listed.some(({ key }) => key === restoresKey(cache))
    ? (UsedRestores.safeParse(parseJson(await objects.read(bucket, restoresKey(cache)))).data ?? [])
    : [];
