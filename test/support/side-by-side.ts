import { test } from '@jest/globals';

type Story = readonly [name: string, play: () => Promise<void>];

/**
 * Adds a test for each story, for stories that mostly wait. The first of these tests plays them all at once, and each
 * reports the result of its own. jest-light-runner would run the tests of `test.concurrent` one after the other.
 */
export const testSideBySide = (
  stories: readonly Story[],
  { add = test, timeoutMs }: { readonly add?: typeof test.skip | typeof test; readonly timeoutMs?: number } = {},
): void => {
  let results: Promise<PromiseSettledResult<void>[]> | undefined;
  const report = async (index: number): Promise<void> => {
    results ??= Promise.allSettled(stories.map(([, play]) => play()));
    const result = (await results)[index];
    if (result?.status === 'rejected') throw result.reason;
  };
  for (const [index, [name]] of stories.entries()) add(name, () => report(index), timeoutMs);
};
