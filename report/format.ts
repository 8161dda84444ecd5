/** A duration, such as `44.3 s`, `4 min 10 s` or `2 h 5 min`. Longer ones are less exact. */
export const lengthOf = (ms: number): string => {
  if (Math.abs(ms) < 100) return `${Math.round(ms)} ms`;
  const seconds = ms / 1000;
  if (seconds < 99.95) return `${seconds.toFixed(1)} s`;
  const whole = Math.round(seconds);
  const [hours, minutes, rest] = [Math.floor(whole / 3600), Math.floor((whole % 3600) / 60), whole % 60];
  const parts = hours > 0 ? [`${hours} h`, minutes && `${minutes} min`] : [`${minutes} min`, rest && `${rest} s`];
  return parts.filter(Boolean).join(' ');
};

export const isoOf = (ms: number): string => new Date(ms).toISOString();

/** The time of day of an instant, for use in sentences. */
export const timeOf = (at: string): string => `${at.slice(11, 19)} UTC`;

/** Makes a sentence with exactly one full stop. Its first letter becomes a capital, unless it belongs to a name. */
export const sentence = (text: string): string => {
  const begin = /^[a-z]+ /.test(text) ? text.charAt(0).toUpperCase() : text.charAt(0);
  return `${begin}${text.slice(1).replace(/[.\s]+$/, '')}.`;
};

/** `1 write`, `2 writes`. */
export const counted = (count: number, noun: string): string =>
  `${count.toLocaleString('en-US')} ${noun}${count === 1 ? '' : 's'}`;
