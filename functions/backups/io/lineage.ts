import type { BackupPorts, ObjectView } from '../../backup-ports.ts';
import { idsIn, spareIn } from '../../contract/backup-clusters.ts';
import { namesIn } from '../../contract/deployment.ts';
import { type Held, restoresKey, type UsedRestore, UsedRestores } from '../../contract/lineage.ts';
import { parseJson } from '../../contract/parse-json.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { Restoration, RestoreState } from '../../contract/restore.ts';
import type { Settings } from '../../contract/settings.ts';
import { changeHeld } from '../../state/io/held.ts';
import { type CacheHere, clusterOfRun } from '../catalog.ts';
import { clusterOf, isSame } from '../clusters.ts';
import { subjectOf } from '../subject.ts';
import { afterMove, restoredBy, whileReplaced } from '../watch/held.ts';
import { holderOf } from './notes.ts';

/**
 * A restored cluster is recorded in the journal when it is requested, and again when clients move to it. The record
 * then moves to the bucket, so that both Regions know which backups were skipped.
 */

type Used = Pick<BackupPorts, 'journal' | 'objects'>;

/**
 * Before a run requests its cluster, clears the record that clients used an earlier cluster with the same ID. The run
 * may die before it can record anything else. Never rejects.
 */
export const forgetPredecessor = async (ports: Noting, settings: Settings, restore: Restoration): Promise<void> => {
  const { cache } = subjectOf(settings, restore.cache);
  const made = { region: settings.region, id: clusterOfRun(settings, restore) };
  const isInUse = isSame(restore.inUse && clusterOf(cache, restore.inUse), made);
  await noteOnCluster(ports, { settings, restore }, (held) => whileReplaced(held, { isInUse, isDeleting: true }));
};

/** Records that a run is creating its cluster. Never rejects. */
export const noteCreation = (ports: Noting, settings: Settings, restore: Restoration): Promise<void> =>
  noteOnCluster(ports, { settings, restore }, (held) => ({ ...held, restored: restoredBy(restore) }));

type Noting = Pick<BackupPorts, 'journal' | 'log'>;

/** A restore does not depend on the journal, so a failure is only logged. */
const noteOnCluster = async (
  { journal, log }: Noting,
  { settings, restore }: { readonly settings: Settings; readonly restore: Restoration },
  change: (held: Held) => Held,
): Promise<void> => {
  const subject = subjectOf(settings, restore.cache);
  if (!restoredBy(restore) || subject.kind === 'copy') return;
  try {
    await changeHeld(journal, holderOf(subject, clusterOfRun(settings, restore)), change);
  } catch (error) {
    log.warn('could not record the restored cluster', { name: subject.name, reason: String(error) });
  }
};

/** Records that a run has moved clients to its cluster. Works even if either the journal or S3 fails. Idempotent. */
export const noteArrival = async (
  ports: Used & Pick<BackupPorts, 'clock'>,
  settings: Settings,
  { restore, published }: RestoreState,
): Promise<void> => {
  const subject = subjectOf(settings, restore.cache);
  const movedAt = movedAtOf(subject, published?.record);
  const moved = (held: Held) => afterMove(held, { restore, movedAt, now: ports.clock.now() });
  try {
    await changeHeld(ports.journal, holderOf(subject, clusterOfRun(settings, restore)), moved);
  } catch (error) {
    await share(ports, settings, { cache: restore.cache, held: moved({ shards: [] }) });
    throw error;
  }
  await shareRestore(ports, settings, restore.cache);
};

/** Derives `Arrival.movedAt` from the parameter that points to a cluster in this Region. */
export const movedAtOf = ({ here, cache }: CacheHere, parameter: PublishedEndpoint | undefined): string | undefined =>
  spareIn(cache, here) && parameter?.promotedAt;

/**
 * Moves the records of restored clusters to the bucket once clients use them, which can happen even if the run died.
 */
export const shareRestore = async (ports: Used, settings: Settings, cache: string): Promise<void> => {
  const subject = subjectOf(settings, cache);
  // Sequential, because each iteration rewrites the same file.
  for (const id of idsIn(subject.cache, subject.here))
    await changeHeld(ports.journal, holderOf(subject, id), (held) => share(ports, settings, { cache, held }));
};

const maxRestores = 100;

/** Returns the part of the record that stays in the journal. */
const share = async (
  { objects }: Used,
  { config, region }: Settings,
  { cache, held }: { readonly cache: string; readonly held: Held },
): Promise<Held> => {
  const { restored, ...rest } = held;
  if (restored?.usedAt === undefined) return held;
  const [bucket, key] = [namesIn(config).backupBucket(region), restoresKey(cache)];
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
