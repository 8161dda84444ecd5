import { withSeverity } from '../../../functions/contract/advice.ts';
import { parseLenient } from '../../../functions/contract/lenient-parse.ts';
import { RestoreReport } from '../../../functions/contract/restore.ts';
import { mapThrottled, pause } from '../../aws/concurrency.ts';
import { UsageError } from '../../output/usage-error.ts';
import { followRun } from '../../runs/follow-run.ts';
import type { FreshBackup } from '../backup/wait-for-copy.ts';
import { getRowNames, pollMs } from '../restore-batch/batch.ts';
import { type MoveResult, type Reporter, toBlockedMove } from '../restore-fresh/move.ts';
import { findConflictingChange } from '../restore-fresh/preconditions.ts';
import { createCluster, type MoveContext, restoreBackup } from '../restore-fresh/steps.ts';
import {
  formatCause,
  type GroupMove,
  isPlanned,
  type MoveRow,
  silentReporter,
  toBlockedRow,
  toStoppedRow,
  withResults,
} from './move-row.ts';
import { planAll } from './plan-all.ts';
import type { MoveRequest } from './request.ts';
import { suggestWaysPastWrites, toUnprovenRow } from './write-lines.ts';
import { waitUntilWritesStop } from './writers.ts';

export type PrintProgress = (name: string, text: string) => void;

const startIntervalMs = 1000;

interface Preparation {
  readonly rows: readonly MoveRow[];
  readonly printProgress: PrintProgress;
}

/** Creates the new clusters concurrently, without moving any clients. A failure does not stop the other caches. */
export const prepareAll = async (
  groupMove: GroupMove,
  { rows, printProgress }: Preparation,
): Promise<readonly MoveRow[]> => {
  const { session, request } = groupMove;
  const stillWritten = request.writersStopped ? await waitForWriters(groupMove, { rows, printProgress }) : [];
  if (stillWritten.length > 0) return withResults(rows, stillWritten);
  const items = rows.flatMap(({ move, ...row }) => (move && !row.cutover ? { ...row, move } : []));
  const results = await mapThrottled(session, { items, ms: startIntervalMs }, async (row) => {
    const result = await prepare(row, { request, print: (text) => printProgress(row.name, text.trim()) });
    printProgress(row.name, result.ok ? `${row.move.to.id} is ready` : `${result.summary}, so no cache will move`);
    return result;
  });
  return withResults(rows, results);
};

/**
 * Stopped tasks keep writing while they drain, and the later check cannot tell whether the writes in a backup's own
 * minute came before it. Returns the caches that still receive writes after the wait. A counted move waits in its backup.
 */
const waitForWriters = async (
  { session, request }: GroupMove,
  { rows, printProgress }: Preparation,
): Promise<readonly MoveRow[]> => {
  const items = rows.flatMap(({ move, ...row }) =>
    move && !move.isCounted && !row.copy ? { row, source: move.from } : [],
  );
  const results = await mapThrottled(session, { items, ms: 100 }, async ({ row, source }) => {
    const onWait = (): void => printProgress(row.name, 'waiting for CloudWatch to show that the writes have stopped');
    return (await waitUntilWritesStop(session, source, onWait))
      ? []
      : toBlockedRow(row, `CloudWatch still shows writes to ${source.id}.`, suggestWaysPastWrites(request));
  });
  return results.flat();
};

const prepare = async (
  row: MoveRow & { readonly move: MoveContext },
  { request, print }: { readonly request: MoveRequest; readonly print: (text: string) => void },
): Promise<MoveRow> => {
  const warnings: string[] = [];
  const reporter: Reporter = {
    ...silentReporter,
    onStep: (_, title) => print(title),
    printMessage: print,
    warn: (text) => void warnings.push(text),
  };
  const move = { ...row.move, reporter };
  const result = await (row.copy ? finishCluster(move, row.copy) : createCluster(move));
  // The suggestions for a single cache would move it without the others.
  if ('outcome' in result && result.writes)
    return toUnprovenRow(row, { request, writes: result.writes, cause: result.cause });
  if ('outcome' in result) return toStoppedRow(row, { ...result, suggestions: [] }, 'stopped');
  return { ...row, copy: result, notes: warnings.map((text) => withSeverity('warning', text)) };
};

/** Waits for the restore that an earlier command started, or continues it if its run has ended. */
const finishCluster = async (move: MoveContext, copy: FreshBackup): Promise<FreshBackup | MoveResult> => {
  const { session, state, to, reporter } = move;
  reporter.printMessage(`waiting for ${to.id} in ${to.region}`);
  try {
    const earlierRun = state.run && (await followRun(session, { executionArn: state.run.arn, pollMs }, () => {}));
    const report = parseLenient(RestoreReport, earlierRun?.end.output);
    if (report?.outcome === 'held' && report.obstacles.length === 0) return copy;
    // Another run finds the cluster, and either finishes it or says why it has failed.
    return (await restoreBackup(move, copy)) ?? copy;
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return toBlockedMove(error.message);
  }
};

/** One slow response or a routine change to a datastore must not end a move whose writers are stopped. */
const checkAttempts = 3;
const checkIntervalMs = 20_000;

/** Plans everything again, because the user confirmed the move based on a state that may be hours old. */
export const checkAgain = async (
  groupMove: GroupMove,
  prepared: readonly MoveRow[],
  attempts = checkAttempts,
): Promise<readonly MoveRow[]> => {
  const plans = await planAll(groupMove, getRowNames(prepared), { ownRows: prepared });
  const rows = plans.map((plan, index) => {
    const confirmed = prepared[index] ?? plan;
    const row = compareWithConfirmed(plan, confirmed);
    // The result must still name the cluster that was created for a blocked cache.
    return row.ok ? row : { ...row, move: confirmed.move, copy: confirmed.copy };
  });
  const isFinal = rows.some(({ ok, writes }) => !ok && writes !== undefined && writes.outcome !== 'unreadable');
  if (attempts === 1 || isFinal || rows.every(({ ok }) => ok)) return rows;
  await pause(groupMove.session, checkIntervalMs);
  return checkAgain(groupMove, prepared, attempts - 1);
};

/** Blocks anything that the user has not confirmed. Pure. */
export const compareWithConfirmed = (row: MoveRow, confirmed: MoveRow): MoveRow => {
  if (row.outcome === 'unchanged') return row;
  const conflict =
    row.move && confirmed.move && findConflictingChange(confirmed.move, [confirmed.move.state, row.move.state]);
  if (conflict) return toBlockedRow(row, formatCause(conflict));
  if (!row.ok) return row;
  if (!isPlanned(confirmed) || row.from !== confirmed.from) return toBlockedRow(row, 'It has moved in the meantime.');
  if (row.move && (!row.cutover || row.copy?.backup !== confirmed.copy?.backup))
    return toBlockedRow(row, `${row.move.to.id} is no longer ready with the data from ${confirmed.copy?.backup}.`);
  // Only the warnings of a backup that this command took are still news.
  return { ...row, notes: confirmed.cutover ? [] : confirmed.notes };
};
