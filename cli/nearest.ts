import { closestMatch } from 'leven';
import { shortLine } from '../functions/contract/plain-line.ts';
import { UsageError } from './usage-error.ts';

/** Returns the typed word if it is a known one. Otherwise throws `UsageError` with the nearest known word, or with all. */
export const known = (what: string, typed: string, words: readonly string[]): string => {
  if (words.includes(typed)) return typed;
  const nearest = closestMatch(typed, words, { maxDistance: Math.max(1, Math.ceil(typed.length / 3)) });
  const choice = words.length > 0 ? `choose from ${words.join(', ')}` : 'there is none';
  const hint = nearest === undefined ? choice : `did you mean ${nearest}?`;
  throw new UsageError(`no ${what} is called '${shortLine(typed, 100)}': ${hint}`);
};
