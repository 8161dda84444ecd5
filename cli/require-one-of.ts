import { closestMatch } from 'leven';
import { shortLine } from '../functions/contract/plain-line.ts';
import { UsageError } from './usage-error.ts';

/**
 * Returns `input` if it is one of `choices`. Otherwise, throws `UsageError` that suggests the closest match or lists
 * all choices.
 */
export const requireOneOf = (noun: string, input: string, words: readonly string[]): string => {
  if (words.includes(input)) return input;
  const nearest = closestMatch(input, words, { maxDistance: Math.max(1, Math.ceil(input.length / 3)) });
  const choice = words.length > 0 ? `choose from ${words.join(', ')}` : 'there are none';
  const hint = nearest === undefined ? choice : `did you mean ${nearest}?`;
  throw new UsageError(`unknown ${noun} '${shortLine(input, 100)}': ${hint}`);
};
