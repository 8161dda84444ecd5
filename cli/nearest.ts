import { closestMatch } from 'leven';
import { shortLine } from '../functions/contract/plain-line.ts';
import { UsageError } from './usage-error.ts';

/**
 * Returns `input` if it is one of `words`. Otherwise, throws `UsageError` that suggests the closest match or lists all
 * choices.
 */
export const known = (what: string, typed: string, words: readonly string[]): string => {
  if (words.includes(typed)) return typed;
  const nearest = closestMatch(typed, words, { maxDistance: Math.max(1, Math.ceil(typed.length / 3)) });
  const choice = words.length > 0 ? `choose from ${words.join(', ')}` : 'there are none';
  const hint = nearest === undefined ? choice : `did you mean ${nearest}?`;
  throw new UsageError(`unknown ${what} '${shortLine(typed, 100)}': ${hint}`);
};
