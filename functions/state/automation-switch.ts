import { Switch } from '../contract/operator-parameters.ts';
import { Automation } from '../contract/policy.ts';
import { formatZodIssues } from '../contract/problems.ts';
import { dayMs, formatDateTime } from '../shared/time.ts';
import type { CallResult, Parameter } from '../views.ts';
import type { Observation } from './observation.ts';

/** Ordered from the most restrictive to the most permissive. */
const automationLevels: readonly Automation[] = ['off', 'observe', 'approve', 'auto'];

/** A switch that expires later than this is treated as invalid. */
export const maxSwitchDays = 30;

/** The effective automation mode, with a note for operators about the automation switch. */
export interface EffectiveAutomation {
  readonly automation: Automation | 'unreadable';
  /**
   * Who set the switch, why, and until when. Alternatively, why it is unreadable, or that it has no effect. Absent if
   * there is nothing to report.
   */
  readonly note?: string;
}

/**
 * Returns the effective automation mode. The automation switch in Parameter Store can only restrict the configured
 * mode, because only the configuration is validated for whether `auto` is possible. Without a switch, or after its
 * `until`, the configured mode applies. A switch that cannot be read or parsed is `unreadable`, and no automatic run
 * may act.
 */
export const getEffectiveAutomation = (
  configuredMode: Automation,
  { read, now }: { read: CallResult<Parameter | undefined>; now: Date },
): EffectiveAutomation => {
  if (read.outcome !== 'answered') return { automation: 'unreadable', note: read.detail };
  if (read.value === undefined) return { automation: configuredMode };
  const switchValue = read.value.isEncrypted
    ? 'it is a SecureString, expected a String'
    : parseSwitch(read.value.value.trim());
  if (typeof switchValue === 'string') return { automation: 'unreadable', note: switchValue };

  const remainingMs = switchValue.until === undefined ? undefined : Date.parse(switchValue.until) - now.getTime();
  if (remainingMs !== undefined && remainingMs > maxSwitchDays * dayMs)
    return { automation: 'unreadable', note: `until: ${switchValue.until} is more than ${maxSwitchDays} days away` };
  const note = formatNote(switchValue);
  if (remainingMs !== undefined && remainingMs <= 0)
    return {
      automation: configuredMode,
      note: `the switch to ${switchValue.automation}${note} has expired: the configured mode applies`,
    };
  if (automationLevels.indexOf(switchValue.automation) > automationLevels.indexOf(configuredMode))
    return {
      automation: configuredMode,
      note: `the switch to ${switchValue.automation}${note}: it cannot allow more than the configured mode`,
    };
  return { automation: switchValue.automation, ...(note && { note: note.slice(2) }) };
};

/** Parses the automation switch. If it is invalid, returns a string that explains why. */
export const parseSwitch = (text: string): Switch | string => {
  const mode = Automation.safeParse(text.toLowerCase());
  if (mode.success) return { automation: mode.data };
  if (!text.startsWith('{')) return `"${text.slice(0, 40)}" is not one of ${automationLevels.join(', ')}`;
  try {
    const parsed = Switch.safeParse(JSON.parse(text));
    if (parsed.success) return parsed.data;
    return formatZodIssues(parsed.error, 'the value');
  } catch {
    return 'the value: it starts like JSON but is not valid JSON';
  }
};

const formatNote = ({ reason, by, until }: Switch): string =>
  [by && `by ${by}`, until && `until ${formatDateTime(until)}`, reason]
    .flatMap((part) => (part ? `, ${part}` : []))
    .join('');

/** Describes the effective mode, for example `off (by ada, until 2026-11-24 10:00:00 UTC, maintenance)`. */
export const describeSwitch = ({ automation, note }: EffectiveAutomation): string => {
  const suffix = note === undefined ? '' : ` (${note})`;
  return automation === 'unreadable' ? `unreadable${suffix}, which counts as off` : `${automation}${suffix}`;
};

/** Returns the effective mode from an observation. */
export const getObservedAutomation = ({
  automation,
  switchNote,
}: Pick<Observation, 'automation' | 'switchNote'>): EffectiveAutomation => ({
  automation,
  ...(switchNote !== undefined && { note: switchNote }),
});

/** Whether an automatic run may change anything. */
export const mayAct = (automation: Automation | 'unreadable'): boolean =>
  automation === 'auto' || automation === 'approve';
