import { setTimeout as wait } from 'node:timers/promises';

/**
 * Polls a condition until it is true or time runs out, and returns the result. Uses the system clock, which real
 * servers require.
 */
export const pollUntil = async (
  condition: () => boolean | Promise<boolean>,
  { isTimedOut, everyMs = 100 }: { readonly isTimedOut: () => boolean; readonly everyMs?: number },
): Promise<boolean> => {
  for (;;) {
    if (await condition()) return true;
    if (isTimedOut()) return false;
    await wait(everyMs);
  }
};
