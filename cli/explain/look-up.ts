import leven from 'leven';
import { anchorOf } from '../../functions/contract/advice.ts';
import { shortLine } from '../../functions/contract/plain-line.ts';
import { anotherError } from '../../functions/shared/runbook-link.ts';
import { gdf } from '../programs.ts';
import { UsageError } from '../usage-error.ts';
import { type Entry, proseOf, sectionAt } from './entries.ts';

/**
 * Finds the entries for the user's input, which is either a name or an excerpt from a page. One word can match several
 * entries, such as the guard `Separated` and the subject `SEPARATED`. Throws `UsageError` if nothing matches. Pure.
 */
export const lookUp = (entries: readonly Entry[], text: string): readonly Entry[] => {
  const typed = text.slice(0, mostCharacters);
  const whole = typed.includes('#') ? [] : called(entries, typed);
  const found = whole.length > 0 ? whole : [...subjectOf(entries, typed), ...namedIn(entries, typed)];
  if (found.length === 0) throw new UsageError(notFound(entries, text));
  return [...new Set([...found, ...sequelOf(entries, found)])];
};

/** Enough for a whole page. Every word is compared with every name, so a pasted log would be slow. */
const mostCharacters = 10_000;

/** Ignores case, spaces and punctuation. */
const keyOf = (name: string): string => name.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '');

const called = (entries: readonly Entry[], name: string): readonly Entry[] => {
  const key = keyOf(name);
  return entries.filter(({ names }) => names.some((each) => keyOf(each) === key));
};

/**
 * Matches the prefix of a pasted subject. It must be in capitals or followed by punctuation, or "test the page" would
 * match.
 */
const subjectOf = (entries: readonly Entry[], typed: string): readonly Entry[] =>
  entries.filter(({ kind, title }) => {
    const begins = (end: string): boolean => typed.toUpperCase().startsWith(`${title}${end}`);
    return kind === 'subject' && (typed.startsWith(`${title} `) || begins(':') || begins(','));
  });

/**
 * Finds the sections for any links, alarms, problems and errors in the text, ignoring other words such as Region names.
 */
const namedIn = (entries: readonly Entry[], typed: string): readonly Entry[] =>
  (typed.match(/#[\w-]+|\w+(?:[.-]\w+)*/g) ?? []).flatMap((word, index) => {
    if (word.startsWith('#')) return sectionAt(entries, word.slice(1).toLowerCase()) ?? [];
    const named = called(entries, word).filter((entry) => isNamedBy(entry, word, index));
    if (named.length > 0) return named;
    const alarm = entries.find(({ under, title }) => under === 'Alarms' && word.toLowerCase().endsWith(`-${title}`));
    return alarm ?? (foreignError.test(word) ? called(entries, anotherError) : []);
  });

/**
 * Some names are ordinary words, such as "runs", "served" and "backups". They must not match in the middle of a
 * subject.
 */
const isNamedBy = ({ kind, under, title, names }: Entry, word: string, index: number): boolean => {
  if (kind === 'subject') return title === 'SEPARATE' && word === title;
  if (kind !== 'section' || under === undefined) return false;
  const isOneWord = /^[A-Z][a-z]+$/.test(names.find((name) => keyOf(name) === keyOf(word)) ?? '');
  return !isOneWord || word === title || (index === 0 && word !== word.toUpperCase());
};

/** Common patterns for AWS, Step Functions and Node error names. A complete list does not exist. */
const foreignError =
  /^(States|Lambda|Runtime|Sandbox)\.|^(AccessDenied|Throttl|Invalid(ChangeBatch|Parameter|Input)|NoSuch|E(CONN|TIMED|AI_|NOTFOUND))|\w(Exception|Error|Fault|Failure|NotFound|Exceeded)$|^(Error|ServiceUnavailable)$/i;

/** A subject's entry is only one line. If it contains exactly one link, the linked section is printed too. */
const sequelOf = (entries: readonly Entry[], found: readonly Entry[]): readonly Entry[] => {
  const last = found.findLast(({ kind }) => kind === 'subject');
  if (!last || found.some(({ kind }) => kind === 'section')) return [];
  const [link, ...others] = [...proseOf(last).matchAll(/\]\(#([\w-]+)\)/g)].map(([, anchor = '']) => anchor);
  return link === undefined || others.length > 0 ? [] : [sectionAt(entries, link) ?? []].flat();
};

const mostSuggestions = 4;

const notFound = (entries: readonly Entry[], text: string): string => {
  const lead = `the runbook has no section called '${shortLine(text, 100)}'`;
  const typed = text.slice(0, mostCharacters);
  const listed = (names: readonly string[]): string => [...new Set(names)].slice(0, mostSuggestions).join(', ');
  const mentions = mentioning(entries, typed);
  const near = nearest(entries, typed.replace(/^.*#/, ''));
  if (near.length > 0) return `${lead}: did you mean ${listed([...near, ...mentions])}?`;
  if (mentions.length > 0) return `${lead}, but these sections mention it: ${listed(mentions)}`;
  return `${lead}. ${gdf} explain lists the names. For an AWS error: ${gdf} explain ${anchorOf(anotherError)}`;
};

/** Suggests names that differ by a few letters, closest first, followed by names that contain the input. */
const nearest = (entries: readonly Entry[], typed: string): readonly string[] => {
  const key = keyOf(typed);
  const maxDistance = Math.floor(key.length / 4);
  const names = entries.flatMap((entry) => entry.names);
  const similar = names
    .map((name) => ({ name, distance: leven(key, keyOf(name), { maxDistance: maxDistance + 1 }) }))
    .filter(({ distance }) => distance <= maxDistance)
    .toSorted((a, b) => a.distance - b.distance);
  return [...similar.map(({ name }) => name), ...names.filter((name) => key.length > 3 && keyOf(name).includes(key))];
};

/** Pages also quote settings and cache errors such as `OOM`, which the runbook formats as code. */
const mentioning = (entries: readonly Entry[], typed: string): readonly string[] =>
  entries
    .filter((entry) => proseOf(entry).toLowerCase().includes(`\`${typed.toLowerCase()}\``))
    .map(({ names: [name] }) => name);
