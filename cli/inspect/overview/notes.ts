import type { Region } from '../../../functions/contract/region.ts';
import { groupItems } from '../../output/group-items.ts';
import { gdf } from '../../output/programs.ts';
import { compact, type Line, type Style } from '../../output/text.ts';

/**
 * The lines below an overview table. A note that applies to several rows is printed once. Every function in this file
 * is pure.
 */

export interface Entry {
  readonly name: string;
  readonly kind: 'datastore' | 'backed-up cache';
}

/** A warning or next step, worded as in the detailed view. */
export interface Note {
  readonly text: string;
  readonly style: Style | undefined;
  /** The Region that the note applies to, unless the text already mentions it. */
  readonly region?: Region | undefined;
}

/** Formats one line per distinct note, prefixed with the names that it applies to. */
export const formatNoteLines = <Item extends Entry>(
  entries: readonly Item[],
  getNotes: (entry: Item) => readonly Note[],
): readonly Line[] => {
  const notes = entries.flatMap((entry) =>
    groupItems(getNotes(entry), ({ text }) => text).map((group) => {
      const regions = [...new Set(group.flatMap(({ region }) => region ?? []))];
      return { ...group[0], name: entry.name, where: regions.length > 0 ? ` in ${regions.join(' and ')}` : '' };
    }),
  );
  const sortedNotes = notes.toSorted((a, b) => Number(b.style === 'bad') - Number(a.style === 'bad'));
  return groupItems(sortedNotes, (note) => `${note.where}:${withoutTimes(removeName(note, () => ' NAME'))}`).map(
    (group) => {
      const [firstNote] = group;
      const names = [...new Set(group.map(({ name }) => name))];
      const text =
        names.length > 1
          ? removeName(firstNote, (command) => buildArgument(command, { names, allEntries: entries }))
          : firstNote.text;
      return compact({
        text: `${buildLabel(names, entries)}${firstNote.where}: ${withRanges(text, group)}`,
        style: firstNote.style,
      });
    },
  );
};

/**
 * Matches a time of day or the number in a duration. These can differ by a few seconds between caches that fail or move
 * together.
 */
const timePattern = /(?<= )(?:(\d\d):\d\d:\d\d(?= UTC)|\d+(?= (?:s|min|hours)\b))/g;

/** Keeps the hour, so that a range never spans midnight. */
const withoutTimes = (text: string): string => text.replace(timePattern, '$1#');

/** Replaces each time that differs between the notes with a range. */
const withRanges = (text: string, notes: readonly Note[]): string => {
  const timesPerNote = notes.map((note) => [...(note.text.match(timePattern) ?? [])]);
  return text.replace(timePattern, (value) => {
    const values = timesPerNote
      .map((item) => item.shift() ?? value)
      .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
    return [...new Set([values[0], values.at(-1)])].join('-');
  });
};

const maxListed = 3;

/** Builds a label such as `sessions, carts` or `Each datastore except orders`. */
const buildLabel = (names: readonly string[], entries: readonly Entry[]): string => {
  if (names.length <= maxListed) return names.join(', ');
  const kinds = [...new Set(entries.flatMap(({ name, kind }) => (names.includes(name) ? kind : [])))];
  const excludedNames = entries.flatMap(({ name, kind }) =>
    kinds.includes(kind) && !names.includes(name) ? name : [],
  );
  const item = `Each ${kinds.length > 1 ? 'cache' : kinds.join()}`;
  if (excludedNames.length === 0) return item;
  return names.length > maxListed + excludedNames.length
    ? `${item} except ${excludedNames.join(', ')}`
    : names.join(', ');
};

interface Command {
  readonly verb: string;
  readonly options: readonly string[];
}

/**
 * Removes the entry's name from a text. Only commands and "NAME is" are changed, because a name can be an ordinary
 * word.
 */
const removeName = (
  { text, name }: { readonly text: string; readonly name: string },
  getArgument: (command: Command) => string,
): string =>
  text
    .replace(new RegExp(`(^|: )${name} is `), '$1Each is ')
    .replace(
      new RegExp(`(?<=${gdf} )([a-z-]+) ${name}(?![\\w-])((?: --[a-z-]+(?: [^-\\s]\\S*)?)*)`, 'g'),
      (_, verb: string, options: string) => `${verb}${getArgument({ verb, options: options.split(' ') })}${options}`,
    );

/**
 * Returns the argument that makes a command act on exactly these names. A command that accepts only one name gets a
 * placeholder.
 */
const buildArgument = (
  { verb, options }: Command,
  { names, allEntries: entries }: { readonly names: readonly string[]; readonly allEntries: readonly Entry[] },
): string => {
  const hasOption = (...optionNames: readonly string[]): boolean => optionNames.some((item) => options.includes(item));
  if (verb === 'status' || verb === 'ready') return '';
  if (verb !== 'restore' || hasOption('--backup', '--cluster-id', '--node-type')) return ' NAME';
  const isEveryCache = entries.every(({ name, kind }) => kind === 'datastore' || names.includes(name));
  return isEveryCache && hasOption('--test', '--fresh') ? ' --all' : ` ${names.join(' ')}`;
};
