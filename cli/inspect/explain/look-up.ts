import leven from 'leven';
import { toAnchor } from '../../../functions/contract/advice.ts';
import { truncateLine } from '../../../functions/contract/sanitise-line.ts';
import { otherErrorSection } from '../../../functions/shared/runbook-link.ts';
import { gdf } from '../../output/programs.ts';
import { UsageError } from '../../output/usage-error.ts';
import { type Entry, findSectionByAnchor, getEntryProse } from './entries.ts';

/**
 * Finds the entries for the user's input, which is either a name or an excerpt from a page. One word can match several
 * entries, such as the guard `Separated` and the subject `SEPARATED`. Throws `UsageError` if nothing matches. Pure.
 */
export const findEntries = (entries: readonly Entry[], text: string): readonly Entry[] => {
  const query = text.slice(0, maxQueryLength);
  const exactMatches = query.includes('#') ? [] : findByName(entries, query);
  const results =
    exactMatches.length > 0
      ? exactMatches
      : [...findBySubjectPrefix(entries, query), ...findNamesInText(entries, query)];
  if (results.length === 0) throw new UsageError(formatNotFoundMessage(entries, text));
  return [...new Set([...results, ...findLinkedSection(entries, results)])];
};

/** Enough for a whole page. Every word is compared with every name, so a pasted log would be slow. */
const maxQueryLength = 10_000;

/** Ignores case, spaces and punctuation. */
const normaliseName = (name: string): string => name.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '');

const findByName = (entries: readonly Entry[], name: string): readonly Entry[] => {
  const key = normaliseName(name);
  return entries.filter(({ names }) => names.some((candidate) => normaliseName(candidate) === key));
};

/**
 * Matches the prefix of a pasted subject. The prefix must be in capitals or be followed by punctuation. Otherwise,
 * "test the page" would match the `TEST` prefix.
 */
const findBySubjectPrefix = (entries: readonly Entry[], query: string): readonly Entry[] =>
  entries.filter(({ kind, title }) => {
    const hasPrefix = (end: string): boolean => query.toUpperCase().startsWith(`${title}${end}`);
    return kind === 'subject' && (query.startsWith(`${title} `) || hasPrefix(':') || hasPrefix(','));
  });

/**
 * Finds the sections for any links, alarms, problems and errors in the text, ignoring other words such as Region names.
 */
const findNamesInText = (entries: readonly Entry[], query: string): readonly Entry[] =>
  (query.match(/#[\w-]+|\w+(?:[.-]\w+)*/g) ?? []).flatMap((word, index) => {
    if (word.startsWith('#')) return findSectionByAnchor(entries, word.slice(1).toLowerCase()) ?? [];
    const matches = findByName(entries, word).filter((entry) => isReferencedBy(entry, word, index));
    if (matches.length > 0) return matches;
    const alarm = entries.find(
      ({ under: parentTitle, title }) => parentTitle === 'Alarms' && word.toLowerCase().endsWith(`-${title}`),
    );
    return alarm ?? (externalErrorPattern.test(word) ? findByName(entries, otherErrorSection) : []);
  });

/**
 * Some names are ordinary words, such as "runs", "served" and "backups". They must not match in the middle of a
 * subject.
 */
const isReferencedBy = ({ kind, under: parentTitle, title, names }: Entry, word: string, index: number): boolean => {
  if (kind === 'subject') return title === 'SEPARATE' && word === title;
  if (kind !== 'section' || parentTitle === undefined) return false;
  const isOneWord = /^[A-Z][a-z]+$/.test(names.find((name) => normaliseName(name) === normaliseName(word)) ?? '');
  return !isOneWord || word === title || (index === 0 && word !== word.toUpperCase());
};

/** Common patterns for AWS, Step Functions and Node error names. A complete list does not exist. */
const externalErrorPattern =
  /^(States|Lambda|Runtime|Sandbox)\.|^(AccessDenied|Throttl|Invalid(ChangeBatch|Parameter|Input)|NoSuch|E(CONN|TIMED|AI_|NOTFOUND))|\w(Exception|Error|Fault|Failure|NotFound|Exceeded)$|^(Error|ServiceUnavailable)$/i;

/** A subject's entry is only one line. If it contains exactly one link, the linked section is printed too. */
const findLinkedSection = (entries: readonly Entry[], results: readonly Entry[]): readonly Entry[] => {
  const lastSubject = results.findLast(({ kind }) => kind === 'subject');
  if (!lastSubject || results.some(({ kind }) => kind === 'section')) return [];
  const [link, ...otherLinks] = [...getEntryProse(lastSubject).matchAll(/\]\(#([\w-]+)\)/g)].map(
    ([, anchor = '']) => anchor,
  );
  return link === undefined || otherLinks.length > 0 ? [] : [findSectionByAnchor(entries, link) ?? []].flat();
};

const maxSuggestions = 4;

const formatNotFoundMessage = (entries: readonly Entry[], text: string): string => {
  const prefix = `the runbook has no section called '${truncateLine(text, 100)}'`;
  const query = text.slice(0, maxQueryLength);
  const formatList = (names: readonly string[]): string => [...new Set(names)].slice(0, maxSuggestions).join(', ');
  const mentions = findMentions(entries, query);
  const similarNames = findSimilarNames(entries, query.replace(/^.*#/, ''));
  if (similarNames.length > 0) return `${prefix}: did you mean ${formatList([...similarNames, ...mentions])}?`;
  if (mentions.length > 0) return `${prefix}, but these sections mention it: ${formatList(mentions)}`;
  return `${prefix}. ${gdf} explain lists the names. For an AWS error: ${gdf} explain ${toAnchor(otherErrorSection)}`;
};

/** Suggests names that differ by a few letters, closest first, followed by names that contain the input. */
const findSimilarNames = (entries: readonly Entry[], query: string): readonly string[] => {
  const key = normaliseName(query);
  const maxDistance = Math.floor(key.length / 4);
  const names = entries.flatMap((entry) => entry.names);
  const closeMatches = names
    .map((name) => ({ name, distance: leven(key, normaliseName(name), { maxDistance: maxDistance + 1 }) }))
    .filter(({ distance }) => distance <= maxDistance)
    .toSorted((a, b) => a.distance - b.distance);
  return [
    ...closeMatches.map(({ name }) => name),
    ...names.filter((name) => key.length > 3 && normaliseName(name).includes(key)),
  ];
};

/** Pages also quote settings and cache errors such as `OOM`, which the runbook formats as code. */
const findMentions = (entries: readonly Entry[], query: string): readonly string[] =>
  entries
    .filter((entry) => getEntryProse(entry).toLowerCase().includes(`\`${query.toLowerCase()}\``))
    .map(({ names: [name] }) => name);
