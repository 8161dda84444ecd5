import * as z from 'zod';
import { type Advice, type Severity, withSeverity, withStatement } from '../../contract/advice.ts';
import { Limits } from '../../contract/manifest.ts';
import { Instant } from '../../contract/region.ts';
import type { RestoreReport, StartedRestore } from '../../contract/restore.ts';
import { RestoreFinding } from '../../contract/restore-checks.ts';
import { CacheTimeout } from '../../contract/touch.ts';
import { toSentence, withFullStop } from '../../shared/sentence.ts';
import { parseStoredAdvice, recogniseStoredNote } from '../../shared/stored-advice.ts';
import { formatDateTime, formatDuration, formatTime } from '../../shared/time.ts';
import { describeClientWrites } from '../advice/client-writes.ts';
import { formatKeyBound } from '../advice/expiry.ts';
import { formatDrainedQueueHints } from '../advice/messages.ts';
import { formatRestoreFinding } from '../checks/findings.ts';
import { formatUntestedWarning } from '../checks/restore-test-status.ts';
import { describeUnreportedSpare } from '../clusters.ts';
import { formatMissingWrites } from './compare-clusters.ts';
import { formatLimits } from './warnings.ts';

/**
 * The wording and severity of each note that a restore reports. Pure.
 *
 * gdf may be older or newer than the Region. If it does not know a note's code or values, it prints the sentence that
 * the Region stored. Never change what a released code means.
 */

/** A note as data. */
export type RestoreNote = { [Code in NoteCode]: { readonly code: Code } & z.infer<Wordings[Code]['values']> }[NoteCode];

type Wordings = typeof wordings;
export type NoteCode = keyof Wordings;

/** Lists the notes whose conditions hold. */
export const listNotes = (...notes: readonly (RestoreNote | false | undefined)[]): readonly RestoreNote[] =>
  notes.flatMap((note) => note || []);

/** Returns the note for a finding that is a warning. */
export const toFindingNote = ({ subject, detail, todo }: RestoreFinding): RestoreNote => ({
  code: subject === 'dns' ? 'DnsBlocked' : 'Finding',
  detail,
  todo,
});

/** Sets the notes of a run, both as sentences and as data. */
export const withNotes = (restore: Omit<StartedRestore, 'notes'>, notes: readonly RestoreNote[]): StartedRestore => ({
  ...restore,
  execution: { ...restore.execution, codedNotes: [...notes] },
  notes: notes.map(formatNote),
});

/** Returns the sentence that is stored in `notes`. Invalid values must not fail a run, so they are stored as they are. */
export const formatNote = (note: RestoreNote): string => wordings[note.code].format(note) ?? JSON.stringify(note);

/** Returns a report's notes, with their severities. An unknown note has no severity, so every view shows it. */
export const listReportNotes = ({
  notes,
  codedNotes,
  dataFrom,
}: Pick<RestoreReport, 'notes' | 'codedNotes' | 'dataFrom'>): readonly Advice[] =>
  notes.map((stored, index) => {
    const note = codedNotes ? codedNotes[index] : recogniseStoredNote(stored);
    if (!note || !isKnown(note.code)) return parseStoredAdvice(stored);
    const { severity, summary, statement, format, quotesStoredText } = wordings[note.code];
    const sentence = quotesStoredText ? parseStoredAdvice(stored) : (format(note) ?? stored);
    const value = statement === 'DataFrom' ? Date.parse(String(dataFrom)) : undefined;
    return withSeverity(severity, statement ? withStatement(statement, sentence, value) : sentence, summary);
  });

/** Returns where the run's test write timed out. */
export const findReportedTimeout = ({ codedNotes = [] }: Pick<RestoreReport, 'codedNotes'>): CacheTimeout | undefined =>
  CacheTimeout.safeParse(codedNotes.find(({ code }) => code === 'TimedOut')?.timeout).data;

/** Whether the application was writing to a cluster that the run's first test write could not reach. */
export const reportsClientWrites = ({ codedNotes = [] }: Pick<RestoreReport, 'codedNotes'>): boolean =>
  codedNotes.some(({ code }) => code === 'ClientWrites');

