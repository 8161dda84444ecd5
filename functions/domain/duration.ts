/** A duration as people read it: seconds below five minutes, and whole minutes from then on. */
export const durationOf = (ms: number): string =>
  ms < 5 * 60_000 ? `${Math.round(ms / 1000)} s` : `${Math.round(ms / 60_000)} min`;
