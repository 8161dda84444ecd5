import { closestMatch } from 'leven';
import { truncateLine } from '../functions/contract/sanitise-line.ts';
import { UsageError } from './usage-error.ts';

/**
 * Returns `input` if it is one of `choices`. Otherwise, throws `UsageError` that suggests the closest match or lists
 * all choices.
 */
export const requireOneOf = (noun: string, input: string, choices: readonly string[]): string => {
  if (choices.includes(input)) return input;
  const closestChoice = closestMatch(input, choices, { maxDistance: Math.max(1, Math.ceil(input.length / 3)) });
  const choiceList = choices.length > 0 ? `choose from ${choices.join(', ')}` : 'there are none';
  const hint = closestChoice === undefined ? choiceList : `did you mean ${closestChoice}?`;
  throw new UsageError(`unknown ${noun} '${truncateLine(input, 100)}': ${hint}`);
};
