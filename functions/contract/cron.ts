interface Field {
  readonly name: string;
  readonly min: number;
  readonly max: number;
  /** The keywords that the field accepts in addition to numbers. */
  readonly keywords?: RegExp;
  /** A human-readable description of the keywords. */
  readonly or?: string;
}

const fields: readonly Field[] = [
  { name: 'minutes', min: 0, max: 59 },
  { name: 'hours', min: 0, max: 23 },
  { name: 'a day of the month', min: 1, max: 31, keywords: /^(L|W|LW)$/i },
  { name: 'a month', min: 1, max: 12, keywords: /^(JAN|FEB|MA[RY]|APR|JU[NL]|AUG|SEP|OCT|NOV|DEC)/i, or: 'JAN to DEC' },
  { name: 'a day of the week', min: 1, max: 7, keywords: /^(SUN|MON|TUE|WED|THU|FRI|SAT|L$)/i, or: 'SUN to SAT' },
  { name: 'a year', min: 1970, max: 2199 },
];

const maxLength = 256;

/**
 * Describes what EventBridge Scheduler expects instead of this `cron(…)`. Returns undefined unless the expression is
 * definitely invalid, because an expression that is already deployed must stay valid. The year is optional.
 * https://docs.aws.amazon.com/scheduler/latest/UserGuide/schedule-types.html#cron-based
 */
export const validateCron = (expression: string): string | undefined => {
  if (expression.length > maxLength) return `at most ${maxLength} characters`;
  const values = expression.slice('cron('.length, -1).trim().split(/\s+/);
  const [, , dayOfMonth, , dayOfWeek] = values;
  if (dayOfWeek === undefined || values.length > fields.length)
    return 'minutes, hours, day of the month, month, day of the week and year, such as cron(0 10 ? * TUE#1 *)';
  if (dayOfMonth !== '?' && dayOfWeek !== '?')
    return '? as the day of the month or as the day of the week, such as cron(0 10 ? * TUE *) or cron(0 10 1 * ? *)';
  const invalidField = fields.find((field, index) => !isValidField(values[index] ?? '*', field));
  return (
    invalidField &&
    `${invalidField.name} from ${invalidField.min} to ${invalidField.max}${invalidField.or ? ` or ${invalidField.or}` : ''}`
  );
};

/** The number in `/15`, `#2` or `L-3` is a step or offset, not a value of the field. */
const isValidField = (text: string, { min, max, keywords }: Field): boolean =>
  (text.replace(/(\/|#|(?<=\bL)-)\d+/gi, '').match(/\d+|\p{L}+/gu) ?? []).every((value) =>
    /\d/.test(value) ? Number(value) >= min && Number(value) <= max : keywords?.test(value),
  );
