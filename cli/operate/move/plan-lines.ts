import { closesConnections, disconnectionNotice } from '../../../functions/backups/old-clusters/disconnect.ts';
import type { SuggestedCommand } from '../../../functions/backups/situation/commands.ts';
import { toCleanupCommand } from '../../../functions/backups/situation/commands.ts';
import { getSlot } from '../../../functions/backups/situation/situation.ts';
import { listConfiguredCaches } from '../../../functions/contract/protected-caches.ts';
import { getPathWarning, getServiceWarning } from '../../../functions/paging/lead/reachability.ts';
import { describeRestartBlockers } from '../../../functions/paging/lead/restart-blockers.ts';
import { canMoveTo } from '../../../functions/paging/lead/split-warning.ts';
import { type Locations, placeServices } from '../../../functions/placement/split-services.ts';
import { pluralise } from '../../../report/format.ts';
import { toSituation } from '../../inspect/cache/cache-situation.ts';
import { listIdleWarnings } from '../../inspect/services/service-status.ts';
import { formatForTerminal } from '../../output/format-advice.ts';
import { abbreviateNames, formatCompactTime, formatLocations, type Line, table, warning } from '../../output/text.ts';
import { getRowNames } from '../restore-batch/batch.ts';
import { formatSuggestions } from '../restore-batch/notes.ts';
import { suggestFreeingOriginals } from '../restore-fresh/original-id.ts';
import { hasStrandedTasks, type MoveService } from './clients.ts';
import { type GroupMove, isPlanned, type MoveRow } from './move-row.ts';
import { buildDryRunCommand, type MoveRequest, rebuildMoveCommand } from './request.ts';
import { formatRowNotes, formatSummaryCell } from './row-lines.ts';

/** What the user reads before confirming a move. Every function in this file is pure. */

export const formatPlanTable = ({ session, request }: GroupMove, rows: readonly MoveRow[]): readonly Line[] => [
  ...table(
    ['NAME', 'METHOD', 'LOSES', 'DRY RUN'],
    rows.map((row) => [row.name, describeMethod(row), describeLoss(row, request), formatSummaryCell(row)]),
  ),
  ...formatRowNotes(session, rows),
];

/** A run that is already in progress may be a failover. */
const describeMethod = ({ switchover, move }: MoveRow): string => {
  if (move) return `backup, ${move.to.id}`;
  return switchover && !switchover.execution ? 'switchover' : '-';
};

const describeLoss = ({ switchover, move, copy }: MoveRow, { writersStopped }: MoveRequest): string => {
  if (!move) return switchover && !switchover.execution ? 'nothing' : '-';
  if (move.isCounted) return 'nothing';
  const start = copy ? formatCompactTime(copy.dataFrom, move.state.now.getTime()) : 'the backup';
  return `${writersStopped ? 'any writes' : 'writes'} after ${start}`;
};

/** Says what the move means for the application. */
export const formatImpact = (
  groupMove: GroupMove,
  { rows, services }: { readonly rows: readonly MoveRow[]; readonly services: readonly MoveService[] },
): readonly Line[] => {
  const { session, request } = groupMove;
  const { region } = request;
  const isMoving = (name: string): boolean => rows.some((row) => row.name === name && isPlanned(row));
  const together = placeServices(session.config, new Map(rows.map(({ name }) => [name, region])))
    .filter(
      ({ caches }) => caches.some(({ name }) => isMoving(name)) && caches.every((cache) => cache.region === region),
    )
    .map(({ service }) => service);
  const names = [...new Set(together)];
  const warnings = [
    ...listIdleWarnings(
      region,
      services.filter(({ needsTasks }) => needsTasks),
    ),
    ...describeRestartBlockers(services),
    ...listPathWarnings(groupMove, rows),
  ];
  const isStranded = services.some(hasStrandedTasks);
  const sentences = [
    names.length > 0 &&
      `${abbreviateNames(names)} will have all ${names.length > 1 ? 'their' : 'its'} caches in ${region}.`,
    rows.some(({ move, cutover }) => move && !cutover) && 'Clients stay where they are while the clusters are created.',
    isStranded &&
      `From the cutover, the application cannot write until it has restarted in ${region}. Shift your traffic there at the cutover.`,
    !isStranded &&
      services.some(({ isIdle }) => !isIdle) &&
      rows.some(({ switchover }) => switchover) &&
      'From the cutover, a service cannot write to a datastore until it has restarted.',
  ].filter((sentence) => sentence !== false);
  return sentences.length + warnings.length > 0 ? ['', ...sentences, ...warnings.map(warning)] : [];
};

