import { closestMatch } from 'leven';
import { truncateLine } from '../../functions/contract/sanitise-line.ts';
import { UsageError } from './usage-error.ts';

/**
 * Returns `input` if it is one of `choices`. Otherwise, throws `UsageError` that suggests the closest match or lists
 * all choices.
 */
export const requireOneOf = (noun: string, input: string, choices: readonly string[]): string => {
  if (choices.includes(input)) return input;
  throw new UsageError(`unknown ${noun} '${truncateLine(input, 100)}': ${suggestChoice(input, choices)}`);
};

/** Like `requireOneOf`, for the Regions of a datastore or cache. */
export const requireRegionOf = (owner: string, input: string, regions: readonly string[]): string => {
  if (regions.includes(input)) return input;
  throw new UsageError(`'${truncateLine(input, 100)}' is not a Region of ${owner}: ${suggestChoice(input, regions)}`);
};

const suggestChoice = (input: string, choices: readonly string[]): string => {
  const closestChoice = closestMatch(input, choices, { maxDistance: Math.max(1, Math.ceil(input.length / 3)) });
  const choiceList = choices.length > 0 ? `choose from ${choices.join(', ')}` : 'there are none';
  return closestChoice === undefined ? choiceList : `did you mean ${closestChoice}?`;
};
