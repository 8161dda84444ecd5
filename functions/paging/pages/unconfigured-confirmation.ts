import type { Evidence } from '../../contract/evidence.ts';
import type { Guard } from '../../contract/request.ts';
import { areOnlyUnconfiguredSourcesMissing } from '../../decision/confirmations.ts';
import { describeConfirmingSources } from '../../decision/guards.ts';

/**
 * Whether an approval only substitutes for a confirmation source that is not configured. With such a configuration,
 * this is true of every approval. Calling it an override would teach approvers to ignore real overrides.
 */
export const isUnconfiguredConfirmation = (guard: Guard, evidence: Evidence): boolean =>
  guard === 'TooFewConfirmations' && evidence.trigger === 'automatic' && areOnlyUnconfiguredSourcesMissing(evidence);

/**
 * The line that is shown instead of that guard. `ending` says, in the appropriate tense, that the approval replaces the
 * confirmation.
 */
export const describeUnconfiguredConfirmation = (evidence: Evidence, ending: string): string =>
  `The outage is confirmed by ${describeConfirmingSources(evidence).join(' and ')}. No other confirmation is configured, so ${ending}.`;
