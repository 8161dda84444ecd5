import type { Ports } from '../ports.ts';

/** Which ways of telling worked, and why the others did not. */
export interface Notified {
  readonly told: string[];
  readonly failed: { readonly way: string; readonly reason: string }[];
}

/** Tries every way in its order. A failure is logged, and never stops the next way. */
export const notifyAll = async (
  log: Ports['log'],
  ways: Readonly<Record<string, () => Promise<unknown>>>,
): Promise<Notified> => {
  const outcome: Notified = { told: [], failed: [] };
  for (const [way, tell] of Object.entries(ways)) {
    try {
      await tell();
      outcome.told.push(way);
    } catch (error) {
      const reason = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
      log.warn('could not tell', { way, reason });
      outcome.failed.push({ way, reason });
    }
  }
  return outcome;
};

/** Throws if people could not be told. For a step that is repeated until they are. */
export const throwIfNobodyNotified = (failed: Notified['failed']): void => {
  const people = failed.find(({ way }) => way === 'people');
  if (people) throw new Error(`people could not be told: ${people.reason}`);
};
