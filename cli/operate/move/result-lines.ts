import type { SuggestedCommand } from '../../../functions/backups/situation/commands.ts';
import { gdf, getStatements } from '../../../functions/contract/advice.ts';
import type { Config } from '../../../functions/contract/config.ts';
import { type Locations, placeServices } from '../../../functions/placement/split-services.ts';
import { formatDateTime } from '../../../functions/shared/time.ts';
import { pluralise } from '../../../report/format.ts';
import { abbreviateNames, danger, formatLocations, type Line, table, warning } from '../../output/text.ts';
import { getRowNames } from '../restore-batch/batch.ts';
import { formatSuggestions } from '../restore-batch/notes.ts';
import { type Clients, listPendingClients, type MoveService, suggestScalingDown, suggestScalingUp } from './clients.ts';
import type { GroupMove, MoveRow } from './move-row.ts';
import { type MoveRequest, rebuildMoveCommand } from './request.ts';
import { formatNextSteps, formatRowNotes, formatSummaryCell } from './row-lines.ts';

/** How a move ends. Every function in this file is pure. */

export interface MoveEnd {
  /** `held` means that this command has not tried to move any clients. */
  readonly outcome: 'planned' | 'moved' | 'held' | 'failed';
  readonly rows: readonly MoveRow[];
  readonly services?: readonly MoveService[];
  readonly lines: readonly Line[];
  readonly summary: string;
}

interface FinalState {
  readonly rows: readonly MoveRow[];
  readonly locations: Locations;
}

/** The end of a move that stopped between its confirmation and its cutover. */
export const describeHeldMove = ({ session, request }: GroupMove, { rows, locations }: FinalState): MoveEnd => {
  const blocked = rows.filter(({ ok }) => !ok);
  const retry = rebuildMoveCommand(withAcceptIfNeeded(request, rows));
  return {
    outcome: 'held',
    rows,
    lines: [
      ...formatRowNotes(session, rows),
      ...formatSplits(session.config, locations),
      ...formatNextSteps(session, blocked, ['To continue', retry]),
      ...formatUnusedClusters(rows),
    ],
    summary: `gdf stopped before the cutover because of ${abbreviateNames(getRowNames(blocked))}. It has not moved any clients.`,
  };
};

/** The end of a cutover that moved only some of the caches, or none. */
export const describePartialMove = (groupMove: GroupMove, finalState: FinalState): MoveEnd => {
  const [{ session, request }, { rows, locations }] = [groupMove, finalState];
  const arrived = rows.filter(({ name }) => locations.get(name) === request.region);
  const waysBack = [...Map.groupBy(arrived, ({ from = request.region }) => from)]
    .filter(([region]) => region !== request.region)
    .map(
      ([region, group]): SuggestedCommand => [
        'Or, to move back, which is blocked while ElastiCache is still modifying a datastore',
        rebuildMoveCommand({ ...request, names: getRowNames(group), region }),
      ],
    );
  const retry = rebuildMoveCommand(withAcceptIfNeeded(request, rows));
  return {
    outcome: 'failed',
    rows,
    lines: [
      ...formatResultTable(groupMove, finalState),
      ...formatSplits(session.config, locations),
      ...formatNextSteps(session, rows, ['To finish the move', retry]),
      ...formatSuggestions(session, waysBack),
      ...formatUnusedClusters(rows.filter((row) => !arrived.includes(row))),
    ],
    summary: `The move is not complete. In ${request.region}: ${arrived.length} of ${pluralise(rows.length, 'cache')}.`,
  };
};

/** The end of a move whose caches are all in the target Region. */
export const describeCompletedMove = (
  groupMove: GroupMove,
  finalState: FinalState & Clients & { readonly pendingRecords: readonly string[] },
): MoveEnd => {
  const [{ session, request }, { rows, services }] = [groupMove, finalState];
  const pending = [...listPendingClients(finalState), ...finalState.pendingRecords];
  const table = formatResultTable(groupMove, finalState);
  const location = `${rows.length === 1 ? `${getRowNames(rows).join()} is` : `All ${rows.length} caches are`} in ${request.region}`;
  if (pending.length > 0 || rows.some(({ ok }) => !ok)) {
    const repairs = formatSuggestions(session, [...suggestScalingUp(services), ...suggestScalingDown(services)]);
    const steps = formatNextSteps(
      session,
      rows,
      pending.length > 0 ? ['To keep waiting', rebuildMoveCommand(request)] : undefined,
    );
    return {
      outcome: 'failed',
      rows,
      services,
      lines: [...table, ...(pending.length > 0 ? ['', ...pending.map(warning)] : []), ...repairs, ...steps],
      summary: `${location}, but the move needs your attention. See above.${request.writersStopped ? ' Do not start your writers yet.' : ''}`,
    };
  }
  const cleanup: readonly SuggestedCommand[] = rows.some(({ move, earlierMove }) => move ?? earlierMove)
    ? [['You are still charged for the old clusters. For the command that deletes them', gdf('status')]]
    : [];
  const needsHost = rows.some(({ notes = [] }) =>
    notes.flatMap(getStatements).some(({ code }) => code === 'ChangeHost'),
  );
  const hostCheck = needsHost ? ' Check that your applications have the hosts shown above.' : '';
  const restart =
    services.length > 0
      ? 'The listed ECS services have the new endpoints. Restart any other clients'
      : 'Restart any clients';
  return {
    outcome: 'moved',
    rows,
    services,
    lines: [...table, ...formatSuggestions(session, cleanup)],
    summary: `${location}.${hostCheck} ${restart} that keep connections open${request.writersStopped ? ', and then start your writers' : ''}.`,
  };
};

const withAcceptIfNeeded = (request: MoveRequest, rows: readonly MoveRow[]): MoveRequest =>
  rows.some(({ ok, cutover }) => !ok && cutover?.needsAccept) ? { ...request, accept: true } : request;

const formatUnusedClusters = (rows: readonly MoveRow[]): readonly Line[] => {
  const ids = rows.flatMap(({ move, copy }) => (move && copy ? move.to.id : []));
  return ids.length > 0 ? ['', `You are charged for the new clusters while they exist: ${ids.join(', ')}.`] : [];
};

const formatResultTable = ({ session }: GroupMove, { rows, locations }: FinalState): readonly Line[] => [
  '',
  ...table(
    ['NAME', 'REGION', 'RESULT'],
    rows.map((row) => [row.name, locations.get(row.name) ?? 'not read', formatSummaryCell(withDataTime(row))]),
  ),
  ...formatRowNotes(session, rows),
];

const withDataTime = (row: MoveRow): MoveRow =>
  row.outcome === 'moved' && row.ok && row.move && row.copy
    ? {
        ...row,
        summary: `${row.move.to.id}, with ${row.move.isCounted ? 'every write' : `the data as of ${formatDateTime(row.copy.dataFrom)}`}`,
      }
    : row;

/** Names the services that cannot work in any Region until the move has been finished or undone. */
export const formatSplits = (config: Config, locations: Locations): readonly Line[] => {
  const lines = placeServices(config, locations)
    .filter(({ state }) => state === 'split')
    .map(({ service, caches }) => {
      const located = caches.flatMap(({ name, region }) => (region ? { datastore: name, region } : []));
      return `${service} has its caches in two Regions, with no declared network path: ${formatLocations(located)}.`;
    });
  return lines.length > 0 ? ['', ...[...new Set(lines)].map(danger)] : [];
};
