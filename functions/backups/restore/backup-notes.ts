import type { Manifest } from '../../contract/manifest.ts';
import { formatDateTime, formatDuration } from '../../shared/time.ts';
import { formatKeyBound } from '../advice/expiry.ts';
import { formatDrainedQueueHints } from '../advice/messages.ts';
import { checkKeyCountDrop, checkSizeDrop, type StoredBackup } from '../choose-backup.ts';
import { getRemainingKeysBound, isMostlyExpired } from '../contents.ts';
import type { RestoreContext } from './restore-context.ts';

/** Clients may have been moved to an existing cluster, whose data the backup never had. */
export const otherClusterNote =
  'Clients moved to their current cluster after this backup was created. Any data that exists only in that cluster is also missing.';

/** Returns the notes to read before restoring a backup. */
export const getBackupNotes = (
  manifest: Manifest,
  { now, test, request, backups, promotedAt = '' }: RestoreContext,
): readonly string[] => {
  const { backup, dataFrom, doubt } = manifest;
  const ageMs = now.getTime() - Date.parse(dataFrom);
  return [
    `The backup ${backup} contains data as of ${formatDateTime(dataFrom)} (${formatDuration(ageMs)} old${request.dryRun ? '' : ' when the run began'}).`,
    ...(test
      ? []
      : ['All later writes are missing. Keys that were deleted later come back, so completed jobs run again.']),
    ...(!test && promotedAt > dataFrom ? [otherClusterNote] : []),
    describeBackupKeys(manifest, ageMs),
    ...(!test && backups.some((backup) => hasShrunkSince(manifest, backup))
      ? formatDrainedQueueHints(request.cache)
      : []),
    ...(doubt === undefined ? [] : [`The backup is suspect: ${doubt}.`]),
  ];
};

/** Returns the advice for a requested backup that does not exist. */
export const getMissingBackupNotes = ({ request: { backup }, backups }: RestoreContext): readonly string[] =>
  backup === undefined || backups.some(({ name }) => name === backup)
    ? []
    : [
        `If ${backup} was deleted in the last 7 days, S3 still has its files. To recover them, see docs/backups.md#recover-a-deleted-backup`,
      ];

/** Whether a later backup is suspect and much smaller. */
const hasShrunkSince = (selectedManifest: Manifest, { manifest: laterManifest }: StoredBackup): boolean =>
  laterManifest?.doubt !== undefined &&
  laterManifest.dataFrom > selectedManifest.dataFrom &&
  (checkKeyCountDrop(laterManifest.keys, selectedManifest) ?? checkSizeDrop(laterManifest, selectedManifest)) !==
    undefined;

const describeBackupKeys = (manifest: Manifest, ageMs: number): string => {
  const { keys, expiring } = manifest;
  const bound = getRemainingKeysBound(manifest, ageMs);
  if (keys === undefined) return 'The keys in the backup were not counted.';
  if (!bound) return `The backup has ${keys} keys, but it is unknown how many have expired.`;
  if (expiring === 0) return `The backup has ${keys} keys, none of which have a TTL.`;
  if (bound.maxKeys === keys)
    return `${expiring} keys in the backup have a TTL, so some of its ${keys} keys may have expired.`;
  return isMostlyExpired(bound)
    ? `Most keys in the backup have expired, so a restore recovers ${formatKeyBound(bound)}.`
    : `${expiring} keys in the backup have a TTL, so a restore recovers ${formatKeyBound(bound)}.`;
};
