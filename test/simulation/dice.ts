import { seededRandom } from '../../sandbox/world/options.ts';

/**
 * A seeded source of random numbers in [0, 1). Each purpose has its own source, so that an extra draw for one does not
 * affect the others.
 */
export const diceFor = (seed: number, purpose: string): (() => number) => {
  let mixed = seed | 0;
  for (const character of purpose) mixed = Math.imul(mixed ^ (character.codePointAt(0) ?? 0), 0x01000193) + 0x9e37;
  return seededRandom(mixed);
};

/** A random item, each with the same probability. Throws if there is none. */
export const oneOf = <T>(items: readonly T[], random: () => number): T => {
  const item = items[Math.floor(random() * items.length)];
  if (item === undefined) throw new RangeError('there is nothing to choose from');
  return item;
};

/** A UUID made from a seeded source of random numbers. */
export const uuidOf = (random: () => number): string =>
  'xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx'.replaceAll('x', () => Math.floor(random() * 16).toString(16));
