import recorded from './durations.json' with { type: 'json' };

/** The coverage gate needs all of these files in one run. */
const isInCoverageGate = (file: string): boolean =>
  file.startsWith('test/functions/') && !file.endsWith('.world.test.ts');

/** The duration that is assumed for a file that was added since `npm run record-durations`. */
const defaultSeconds = 5;

/**
 * Divides test files into shards of similar duration. Each file is in exactly one shard. Every shard's job calls this
 * on its own, so the result does not depend on the order of `files`.
 */
export const divideIntoShards = (
  files: readonly string[],
  { count, durations = recorded }: { readonly count: number; readonly durations?: Readonly<Record<string, number>> },
): string[][] => {
  const sumSeconds = (group: readonly string[]): number =>
    group.reduce((sum, file) => sum + (durations[file] ?? defaultSeconds), 0);
  const groups = Map.groupBy(files.toSorted(), (file) => (isInCoverageGate(file) ? 'gate' : file));
  const shards = Array.from({ length: count }, (): string[] => []);
  for (const group of [...groups.values()].sort((a, b) => sumSeconds(b) - sumSeconds(a)))
    shards.reduce((shortest, shard) => (sumSeconds(shard) < sumSeconds(shortest) ? shard : shortest)).push(...group);
  return shards;
};
