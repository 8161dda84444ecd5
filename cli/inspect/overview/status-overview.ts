import { nothingToDo } from '../../../functions/paging/lead/headline.ts';
import { formatTime } from '../../../functions/shared/time.ts';
import { pluralise } from '../../../report/format.ts';
import { groupItems } from '../../output/group-items.ts';
import { gdf } from '../../output/programs.ts';
import { compact, type Line, renderLine } from '../../output/text.ts';
import type { Hints } from '../datastore/next-step.ts';
import { buildSparseTable, formatOverviewHeadline, listUnreachableRegions, type OverviewData } from './frame.ts';
import { formatNoteLines } from './notes.ts';
import {
  type Action,
  buildCacheStatusEntry,
  buildDatastoreStatusEntry,
  type StatusEntry,
  statusTitles,
} from './status-entries.ts';

/** Formats `gdf status` for several datastores and caches: one row each, followed by warnings and next steps. Pure. */
export const formatStatusOverview = (overview: OverviewData, { config, flags }: Hints): readonly Line[] => {
  const context = { config, flags, unresponsiveRegions: listUnreachableRegions(overview) };
  const allEntries = [
    ...overview.datastores.map((entry) => buildDatastoreStatusEntry(entry, context)),
    ...overview.caches.map((entry) => buildCacheStatusEntry(entry, context)),
  ];
  const rows = allEntries.map(({ cells }) => cells);
  const otherSteps = formatNoteLines(allEntries, ({ steps }) => steps);
  const watchCommand = `${gdf} status --watch${flags}`;
  const suggestsWatch = otherSteps.some((line) => renderLine(line, false).endsWith(watchCommand));
  const steps = [
    ...formatApprovalLines(allEntries, flags),
    ...formatRestoreLines(allEntries, flags),
    ...otherSteps,
    ...(filterByAction(allEntries, 'wait').length > 0 && !suggestsWatch
      ? [formatStepLine('To watch the progress', watchCommand)]
      : []),
  ];
  return [
    formatOverviewHeadline(context.unresponsiveRegions),
    ...buildSparseTable(statusTitles, rows),
    '',
    ...formatNoteLines(allEntries, ({ warnings }) => warnings),
    ...(steps.length > 0 ? steps : [nothingToDo]),
  ];
};

const filterByAction = (allEntries: readonly StatusEntry[], code: Action['code']): readonly StatusEntry[] =>
  allEntries.filter(({ action }) => action?.code === code);

/** `--all` is suggested only if it would not affect any row that needs a different step. */
const canUseAll = (entries: readonly StatusEntry[], allEntries: readonly StatusEntry[]): boolean =>
  entries.length > 1 &&
  allEntries.every((entry) => !entry.isEligibleForAll || entry.kind !== entries[0]?.kind || entries.includes(entry));

const formatApprovalLines = (allEntries: readonly StatusEntry[], flags: string): readonly Line[] => {
  const entries = filterByAction(allEntries, 'approve');
  const [firstEntry, secondEntry] = entries;
  if (!firstEntry) return [];
  const argument = canUseAll(entries, allEntries) ? '--all' : secondEntry ? 'NAME' : firstEntry.name;
  const deadline = formatTime(Math.min(...entries.flatMap(({ action }) => action?.deadline ?? [])));
  return [
    formatStepLine(
      `To respond to ${pluralise(entries.length, 'request')} by ${deadline}`,
      `${gdf} approve ${argument}${flags}`,
    ),
  ];
};

/** A restore loses writes, so the suggestion keeps its condition. */
const formatRestoreLines = (allEntries: readonly StatusEntry[], flags: string): readonly Line[] =>
  groupItems(filterByAction(allEntries, 'restore'), ({ action }) => `${action?.condition}`).map((entries) => {
    const argument = canUseAll(entries, allEntries) ? '--all' : entries.map(({ name }) => name).join(' ');
    return formatStepLine(`${entries[0].action?.condition}`, `${gdf} restore ${argument}${flags}`);
  });

const formatStepLine = (purpose: string, command: string): Line =>
  compact({ text: `${purpose}: ${command}`, style: 'strong' });
