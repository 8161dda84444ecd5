import { disconnectionNotice } from '../../../functions/backups/old-clusters/disconnect.ts';
import { gdf } from '../../../functions/contract/advice.ts';
import { hasServices } from '../../../functions/contract/ecs-services.ts';
import { manualCheck } from '../../../functions/paging/lead/headline.ts';
import { composePage } from '../../../functions/paging/pages/compose.ts';
import { formatDuration } from '../../../functions/shared/time.ts';
import { pluralise } from '../../../report/format.ts';
import { formatForTerminal } from '../../output/format-advice.ts';
import { type Line, type Piece, table } from '../../output/text.ts';
import { actionRequiredNote } from '../../runs/run-workflow.ts';
import { describeAccept, isolatedCutoverWarning } from '../restore/confirmation.ts';
import { type Batch, type BatchMode, type BatchRow, getBatchMode, getRowNames } from './batch.ts';
import {
  type BatchPrintOptions,
  formatBatchNoteLines,
  formatSuggestions,
  listCutoverSuggestions,
  listRowNotes,
  listRowSuggestions,
} from './notes.ts';

/** Formats a batch as text and as JSON. Every function in this file is pure. */

interface BatchView {
  readonly batch: Batch;
  readonly rows: readonly BatchRow[];
  readonly title: 'DRY RUN' | 'RESULT';
  readonly now: number;
}

/** Formats one row per cache, followed by the notes and the suggested commands. */
export const formatBatchLines = (
  session: BatchPrintOptions,
  { batch, rows, title, now }: BatchView,
): readonly Line[] => {
  const hasAges = rows.some(({ dataFrom }) => dataFrom !== undefined);
  const toCells = ({ name, page, region = '-', id = '-', dataFrom, ...row }: BatchRow): readonly Piece[] => [
    { text: name, style: undefined, source: page && composePage(page, session.config) },
    region,
    id,
    ...(hasAges ? [dataFrom === undefined ? '-' : formatDuration(now - Date.parse(dataFrom))] : []),
    { text: row.summary, style: row.ok ? (row.hasWarnings ? 'warn' : 'good') : 'bad' },
  ];
  const notes = formatBatchNoteLines(session, rows);
  const pendingCutovers = rows.filter(({ needsCutover }) => needsCutover);
  return [
    ...table(['CACHE', 'REGION', 'CLUSTER', ...(hasAges ? ['BACKUP AGE'] : []), title], rows.map(toCells)),
    ...(notes.length > 0 ? ['', ...notes] : []),
    ...formatSuggestions(session, [
      ...listCutoverSuggestions(batch, pendingCutovers),
      ...listRowSuggestions(session, rows),
    ]),
  ];
};

/** Describes the change that the user must confirm. */
export const describeBatchChange = (batch: Batch, rows: readonly BatchRow[]): string => {
  const planned = rows.filter(({ outcome }) => outcome === 'planned');
  const isolated = getRowNames(planned.filter(({ isIsolated }) => isIsolated));
  const caches = pluralise(planned.length, 'cache');
  const verb = batch.dryRun ? 'would' : 'will';
  const { empty } = batch.request;
  const label = `${caches}${empty ? ' without data' : ''}`;
  const loss = empty ? 'All of their keys will be lost.' : 'Writes since the backup will be lost.';
  const changes: Readonly<Record<BatchMode, string>> = {
    restore: `gdf ${verb} restore ${label} and move each cache's clients when its new cluster is ready, unless the old cluster responds to a health check or receives writes. ${loss}`,
    keepClients: `gdf ${verb} restore ${label} without moving any clients.`,
    existing: `gdf ${verb} move the clients of ${caches} to the clusters above, with their current data.`,
    test: `gdf ${verb} test a restore of ${caches}. Clients are not affected. The test clusters are deleted afterwards.`,
  };
  const isolatedChanges: Partial<typeof changes> = {
    restore:
      isolated.length === planned.length
        ? `gdf ${verb} restore ${label} in an isolated network, without moving any clients.`
        : `${changes.restore} It ${verb} not move the clients of ${isolated.join(', ')} into the isolated network.`,
    existing: `${changes.existing} ${isolatedCutoverWarning}`,
  };
  const mode = getBatchMode(batch);
  const written = getRowNames(planned.filter(({ isStillWritten }) => isStillWritten));
  const writesWarning = written.length > 0 ? ` Still receiving writes: ${written.join(', ')}.` : '';
  const isDisconnecting = planned.some(
    (row) => row.closesConnections && (mode === 'existing' || (mode === 'restore' && !row.isIsolated)),
  );
  const disconnection = isDisconnecting ? ` ${disconnectionNotice}` : '';
  const risks = planned.flatMap(({ acceptedRisks = [] }) => acceptedRisks);
  const waiver = mode === 'existing' && batch.request.accept ? ` ${describeAccept(risks)}` : '';
  return `${(isolated.length > 0 && isolatedChanges[mode]) || changes[mode]}${disconnection}${waiver}${writesWarning}${describeProblems(rows)}`;
};

