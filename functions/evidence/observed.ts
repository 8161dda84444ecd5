import type { CallResult } from '../ports.ts';

/**
 * Asks another function. If the function fails, the result is `unknown`, never "down": a failed observer is no evidence
 * of an outage.
 */
export const attemptOrUnknown = async <T>(ask: () => Promise<T>): Promise<CallResult<T>> => {
  try {
    return { outcome: 'answered', value: await ask() };
  } catch (error) {
    return { outcome: 'unknown', detail: error instanceof Error ? error.message : String(error) };
  }
};
