import { type Advice, advice, gdf } from '../../../functions/contract/advice.ts';
import { formatDuration } from '../../../functions/shared/time.ts';
import { formatForTerminal } from '../../output/format-advice.ts';
import { terminal, withDeferredInterrupt, withInterruptWarning } from '../../output/terminal.ts';
import { createProgressPrinter } from '../../runs/step-lines.ts';
import { getRowNames } from '../restore-batch/batch.ts';
import { formatSuggestions } from '../restore-batch/notes.ts';
import { waitForDns } from '../restore-fresh/dns-wait.ts';
import { listHostAdvice, readPreviousHost } from '../restore-fresh/hosts.ts';
import { originalIdReusedNote, replacesOriginal } from '../restore-fresh/original-id.ts';
import {
  type Clients,
  hasStrandedTasks,
  listPendingClients,
  maxWaitMs,
  readClients,
  suggestScalingDown,
  suggestScalingUp,
  waitForClients,
} from './clients.ts';
import { type Cutover, cutOver, publishAll } from './cut-over.ts';
import { checkForLateWrites } from './late-writes.ts';
import { type GroupMove, isPlanned, type MoveRow, withResults } from './move-row.ts';
import { checkAgain, type PrintProgress, prepareAll } from './prepare.ts';
import { askToAccept } from './questions.ts';
import { readLocations } from './read-endpoints.ts';
import { rebuildMoveCommand } from './request.ts';
import { describeCompletedMove, describeHeldMove, describePartialMove, type MoveEnd } from './result-lines.ts';

/** Carries out a confirmed plan. No client moves until every new cluster is ready and every dry run has passed again. */
export const execute = async (groupMove: GroupMove, plans: readonly MoveRow[]): Promise<MoveEnd> => {
  const { session, request } = groupMove;
  const names = getRowNames(plans);
  if (!plans.some(isPlanned)) return finish(groupMove, { result: plans, isInterrupted: false });
  const printProgress = createProgressPrinter(names);
  const { rows, accepted } = await withInterruptWarning(
    suggestResuming(
      groupMove,
      advice`gdf has not moved any clients. Runs that have started will finish without it. If you abandon the move, use ${gdf('cleanup')} to delete any new clusters, which are billed and can block a restore.`,
    ),
    () => prepare(groupMove, { plans, printProgress }),
  );
  if (rows.some(({ ok }) => !ok))
    return describeHeldMove(groupMove, { rows, locations: await readLocations(session, names) });

  const { services } = await readClients(groupMove, names);
  terminal.printMessage(...formatSuggestions(session, suggestScalingUp(services)));
  printHeading(`Cutting over to ${request.region}.`);
  const messages = {
    notice:
      'gdf will finish the cutover first, because stopping now could leave the caches in two Regions. To stop anyway, press Ctrl-C again.',
    warning: suggestResuming(groupMove, 'The caches may now be in two Regions.'),
  };
  const onPublished = (): void => {
    if (services.some(hasStrandedTasks)) printHeading(`Shift your traffic to ${request.region} now.`);
  };
  const cutover = { ...groupMove, printProgress, accepted, onPublished };
  return finish(groupMove, await withDeferredInterrupt(messages, () => cutOverAndAsk(cutover, rows)));
};

const prepare = async (
  groupMove: GroupMove,
  { plans, printProgress }: { readonly plans: readonly MoveRow[]; readonly printProgress: PrintProgress },
): Promise<Pick<Cutover, 'accepted'> & { readonly rows: readonly MoveRow[] }> => {
  if (plans.some(({ move, cutover }) => move && !cutover)) printHeading('Creating the new clusters.');
  const prepared = await prepareAll(groupMove, { rows: plans, printProgress });
  if (prepared.some(({ ok }) => !ok)) return { rows: prepared, accepted: [] };
  printHeading('Checking everything again.');
  const rows = await checkAgain(groupMove, prepared);
  const risky = rows.every(({ ok }) => ok) ? rows.filter(needsAccept) : [];
  if (risky.length === 0) return { rows, accepted: [] };
  if (!(await askToAccept(groupMove.request, risky))) {
    const declined = risky.map((row) => ({ ...row, outcome: 'held', ok: false, notes: [] }) as const);
    return { rows: withResults(rows, declined), accepted: [] };
  }
  // The question may have been open for a long time.
  return { rows: await checkAgain(groupMove, prepared), accepted: getRowNames(risky) };
};

const needsAccept = ({ cutover }: MoveRow): boolean => cutover?.needsAccept === true;

/** Keys keep expiring, so a cluster can fall below the limit after its last dry run. */
const cutOverAndAsk = async (cutover: Cutover, rows: readonly MoveRow[]): Promise<readonly MoveRow[]> => {
  const results = await cutOver(cutover, rows);
  const held = results.filter((row) => row.outcome === 'held' && needsAccept(row));
  if (held.length === 0 || !(await askToAccept(cutover.request, held))) return results;
  return withResults(results, await publishAll({ ...cutover, accepted: getRowNames(held) }, held));
};

const finish = async (
  groupMove: GroupMove,
  { result, isInterrupted }: { readonly result: readonly MoveRow[]; readonly isInterrupted: boolean },
): Promise<MoveEnd> => {
  const rows = await Promise.all(result.map(withHostAdvice));
  const names = getRowNames(rows);
  const locations = await readLocations(groupMove.session, names);
  if (rows.some(({ outcome }) => outcome !== 'moved' && outcome !== 'unchanged'))
    return describePartialMove(groupMove, { rows, locations });
  const current = await readClients(groupMove, names);
  const isWaiting = !isInterrupted && listPendingClients(current).length > 0;
  const [clients, pendingRecords] = await Promise.all([
    isWaiting ? followClients(groupMove, { names, current }) : current,
    withInterruptWarning(
      suggestResuming(groupMove, 'The caches have moved, but clients may still be writing to the old clusters.'),
      () => waitForDns(groupMove.session, { names, region: groupMove.request.region }),
    ),
  ]);
  const results = await Promise.all(rows.map((row) => checkForLateWrites(groupMove, row)));
  return describeCompletedMove(groupMove, { rows: results, locations, pendingRecords, ...clients });
};

const withHostAdvice = async (row: MoveRow): Promise<MoveRow> => {
  const { outcome, move, cutover, notes = [] } = row;
  if (outcome !== 'moved' || !move) return row;
  const hosts = { host: cutover?.endpoint, previousHost: await readPreviousHost(move.session, move) };
  const reuseNotes = replacesOriginal(move.cache, move.to) ? [originalIdReusedNote] : [];
  return { ...row, notes: [...notes, ...listHostAdvice(move.cache, hosts), ...reuseNotes] };
};

const followClients = (
  groupMove: GroupMove,
  { names, current: { services } }: { readonly names: readonly string[]; readonly current: Clients },
): Promise<Clients> => {
  const scalings = [...suggestScalingUp(services), ...suggestScalingDown(services)];
  terminal.printMessage(...formatSuggestions(groupMove.session, scalings));
  printHeading(`Waiting up to ${formatDuration(maxWaitMs)} for the clients to get the new endpoints.`);
  return withInterruptWarning(
    suggestResuming(groupMove, 'The caches have moved, but clients may still be writing to the old clusters.'),
    () => waitForClients(groupMove, names),
  );
};

const printHeading = (text: string): void => terminal.printMessage('', { text, style: 'strong' });

const suggestResuming = ({ session, request }: GroupMove, state: Advice): string =>
  formatForTerminal(session, advice`${state} To continue, run: ${rebuildMoveCommand(request)}`);
