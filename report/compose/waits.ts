import type { Wait } from '../contract.ts';
import { isoOf, lengthOf } from '../format.ts';
import type { Observed } from '../observed.ts';
import { interruptionOf, type Known } from './known.ts';

/** When clients could not write: as they measured it themselves, or else by what each run saw. */
export const waitsOf = (runs: readonly Known[], observed: Observed | undefined): readonly Wait[] =>
  observed
    ? observed.clients.flatMap(({ name, waits }) =>
        waits.map(({ from, to }) => ({ who: `The ${name}`, by: 'clients', ...between(from, to) }) as const),
      )
    : runs.flatMap((run) => {
        const wait = interruptionOf(run);
        return wait ? [{ who: 'Clients', by: 'run', ...between(wait.from, wait.to) } as const] : [];
      });

const between = (from: number, to: number | undefined): Pick<Wait, 'from' | 'until'> => ({
  from: isoOf(from),
  ...(to !== undefined && { until: isoOf(to) }),
});

/** The longest wait, in milliseconds. Undefined if there was none, or if one has not ended. */
export const longestOf = (waits: readonly Wait[]): number | undefined => {
  const lengths = waits.map(({ from, until }) =>
    until === undefined ? undefined : Date.parse(until) - Date.parse(from),
  );
  const known = lengths.filter((ms) => ms !== undefined);
  return known.length === 0 || known.length < lengths.length ? undefined : Math.max(...known);
};

/** How long clients could not write, in one sentence. */
export const waitLine = (waits: readonly Wait[], { isPlanned }: { readonly isPlanned: boolean }): string => {
  const longest = longestOf(waits);
  if (longest === undefined) return 'For how long clients could not write is unknown.';
  // A switchover knows when it began to hold writes back. The beginning of an outage is only estimated.
  const seen = isPlanned ? 'at most' : 'about';
  const word = waits[0]?.by === 'run' ? seen : 'up to';
  return `Clients could not write for ${word} ${lengthOf(longest)}.`;
};
