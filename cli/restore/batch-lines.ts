import { composePage } from '../../functions/paging/pages/compose.ts';
import { durationOf } from '../../functions/shared/time.ts';
import { counted } from '../../report/format.ts';
import { typedIn } from '../audience.ts';
import { leftToDo } from '../runs/run-workflow.ts';
import { type Line, type Piece, table } from '../text.ts';
import { type Batch, type Mode, modeOf, namesOf, type Row } from './batch.ts';
import { type Audience, cutoverOffers, noteLines, notesOf, offerLines, offersOf } from './notes.ts';

/** A batch for people and for programs. All of this file is pure. */

interface Shown {
  readonly batch: Batch;
  readonly rows: readonly Row[];
  readonly title: 'DRY RUN' | 'RESULT';
  readonly now: number;
}

/** One row for each cache, then the notes, then the commands. */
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

/** What people confirm. */
export const changeOf = (batch: Batch, rows: readonly Row[]): string => {
  const caches = counted(rows.filter(({ outcome }) => outcome === 'planned').length, 'cache');
  const verb = batch.dryRun ? 'would' : 'will';
  const { empty } = batch.request;
  const what = `${caches}${empty ? ' without data' : ''}`;
  const loss = empty
    ? 'All their keys are lost.'
    : 'Writes after the backup are lost, deleted keys come back, and finished jobs run again.';
  const changes: Readonly<Record<Mode, string>> = {
    restore: `gdf ${verb} restore ${what}, and move the clients of each when its cluster is ready, unless the old one answers. ${loss}`,
    keepClients: `gdf ${verb} restore ${what}, and move no clients.`,
    existing: `gdf ${verb} move the clients of ${caches} to the clusters above, with the data that those hold. Nothing is restored.`,
    test: `gdf ${verb} test a restore of ${caches}. Clients are not affected. The test clusters are deleted afterwards.`,
    fresh: `gdf ${verb} back up ${caches}, and move each to ${batch.region} with its clients. Stop your writers first, and keep gdf running until the end.`,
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

/** The last line of a batch that starts nothing. */
export const verdictOfPlans = (batch: Batch, rows: readonly Row[]): string => {
  if (rows.some(({ outcome }) => outcome === 'planned')) return `Dry run: ${changeOf(batch, rows)} Nothing changed.`;
  if (batch.all && batch.request.existing && rows.every(({ ok, run }) => ok && !run))
    return 'Nothing was started: --all moves only the clients of caches with a noted outage. To move others, name them.';
  if (rows.length > 0) return `Nothing was started.${problemsIn(rows)}`;
  if (batch.fresh) return `No cache can move to ${batch.region}. Nothing changed.`;
  if (batch.request.test) return `No cache is tested in ${batch.region}. Nothing changed.`;
  return 'No backed-up cache has a noted outage. Nothing changed. To choose caches yourself, name them.';
};

/** The last line after the runs. */
export const verdictOfResults = (batch: Batch, rows: readonly Row[]): string => {
  const counting = batch.fresh ? rows.filter(({ outcome }) => outcome !== 'unchanged') : rows;
  const share = `${counting.filter(({ ok }) => ok).length} of ${counted(counting.length, 'cache')}`;
  const verdicts: Readonly<Record<Mode, string>> = {
    restore: `Restored ${share}.`,
    keepClients: `Created the clusters of ${share}.`,
    existing: `Moved the clients of ${share}.`,
    test: `The restore test passed for ${share}.`,
    fresh: `Moved ${share} to ${batch.region}.`,
  };
  const hasTasks = rows.some((row) => row.hasWarnings || row.awaitsClients || row.outcome === 'moved');
  return `${verdicts[modeOf(batch)]}${problemsIn(rows)}${hasTasks ? ` ${leftToDo}` : ''}`;
};

/** The JSON of a batch. */
export const batchData = (session: Audience, rows: readonly Row[]): readonly object[] =>
  rows.map((row) => {
    const { name: cache, outcome, ok, summary, region, runs = {} } = row;
    const notes = notesOf(session, row).map((note) => typedIn(session, note));
    return { cache, outcome, ok, summary, region, notes, runs };
  });
