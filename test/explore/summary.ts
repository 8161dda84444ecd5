import type { SeedResult } from './explore.ts';
import { storyClasses } from './fault-model.ts';
import type { OpenStory } from './open.ts';

type Played = Omit<SeedResult, 'found'>;

/** Summarises a search by finding and by class. Its exit status is 1 only if a finding is new. */
export const summaryOf = (
  played: readonly Played[],
  openStories: readonly Pick<OpenStory, 'id'>[],
): { readonly lines: readonly string[]; readonly status: number } => {
  const lines = [
    ...tally('○', played, ({ limits }) => limits.map((limit) => `stated limit: ${limit}`)),
    ...tally('△', played, ({ open }) => open.map((id) => `open story: ${id}`)),
    ...tally('✗', played, ({ kinds }) => kinds),
    ...storyClasses.map((name) =>
      formatCounts(
        name,
        played.filter(({ storyClass }) => storyClass === name),
      ),
    ),
    formatCounts('all', played),
    `Open findings in test/explore/open.ts: ${openStories.length}`,
  ];
  return { lines, status: played.some((each) => getResult(each) === 'new') ? 1 : 0 };
};

/** A story counts once, under its worst result. */
const getResult = ({ kinds, open, limits }: Played): 'new' | 'open' | 'limit' | 'passed' => {
  if (kinds.length > 0) return 'new';
  if (open.length > 0) return 'open';
  return limits.length > 0 ? 'limit' : 'passed';
};

const formatCounts = (name: string, played: readonly Played[]): string => {
  const count = (result: string): number => played.filter((each) => getResult(each) === result).length;
  return `${name}: ${played.length} played, ${count('new')} with a new finding, ${count('open')} with an open one, ${count('limit')} at a stated limit`;
};

const tally = (mark: string, played: readonly Played[], namesOf: (one: Played) => readonly string[]): string[] =>
  [...new Set(played.flatMap(namesOf))].sort().map((name) => {
    const seeds = played.flatMap((each) => (namesOf(each).includes(name) ? each.seed : []));
    return `${mark} ${String(seeds.length).padStart(4)} × ${name} (${seeds.join(', ')})`;
  });
