import type { Stage } from '../stage/stage.ts';
import { actNamed, acts } from './acts-of-people.ts';
import { oneOf } from './dice.ts';
import { shapes } from './partitions/shapes.ts';
import type { Disturbances } from './run-record.ts';

/**
 * When a disturbance begins at the latest, and how long it lasts, in milliseconds. The end of the scenario ends it
 * earlier.
 */
const BEGINS_WITHIN_MS = 360_000;
const LASTS_MS = { least: 5_000, most: 240_000 };

/**
 * The probability of each kind of disturbance. If it were higher, scenarios would rarely reach the situation they are
 * about.
 */
const CHANCE = 0.25;

const flapping = shapes.filter(({ flaps }) => flaps).map(({ name }) => name);
const steady = shapes.filter(({ flaps }) => !flaps).map(({ name }) => name);
const members = ['primary', 'preferred'] as const;
const nodes = ['primary', 'replica', 'all'] as const;

/** Draws the disturbances of a seed. Each kind is left out in three quarters of the seeds. */
export const disturbancesFor = (dice: () => number): Disturbances => {
  const isDrawn = (): boolean => dice() < CHANCE;
  return {
    ...(isDrawn() && { partition: oneOf(steady, dice) }),
    ...(isDrawn() && { flapping: oneOf(flapping, dice) }),
    ...(isDrawn() && { restart: { member: oneOf(members, dice), nodes: oneOf(nodes, dice) } }),
    ...(isDrawn() && { person: oneOf(acts, dice).name }),
  };
};

/** Begins a disturbance, and returns the function that ends it. */
type Begin = () => (() => unknown) | Promise<() => unknown>;

/**
 * Schedules the disturbances over the first minutes of a scenario. The returned function cancels those that have not
 * begun, and ends the others. It must be called after everything else is healed.
 */
export const disturb = (stage: Stage, asked: Disturbances, dice: () => number): (() => Promise<void>) => {
  let isOver = false;
  const ends = new Set<() => unknown>();
  const end = async (one: () => unknown): Promise<void> => {
    if (ends.delete(one)) await one();
  };
  for (const begin of beginningsOf(stage, asked, dice)) {
    const lastsMs = LASTS_MS.least + dice() * (LASTS_MS.most - LASTS_MS.least);
    stage.after(dice() * BEGINS_WITHIN_MS, async () => {
      if (isOver) return;
      const one = await begin();
      ends.add(one);
      // An operator's action takes time, so everything may be healed by now.
      if (isOver) await end(one);
      else stage.after(lastsMs, () => end(one));
    });
  }
  return async () => {
    isOver = true;
    for (const one of [...ends]) await end(one);
  };
};

const beginningsOf = (
  stage: Stage,
  { partition, flapping: shape, restart, person }: Disturbances,
  dice: () => number,
): readonly Begin[] => [
  ...[partition, shape].flatMap((name) => (name === undefined ? [] : [() => stage.network.inShape(name)])),
  ...(restart ? [() => killed(stage, restart)] : []),
  ...(person === undefined ? [] : [() => acted(stage, { person, dice })]),
];

/** Kills cache processes. The returned function restarts them without data. */
const killed = (
  { caches, primary, preferred }: Stage,
  { member, nodes: which }: NonNullable<Disturbances['restart']>,
): (() => void) => {
  // A cache under `backups` has no standby.
  const victims = { ...caches.clusterIn(member === 'primary' ? primary : preferred || primary), nodes: which };
  caches.nemesis.kill(victims);
  return () => caches.nemesis.restart(victims);
};

/** An action that AWS rejects or does not respond to is not retried. */
const acted = async (
  stage: Stage,
  { person, dice }: { person: string; dice: () => number },
): Promise<() => Promise<void>> => {
  const { begin, end } = actNamed(person);
  await begin(stage, dice).catch(() => {});
  return async () => {
    await end?.(stage).catch(() => {});
  };
};