/** gdf cannot tell which caches belong together unless their ECS services are listed. */
export const formatOtherCaches = (
  { session, request }: GroupMove,
  { rows, others }: { readonly rows: readonly MoveRow[]; readonly others: Locations },
): readonly Line[] => {
  const to = request.region;
  const staying = [...others].flatMap(([datastore, region]) => (region === to ? [] : { datastore, region }));
  if (staying.length === 0) return [];
  const movable = staying.map(({ datastore }) => datastore).filter((name) => canMoveTo(session.config, [name], to));
  const preview = buildDryRunCommand({ ...request, names: [...getRowNames(rows), ...movable] });
  return [
    '',
    warning(`These caches will not move: ${formatLocations(staying)}.`),
    ...formatSuggestions(session, movable.length > 0 ? [['If your application needs them, start with', preview]] : []),
  ];
};

/** A cache needs a path only if no listed service in the target Region uses it. */
const listPathWarnings = ({ session, request }: GroupMove, rows: readonly MoveRow[]): readonly string[] => {
  const caches = new Map(listConfiguredCaches(session.config));
  const warnings = rows.filter(isPlanned).flatMap(({ name, from }) => {
    const [cache, query] = [caches.get(name), { stage: 'offered', from, to: request.region } as const];
    if (!cache || cache.ecsServices?.[request.region]?.length) return [];
    return [getServiceWarning(cache, query), getPathWarning(cache, query)].flatMap((text) =>
      text === undefined ? [] : formatForTerminal(session, text),
    );
  });
  return [...new Set(warnings)];
};

/** One command frees all the original IDs, so that the clusters are deleted concurrently. */
export const suggestOriginalIds = ({ session }: GroupMove, rows: readonly MoveRow[]): readonly SuggestedCommand[] => {
  const originals = rows.flatMap(({ original }) => original ?? []);
  return originals.length > 0 ? [suggestFreeingOriginals(session.config, originals)] : [];
};

/** Whether the user still has to choose between stopping the writers and losing their writes. */
export const needsWritersOption = ({ keepWriting, writersStopped }: MoveRequest, rows: readonly MoveRow[]): boolean =>
  !keepWriting && !writersStopped && rows.some(({ move }) => move);

export const suggestStarting = (request: MoveRequest, rows: readonly MoveRow[]): readonly SuggestedCommand[] =>
  needsWritersOption(request, rows)
    ? [
        [
          'To keep the application running, and lose the writes after the backups',
          rebuildMoveCommand({ ...request, keepWriting: true }),
        ],
        ...suggestLosingNothing(request, rows),
      ]
    : [['To start the move', rebuildMoveCommand(request)]];

/** A cluster that an earlier command has created may lack later writes. */
const suggestLosingNothing = (request: MoveRequest, rows: readonly MoveRow[]): readonly SuggestedCommand[] => {
  const command = rebuildMoveCommand({ ...request, writersStopped: true });
  const unproven = rows.flatMap(({ move, copy, writes }) => (move && copy && writes?.outcome !== 'none' ? move : []));
  const [first] = unproven;
  if (!first) return [['To lose nothing, as a queue requires, stop your writers and run', command]];
  const clusters = unproven.map(({ state, to }) => getSlot(toSituation(state), to));
  return [
    ['To lose nothing, first delete the new clusters', toCleanupCommand(first.session, clusters)],
    ['Then stop your writers and run', command],
  ];
};

/** Describes the change that the user must confirm. */
export const describeMove = ({ region, writersStopped }: MoveRequest, rows: readonly MoveRow[]): string => {
  const backedUp = abbreviateNames(getRowNames(rows.filter(({ move }) => move)));
  const loss = writersStopped
    ? 'Your writers must have exited, including any tasks that are draining, and must stay stopped until the move has finished.'
    : `Writes to ${backedUp} from the backup until the restart will be lost.`;
  const isDisconnecting = rows.some(
    ({ move }) => move && closesConnections(move.cache, { from: move.from.region, to: region }),
  );
  const disconnection = isDisconnecting ? ` ${disconnectionNotice}` : '';
  return `gdf will move ${pluralise(rows.filter(isPlanned).length, 'cache')} to ${region}. ${backedUp === '' ? 'Writes will pause during each switchover.' : loss}${disconnection} Keep gdf running, because it starts each step.`;
};
