import { assessObservation } from '../../functions/health/assess-observation.ts';
import type { AppliedPass } from '../../functions/reconcile/pass.ts';
import type { Observation } from '../../functions/state/observation.ts';

/** A pass that has nothing to publish. */
export const passOver = (look: Observation, parts: Partial<AppliedPass> = {}): AppliedPass => ({
  observation: look,
  assessed: assessObservation(look, parts.memory),
  owner: 'unknown',
  intentOwner: 'unknown',
  memory: undefined,
  stored: undefined,
  isLocked: false,
  readiness: { isTtlTooLong: false, obstacles: [], checkedAt: undefined },
  inabilities: [],
  copies: { differ: false },
  action: { kind: 'settled', parameter: undefined },
  hasPublished: false,
  problems: [],
  retrigger: { attempts: 0 },
  causes: { gameDayPause: undefined, obstacles: new Map() },
  ...parts,
});