const describeProblems = (rows: readonly BatchRow[]): string =>
  [
    ...Map.groupBy(
      rows.filter(({ ok }) => !ok),
      ({ outcome, needsCutover }) =>
        outcome === 'skipped' ? 'Skipped' : needsCutover ? 'Clients not moved' : 'Not done',
    ),
  ]
    .map(([label, group]) => ` ${label}: ${getRowNames(group).join(', ')}.`)
    .join('');

/** The summary line of a batch that does not start any runs. */
export const summariseBatchPlans = (batch: Batch, rows: readonly BatchRow[]): string => {
  if (rows.some(({ outcome }) => outcome === 'planned'))
    return `Dry run: ${describeBatchChange(batch, rows)} Nothing changed.`;
  if (batch.all && batch.request.existing && rows.every(({ ok, run }) => ok && !run))
    return 'Nothing was started: --all moves only the clients of caches with a detected outage. To move other caches, specify them by name.';
  if (rows.length > 0) return `Nothing was started.${describeProblems(rows)}`;
  if (batch.request.test) return `No cache has restore tests in ${batch.region}. Nothing changed.`;
  return 'No backed-up cache has a detected outage. Nothing changed. To restore other caches, specify them by name.';
};

/** The summary line after the runs have finished, and the next command. */
export const summariseBatchResults = (session: BatchPrintOptions, batch: Batch, rows: readonly BatchRow[]): string => {
  const countText = `${rows.filter(({ ok }) => ok).length} of ${pluralise(rows.length, 'cache')}`;
  const summaries: Readonly<Record<BatchMode, string>> = {
    restore: rows.some(({ needsCutover }) => needsCutover)
      ? `Created clusters for ${rows.filter(({ ok, needsCutover }) => ok || needsCutover).length} of ${pluralise(rows.length, 'cache')}.`
      : `Restored ${countText}.`,
    keepClients: `Created clusters for ${countText}.`,
    existing: `Moved the clients of ${countText}.`,
    test: `The restore test passed for ${countText}.`,
  };
  const hasTasks = rows.some((row) => row.hasWarnings || row.needsCutover);
  const movedRows = rows.filter(({ outcome }) => ['restored', 'published'].includes(outcome));
  const restartsServices = movedRows.some(({ name }) => hasServices({ ...session.config.backups?.[name] }));
  const summary = `${summaries[getBatchMode(batch)]}${describeProblems(rows)}${hasTasks ? ` ${actionRequiredNote}` : ''}`;
  if (movedRows.length === 0) return summary;
  if (!restartsServices) return `${summary} ${manualCheck}`;
  return `${summary} ${manualCheck} To watch the ECS services restart: ${formatForTerminal(session, gdf('status'))}`;
};

/** Builds the JSON output of a batch. */
export const toBatchJson = (session: BatchPrintOptions, rows: readonly BatchRow[]): readonly object[] =>
  rows.map((row) => {
    const { name: cache, outcome, ok, summary, region, runs = {} } = row;
    const notes = listRowNotes(session, row).map((note) => formatForTerminal(session, note));
    return { cache, outcome, ok, summary, region, notes, runs };
  });
