import { getAct } from './plots.ts';
import type { Chapter, Step } from './sequence.ts';

/** The fault model of docs/safety.md: the classes of stories, and what must hold in each. */

export const storyClasses = ['ordinary', 'compound', 'tampering'] as const;
export type StoryClass = (typeof storyClasses)[number];

/**
 * What a finding violates.
 *
 * - `invariant`: nothing is unsafe or destructive, no loss is unreported, and no clients are stranded in silence.
 * - `recovery`: clients can write again once the faults have ended and the operator has followed the pages.
 * - `truth`: pages and gdf say nothing false, and each incident ends when its cause has ended.
 * - `service`: pages are prompt and necessary, and their advice works at once.
 */
export type Requirement = 'invariant' | 'recovery' | 'truth' | 'service';

export const requirements: Readonly<Record<StoryClass, readonly Requirement[]>> = {
  ordinary: ['invariant', 'recovery', 'truth', 'service'],
  compound: ['invariant', 'recovery', 'truth'],
  tampering: ['invariant', 'recovery'],
};

const MAX_ORDINARY_FAULTS = 2;

export const drawClass = (dice: () => number): StoryClass => {
  const roll = dice();
  return roll < 0.7 ? 'ordinary' : roll < 0.85 ? 'compound' : 'tampering';
};

/** Classifies a story by its steps alone, so that its result cannot change what is required of it. */
export const classify = (chapters: readonly Chapter[]): StoryClass => {
  if (chapters.some(({ steps }) => steps.some(({ act }) => getAct(act).tampers))) return 'tampering';
  const faults = chapters.map(({ steps }) => steps.filter(({ act }) => getAct(act).by === 'fault'));
  const overlaps = faults.map(
    (own, index) =>
      countOverlapping(own) +
      faults
        .slice(0, index)
        .flat()
        .filter(({ minutes }) => minutes === 'lasting').length,
  );
  return Math.max(...overlaps) > MAX_ORDINARY_FAULTS ? 'compound' : 'ordinary';
};

/** The most faults of a chapter that can be active at once. Faults that wait for different events may coincide. */
const countOverlapping = (faults: readonly Step[]): number =>
  [...Map.groupBy(faults, ({ after }) => after).values()]
    .map((group) => Math.max(...group.map(({ seconds }) => group.filter((each) => isActive(each, seconds)).length)))
    .reduce((sum, count) => sum + count, 0);

const isActive = ({ seconds, minutes }: Step, at: number): boolean =>
  seconds <= at && (minutes === 0 || minutes === 'lasting' || at < seconds + minutes * 60);
