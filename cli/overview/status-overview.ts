import { nothingToDo } from '../../functions/paging/lead/lead.ts';
import { formatTime } from '../../functions/shared/time.ts';
import { counted } from '../../report/format.ts';
import { groupsBy } from '../groups-by.ts';
import { gdf } from '../programs.ts';
import type { Hints } from '../status/next-step.ts';
import { compact, type Line, renderLine } from '../text.ts';
import { headline, listUnreachableRegions, type Readings, sparseTable } from './frame.ts';
import { noteLines } from './notes.ts';
import { type Action, cacheEntry, datastoreEntry, type StatusEntry, statusTitles } from './status-entries.ts';

/** Formats `gdf status` for several datastores and caches: one row each, followed by warnings and next steps. Pure. */
export const statusOverview = (readings: Readings, { config, flags }: Hints): readonly Line[] => {
  const context = { config, flags, silent: listUnreachableRegions(readings) };
  const all = [
    ...readings.datastores.map((each) => datastoreEntry(each, context)),
    ...readings.caches.map((each) => cacheEntry(each, context)),
  ];
  const rows = all.map(({ cells }) => cells);
  const others = noteLines(all, ({ steps }) => steps);
  const watch = `${gdf} status --watch${flags}`;
  const offersWatch = others.some((line) => renderLine(line, false).endsWith(watch));
  const steps = [
    ...approvalLines(all, flags),
    ...restoreLines(all, flags),
    ...others,
    ...(withAction(all, 'wait').length > 0 && !offersWatch ? [stepLine('To watch the progress', watch)] : []),
  ];
  return [
    headline(context.silent),
    ...sparseTable(statusTitles, rows),
    '',
    ...noteLines(all, ({ warnings }) => warnings),
    ...(steps.length > 0 ? steps : [nothingToDo]),
  ];
};

const withAction = (all: readonly StatusEntry[], code: Action['code']): readonly StatusEntry[] =>
  all.filter(({ action }) => action?.code === code);

/** `--all` is suggested only if it would not affect any row that needs a different step. */
const canUseAll = (entries: readonly StatusEntry[], all: readonly StatusEntry[]): boolean =>
  entries.length > 1 && all.every((each) => !each.isInAll || each.kind !== entries[0]?.kind || entries.includes(each));

const approvalLines = (all: readonly StatusEntry[], flags: string): readonly Line[] => {
  const entries = withAction(all, 'approve');
  const [first, second] = entries;
  if (!first) return [];
  const argument = canUseAll(entries, all) ? '--all' : second ? 'NAME' : first.name;
  const deadline = formatTime(Math.min(...entries.flatMap(({ action }) => action?.deadline ?? [])));
  return [
    stepLine(
      `To respond to ${counted(entries.length, 'request')} by ${deadline}`,
      `${gdf} approve ${argument}${flags}`,
    ),
  ];
};

/** A restore loses writes, so the suggestion keeps its condition. */
const restoreLines = (all: readonly StatusEntry[], flags: string): readonly Line[] =>
  groupsBy(withAction(all, 'restore'), ({ action }) => `${action?.condition}`).map((entries) => {
    const argument = canUseAll(entries, all) ? '--all' : entries.map(({ name }) => name).join(' ');
    return stepLine(`${entries[0].action?.condition}`, `${gdf} restore ${argument}${flags}`);
  });

const stepLine = (purpose: string, command: string): Line =>
  compact({ text: `${purpose}: ${command}`, style: 'strong' });
