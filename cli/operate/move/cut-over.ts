import { withSeverity } from '../../../functions/contract/advice.ts';
import { parseLenient } from '../../../functions/contract/lenient-parse.ts';
import { names } from '../../../functions/contract/names.ts';
import { RestoreReport } from '../../../functions/contract/restore.ts';
import { toSentence } from '../../../functions/shared/sentence.ts';
import { mapThrottled, mapWithConcurrency, pause } from '../../aws/concurrency.ts';
import { renderLine } from '../../output/text.ts';
import { UsageError } from '../../output/usage-error.ts';
import { runToEnd } from '../../runs/run-to-end.ts';
import { maxConcurrentMoves } from '../failover/plan-promotion.ts';
import { restoreWorkflow } from '../restore/restore-cache.ts';
import { buildRestoreInput, toCutoverOptions } from '../restore-fresh/steps.ts';
import { formatCause, type GroupMove, type MoveRow, statusSuggestion, withResults } from './move-row.ts';
import type { PrintProgress } from './prepare.ts';
import { isPublishedIn } from './read-endpoints.ts';
import { switchOver } from './switch-over.ts';
import { toUnprovenRow } from './write-lines.ts';

/**
 * The datastores go first, so that a switchover that is denied causes no downtime. The backed-up caches follow as soon
 * as the last datastore is published, and not when its run ends: `Restart` combines only the changes that are within
 * `coalesceWindowMs` of each other.
 */

export interface Cutover extends GroupMove {
  readonly printProgress: PrintProgress;
  /** The backed-up caches whose risk the user has accepted. */
  readonly accepted: readonly string[];
  /** Called once the application has to follow: when every datastore is published, or without one, a cache has moved. */
  readonly onPublished: () => void;
}

const pollMs = 1000;

/** Moves the clients of all planned caches, and waits for the runs. Nothing is rolled back. */
export const cutOver = async (cutover: Cutover, rows: readonly MoveRow[]): Promise<readonly MoveRow[]> => {
  const datastores = rows.filter(({ switchover }) => switchover);
  const caches = rows.filter(({ move }) => move);
  if (datastores.length === 0) {
    const results = await publishAll(cutover, caches);
    if (results.some(({ outcome }) => outcome === 'moved')) cutover.onPublished();
    return withResults(rows, results);
  }
  const switchovers = switchOverAll(cutover, datastores);
  const cutovers = waitUntilPublished(cutover, { datastores, switchovers }).then((isPublished) => {
    if (!isPublished) return caches.map(toNotStartedRow);
    cutover.onPublished();
    return publishAll(cutover, caches);
  });
  const results = (await Promise.all([switchovers, cutovers])).flat();
  return withResults(rows, results);
};

/** Stops starting switchovers as soon as one has a problem, because the same problem may affect all of them. */
const switchOverAll = (cutover: Cutover, rows: readonly MoveRow[]): Promise<readonly MoveRow[]> => {
  let hasProblem = false;
  return mapWithConcurrency(maxConcurrentMoves, rows, async (row) => {
    const result = hasProblem ? toNotStartedRow(row) : await switchOverOne(cutover, row);
    hasProblem ||= !result.ok;
    return result;
  });
};

const switchOverOne = async (cutover: Cutover, row: MoveRow): Promise<MoveRow> => {
  const [{ session, request, printProgress }, { name }] = [cutover, row];
  const { summary, isClean } = await switchOver(cutover, {
    row,
    print: (detail) => printProgress(name, renderLine(detail, false)),
  });
  if (isClean) return { ...row, outcome: 'moved', summary, notes: [] };
  const hasMoved = await isPublishedIn(session, { name, region: request.region });
  return {
    ...row,
    outcome: hasMoved ? 'moved' : 'failed',
    ok: false,
    summary: hasMoved ? 'moved, with a problem' : 'not moved',
    notes: [toSentence(summary)],
    suggestions: [statusSuggestion],
  };
};

/** Returns false if the switchovers end before every datastore has been published. */
const waitUntilPublished = async (
  { session, request: { region } }: Cutover,
  {
    datastores,
    switchovers,
  }: { readonly datastores: readonly MoveRow[]; readonly switchovers: Promise<readonly MoveRow[]> },
): Promise<boolean> => {
  let results: readonly MoveRow[] | undefined;
  const end = switchovers.then((rows) => {
    results = rows;
  });
  for (const { name } of datastores)
    while (!(await isPublishedIn(session, { name, region }))) {
      if (results) return results.every(({ outcome }) => outcome === 'moved');
      await Promise.race([end, pause(session, pollMs)]);
    }
  return true;
};

/** Step Functions allows 20 history reads per second. */
const msPerRun = 100;

/** Points the clients of these backed-up caches to their new clusters. */
export const publishAll = (cutover: Cutover, rows: readonly MoveRow[]): Promise<readonly MoveRow[]> =>
  mapThrottled(cutover.session, { items: rows, ms: msPerRun }, async (row) => {
    cutover.printProgress(row.name, 'moving the clients');
    const result = await publish(cutover, { row, pollMs: Math.max(pollMs, rows.length * msPerRun) }).catch(
      (error: unknown): MoveRow => {
        if (!(error instanceof UsageError)) throw error;
        return { ...row, outcome: 'failed', ok: false, summary: 'failed', notes: [formatCause(error.message)] };
      },
    );
    cutover.printProgress(row.name, result.summary);
    return result;
  });

const publish = async (
  { session, request, accepted }: Cutover,
  { row, pollMs }: { readonly row: MoveRow; readonly pollMs: number },
): Promise<MoveRow> => {
  const { name, move } = row;
  if (!move) return row;
  const input = buildRestoreInput(move, { ...toCutoverOptions(move), accept: accepted.includes(name) || undefined });
  const run = await runToEnd(
    session,
    { region: request.region, request: input },
    { stateMachine: names.restore, pollMs },
  );
  const report = parseLenient(RestoreReport, run.end.output);
  if (report?.writes)
    return { ...row, ...toUnprovenRow(row, { request, writes: report.writes, prepared: move }), summary: 'not moved' };
  if (report?.outcome !== 'published') {
    const stopped = { ...row, cutover: report, ok: false, summary: 'not moved' };
    return report?.needsAccept
      ? { ...stopped, outcome: 'held', notes: report.obstacles.map(formatCause) }
      : { ...stopped, outcome: 'failed', summary: 'failed', page: await restoreWorkflow.buildPage(session, run) };
  }
  const problems = report.degraded.map((item) =>
    withSeverity('stranded', `${toSentence(item)} DNS clients are still using ${move.from.id}.`),
  );
  return {
    ...row,
    outcome: 'moved',
    ok: problems.length === 0,
    summary: problems.length === 0 ? 'moved' : 'moved, with a problem',
    cutover: report,
    notes: [...problems, ...(row.outcome === 'planned' ? (row.notes ?? []) : [])],
    suggestions: problems.length === 0 ? [] : [statusSuggestion],
  };
};

const toNotStartedRow = (row: MoveRow): MoveRow => ({
  ...row,
  outcome: 'held',
  ok: false,
  summary: 'not started',
  cutover: undefined,
  notes: [],
});
