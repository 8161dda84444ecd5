export const minuteMs = 60_000;
export const hourMs = 60 * minuteMs;
export const dayMs = 24 * hourMs;

/** Formats a duration, rounded to a single unit. A negative duration, which clock skew can cause, is shown as `0 s`. */
export const formatDuration = (ms: number): string => {
  if (ms < 5 * minuteMs) return `${Math.max(0, Math.round(ms / 1000))} s`;
  if (ms < 2 * hourMs) return `${Math.round(ms / minuteMs)} min`;
  return ms < 3 * dayMs ? `${Math.round(ms / hourMs)} hours` : `${Math.floor(ms / dayMs)} days`;
};

/** Formats a time as `2026-11-23 08:05Z`, which identifies an outage in subjects. */
export const formatMinute = (instant: string): string => `${instant.slice(0, 16).replace('T', ' ')}Z`;

/** Formats a time as `08:05:07 UTC`, for times that are at most a few hours away. */
export const formatTime = (at: number | string): string => formatDateTime(at).slice('2026-11-23 '.length);

/** Formats a time as `2026-11-23 08:05:07 UTC`, for times that may be days away. */
export const formatDateTime = (at: number | string): string =>
  `${new Date(at).toISOString().slice(0, 19).replace('T', ' ')} UTC`;

/**
 * Formats a duration in a single unit: seconds below five minutes, minutes below two hours, and hours otherwise. It is
 * rounded up, to a whole second or a tenth of the larger units, so that an upper bound stays true.
 */
export const formatUpperBound = (ms: number): string => {
  if (ms < 5 * minuteMs) return `${Math.ceil(ms / 1000)} s`;
  const [unitMs, unit] = ms < 2 * hourMs ? [minuteMs, 'min'] : [hourMs, 'h'];
  return `${Math.ceil(ms / (unitMs / 10)) / 10} ${unit}`;
};

/**
 * Returns the age of a timestamp that a function recorded. Another function's clock may be up to a minute ahead. Any
 * later timestamp is invalid and counts as infinitely old, so that it cannot suppress a page.
 */
export const getTimestampAgeMs = (instant: string, now: number): number => {
  const ms = now - Date.parse(instant);
  return ms < -minuteMs ? Number.POSITIVE_INFINITY : ms;
};
