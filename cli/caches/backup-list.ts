import { expiryWarning } from '../../functions/backups/advice/expiry.ts';
import { bytesOf, type FoundBackup, isComplete, newestBackup } from '../../functions/backups/choose-backup.ts';
import type { BackedUpCache } from '../../functions/contract/backups.ts';
import type { Region } from '../../functions/contract/region.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { dateOf } from '../../functions/shared/time.ts';
import { indented, type Line, type Piece, table, warning } from '../text.ts';
import type { Stored } from './read-stored.ts';

/** The backups of a cache, most recent first. This is also the JSON output of `gdf backups`. */
export interface BackupList {
  readonly cache: string;
  readonly backups: readonly Listed[];
  /**
   * The default backup for a restore, for each restore Region that could be read. Null if the Region has no usable
   * backup.
   */
  readonly restoreTakes: Readonly<Record<Region, string | null>>;
  readonly unread: readonly Region[];
}

/**
 * A backup and its copy. Without a manifest, only the name is known. `doubt` is the reason why the backup is suspect.
 */
interface Listed {
  readonly backup: string;
  readonly dataFrom: string | undefined;
  readonly madeIn: Region | undefined;
  readonly keys: number | undefined;
  readonly bytes: number | undefined;
  readonly completeIn: readonly Region[];
  /** The files that are missing, replaced or unreadable, for each Region that has the manifest. */
  readonly missing: Readonly<Record<Region, readonly string[]>>;
  readonly doubt: string | undefined;
}

type Placed = FoundBackup & { readonly region: Region };

/** Merges the backups stored in all Regions into one list. Pure. */
export const backupList = ([name, cache]: readonly [string, BackedUpCache], stored: readonly Stored[]): BackupList => {
  const all = stored.flatMap(({ region, found }) => valueIfAnswered(found)?.map((each) => ({ ...each, region })) ?? []);
  const timeOf = (places: readonly Placed[]): number => Math.min(...places.map(({ at }) => at));
  const taken = stored.flatMap(({ region, found }) =>
    found.outcome === 'answered' && cache.restore[region] ? [[region, newestBackup(found.value)?.name ?? null]] : [],
  );
  return {
    cache: name,
    backups: [...Map.groupBy(all, (each) => each.name)].sort(([, a], [, b]) => timeOf(b) - timeOf(a)).map(listed),
    restoreTakes: Object.fromEntries(taken),
    unread: stored.flatMap(({ region, found }) => (found.outcome === 'answered' ? [] : region)),
  };
};

const listed = ([backup, places]: readonly [string, readonly Placed[]]): Listed => {
  const manifests = places.flatMap(({ manifest }) => manifest ?? []);
  const [manifest] = manifests;
  return {
    backup,
    dataFrom: manifest?.dataFrom,
    madeIn: manifest?.region,
    keys: manifest?.keys,
    bytes: manifest && bytesOf(manifest),
    completeIn: places.flatMap((each) => (isComplete(each) ? each.region : [])),
    missing: Object.fromEntries(
      places.flatMap(({ region, missing }) => (missing.length > 0 ? [[region, missing]] : [])),
    ),
    doubt: manifests.find(({ doubt }) => doubt !== undefined)?.doubt,
  };
};

/** Formats the list for the terminal. Pure. */
export const backupListLines = ({ cache, backups, restoreTakes, unread }: BackupList): readonly Line[] => {
  const title: Line = { text: cache, style: 'strong' };
  if (backups.length === 0)
    return [title, unread.length > 0 ? '  No backups could be read.' : '  There are no backups yet.'];
  const taken = Map.groupBy(Object.keys(restoreTakes), (region) => restoreTakes[region]);
  const rows = backups.map((each) => rowOf(each, taken.has(each.backup)));
  const notes = [
    ...[...taken].map(([backup, regions]) =>
      backup
        ? `* A restore in ${regions.join(' or ')} would use ${backup}.`
        : `A restore in ${regions.join(' or ')} would not find a complete, good backup.`,
    ),
    ...backups.flatMap(notesOn),
  ];
  const lines = table(['BACKUP', 'DATA FROM', 'KEYS', 'SIZE', 'COMPLETE IN'], rows).map(indented);
  return [title, ...lines, ...(notes.length > 0 ? ['', ...notes.map(indented)] : [])];
};

/** The warning printed after the list if most keys in the last good backup will expire before the next backup. Pure. */
export const expiryLinesOf = ({ every }: BackedUpCache, stored: readonly Stored[]): readonly Line[] => {
  const good = newestBackup(stored.flatMap(({ found }) => valueIfAnswered(found) ?? []));
  const notes = expiryWarning(good?.manifest, { every, isCopy: good?.isOfDatastore === true });
  return notes.map(warning).map(indented);
};

const rowOf = ({ backup, dataFrom, keys, bytes, completeIn, doubt }: Listed, isTaken: boolean): readonly Piece[] => [
  { text: `${backup}${isTaken ? ' *' : ''}${doubt ? ' ?' : ''}`, style: doubt ? 'warn' : undefined },
  dataFrom === undefined ? '-' : dateOf(dataFrom),
  String(keys ?? '-'),
  bytes === undefined ? '-' : sizeOf(bytes),
  completeIn.join(', ') || '-',
];

const notesOn = ({ backup, doubt, missing }: Listed): readonly string[] => [
  ...(doubt === undefined ? [] : [`? ${backup} is suspect: ${doubt}.`]),
  ...Object.entries(missing).map(([region, files]) => `Missing or damaged in ${region}: ${files.join(', ')}.`),
];

const units = ['B', 'kB', 'MB', 'GB', 'TB'];

const sizeOf = (bytes: number): string => {
  const power = units.findLastIndex((_, at) => at === 0 || bytes >= 1000 ** at);
  return `${Number((bytes / 1000 ** power).toPrecision(3))} ${units[power]}`;
};
