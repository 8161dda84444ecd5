import type { Region } from '../../functions/contract/region.ts';
import { groupsBy } from '../groups-by.ts';
import { gdf } from '../programs.ts';
import { compact, type Line, type Style } from '../text.ts';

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
export const noteLines = <Each extends Entry>(
  all: readonly Each[],
  getNotes: (entry: Each) => readonly Note[],
): readonly Line[] => {
  const notes = all.flatMap((entry) =>
    groupsBy(getNotes(entry), ({ text }) => text).map((group) => {
      const regions = [...new Set(group.flatMap(({ region }) => region ?? []))];
      return { ...group[0], name: entry.name, where: regions.length > 0 ? ` in ${regions.join(' and ')}` : '' };
    }),
  );
  const worstFirst = notes.toSorted((a, b) => Number(b.style === 'bad') - Number(a.style === 'bad'));
  return groupsBy(worstFirst, (note) => `${note.where}:${withoutTimes(removeName(note, () => ' NAME'))}`).map(
    (group) => {
      const [first] = group;
      const names = [...new Set(group.map(({ name }) => name))];
      const text =
        names.length > 1 ? removeName(first, (command) => buildArgument(command, { names, all })) : first.text;
      return compact({
        text: `${buildLabel(names, all)}${first.where}: ${withRanges(text, group)}`,
        style: first.style,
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
  const found = notes.map((note) => [...(note.text.match(timePattern) ?? [])]);
  return text.replace(timePattern, (value) => {
    const values = found
      .map((each) => each.shift() ?? value)
      .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
    return [...new Set([values[0], values.at(-1)])].join('-');
  });
};

const maxListed = 3;

/** Builds a label such as `sessions, carts` or `Each datastore except orders`. */
const buildLabel = (names: readonly string[], all: readonly Entry[]): string => {
  if (names.length <= maxListed) return names.join(', ');
  const kinds = [...new Set(all.flatMap(({ name, kind }) => (names.includes(name) ? kind : [])))];
  const others = all.flatMap(({ name, kind }) => (kinds.includes(kind) && !names.includes(name) ? name : []));
  const each = `Each ${kinds.length > 1 ? 'cache' : kinds.join()}`;
  if (others.length === 0) return each;
  return names.length > maxListed + others.length ? `${each} except ${others.join(', ')}` : names.join(', ');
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
  argument: (command: Command) => string,
): string =>
  text
    .replace(new RegExp(`(^|: )${name} is `), '$1Each is ')
    .replace(
      new RegExp(`(?<=${gdf} )([a-z-]+) ${name}(?![\\w-])((?: --[a-z-]+(?: [^-\\s]\\S*)?)*)`, 'g'),
      (_, verb: string, options: string) => `${verb}${argument({ verb, options: options.split(' ') })}${options}`,
    );

/**
 * Returns the argument that makes a command act on exactly these names. A command that accepts only one name gets a
 * placeholder.
 */
const buildArgument = (
  { verb, options }: Command,
  { names, all }: { readonly names: readonly string[]; readonly all: readonly Entry[] },
): string => {
  const has = (...wanted: readonly string[]): boolean => wanted.some((each) => options.includes(each));
  if (verb === 'status' || verb === 'ready') return '';
  if (verb !== 'restore' || has('--backup', '--cluster-id', '--node-type')) return ' NAME';
  const isEveryCache = all.every(({ name, kind }) => kind === 'datastore' || names.includes(name));
  return isEveryCache && has('--test', '--fresh') ? ' --all' : ` ${names.join(' ')}`;
};
