import type { Restart } from '../contract/restarts.ts';
import type { ServiceView } from '../restart-ports.ts';
import type { CallResult } from '../views.ts';
import { isIdle, isStartedAfterChange } from './rollout.ts';

/**
 * Handles the single ECS call for a host change. Invariant: ECS is called only from the `due` state, and a restart
 * returns to that state only with proof that the call had no effect.
 */

/** After this time, a call has finished and ECS reads show its deployment. */
const settleMs = 45_000;

/**
 * Advances a due restart based on what ECS reports. The `called` state means that the caller must call ECS after
 * storing that state.
 */
export const beginRestart = (
  restart: Restart,
  { view, now }: { view: ServiceView | undefined; now: Date },
): Restart => {
  const at = now.toISOString();
  // Tasks that start later will read the new host.
  if (view && isIdle(view))
    return { caches: restart.caches, changedAt: restart.changedAt, state: 'follows', at, wasIdle: true };
  // Something else has already redeployed the service: an operator, a pipeline, or a copy of restart-service.yaml.
  if (view?.deployments.some((deployment) => isStartedAfterChange(deployment, restart)))
    return markRolling(restart, now);
  return { ...restart, state: 'called', at };
};

/** Updates a restart with the result of its call. */
export const applyCallResult = (
  restart: Restart,
  { result, now }: { result: CallResult<string | undefined>; now: Date },
): Restart => {
  if (result.outcome === 'answered') return markRolling({ ...restart, deployment: result.value }, now);
  const failure = { reason: 'NotCalled', detail: `the ECS call failed: ${result.detail}` };
  return { ...restart, stuck: failure, ...(result.outcome === 'refused' && { state: 'due' }) };
};

/** Whether it is time to check the outcome of a call. */
export const isDueForConfirmation = ({ state, at }: Restart, now: Date): boolean =>
  state === 'called' && now.getTime() - Date.parse(at) >= settleMs;

/** Updates a restart whose call had an unknown outcome, after querying ECS for deployments since the change. */
export const resolveUnknownCall = (
  restart: Restart,
  { found: deploymentCheck, now }: { found: CallResult<boolean>; now: Date },
): Restart => {
  if (deploymentCheck.outcome === 'answered')
    return deploymentCheck.value ? markRolling(restart, now) : { ...restart, state: 'due' };
  const detail = `it is unknown whether ECS accepted the call: ${deploymentCheck.detail}`;
  return { ...restart, stuck: { reason: 'NotCalled', detail } };
};

const markRolling = ({ stuck: _, ...restart }: Restart, now: Date): Restart => ({
  ...restart,
  state: 'rolling',
  at: now.toISOString(),
});
