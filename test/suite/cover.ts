/** A range of a source file, and how often it ran. An inner range overrides the range around it. */
export type Block = readonly [start: number, end: number, count: number];

/** The coverage of one scenario. */
export interface Measured {
  readonly name: string;
  readonly problems: readonly string[];
  /** The length of the history. It grows with the CPU time, and is the same on every machine. */
  readonly cost: number;
  readonly blocks: readonly (readonly [file: string, blocks: readonly Block[]])[];
  /** The states of the workflows that it entered, and each function's calls to AWS. */
  readonly steps: readonly string[];
}

export interface Candidate extends Pick<Measured, 'name' | 'cost'> {
  readonly reached: ReadonlySet<string>;
}

/** V8 merges neighbouring blocks with equal counts. So the code is cut wherever a block of any scenario begins or ends. */
export const candidatesOf = (scenarios: readonly Measured[]): readonly Candidate[] => {
  const cuts = new Map<string, Set<number>>();
  for (const [file, blocks] of scenarios.flatMap(({ blocks }) => blocks)) {
    const offsets = cuts.get(file) ?? new Set();
    for (const [start, end] of blocks) offsets.add(start).add(end);
    cuts.set(file, offsets);
  }
  return scenarios.map(({ name, cost, blocks, steps }) => {
    const code = blocks.flatMap(([file, inFile]) =>
      executed([...(cuts.get(file) ?? [])], inFile).map((offset) => `${file}:${offset}`),
    );
    return { name, cost, reached: new Set([...steps, ...code]) };
  });
};

/**
 * The names of scenarios that together reach all that the candidates reach, at a low cost. They include the `required`
 * ones. This is the greedy algorithm for a weighted set cover.
 */
export const coverOf = (candidates: readonly Candidate[], required: readonly string[]): readonly string[] => {
  const chosen = candidates.filter(({ name }) => required.includes(name));
  let missing = without(reachedBy(candidates), reachedBy(chosen));
  while (missing.size > 0) {
    const [best] = candidates
      .map((candidate) => ({
        candidate,
        gain: (missing.size - without(missing, candidate.reached).size) / candidate.cost,
      }))
      .sort((a, b) => b.gain - a.gain);
    if (!best) break;
    chosen.push(best.candidate);
    missing = without(missing, best.candidate.reached);
  }
  // Later choices can make an early one unnecessary.
  const kept = new Set(chosen);
  for (const candidate of chosen.toSorted((a, b) => b.cost - a.cost)) {
    const others = [...kept].filter((other) => other !== candidate);
    const isCovered = [...candidate.reached].every((part) => others.some(({ reached }) => reached.has(part)));
    if (isCovered && !required.includes(candidate.name)) kept.delete(candidate);
  }
  return [...kept].map(({ name }) => name);
};

const reachedBy = (candidates: readonly Candidate[]): ReadonlySet<string> =>
  new Set(candidates.flatMap(({ reached }) => [...reached]));

const without = (all: ReadonlySet<string>, some: ReadonlySet<string>): ReadonlySet<string> =>
  new Set([...all].filter((part) => !some.has(part)));

const executed = (offsets: readonly number[], blocks: readonly Block[]): readonly number[] => {
  const innerFirst = blocks.toSorted(([a, b], [c, d]) => b - a - (d - c));
  return offsets.filter((offset) => innerFirst.find(([start, end]) => start <= offset && offset < end)?.[2]);
};
