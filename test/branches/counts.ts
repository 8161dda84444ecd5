/** State shared between the gate and the workers of the `unit` project. */

/**
 * The environment variable that points to a JSON file with the instrumented code of each decision module, keyed by
 * path.
 */
export const codeVariable = 'INSTRUMENTED_DECISIONS';

/** The global that holds the counters of the instrumented code. */
export const counters = '__decisions__';

/** The hit count of each branch, keyed by file path. */
export type Counts = Readonly<Record<string, readonly number[]>>;

/** Returns all branch counts that this process has collected so far. */
export const countsSoFar = (): Counts => {
  const files: Record<string, { b: Record<string, number[]> }> = Reflect.get(globalThis, counters) ?? {};
  return Object.fromEntries(Object.entries(files).map(([file, { b }]) => [file, Object.values(b).flat()]));
};
