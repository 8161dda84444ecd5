import { Switch } from '../contract/operator-parameters.ts';
import { Automation } from '../contract/policy.ts';
import { problems } from '../contract/problems.ts';
import type { CallResult, Parameter } from '../ports.ts';
import { dateOf, dayMs } from '../shared/time.ts';
import type { Observation } from './observation.ts';

/** From the most careful to the most permissive. */
const order: readonly Automation[] = ['off', 'observe', 'approve', 'auto'];

/** A switch with a later end is treated as a mistake. */
export const maxSwitchDays = 30;

/** The automation mode that is in force, and a note for people about the switch behind it. */
export interface InForce {
  readonly automation: Automation | 'unreadable';
  /**
   * Who set the switch, why and until when; or why the switch is unreadable; or that the switch has no effect. Absent
   * if there is nothing to report.
   */
  readonly note?: string;
}

/**
 * The automation mode that is in force. The switch in Parameter Store can only restrict the configured mode, because
 * only the configuration is checked for whether `auto` is possible. Without a switch, or after its `until`, the
 * configured mode applies. A switch that cannot be read or understood is `unreadable`, and then no automatic run may
 * act.
 */
export const automationInForce = (
  configured: Automation,
  { read, now }: { read: CallResult<Parameter | undefined>; now: Date },
): InForce => {
  if (read.outcome !== 'answered') return { automation: 'unreadable', note: read.detail };
  if (read.value === undefined) return { automation: configured };
  const asked = read.value.isEncrypted ? 'it is a SecureString, expected a String' : switchOf(read.value.value.trim());
  if (typeof asked === 'string') return { automation: 'unreadable', note: asked };

  const left = asked.until === undefined ? undefined : Date.parse(asked.until) - now.getTime();
  if (left !== undefined && left > maxSwitchDays * dayMs)
    return { automation: 'unreadable', note: `until: ${asked.until} is more than ${maxSwitchDays} days away` };
  const note = noteOf(asked);
  if (left !== undefined && left <= 0)
    return { automation: configured, note: `the switch to ${asked.automation}${note} is over: as configured` };
  if (order.indexOf(asked.automation) > order.indexOf(configured))
    return {
      automation: configured,
      note: `the switch to ${asked.automation}${note}: it allows no more than configured`,
    };
  return { automation: asked.automation, ...(note && { note: note.slice(2) }) };
};

/** Parses the switch. The result is a text if the switch is invalid, and says why. */
export const switchOf = (text: string): Switch | string => {
  const mode = Automation.safeParse(text.toLowerCase());
  if (mode.success) return { automation: mode.data };
  if (!text.startsWith('{')) return `"${text.slice(0, 40)}" is none of ${order.join(', ')}`;
  try {
    const parsed = Switch.safeParse(JSON.parse(text));
    if (parsed.success) return parsed.data;
    return problems(parsed.error, 'the value');
  } catch {
    return 'the value: it begins like JSON and is none';
  }
};

const noteOf = ({ reason, by, until }: Switch): string =>
  [by && `by ${by}`, until && `until ${dateOf(until)}`, reason].flatMap((part) => (part ? `, ${part}` : [])).join('');

/** The mode in force as text for people, for example `off (by ada, until 2026-11-24 10:00:00 UTC, maintenance)`. */
export const describeSwitch = ({ automation, note }: InForce): string => {
  const suffix = note === undefined ? '' : ` (${note})`;
  return automation === 'unreadable' ? `unreadable${suffix}, which counts as off` : `${automation}${suffix}`;
};

/** The mode in force according to an observation. */
export const inForceOf = ({ automation, switchNote }: Pick<Observation, 'automation' | 'switchNote'>): InForce => ({
  automation,
  ...(switchNote !== undefined && { note: switchNote }),
});

/** Whether an automatic run may change anything. */
export const mayAct = (automation: Automation | 'unreadable'): boolean =>
  automation === 'auto' || automation === 'approve';
