import type { Evidence } from '../../contract/evidence.ts';
import type { Guard } from '../../contract/request.ts';
import { lacksOnlyUnconfigured } from '../../decision/confirmations.ts';
import { confirmedBy } from '../../decision/guards.ts';

/**
 * Whether an approval only stands in for a confirmation that is not configured. Every approval under such a
 * configuration does. If that were called an override, approvers would learn to ignore the real ones.
 */
export const isStandIn = (guard: Guard, evidence: Evidence): boolean =>
  guard === 'TooFewConfirmations' && evidence.trigger === 'automatic' && lacksOnlyUnconfigured(evidence);

/** What to say in place of that guard. `ending` says that the approval takes its place, in the reader's tense. */
export const standInLine = (evidence: Evidence, ending: string): string =>
  `The outage is confirmed by ${confirmedBy(evidence).join(' and ')}. No other confirmation is configured, so ${ending}.`;
