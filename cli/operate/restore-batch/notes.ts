import { isDeepStrictEqual } from 'node:util';
import type { SuggestedCommand } from '../../../functions/backups/situation/commands.ts';
import { type Advice, getRating, getStatements } from '../../../functions/contract/advice.ts';
import { acceptCaveat } from '../../../functions/contract/isolation.ts';
import type { PageRequest } from '../../../functions/contract/message.ts';
import { type ComposedPage, composePage } from '../../../functions/paging/pages/compose.ts';
import { toGdfCommand } from '../../../functions/paging/pages/gdf-command.ts';
import type { Session } from '../../aws/session.ts';
import { formatForTerminal, mergeCleanupCommands, type PrintOptions } from '../../output/format-advice.ts';
import { formatNotes } from '../../output/notes.ts';
import type { Line } from '../../output/text.ts';
import { type Batch, type BatchRow, buildRestoreCommand, getRowNames } from './batch.ts';

/**
 * The notes and commands below the table. They come from the page that the single-cache command would print. A sentence
 * is left out only if its severity says so. Every function in this file is pure.
 */

export type BatchPrintOptions = PrintOptions & Pick<Session, 'config'>;

/** Prints each note once, the most severe first, after the names of the caches that it applies to. */
export const formatBatchNoteLines = (session: BatchPrintOptions, rows: readonly BatchRow[]): readonly Line[] =>
  formatNotes(
    rows.map((row) => ({ ...row, kind: 'backed-up cache' as const })),
    (row) =>
      listRowNotes(session, row, summariseFirstLine).flatMap((note) => {
        const { severity = row.ok ? 'warning' : 'blocker', summary = note } = getRating(note) ?? {};
        return severity === 'detail' ? [] : { severity, text: summary };
      }),
    session,
  );

/** Returns a cache's notes, except the routine ones and those that only repeat its row. */
export const listRowNotes = (
  session: BatchPrintOptions,
  row: BatchRow,
  getOpening = ({ line }: ComposedPage, _: BatchRow): readonly Advice[] => [line],
): readonly Advice[] => {
  const { notes = [], outcome, ok, needsCutover } = row;
  const page = row.page && composePage(row.page, session.config);
  // For these outcomes, the batch prints its own next step, unless clients are down in the meantime.
  const isCovered =
    outcome === 'planned' ||
    (needsCutover && !page?.opensIncident) ||
    (outcome === 'passed' && row.page?.action === undefined);
  const pageNotes = page
    ? [
        ...getOpening(page, row),
        ...page.denial,
        ...(isCovered ? [] : [page.action]),
        ...page.facts,
        ...(page.details ?? []),
      ]
    : [];
  const execution =
    !ok && !needsCutover && outcome !== 'skipped' && page?.execution ? [`Execution: ${page.execution}`] : [];
  return [...pageNotes, ...notes, ...execution].filter((note) => getRating(note)?.severity !== 'routine');
};

/** Leaves out a verdict that the table or another note states, but never the clients that it makes an exception for. */
const summariseFirstLine = (page: ComposedPage, { ok, needsCutover }: BatchRow): readonly Advice[] => {
  const { line, caveats, clients, summary, move, facts } = page;
  if (clients.state === 'served' && summary === undefined)
    return move?.stage === 'done' ? caveats : ['The cluster in use accepts writes.', ...caveats];
  const mayBePartition = facts.flatMap(getStatements).some(({ code }) => code === 'MayBeCutLink');
  if (clients.state === 'unknown' && mayBePartition) return caveats;
  return ok && (clients.state === 'unaffected' || (needsCutover && clients.state === 'unchecked')) ? caveats : [line];
};

/** Collects the commands suggested by the caches' pages and rows. */
export const listRowSuggestions = (
  session: BatchPrintOptions,
  rows: readonly BatchRow[],
): readonly SuggestedCommand[] =>
  rows.flatMap((row) => {
    const { requests = [], commands = [] } = row.page ? composePage(row.page, session.config) : {};
    return [
      ...requests.map((request) => [request.label, mergeCommands(request, rows)] as const),
      ...commands.map((item) => [item.label, item.gdf || item.command] as const),
      ...(row.suggestions ?? []),
    ];
  });

/** During a network partition, every page suggests `--keep-clients`. This merges those suggestions into one command. */
const mergeCommands = (request: PageRequest, rows: readonly BatchRow[]): Advice => {
  const { region } = request;
  const isShared = ({ input, purpose, ...item }: PageRequest): boolean =>
    item.region === region && !purpose && isDeepStrictEqual(input, { cache: input.cache, keepClients: true });
  const group = rows.filter(({ page }) => page?.requests?.some(isShared));
  return isShared(request)
    ? buildRestoreCommand(getRowNames(group), { region, keepClients: true })
    : toGdfCommand(request);
};

/** Suggests the commands that move clients to clusters that were created without a cutover. */
export const listCutoverSuggestions = ({ all }: Batch, rows: readonly BatchRow[]): readonly SuggestedCommand[] => {
  const heading = 'To move the clients, if losing the writes since the backups is acceptable';
  const groups = Map.groupBy(
    rows,
    ({ region, isEmpty = false, isIsolated = false }) => `${region} ${isEmpty} ${isIsolated}`,
  );
  return [...groups.values()].map((group) => {
    const { region, isEmpty, isIsolated } = { ...group[0] };
    const accept = isEmpty || isIsolated;
    // `--all` skips a cache that has recovered in the meantime. However, `--accept` must apply only to the
    // clusters that need it.
    const canUseAll = all && !accept && groups.size === 1;
    const purpose = isEmpty ? 'To move the clients to the empty clusters, if losing all keys is acceptable' : heading;
    return [
      isIsolated ? `${purpose}, once your applications can reach the isolated network ${acceptCaveat}` : purpose,
      buildRestoreCommand(canUseAll ? [] : getRowNames(group), { existing: true, accept, region }),
    ];
  });
};

/** Commands with the same purpose share a heading. */
export const formatSuggestions = (session: PrintOptions, suggestions: readonly SuggestedCommand[]): readonly Line[] => {
  const format = (text: Advice): string => formatForTerminal(session, getRating(text)?.summary ?? text);
  return [...Map.groupBy(suggestions, ([heading]) => format(heading))].flatMap(([heading, group]) => [
    '',
    `${heading}:`,
    ...new Set(mergeCleanupCommands(group.map(([, command]) => command)).map((command) => `  ${format(command)}`)),
  ]);
};
