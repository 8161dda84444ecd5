import type { OpenStory } from './open.ts';
import { chaptersOf, type Sequence, withChapters } from './sequence.ts';

interface Comparison {
  /** The kinds of finding in the sequence. */
  readonly kinds: readonly string[];
  readonly openStories: readonly OpenStory[];
  /** Plays a sequence in the same world, and returns its kinds of finding. */
  readonly play: (sequence: Sequence) => Promise<readonly string[]>;
  /** Returns the shortest sequence that still has a kind of finding. */
  readonly shrink: (kind: string) => Promise<Sequence>;
}

/**
 * Splits a sequence's findings into the open stories that account for them, and the kinds that are new. An open story
 * accounts for a finding only if the sequence still has that finding once it is shrunk to the acts of that story.
 */
export const matchOpenStories = async (
  sequence: Sequence,
  { kinds, openStories, play, shrink }: Comparison,
): Promise<{ readonly open: readonly string[]; readonly kinds: readonly string[] }> => {
  const open: string[] = [];
  let unexplained = kinds;
  for (const story of openStories) {
    const shared = unexplained.filter((kind) => story.kinds.includes(kind));
    const candidate = shared.length > 0 ? keepActsOf(story.sequence, sequence) : undefined;
    if (!candidate) continue;
    const reproduced = (await play(candidate)).filter((kind) => shared.includes(kind));
    // Removing acts shifts the times of the others, so one attempt may miss a brief finding.
    for (const kind of shared.filter((each) => !reproduced.includes(each)))
      if (hasSameActs(await shrink(kind), story.sequence)) reproduced.push(kind);
    if (reproduced.length > 0) open.push(story.id);
    unexplained = unexplained.filter((kind) => !reproduced.includes(kind));
  }
  return { open, kinds: unexplained };
};

const listActs = (sequence: Sequence): readonly string[] =>
  chaptersOf(sequence).flatMap(({ steps }) => steps.map(({ act }) => act));

const hasSameActs = (a: Sequence, b: Sequence): boolean =>
  listActs(a).every((act) => listActs(b).includes(act)) && listActs(b).every((act) => listActs(a).includes(act));

/** Undefined if the sequence lacks one of these acts. Chapters keep their length, because faults last into them. */
const keepActsOf = (saved: Sequence, sequence: Sequence): Sequence | undefined => {
  const [wanted, present] = [listActs(saved), listActs(sequence)];
  if (!wanted.every((act) => present.includes(act))) return undefined;
  return withChapters(
    sequence,
    chaptersOf(sequence).map((chapter) => ({
      ...chapter,
      steps: chapter.steps.filter(({ act }) => wanted.includes(act)),
    })),
  );
};
