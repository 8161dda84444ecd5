import { nothingToDo } from '../../functions/paging/lead/lead.ts';
import { timeOf } from '../../functions/shared/time.ts';
import { counted } from '../../report/format.ts';
import { groupsBy } from '../groups-by.ts';
import { gdf } from '../programs.ts';
import type { Hints } from '../status/todo.ts';
import { compact, type Line, rendered } from '../text.ts';
import { headline, type Readings, silentRegions, sparseTable } from './frame.ts';
import { noteLines } from './notes.ts';
import { type Action, cacheEntry, datastoreEntry, type StatusEntry, statusTitles } from './status-entries.ts';

/** Formats `gdf status` for several datastores and caches: one row each, followed by warnings and next steps. Pure. */
export const statusOverview = (readings: Readings, { config, flags }: Hints): readonly Line[] => {
  const context = { config, flags, silent: silentRegions(readings) };
  const all = [
    ...readings.datastores.map((each) => datastoreEntry(each, context)),
    ...readings.caches.map((each) => cacheEntry(each, context)),
  ];
  const rows = all.map(({ cells }) => cells);
  const others = noteLines(all, ({ steps }) => steps);
  const watch = `${gdf} status --watch${flags}`;
  const offersWatch = others.some((line) => rendered(line, false).endsWith(watch));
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
const areAll = (these: readonly StatusEntry[], all: readonly StatusEntry[]): boolean =>
  these.length > 1 && all.every((each) => !each.isInAll || each.kind !== these[0]?.kind || these.includes(each));

const approvalLines = (all: readonly StatusEntry[], flags: string): readonly Line[] => {
  const these = withAction(all, 'approve');
  const [first, second] = these;
  if (!first) return [];
  const which = areAll(these, all) ? '--all' : second ? 'NAME' : first.name;
  const deadline = timeOf(Math.min(...these.flatMap(({ action }) => action?.deadline ?? [])));
  return [
    stepLine(`To respond to ${counted(these.length, 'request')} by ${deadline}`, `${gdf} approve ${which}${flags}`),
  ];
};

/** A restore loses writes, so the suggestion keeps its condition. */
const restoreLines = (all: readonly StatusEntry[], flags: string): readonly Line[] =>
  groupsBy(withAction(all, 'restore'), ({ action }) => `${action?.condition}`).map((these) => {
    const which = areAll(these, all) ? '--all' : these.map(({ name }) => name).join(' ');
    return stepLine(`${these[0].action?.condition}`, `${gdf} restore ${which}${flags}`);
  });

const stepLine = (purpose: string, command: string): Line =>
  compact({ text: `${purpose}: ${command}`, style: 'strong' });
