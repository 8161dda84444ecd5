import { hasNoteCode, type NoteCode } from '../../functions/backups/restore/notes.ts';
import { parseLenient } from '../../functions/contract/lenient-parse.ts';
import { RestoreReport, RestoreState } from '../../functions/contract/restore.ts';
import type { TestMeasurements } from '../../functions/contract/restore-checks.ts';
import { toSentence } from '../../functions/shared/sentence.ts';
import type { Loss, Report } from '../contract.ts';
import { hasOnlyCreatedCluster } from '../creating-runs.ts';
import { describeRunError } from '../failure.ts';
import { formatDateAndTime, formatElapsed, formatNumber } from '../format.ts';
import type { RunRecord, Source } from '../source.ts';
import { describeInitiator } from './participants.ts';
import { buildUnfinishedRunVerdict } from './unfinished-run.ts';

/** Parses the state and report of a restore, which may still be running. */
export const parseRestoreRun = ({ state, output }: RunRecord) => ({
  state: parseLenient(RestoreState, state),
  report: parseLenient(RestoreReport, output),
});

/** Returns when the runs that created a cluster first had it ready for a cutover. */
export const getClusterReadyTime = (creatingRuns: readonly RunRecord[]): number | undefined =>
  (creatingRuns.find((run) => parseRestoreRun(run).report?.outcome === 'held') ?? creatingRuns.at(-1))?.endedAt;

const headlines: Readonly<Record<RestoreReport['outcome'], (report: RestoreReport) => string>> = {
  restored: ({ cache, region, backup }) => `${cache} was restored in ${region}${backup ? '' : ' as an empty cache'}`,
  published: ({ cache, region }) => `Clients of ${cache} were moved to ${region}`,
  held: (report) => {
    if (hasOnlyCreatedCluster(report)) return `${report.replicationGroupId} was created: this run did not move clients`;
    return report.asked?.test ? 'The restore test did not run' : 'The restore was held: clients were not moved';
  },
  planned: () => 'Restore dry run: nothing was changed',
  failed: ({ asked }) => `The restore${asked?.test ? ' test' : ''} failed`,
  passed: ({ cache, region, measured }) =>
    `The restore test of ${cache} in ${region} passed${measured?.isDataProven ? '' : ': data not proven'}`,
  yielded: () => 'The restore test has no result',
};
const statusByOutcome = {
  restored: 'mixed',
  published: 'good',
  held: 'quiet',
  planned: 'quiet',
  failed: 'bad',
  passed: 'good',
  yielded: 'quiet',
} as const;

type RestoreSections = Pick<Report, 'verdict' | 'figures' | 'loss' | 'people'>;

/** Builds the report sections that differ for a restore. */
export const buildRestoreSections = ({ run, creatingRuns: [creation] = [] }: Source): RestoreSections =>
  (creation && buildJointSections(creation, run)) ?? buildRunSections(run);

/** A run states its key counts in the present tense, but a report is read later. */
const listNotes = (report: RestoreReport): readonly string[] =>
  report.notes.map((note, index) =>
    hasNoteCode(report, { index, codes: ['Contents'] }) ? `The run reported: ${note}` : note,
  );

/** These notes are true of the cutover alone, but not of the whole restore. */
const codes: readonly NoteCode[] = ['NothingRestored'];

/** Describes the creation of a cluster and the cutover to it as one restore. */
const buildJointSections = (creation: RunRecord, cutover: RunRecord): RestoreSections | undefined => {
  const [first, { state, report }] = [parseRestoreRun(creation), parseRestoreRun(cutover)];
  if (!first.report || !report) return undefined;
  const { backup, dataFrom, keys, openedAt, asked, servedBy, replicationGroupId: id } = first.report;
  const notes = [
    `One run created ${id} ${backup ? `from the backup ${backup}` : 'without data'}, and another moved the clients.`,
    ...listNotes(report).filter((_, index) => !hasNoteCode(report, { index, codes })),
  ];
  const isPlannedMove = asked?.keepClients && asked.backup && servedBy && report.servedBy;
  // Codes belong to notes by their position, which has changed.
  const output = { ...report, notes, codedNotes: [], backup, ...(!isPlannedMove && { outcome: 'restored' }) };
  const downSince = report.servedBy === undefined ? state?.restore.downSince : undefined;
  const isCounted = state?.restore.writersStopped === true && report.outcome === 'published';
  const rpo =
    dataFrom && (isCounted ? noLossFigure : buildRpoFigure(dataFrom, { downSince, movedAt: report.closedAt }));
  // Without a count, no run records whether the writers were stopped.
  const caveat = isPlannedMove && !isCounted ? ', unless the writers were stopped' : '';
  return {
    verdict: buildRunSections({ ...cutover, output }).verdict,
    figures: [
      ...(rpo ? [{ ...rpo, note: `${rpo.note}${caveat}` }] : []),
      ...buildFigures({ ...report, openedAt, keys }),
    ],
    loss: isCounted ? { verdict: 'none' } : { verdict: 'since-backup', ...(dataFrom && { recoveryPoint: dataFrom }) },
    people: [
      ...buildRunSections(creation).people,
      ...(state
        ? [describeInitiator({ requestedBy: state.restore.requestedBy, reason: state.restore.reason }, 'cutover')]
        : []),
    ],
  };
};

