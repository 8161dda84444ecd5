import type { Manifest } from '../../contract/manifest.ts';
import { checkKeyCountDrop, checkSizeDrop, type StoredBackup } from '../choose-backup.ts';
import { getRemainingKeysBound, isMostlyExpired } from '../contents.ts';
import { listNotes, type RestoreNote } from './notes.ts';
import type { RestoreContext } from './restore-context.ts';

/** Returns the notes to read before restoring a backup. */
export const getBackupNotes = (
  manifest: Manifest,
  { situation: { now }, slot: { leftAt = '' }, test, request, backups }: RestoreContext,
): readonly RestoreNote[] => {
  const { backup, dataFrom, doubt } = manifest;
  const ageMs = now.getTime() - Date.parse(dataFrom);
  return listNotes(
    { code: 'BackupAge', backup, dataFrom, ageMs, isDryRun: request.dryRun === true },
    !test && { code: 'LaterWrites' },
    // Clients may have been moved to an existing cluster, whose data the backup never had.
    !test && leftAt > dataFrom && { code: 'OtherCluster' },
    getKeysNote(manifest, ageMs),
    !test && backups.some((later) => hasShrunkSince(manifest, later)) && { code: 'DrainedQueue', cache: request.cache },
    doubt !== undefined && { code: 'SuspectBackup', reason: doubt },
  );
};

/** Returns the notes to read before clients are moved to an empty cluster. */
export const getEmptyClusterNotes = (backup: string, since: string | undefined): readonly RestoreNote[] => [
  ...(since === undefined ? [] : [{ code: 'EmptySince', since } as const]),
  { code: 'StartsEmpty' },
  { code: 'ColdStart' },
  { code: 'EarlierBackupsIgnored' },
  { code: 'SettingsFrom', backup },
];

/** Returns the advice for a requested backup that does not exist. */
export const getMissingBackupNotes = ({ request: { backup }, backups }: RestoreContext): readonly RestoreNote[] =>
  backup === undefined || backups.some(({ name }) => name === backup) ? [] : [{ code: 'DeletedBackup', backup }];

/** Whether a later backup is suspect and much smaller. */
const hasShrunkSince = (selectedManifest: Manifest, { manifest: laterManifest }: StoredBackup): boolean =>
  laterManifest?.doubt !== undefined &&
  laterManifest.dataFrom > selectedManifest.dataFrom &&
  (checkKeyCountDrop(laterManifest.keys, selectedManifest) ?? checkSizeDrop(laterManifest, selectedManifest)) !==
    undefined;

const getKeysNote = (manifest: Manifest, ageMs: number): RestoreNote => {
  const { keys, expiring } = manifest;
  const bound = getRemainingKeysBound(manifest, ageMs);
  if (keys === undefined) return { code: 'KeysNotCounted' };
  if (keys === 0) return { code: 'NoKeys' };
  if (!bound) return { code: 'ExpiryUnknown', keys };
  if (!expiring) return { code: 'NoneExpired', keys };
  return isMostlyExpired(bound) ? { code: 'MostExpired', ...bound } : { code: 'SomeExpired', expiring, ...bound };
};
