import type { Automation } from '../../../functions/contract/policy.ts';
import {
  type EffectiveAutomation,
  getEffectiveAutomation,
  parseSwitch,
} from '../../../functions/state/automation-switch.ts';
import type { CallResult, Parameter } from '../../../functions/views.ts';
import { formatCompactTime } from '../../output/text.ts';

/** A Region's automation settings as read by gdf. `configured` is the deployed mode, if known. */
interface AutomationSettings {
  readonly configured: Automation | undefined;
  readonly read: CallResult<Parameter | undefined>;
}

/** The automation mode in effect, or `unknown` if it depends on something that could not be read. */
export type DisplayedAutomation = EffectiveAutomation | { readonly automation: 'unknown'; readonly note: string };

/**
 * Returns the automation mode to display. A switch that gdf cannot read is not reported as `unreadable`, because the
 * functions may still be able to read it. Pure.
 */
export const getDisplayedAutomation = (
  { configured: deployedMode, read }: AutomationSettings,
  now: number,
): DisplayedAutomation => {
  if (read.outcome !== 'answered') return { automation: 'unknown', note: 'the automation switch could not be read' };
  const effectiveAutomation = getEffectiveAutomation(deployedMode ?? 'auto', { read, now: new Date(now) });
  if (
    deployedMode !== undefined ||
    effectiveAutomation.automation === 'off' ||
    effectiveAutomation.automation === 'unreadable'
  )
    return effectiveAutomation;
  return { automation: 'unknown', note: 'the deployed setting could not be read' };
};

/** Describes the automation switch, such as `approve, set by grace until 17:00:00 UTC: link is flapping`. Pure. */
export const describeAutomationSwitch = (parameter: Parameter, now: number): string => {
  const setting = parameter.isEncrypted ? 'it is a SecureString' : parseSwitch(parameter.value.trim());
  if (typeof setting === 'string') return `invalid, treated as off (${setting})`;
  const { automation, by, until, reason } = setting;
  const expiry = until && `${Date.parse(until) > now ? 'until' : 'ended'} ${formatCompactTime(until, now)}`;
  return [automation, by && `set by ${by}`, expiry].filter(Boolean).join(', ') + (reason ? `: ${reason}` : '');
};

/**
 * Whether a switch would still restrict automation when a pause ends. There is only one switch, so the pause would
 * replace it and leave automation less restricted than before. Pure.
 */
export const outlastsPause = (
  { configured: deployedMode = 'auto', read }: AutomationSettings,
  until: string,
): boolean =>
  read.outcome === 'answered' &&
  getEffectiveAutomation(deployedMode, { read, now: new Date(until) }).automation !== deployedMode;
