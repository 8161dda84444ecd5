import type { SuggestedCommand } from '../../../functions/backups/situation/commands.ts';
import { listReunitingMoves } from '../../../functions/paging/lead/split-warning.ts';
import { type Locations, placeServices } from '../../../functions/placement/split-services.ts';
import { pluralise } from '../../../report/format.ts';
import { createPrompter } from '../../output/prompts.ts';
import { terminal } from '../../output/terminal.ts';
import type { Line } from '../../output/text.ts';
import { UsageError } from '../../output/usage-error.ts';
import { getRowNames } from '../restore-batch/batch.ts';
import { formatSuggestions } from '../restore-batch/notes.ts';
import { readClients } from './clients.ts';
import { type GroupMove, isPlanned, type MoveRow } from './move-row.ts';
import { planAll } from './plan-all.ts';
import {
  describeMove,
  formatImpact,
  formatOtherCaches,
  formatPlanTable,
  needsWritersOption,
  suggestOriginalIds,
  suggestStarting,
} from './plan-lines.ts';
import { mayUseEarlierCopies } from './questions.ts';
import { readLocations } from './read-endpoints.ts';
import { buildRetryCommand, listOtherCaches } from './request.ts';
import { formatSplits, type MoveEnd } from './result-lines.ts';
import { formatNextSteps } from './row-lines.ts';

/**
 * Shows the plan and asks for the confirmations. Returns the confirmed plan, or how the command ends without a change.
 * Throws `UsageError`.
 */
export const review = async (groupMove: GroupMove, rows: readonly MoveRow[]): Promise<readonly MoveRow[] | MoveEnd> => {
  const { session, request } = groupMove;
  const { region } = request;
  const table = ['', ...formatPlanTable(groupMove, rows), ...formatSplits(session.config, locate(rows))];
  if (rows.some(({ ok }) => !ok)) return describeBlockedMove(groupMove, { rows, table });
  const count = rows.filter(isPlanned).length;
  if (count === 0)
    return request.dryRun
      ? { outcome: 'planned', rows, lines: table, summary: `Dry run: nothing needs to move to ${region}.` }
      : rows;

  const [{ services }, others] = await Promise.all([
    readClients(groupMove, getRowNames(rows)),
    readLocations(session, listOtherCaches(session.config, getRowNames(rows))),
  ]);
  const plan = [
    ...table,
    ...formatImpact(groupMove, { rows, services }),
    ...formatOtherCaches(groupMove, { rows, others }),
    ...formatSuggestions(session, suggestOriginalIds(groupMove, rows)),
  ];
  const waysToStart = formatSuggestions(session, suggestStarting(request, rows));
  if (request.dryRun) {
    const summary = `Dry run: gdf would move ${pluralise(count, 'cache')} to ${region}. Nothing changed.`;
    return { outcome: 'planned', rows, lines: [...plan, ...waysToStart], summary };
  }
  if (needsWritersOption(request, rows)) {
    terminal.printMessage(...plan, ...waysToStart, '');
    throw new UsageError(
      'a backed-up cache loses the writes after its backup: add --keep-writing or --writers-stopped',
    );
  }
  terminal.printMessage(...plan);
  if (rows.some(({ copy }) => copy) && !(await mayUseEarlierCopies(request, rows))) {
    terminal.printMessage('', 'gdf will not use that data. Performing dry runs with new backups:');
    return review(groupMove, await planAll(groupMove, getRowNames(rows), { ignoresEarlierCopies: true }));
  }
  terminal.printMessage('');
  await createPrompter(request).confirm(describeMove(request, rows), region);
  return rows;
};

const locate = (rows: readonly MoveRow[]): Locations =>
  new Map(rows.flatMap(({ name, from }) => (from ? [[name, from] as const] : [])));

const describeBlockedMove = (
  { session, request }: GroupMove,
  { rows, table }: { readonly rows: readonly MoveRow[]; readonly table: readonly Line[] },
): MoveEnd => {
  // The command for all the original clusters replaces the steps for each one. It shows what they contain before it asks.
  const blocked = rows.filter(({ ok }) => !ok).map((row) => (row.original ? { ...row, suggestions: [] } : row));
  return {
    outcome: 'held',
    rows,
    lines: [
      ...table,
      ...formatSuggestions(session, suggestOriginalIds({ session, request }, rows)),
      ...formatNextSteps(session, blocked, ['To try again', buildRetryCommand(request)]),
      ...formatSuggestions(session, suggestOtherDirection({ session, request }, locate(rows))),
    ],
    summary: `${blocked.length} of ${pluralise(rows.length, 'cache')} cannot move now, so nothing was started.`,
  };
};

/** A split service is down, and a move in the other direction may not be blocked. */
const suggestOtherDirection = (
  { session: { config }, request }: GroupMove,
  locations: Locations,
): readonly SuggestedCommand[] =>
  placeServices(config, locations).some(({ state }) => state === 'split')
    ? listReunitingMoves(config, locations)
        .filter(({ region }) => region !== request.region)
        .map(({ region, command }) => [`Or, to preview a move to ${region}`, command])
    : [];