const noLossFigure: Report['figures'][number] = {
  name: 'Recovery point (RPO)',
  value: formatElapsed(0),
  note: 'no writes were counted from the backup to the cutover',
};

/** Clients write to the old cluster until it fails or they leave it. */
const buildRpoFigure = (
  dataFrom: string,
  { downSince, movedAt }: { readonly downSince: string | undefined; readonly movedAt: string },
): Report['figures'][number] => ({
  name: 'Recovery point (RPO)',
  value: formatElapsed(Math.max(0, Date.parse(downSince ?? movedAt) - Date.parse(dataFrom))),
  note: `from the backup to ${downSince ? 'the first failed health check' : 'the cutover'}`,
});

const buildRunSections = (record: RunRecord): RestoreSections => {
  const { state, report } = parseRestoreRun(record);
  const { requestedBy, reason, test } = state?.restore ?? {};
  const runLabel = test || report?.asked?.test ? 'restore test' : 'restore';
  const participants = state ? [describeInitiator({ requestedBy, reason }, runLabel)] : [];
  if (!report) {
    const verdict = buildUnfinishedRunVerdict(record, { subject: `The ${runLabel}`, error: state?.error });
    return { verdict, figures: [], loss: { verdict: 'nothing-moved' }, people: participants };
  }
  const isRestored = report.outcome === 'restored';
  return {
    verdict: {
      mark: report.measured?.isDataProven === false ? 'mixed' : statusByOutcome[report.outcome],
      headline: headlines[report.outcome](report),
      sentences: [
        ...(['held', 'planned', 'yielded', 'failed'].includes(report.outcome)
          ? [toSentence(state?.error ? describeRunError(state.error) : report.reason)]
          : []),
        ...(report.measured ? [describeTest(report)] : []),
        // The first notes state the age of the data and its consequences.
        ...listNotes(report).map(toSentence),
        ...report.degraded.map((text) => toSentence(`Unresolved when the run ended: ${text}`)),
      ],
    },
    figures: isRestored || report.measured ? buildFigures(report) : [],
    loss: isRestored
      ? { verdict: 'since-backup', ...(report.dataFrom && { recoveryPoint: report.dataFrom }) }
      : { verdict: 'nothing-moved' },
    people: participants,
  };
};

const describeTest = ({ replicationGroupId: id, nodeType }: RestoreReport): string =>
  `The test used the same workflow and permissions as a real restore. It created the cluster ${id}${nodeType ? ` (${nodeType})` : ''}, counted its keys, and wrote to every shard. Clients were not moved.`;

const buildFigures = (report: RestoreReport): Report['figures'] => {
  const { measured, keys } = report;
  return [
    ...(measured ? buildTestFigures(measured) : buildTimingFigures(report)),
    ...(keys === undefined ? [] : [{ name: 'Keys', value: formatNumber(keys), note: 'in the restored cluster' }]),
  ];
};

const buildTestFigures = ({ rtoSeconds, rpoSeconds }: TestMeasurements): Report['figures'] => [
  {
    name: 'Recovery time (RTO)',
    value: formatElapsed(rtoSeconds * 1000),
    note: 'until the first write, excluding warm-up and DNS',
  },
  {
    name: 'Recovery point (RPO)',
    value: formatElapsed(rpoSeconds * 1000),
    note: 'the age of the backup when the test began',
  },
];

const buildTimingFigures = ({ dataFrom, openedAt, closedAt }: RestoreReport): Report['figures'] => {
  const formatInterval = (from: string, to: string): string => formatElapsed(Date.parse(to) - Date.parse(from));
  return [
    ...(dataFrom
      ? [{ name: 'Age of the data', value: formatInterval(dataFrom, openedAt), note: 'when the restore began' }]
      : []),
    {
      name: 'Time to restore',
      value: formatInterval(openedAt, closedAt),
      note: 'until the new endpoint was published',
    },
  ];
};

/** Describes the data loss from a restore. `dataFrom` is undefined only if the restore did not load a backup. */
export const describeRestoreLoss = (dataFrom: Loss['recoveryPoint']): string =>
  dataFrom === undefined
    ? 'The cache started empty: no backup was loaded. It has none of the earlier keys.'
    : `The cache contains data as of ${formatDateAndTime(dataFrom)}. It lacks all later writes to the old cluster, including any after the cutover. Any keys that were deleted later have reappeared.`;
