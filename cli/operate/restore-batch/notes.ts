import { isDeepStrictEqual } from 'node:util';
import { formatUntestedWarning } from '../../../functions/backups/checks/restore-test-status.ts';
import { type Advice, advice, gdf, getAdviceParts } from '../../../functions/contract/advice.ts';
import { acceptCaveat } from '../../../functions/contract/isolation.ts';
import type { PageRequest } from '../../../functions/contract/message.ts';
import { restartNotePrefix } from '../../../functions/paging/lead/after-move.ts';
import { composePage } from '../../../functions/paging/pages/compose.ts';
import { toGdfCommand } from '../../../functions/paging/pages/gdf-command.ts';
import type { Session } from '../../aws/session.ts';
import { capitaliseFirst } from '../../config/options.ts';
import { formatForTerminal, type PrintOptions } from '../../output/format-advice.ts';
import { indented, type Line } from '../../output/text.ts';
import type { SuggestedCommand } from '../move/move.ts';
import { type Batch, type BatchRow, buildRestoreCommand, getRowNames } from './batch.ts';

/**
 * The notes below the table. They include everything that the single-cache command would print, but without duplicates.
 * Every function in this file is pure.
 */

export type BatchPrintOptions = PrintOptions & Pick<Session, 'config'>;

/**
 * Prints each note once, under the names of the caches that it applies to. Notes for caches with a problem come last.
 */
export const formatBatchNoteLines = (session: BatchPrintOptions, rows: readonly BatchRow[]): readonly Line[] =>
  [rows.filter(({ ok }) => ok), rows.filter(({ ok }) => !ok)].flatMap((rowGroup) => {
    const notes = rowGroup.flatMap((row) =>
      listRowNotes(session, row).map((note) => ({
        name: row.name,
        text: formatForTerminal(session, note),
        general: generaliseNote(session, row, note),
      })),
    );
    const mergedNotes = [...Map.groupBy(notes, ({ general: genericText }) => genericText)].map(
      ([genericText, group]) => {
        const [firstText = genericText, secondText] = new Set(group.map(({ text }) => text));
        return { names: [...new Set(getRowNames(group))], text: secondText === undefined ? firstText : genericText };
      },
    );
    const sortedNotes = mergedNotes.toSorted((a, b) => b.names.length - a.names.length);
    return [...Map.groupBy(sortedNotes, ({ names }) => names.join(', '))].flatMap(([names, group]): Line[] => [
      '',
      { text: `${names}:`, style: 'strong' },
      ...group.map(({ text }) => indented(text)),
    ]);
  });

/** Returns a cache's notes, except those that only repeat its row. */
export const listRowNotes = (
  session: BatchPrintOptions,
  { page, notes = [], outcome, ok, needsCutover }: BatchRow,
): readonly Advice[] => {
  const { line, denial = [], action, facts = [], details = [] } = page ? composePage(page, session.config) : {};
  // For these outcomes, the batch prints its own next step, unless clients are down in the meantime.
  const isCovered =
    outcome === 'planned' ||
    (needsCutover && !page?.opensIncident) ||
    (outcome === 'passed' && page?.action === undefined);
  return [line, ...denial, isCovered ? undefined : action, ...facts, ...details, ...notes]
    .concat(!ok && !needsCutover && outcome !== 'skipped' && page?.execution ? `Execution: ${page.execution}` : [])
    .filter((note) => note !== undefined)
    .filter((note) => !routineNotePatterns.some((pattern) => pattern.test(formatForTerminal(session, note))));
};

/**
 * A report's notes are plain text, worded by the release that runs in the Region. This list matches the routine notes,
 * and all other notes are shown. A change in wording can therefore add a line but never hide a warning. Where a pattern
 * has two alternatives, the second matches version 0.5.0.
 */
const routineNotePatterns: readonly RegExp[] = [
  /^The backup \S+ (contains data as of|has the data of) [^.]+\.$/,
  /^(All later writes are missing|It lacks all later writes)\. Keys that were deleted later come back(, so \w+ jobs run again)?\.$/,
  /^The backup has [1-9]\d* keys, (none of which have a TTL|of which none expires)\.$/,
  /^\d+ keys (in|of) the backup have a TTL, so /,
  /^The node type of the restored cluster is \S+$/,
  /^Other backups (in this Region|here): /,
  /^To start without data instead, /,
  /^The cluster gets the settings of the backup \S+$/,
  /^A restore test passed /,
  /^(\S+|The restored cluster) holds [1-9]\d* keys\.$/,
  /^The parameter points to \S+$/,
  /^The move backs up /,
  /^R[TP]O: /,
];

