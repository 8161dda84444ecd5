/**
 * Formats a duration, such as `2.4 s`, `44 s`, `4 min 10 s` or `2 h 5 min`. Only durations under 10 s have a decimal.
 */
export const formatElapsed = (ms: number): string => {
  if (Math.abs(ms) < 100) return `${Math.round(ms)} ms`;
  const totalSeconds = Math.round(ms / 1000);
  if (totalSeconds < 10) return `${Math.round(ms / 100) / 10} s`;
  if (totalSeconds < 100) return `${totalSeconds} s`;
  const [hours, minutes, seconds] = [
    Math.floor(totalSeconds / 3600),
    Math.floor((totalSeconds % 3600) / 60),
    totalSeconds % 60,
  ];
  const parts = hours > 0 ? [`${hours} h`, minutes && `${minutes} min`] : [`${minutes} min`, seconds && `${seconds} s`];
  return parts.filter(Boolean).join(' ');
};

export const toIsoString = (ms: number): string => new Date(ms).toISOString();

/** Formats the time of day for use in sentences. */
export const formatClockTime = (at: string): string => `${at.slice(11, 19)} UTC`;

/** Formats the date and time. */
export const formatDateAndTime = (at: string): string => `${at.slice(0, 10)} ${formatClockTime(at)}`;

/** Formats a number, such as `1,234`. */
export const formatNumber = (count: number): string => count.toLocaleString('en-US');

/** Formats a count with its noun, such as `1 write` or `2 writes`. */
export const pluralise = (count: number, noun: string): string =>
  `${formatNumber(count)} ${noun}${count === 1 ? '' : 's'}`;
