import type { SeedResult } from './explore.ts';

type Played = Pick<SeedResult, 'seed' | 'kinds' | 'limits'>;

/** Summarises each kind of finding and each documented limit with its seeds, and returns the exit status. */
export const summaryOf = (
  played: readonly Played[],
): { readonly lines: readonly string[]; readonly status: number } => {
  const bad = played.filter(({ kinds }) => kinds.length > 0);
  const limited = played.filter(({ kinds, limits }) => kinds.length === 0 && limits.length > 0);
  const lines = [
    ...tally('○', limited, ({ limits }) => limits.map((limit) => `stated limit: ${limit}`)),
    ...tally('✗', bad, ({ kinds }) => kinds),
    `${played.length} sequences, ${bad.length} of them end badly, and ${limited.length} more meet only stated limits`,
  ];
  return { lines, status: bad.length === 0 ? 0 : 1 };
};

const tally = (mark: string, played: readonly Played[], namesOf: (one: Played) => readonly string[]): string[] =>
  [...new Set(played.flatMap(namesOf))].sort().map((name) => {
    const seeds = played.flatMap((each) => (namesOf(each).includes(name) ? each.seed : []));
    return `${mark} ${String(seeds.length).padStart(4)} × ${name} (${seeds.join(', ')})`;
  });