/** Returns the node to snapshot in the group that blocks a rollback. Undefined in cluster mode. */
export const findSnapshotNode = ({ codedNotes = [] }: Pick<RestoreReport, 'codedNotes'>): string | undefined =>
  wordings.SnapshotSource.values.safeParse(codedNotes.find(({ code }) => code === 'SnapshotSource')).data?.node;

/** Whether the note at this index has one of these codes. */
export const hasNoteCode = (
  { notes, codedNotes }: Pick<RestoreReport, 'notes' | 'codedNotes'>,
  { index, codes }: { readonly index: number; readonly codes: readonly NoteCode[] },
): boolean => {
  const note = codedNotes ? codedNotes[index] : recogniseStoredNote(String(notes[index]));
  return codes.some((code) => code === note?.code);
};

/** Lists the risks that would have stopped a run without `accept`. */
export const listAcceptedRisks = ({ codedNotes = [] }: Pick<RestoreReport, 'codedNotes'>): readonly string[] =>
  codedNotes.filter(({ code }) => code === 'RiskAccepted').map(({ risk }) => String(risk));

const isKnown = (code: string): code is NoteCode => Object.hasOwn(wordings, code);

interface Traits {
  readonly severity: Severity;
  /** A wording that applies to any cache, so that a list of several caches needs only one line for all of them. */
  readonly summary?: string;
  readonly statement?: 'DataFrom' | 'AllLost';
  /** The sentence quotes a finding, which contains its commands as text. */
  readonly quotesStoredText?: true;
}

const define = <Shape extends z.ZodRawShape>(
  traits: Traits,
  shape: Shape,
  format: (values: z.infer<z.ZodObject<Shape>>) => string,
) => {
  const values = z.object(shape);
  return { ...traits, values, format: (note: unknown) => values.transform(format).safeParse(note).data };
};

const [text, number, flag] = [z.string(), z.number(), z.boolean()];

const fixed = (traits: Traits, sentence: string) => ({ ...traits, values: z.unknown(), format: () => sentence });

/** For a sentence that other pages use too, or that a later step can pass on only as text. */
const quoted = (severity: Severity) => define({ severity }, { text }, (values) => values.text);

const finding = RestoreFinding.pick({ detail: true, todo: true }).shape;

