export const minuteMs = 60_000;
export const hourMs = 60 * minuteMs;
export const dayMs = 24 * hourMs;

/** A duration as people read it: seconds below five minutes, and whole minutes from then on. */
export const durationOf = (ms: number): string =>
  ms < 5 * minuteMs ? `${Math.round(ms / 1000)} s` : `${Math.round(ms / minuteMs)} min`;

/** `2026-11-23 08:05Z`. */
export const minuteOf = (instant: string): string => `${instant.slice(0, 16).replace('T', ' ')}Z`;

/** `08:05:07Z`, for times within sentences. */
export const timeOf = (ms: number): string => `${new Date(ms).toISOString().slice(11, 19)}Z`;

export const inSeconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;
