import { assessObservation } from '../../functions/health/assess-observation.ts';
import type { AppliedPass } from '../../functions/reconcile/pass.ts';
import type { Observation } from '../../functions/state/observation.ts';

/** A pass that has nothing to publish. */
export const passOver = (look: Observation, parts: Partial<AppliedPass> = {}): AppliedPass => ({
  observation: look,
  assessment: assessObservation(look, parts.state),
  owner: 'unknown',
  intentOwner: 'unknown',
  state: undefined,
  stored: undefined,
  isLocked: false,
  readiness: { isTtlTooLong: false, blockers: [], checkedAt: undefined },
  ineligibilities: [],
  copies: { isOutOfSync: false },
  action: { kind: 'settled', parameter: undefined },
  hasPublished: false,
  problems: [],
  retrigger: { attempts: 0 },
  causes: { gameDayPause: undefined, blockers: new Map() },
  ...parts,
});
