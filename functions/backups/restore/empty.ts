import type { ClusterView } from '../../backup-ports.ts';
import { emptyOrigin } from '../../contract/lineage.ts';
import type { Restoration, RestoreRequest } from '../../contract/restore.ts';
import { dateOf } from '../../shared/time.ts';
import type { CompleteBackup, FoundBackup } from '../choose-backup.ts';

/** A restore with `empty` creates a cluster with the settings of a backup, and none of its keys. All of this file is pure. */

/** The backup whose settings the cluster gets: the newest one, even if it is suspect or lacks a file. */
export const chooseSettings = (found: readonly FoundBackup[]): CompleteBackup | { readonly none: string } =>
  found
    .flatMap(({ manifest, ...backup }) => (manifest ? { ...backup, manifest } : []))
    .sort((a, b) => b.at - a.at)[0] ?? {
    none: 'there is no backup here, and an empty cluster takes its settings from one',
  };

/**
 * When clients got an empty cache that has no good backup yet. That cache is then the last known state, so a request that
 * names no backup starts empty again. Undefined for any other request, and if a good backup only lacks a file.
 */
export const emptySince = (request: RestoreRequest, found: readonly FoundBackup[]): string | undefined =>
  request.backup !== undefined ||
  request.empty ||
  request.existing ||
  request.test ||
  found.some(({ manifest }) => manifest && !manifest.doubt)
    ? undefined
    : found.find(({ rollback }) => rollback?.backup === emptyOrigin)?.rollback?.usedAt;

/** What the description of a run's cluster names as its origin. */
export const originOf = ({ empty, manifest }: Pick<Restoration, 'empty' | 'manifest'>): string | undefined =>
  empty ? emptyOrigin : manifest?.backup;

/** What a request needs to continue with a cluster that is being created. */
export const askedFor = (cluster: Pick<ClusterView, 'backup'> | undefined): Pick<Restoration, 'empty'> =>
  cluster?.backup === emptyOrigin ? { empty: true } : {};

/** How a cluster is made, after "restored" or "created". */
export const fromText = (origin: string | undefined): string =>
  origin === emptyOrigin ? 'without data' : `from ${origin ?? 'no backup'}`;

/** What people should know before clients get an empty cluster. */
export const notesOnEmpty = (settingsFrom: string, since: string | undefined): readonly string[] => [
  ...(since === undefined ? [] : [`Clients got an empty cache on ${dateOf(since)}, and no good backup of it is here.`]),
  emptyLine,
  'Every read is a cache miss at first, so your database takes the full load.',
  'Once the clients have moved, a restore takes an earlier backup only if you name it.',
  `The cluster gets the settings of the backup ${settingsFrom}.`,
];

export const emptyLine = 'The cluster starts empty. No key of the old cluster comes back.';

export const toStartEmpty = 'To start without data instead, add --empty ("empty": true).';