/**
 * These notes mention different services or clusters for each cache. One paragraph per cache would push the table off
 * the screen.
 */
const perCacheNotes: readonly (readonly [start: string, general: Advice])[] = [
  [restartNotePrefix, 'A new endpoint restarts their ECS services in minutes, but does not scale them up.'],
  ['The older cluster ', 'Their older clusters are left unchanged, and those keys are not included in the move.'],
  ['Data written to ', 'Data written to the old clusters after the backups was not moved.'],
  [
    'Listed ECS services: ',
    advice`To check whether their ECS services have picked up the new endpoint: ${gdf('status')}`,
  ],
];

/** Rewords a note so that it can apply to other caches too. Notes that contain a command keep their names. */
const generaliseNote = (
  session: BatchPrintOptions,
  { name, id, sourceId, outcome, ok, isIsolated, needsCutover }: BatchRow,
  note: Advice,
): string => {
  const text = formatForTerminal(session, note);
  const [, genericNote] = perCacheNotes.find(([start]) => text.startsWith(start)) ?? [];
  if (genericNote) return formatForTerminal(session, genericNote);
  // This note is about the cache, whose name is often also the ID of its first cluster.
  if (text.includes(formatUntestedWarning(name))) return text;
  const hasProblem = !ok && !(isIsolated && needsCutover);
  if (hasProblem || getAdviceParts(note).some((part) => typeof part === 'object' && part.kind !== 'runbook'))
    return text;
  const { dns = 'none' } = session.config.backups?.[name] ?? {};
  const replacements = new Map([
    [sourceId, outcome === 'planned' ? 'the cluster in use' : 'the old cluster'],
    [id, 'the target cluster'],
    [dns === 'none' ? undefined : dns.record, 'the DNS record'],
  ]);
  return text.replace(/(?:[Tt]he DNS record )?(\w[\w./-]*\w)/g, (match, word: string, offset: number) => {
    const genericText = replacements.get(word);
    return genericText && offset === 0 ? capitaliseFirst(genericText) : (genericText ?? match);
  });
};

/** Collects the commands suggested by the caches' pages and moves. */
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
    ].map(([heading, command]): SuggestedCommand => [generaliseNote(session, row, heading), command]);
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
export const listCutoverSuggestions = (
  { all, fresh }: Batch,
  rows: readonly BatchRow[],
): readonly SuggestedCommand[] => {
  const heading = fresh
    ? 'If your writers have remained stopped, move the clients after the restores finish'
    : 'To move the clients, if losing the writes since the backups is acceptable';
  const groups = Map.groupBy(
    rows,
    ({ region, isEmpty = false, isIsolated = false }) => `${region} ${isEmpty} ${isIsolated}`,
  );
  return [...groups.values()].map((group) => {
    const { region, isEmpty, isIsolated } = { ...group[0] };
    const accept = isEmpty || isIsolated;
    // `--all` skips a cache that has recovered in the meantime. However, `--accept` must apply only to the
    // clusters that need it.
    const canUseAll = all && !fresh && !accept && groups.size === 1;
    const purpose = isEmpty ? 'To move the clients to the empty clusters, if losing all keys is acceptable' : heading;
    return [
      isIsolated ? `${purpose}, once your applications can reach the isolated network ${acceptCaveat}` : purpose,
      buildRestoreCommand(canUseAll ? [] : getRowNames(group), { existing: true, accept, region }),
    ];
  });
};

/** Commands with the same purpose share a heading. */
export const formatSuggestions = (session: PrintOptions, suggestions: readonly SuggestedCommand[]): readonly Line[] =>
  [...Map.groupBy(suggestions, ([heading]) => heading)].flatMap(([heading, group]) => [
    '',
    `${heading}:`,
    ...new Set(group.map(([, command]) => `  ${formatForTerminal(session, command)}`)),
  ]);
