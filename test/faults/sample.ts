import { diceFor } from '../simulation/dice.ts';

/** A random sample of at most `most` items, in their original order. The seed determines the sample. */
export const sampleOf = <T>(items: readonly T[], { most, seed }: { most: number; seed: number }): readonly T[] => {
  const dice = diceFor(seed, 'sample');
  let wanted = Math.min(most, items.length);
  return items.filter((_, index) => {
    const isDrawn = dice() < wanted / (items.length - index);
    if (isDrawn) wanted -= 1;
    return isDrawn;
  });
};

/**
 * The Kth of N parts, for the text `K/N`. Undefined if there is no such part. The parts together contain each item
 * once.
 */
export const partOf = <T>(items: readonly T[], part: string): readonly T[] | undefined => {
  const [, k, n] = /^(\d{1,4})\/(\d{1,4})$/.exec(part) ?? [];
  return dealCards(items, Number(n ?? 0))[Number(k) - 1];
};

/**
 * Distributes the items over the parts like cards. Each round begins with another part, so that no part gets only one
 * kind of alternating items.
 */
export const dealCards = <T>(items: readonly T[], parts: number): readonly (readonly T[])[] => {
  const hands = Map.groupBy(items, (_, index) => (index + Math.floor(index / parts)) % parts);
  return Array.from({ length: parts }, (_, part) => hands.get(part) ?? []);
};
