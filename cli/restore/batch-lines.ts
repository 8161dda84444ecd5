import { composePage } from '../../functions/paging/pages/compose.ts';
import { durationOf } from '../../functions/shared/time.ts';
import { counted } from '../../report/format.ts';
import { typedIn } from '../audience.ts';
import { leftToDo } from '../runs/run-workflow.ts';
import { type Line, type Piece, table } from '../text.ts';
import { type Batch, type Mode, modeOf, namesOf, type Row } from './batch.ts';
import { type Audience, cutoverOffers, noteLines, notesOf, offerLines, offersOf } from './notes.ts';

/** Formats a batch as text and as JSON. Every function in this file is pure. */

interface Shown {
  readonly batch: Batch;
  readonly rows: readonly Row[];
  readonly title: 'DRY RUN' | 'RESULT';
  readonly now: number;
}

/** Formats one row per cache, followed by the notes and the suggested commands. */
export const batchLines = (session: Audience, { batch, rows, title, now }: Shown): readonly Line[] => {
  const hasAges = rows.some(({ dataFrom }) => dataFrom !== undefined);
  const cellsOf = ({ name, page, region = '-', id = '-', dataFrom, ...row }: Row): readonly Piece[] => [
    { text: name, style: undefined, of: page && composePage(page, session.config) },
    region,
    id,
    ...(hasAges ? [dataFrom === undefined ? '-' : durationOf(now - Date.parse(dataFrom))] : []),
    verdictCell(row),
  ];
  const awaiting = rows.filter(({ awaitsClients }) => awaitsClients);
  return [
    ...table(['CACHE', 'REGION', 'CLUSTER', ...(hasAges ? ['BACKUP AGE'] : []), title], rows.map(cellsOf)),
    ...noteLines(session, rows),
    ...offerLines(session, [...cutoverOffers(batch, awaiting), ...offersOf(session, rows)]),
  ];
};

const verdictCell = ({ ok, summary, hasWarnings }: Pick<Row, 'ok' | 'summary' | 'hasWarnings'>): Piece => {
  if (!ok) return { text: summary, style: 'bad' };
  return hasWarnings ? { text: `${summary}; see below`, style: 'warn' } : { text: summary, style: 'good' };
};

/** Describes the change that the user must confirm. */
export const changeOf = (batch: Batch, rows: readonly Row[]): string => {
  const caches = counted(rows.filter(({ outcome }) => outcome === 'planned').length, 'cache');
  const verb = batch.dryRun ? 'would' : 'will';
  const { empty } = batch.request;
  const what = `${caches}${empty ? ' without data' : ''}`;
  const loss = empty
    ? 'All of their keys will be lost.'
    : 'Writes since the backup will be lost, deleted keys will reappear, and completed jobs will run again.';
  const changes: Readonly<Record<Mode, string>> = {
    restore: `gdf ${verb} restore ${what} and move each cache's clients when its new cluster is ready, unless the old cluster is responding. ${loss}`,
    keepClients: `gdf ${verb} restore ${what} without moving any clients.`,
    existing: `gdf ${verb} move the clients of ${caches} to the clusters above, with their current data. No backups are restored.`,
    test: `gdf ${verb} test a restore of ${caches}. Clients are not affected. The test clusters are deleted afterwards.`,
    fresh: `gdf ${verb} back up ${caches} and move each one to ${batch.region} with its clients. Stop your writers first, and keep gdf running until it finishes.`,
  };
  return `${changes[modeOf(batch)]}${problemsIn(rows)}`;
};

const problemsIn = (rows: readonly Row[]): string =>
  [
    ...Map.groupBy(
      rows.filter(({ ok }) => !ok),
      ({ outcome }) => (outcome === 'skipped' ? 'Skipped' : 'Not done'),
    ),
  ]
    .map(([what, those]) => ` ${what}: ${namesOf(those).join(', ')}.`)
    .join('');

/** The summary line of a batch that does not start any runs. */
export const verdictOfPlans = (batch: Batch, rows: readonly Row[]): string => {
  if (rows.some(({ outcome }) => outcome === 'planned')) return `Dry run: ${changeOf(batch, rows)} Nothing changed.`;
  if (batch.all && batch.request.existing && rows.every(({ ok, run }) => ok && !run))
    return 'Nothing was started: --all moves only the clients of caches with a detected outage. To move other caches, specify them by name.';
  if (rows.length > 0) return `Nothing was started.${problemsIn(rows)}`;
  if (batch.fresh) return `No cache can move to ${batch.region}. Nothing changed.`;
  if (batch.request.test) return `No cache has restore tests in ${batch.region}. Nothing changed.`;
  return 'No backed-up cache has a detected outage. Nothing changed. To restore other caches, specify them by name.';
};

/** The summary line after the runs have finished. */
export const verdictOfResults = (batch: Batch, rows: readonly Row[]): string => {
  const counting = batch.fresh ? rows.filter(({ outcome }) => outcome !== 'unchanged') : rows;
  const share = `${counting.filter(({ ok }) => ok).length} of ${counted(counting.length, 'cache')}`;
  const verdicts: Readonly<Record<Mode, string>> = {
    restore: `Restored ${share}.`,
    keepClients: `Created clusters for ${share}.`,
    existing: `Moved the clients of ${share}.`,
    test: `The restore test passed for ${share}.`,
    fresh: `Moved ${share} to ${batch.region}.`,
  };
  const hasTasks = rows.some((row) => row.hasWarnings || row.awaitsClients || row.outcome === 'moved');
  return `${verdicts[modeOf(batch)]}${problemsIn(rows)}${hasTasks ? ` ${leftToDo}` : ''}`;
};

/** Builds the JSON output of a batch. */
export const batchData = (session: Audience, rows: readonly Row[]): readonly object[] =>
  rows.map((row) => {
    const { name: cache, outcome, ok, summary, region, runs = {} } = row;
    const notes = notesOf(session, row).map((note) => typedIn(session, note));
    return { cache, outcome, ok, summary, region, notes, runs };
  });
