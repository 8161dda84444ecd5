import { dayMs, hourMs, minuteMs } from '../../functions/shared/time.ts';
import { maxSwitchDays } from '../../functions/state/automation-switch.ts';
import { UsageError } from '../usage-error.ts';

const units: Readonly<Record<string, number>> = { m: minuteMs, h: hourMs, d: dayMs };

/**
 * An instant from `30m`, `2h`, `1d`, or a time with its zone. Throws `UsageError` if the text is invalid, or if the
 * instant is past or too late for the switch.
 */
export const instantOf = (text: string, now: Date): string => {
  const [, count, unit = ''] = /^(\d{1,4})([mhd])$/.exec(text) ?? [];
  const hasZone = /^\d{4}-\d\d-\d\dT\d\d:\d\d(:\d\d(\.\d+)?)?(Z|[+-]\d\d:\d\d)$/.test(text);
  const at =
    count === undefined
      ? hasZone
        ? Date.parse(text)
        : Number.NaN
      : now.getTime() + Number(count) * (units[unit] ?? 0);
  if (Number.isNaN(at))
    throw new UsageError(
      `--until: '${text}' is no time: write 30m, 2h, 1d or ${new Date(now.getTime() + 7_200_000).toISOString().slice(0, 16)}Z`,
    );
  if (at <= now.getTime()) throw new UsageError(`--until: ${text} is over already`);
  if (at - now.getTime() > maxSwitchDays * dayMs)
    throw new UsageError(`--until: ${text} is more than ${maxSwitchDays} days away, which the switch does not take`);
  return new Date(at).toISOString();
};