const wordings = {
  // The backup.
  BackupAge: define(
    { severity: 'routine', statement: 'DataFrom' },
    { backup: text, dataFrom: Instant, ageMs: number, isDryRun: flag },
    ({ backup, dataFrom, ageMs, isDryRun }) =>
      `The backup ${backup} contains data as of ${formatDateTime(dataFrom)} (${formatDuration(ageMs)} old${isDryRun ? '' : ' when the run began'}).`,
  ),
  LaterWrites: fixed(
    {
      severity: 'loss',
      summary: 'A backup lacks all later writes. Deleted keys come back, so completed jobs run again.',
    },
    'All later writes are missing. Keys that were deleted later come back, so completed jobs run again.',
  ),
  OtherCluster: fixed(
    { severity: 'loss', statement: 'AllLost' },
    'Clients moved to their current cluster after this backup was created. Any data that exists only in that cluster is also missing.',
  ),
  SuspectBackup: define({ severity: 'loss' }, { reason: text }, ({ reason }) => `The backup is suspect: ${reason}.`),
  SkippedBackups: define(
    { severity: 'loss' },
    { reason: text },
    ({ reason }) => `Newer backups were skipped: ${reason}.`,
  ),
  DrainedQueue: define({ severity: 'warning' }, { cache: text }, ({ cache }) =>
    formatDrainedQueueHints(`backups.${cache}`).join(' '),
  ),
  DeletedBackup: define(
    { severity: 'warning' },
    { backup: text },
    ({ backup }) =>
      `A new backup takes a few minutes to reach the other Region. If ${backup} was deleted in the last 7 days, S3 still has its files. To recover them, see docs/backups.md#recover-a-deleted-backup`,
  ),
  OtherBackups: define(
    { severity: 'routine' },
    { backups: z.array(z.object({ name: text, isSuspect: flag })) },
    ({ backups }) =>
      `Other backups in this Region: ${backups.map(({ name, isSuspect }) => (isSuspect ? `${name} (suspect)` : name)).join(', ')}.`,
  ),

  // Its keys.
  KeysNotCounted: fixed({ severity: 'warning' }, 'The keys in the backup were not counted.'),
  NoKeys: fixed({ severity: 'loss' }, 'The backup has 0 keys.'),
  ExpiryUnknown: define(
    { severity: 'detail' },
    { keys: number },
    ({ keys }) => `The backup has ${keys} keys, but it is unknown how many have expired.`,
  ),
  NoneExpired: define(
    { severity: 'routine' },
    { keys: number },
    ({ keys }) => `The backup has ${keys} keys, none of which have a TTL.`,
  ),
  SomeExpired: define({ severity: 'routine' }, { expiring: number, keys: number, maxKeys: number }, (bound) =>
    bound.maxKeys === bound.keys
      ? `${bound.expiring} keys in the backup have a TTL, so some of its ${bound.keys} keys may have expired.`
      : `${bound.expiring} keys in the backup have a TTL, so a restore recovers ${formatKeyBound(bound)}.`,
  ),
  MostExpired: define(
    { severity: 'loss' },
    { keys: number, maxKeys: number },
    (bound) => `Most keys in the backup have expired, so a restore recovers ${formatKeyBound(bound)}.`,
  ),
  KeysMissing: quoted('loss'),

  // A restore without data.
  EmptyHint: fixed({ severity: 'routine' }, 'To start without data instead, add --empty ("empty": true).'),
  EmptySince: define(
    { severity: 'loss' },
    { since: Instant },
    ({ since }) =>
      `Clients were moved to an empty cache on ${formatDateTime(since)}, and this Region has no good backup of it.`,
  ),
  StartsEmpty: fixed(
    { severity: 'loss', statement: 'AllLost' },
    "The cluster starts empty. None of the old cluster's keys are restored.",
  ),
  ColdStart: fixed(
    { severity: 'warning' },
    'At first, every read will be a cache miss, so your database will take the full load.',
  ),
  EarlierBackupsIgnored: fixed(
    { severity: 'warning' },
    'Once the clients have moved, a restore will use an earlier backup only if you specify it.',
  ),
  SettingsFrom: define(
    { severity: 'routine' },
    { backup: text },
    ({ backup }) => `The cluster gets the settings of the backup ${backup}.`,
  ),

  // The restored cluster.
  NodeType: define(
    { severity: 'routine' },
    { nodeType: text },
    ({ nodeType }) => `The node type of the restored cluster is ${nodeType}.`,
  ),
  Limits: define(
    { severity: 'detail' },
    { limits: Limits },
    ({ limits }) => `The restored cache has ${formatLimits(limits)}.`,
  ),
  Upgraded: define(
    { severity: 'warning' },
    { from: text, to: text },
    ({ from, to }) => `The cache was upgraded from ${from} after the backup, so the run requests ${to}.`,
  ),
  NewHost: fixed(
    { severity: 'stranded' },
    'A standalone node is restored as a replication group, which has a different host even though the ID is the same. Clients that use the old host will stay down until you update it.',
  ),
  StalePassword: define(
    { severity: 'stranded' },
    { region: text },
    ({ region }) =>
      `At the last check, the old cluster rejected the password in the secret in ${region} (WRONGPASS). The restore uses that secret, so check that your applications can authenticate.`,
  ),
  AddedFeatures: define(
    { severity: 'detail' },
    { features: z.array(text) },
    ({ features }) => `Unlike the original, the restored cluster has ${features.join(' and ')}.`,
  ),
  MissingFeatures: define(
    { severity: 'warning' },
    { features: z.array(text) },
    ({ features }) => `The restored cluster lacks these features of the original cache: ${features.join(', ')}.`,
  ),
  SettingsRejected: quoted('warning'),
  AlreadyRequested: define(
    { severity: 'warning', summary: 'The cluster was already requested. The run will use it.' },
    { id: text, isEmpty: flag },
    ({ id, isEmpty }) =>
      `${id} was already requested ${isEmpty ? 'without data' : 'from this backup'}. The run will use it.`,
  ),
  SnapshotSource: define(
    { severity: 'routine' },
    { id: text, node: text.optional() },
    ({ id, node }) => `A snapshot of ${id} would be taken from ${node ?? 'all of its shards'}.`,
  ),

  // A cutover to an existing cluster.
  Contents: quoted('warning'),
  MissingWrites: define(
    { severity: 'loss' },
    { id: text, dataFrom: Instant, isCounted: z.boolean().optional() },
    ({ id, dataFrom, isCounted }) =>
      isCounted
        ? `${id} has the data as of ${formatDateTime(dataFrom)}. The run moves clients only if it counts no writes since then.`
        : formatMissingWrites(id, dataFrom),
  ),
  NewerBackup: quoted('warning'),
  NothingRestored: define(
    { severity: 'detail', statement: 'AllLost' },
    { id: text },
    ({ id }) => `A cutover gives clients the data that is currently in ${id}.`,
  ),
  RiskAccepted: define({ severity: 'loss' }, { risk: text }, ({ risk }) => `The request accepts this risk: ${risk}.`),

  // The state of the deployment.
  TimedOut: define(
    { severity: 'loss' },
    { timeout: CacheTimeout, isTest: flag.optional() },
    ({ isTest }) =>
      `The ${isTest ? 'active' : 'old'} cluster may still have all its data, because it only failed to respond.`,
  ),
  ClientWrites: define(
    { severity: 'loss', summary: 'A cutover needs --accept while the old cluster is receiving writes.' },
    { id: text },
    ({ id }) =>
      `${describeClientWrites(id)}, so a cutover needs --accept ("accept": true). If a security group is blocking the health checks, a restore into that group will fail.`,
  ),
  OtherRun: define(
    { severity: 'warning' },
    { region: text, startedAt: Instant, execution: text },
    ({ region, startedAt, execution }) =>
      `Another restore started in ${region} at ${formatTime(startedAt)} (execution ${execution}).`,
  ),
  UnreportedSpare: define({ severity: 'warning' }, { id: text }, (spare) =>
    toSentence(`${describeUnreportedSpare(spare)}. Deploy the same configuration there`),
  ),
  ParameterUnconfirmed: define(
    { severity: 'warning' },
    { reason: text },
    ({ reason }) => `When the run began, a parameter was not confirmed: ${reason}.`,
  ),
  Finding: define({ severity: 'warning', quotesStoredText: true }, finding, formatRestoreFinding),
  DnsBlocked: define(
    {
      severity: 'stranded',
      summary:
        'The DNS record cannot currently be updated. Point its clients to the new endpoint manually. It will be updated as soon as possible, even if the old cluster has recovered by then.',
    },
    finding,
    formatRestoreFinding,
  ),
  NotChecked: define({ severity: 'warning' }, { detail: text }, ({ detail }) => `Unknown: ${detail}`),

  // Restore tests.
  Unproven: define(
    { severity: 'warning', summary: `${formatUntestedWarning('The cache')}.` },
    { cache: text },
    ({ cache }) => `${formatUntestedWarning(cache)}.`,
  ),
  Untested: define(
    { severity: 'warning', quotesStoredText: true },
    { reason: text, detail: text },
    ({ reason, detail }) => `${reason}: ${withFullStop(detail)}`,
  ),
  TestPassed: quoted('routine'),
  TestCost: quoted('warning'),
  TestNotCounted: fixed(
    { severity: 'warning' },
    'This test specifies a backup or a node type, so it does not count as the last test.',
  ),
  Export: quoted('detail'),
  TestObservation: quoted('warning'),
};
