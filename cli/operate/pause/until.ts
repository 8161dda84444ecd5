import * as z from 'zod';
import { dayMs, hourMs, minuteMs } from '../../../functions/shared/time.ts';
import { maxSwitchDays } from '../../../functions/state/automation-switch.ts';
import { UsageError } from '../../output/usage-error.ts';

const unitMs: Readonly<Record<string, number>> = { s: 1000, m: minuteMs, h: hourMs, d: dayMs };

/**
 * Parses a duration such as `1h30m`, a date, or a time with a time zone into a timestamp. A date means 00:00 UTC.
 * Throws `UsageError` if the text is invalid, or if the time is in the past or too far ahead for the switch. Pure.
 */
export const parseUntil = (text: string, now: Date): string => {
  const duration = parseDuration(text);
  const timestamp = duration === undefined ? parseTime(text) : now.getTime() + duration;
  if (timestamp === undefined)
    throw new UsageError(`--until: '${text}' is not a valid time. Use ${suggestFormat(text, now)}.`);
  if (timestamp <= now.getTime()) throw new UsageError(`--until: ${text} is not in the future.`);
  if (timestamp - now.getTime() > maxSwitchDays * dayMs)
    throw new UsageError(`--until: ${text} is more than ${maxSwitchDays} days away. For a longer pause, omit --until.`);
  return new Date(timestamp).toISOString();
};

const parseDuration = (text: string): number | undefined =>
  /^(\d+(\.\d+)?[smhd] ?)+$/i.test(text)
    ? [...text.toLowerCase().matchAll(/([\d.]+)(.)/g)].reduce(
        (ms, [, count, unit = '']) => ms + Number(count) * (unitMs[unit] ?? 0),
        0,
      )
    : undefined;

/** Also accepts a time in the format that gdf prints. `Date.parse` alone would accept February 30. */
const parseTime = (text: string): number | undefined => {
  const iso = text
    .toUpperCase()
    .replace(/ ?UTC$/, 'Z')
    .replace(' ', 'T')
    .replace(/^[\d-]+$/, '$&T00:00Z')
    .replace(/T\d\d:\d\d(?!:)/, '$&:00');
  return z.iso.datetime({ offset: true }).safeParse(iso).success ? Date.parse(iso) : undefined;
};

/** Suggests the valid text that is closest to the input, or otherwise gives examples. */
const suggestFormat = (text: string, now: Date): string => {
  const abbreviatedText = text
    .toLowerCase()
    .replace(/ *(sec|second|min|minute|hr|hour|day)s? */g, (word) => word.trim().charAt(0));
  if (parseDuration(abbreviatedText) !== undefined) return abbreviatedText;
  if (parseTime(`${text}Z`) !== undefined)
    return `${text.replace(' ', 'T')}Z for UTC, or add your UTC offset, such as +01:00`;
  const exampleTime = new Date(now.getTime() + 2 * dayMs).toISOString();
  return `30m, 1h30m, 2d, ${exampleTime.slice(0, 10)} or ${exampleTime.slice(0, 13)}:00Z`;
};
