import { executions } from '../aws/executions.ts';
import { journal } from '../aws/journal.ts';
import { InvalidRequest, ReconcileAtWork } from '../contract/errors.ts';
import { isDryRun, OpenInput, type Run } from '../contract/execution.ts';
import type { DatastoreLock, Incident } from '../contract/journal.ts';
import { names } from '../contract/names.ts';
import { pickPlaceholders } from '../contract/placeholders.ts';
import { parseRequest } from '../contract/problems.ts';
import { automaticRequesters, FailoverRequest } from '../contract/request.ts';
import type { Settings } from '../contract/settings.ts';
import { throwIfMisdirected } from '../contract/workflow-inputs.ts';
import { dataLosingGuards } from '../decision/guards.ts';
import { toLambdaHandler } from '../middleware/lambda-handler.ts';
import { clock } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import type { Ports } from '../ports.ts';
import { readOwnerState } from '../state/io/lock-owner.ts';
import {
  createLock,
  getLockAction,
  getLockOwner,
  isApprovalObsolete,
  isReconcileOwner,
  isStillAssessing,
  type LockAction,
} from '../state/lock.ts';
import { getDatastore } from '../state/observation.ts';
import { parsePrincipal } from '../state/principal.ts';

type HandlerPorts = Pick<Ports, 'clock' | 'executions' | 'journal'>;

/**
 * Task state `OpenIncident`: validates the request and locks the datastore.
 *
 * Safe to retry, because the same execution renews its lock. An invalid request, or one for an unknown datastore, does
 * not change anything. The state fails and is retried while `Reconcile` holds the lock, and for a manual run while an
 * automatic run is making its first assessment.
 */
export const openIncident =
  (ports: HandlerPorts, { config }: Settings) =>
  async ({ request, execution }: OpenInput): Promise<Run> => {
    throwIfMisdirected(config, names.stateMachine, request);
    const hint = `configured datastores: ${Object.keys(config.datastores).join(', ')}`;
    const failoverRequest = requireRequesterName(validateModeOptions(parseRequest(FailoverRequest, request, hint)));
    const { policy } = getDatastore(config, failoverRequest.datastore);
    const owner = getLockOwner(execution);
    const trigger = getTrigger(failoverRequest);
    const lockResult = isDryRun(failoverRequest)
      ? { claim: 'none' as const }
      : await lockDatastore(ports, { datastore: failoverRequest.datastore, owner, trigger });
    return {
      ...failoverRequest,
      // Only the evidence shows whether an unedited override may waive its guards.
      ...(failoverRequest.override.length > 0 && pickPlaceholders(request)),
      trigger,
      execution: { ...execution, id: owner },
      openedAt: ports.clock.now().toISOString(),
      ...lockResult,
      waits: { poll: trigger === 'planned' ? 1 : policy.poll, approval: policy.approval },
    };
  };

const getTrigger = ({ mode, requestedBy = '' }: FailoverRequest): Run['trigger'] => {
  if (mode === 'switchover') return 'planned';
  return automaticRequesters.includes(requestedBy) ? 'automatic' : 'manual';
};

/** Rejects fields that do not apply to the request's mode (switchover or failover). */
const validateModeOptions = (failoverRequest: FailoverRequest): FailoverRequest => {
  if (failoverRequest.mode === 'switchover') {
    if (failoverRequest.override.length === 0) return failoverRequest;
    throw new InvalidRequest(
      'override: a switchover does not accept overrides. To move anyway, omit mode, which makes it a failover',
    );
  }
  const { dryRun, fence, allowStaleDns, ...failover } = failoverRequest;
  if (fence !== undefined)
    throw new InvalidRequest('fence: a failover never pauses writes; this option applies only to "mode": "switchover"');
  if (allowStaleDns !== undefined)
    throw new InvalidRequest(
      'allowStaleDns: a failover never stops for DNS; this option applies only to "mode": "switchover"',
    );
  return dryRun ? { ...failover, mode: 'dry-run' } : failover;
};

/**
 * Overriding a guard that may lose data requires two people. To tell them apart, the first person must provide a name
 * in the request.
 */
const requireRequesterName = (failoverRequest: FailoverRequest): FailoverRequest => {
  const riskyGuards = failoverRequest.override.filter((guard) => dataLosingGuards.includes(guard));
  const isAutomatic = automaticRequesters.includes(failoverRequest.requestedBy ?? '');
  const principal = parsePrincipal(failoverRequest.requestedBy);
  if (riskyGuards.length === 0 || isAutomatic || failoverRequest.mode === 'dry-run' || !('problem' in principal))
    return failoverRequest;
  const explanation = `overriding ${riskyGuards.join(', ')} may lose data, so a second person must approve it`;
  throw new InvalidRequest(`requestedBy: ${principal.problem}; enter your own name, because ${explanation}`);
};

const lockOutcomes: Readonly<Record<LockAction, Run['claim']>> = {
  take: 'held',
  refused: 'refused',
  contended: 'contended',
};

const lockDatastore = async (
  { journal, executions, clock }: HandlerPorts,
  { datastore, owner, trigger }: { datastore: string; owner: string; trigger: Run['trigger'] },
): Promise<Pick<Run, 'claim' | 'claimedBy'>> => {
  const incident = await journal.readIncident(datastore);
  const { claim: currentLock } = incident;
  const state =
    currentLock && currentLock.owner !== owner ? await readOwnerState({ executions, clock }, currentLock) : 'unknown';
  if (state !== 'dead') retryIfReconcileHoldsLock(currentLock, datastore);
  // An operator who stopped a run may start the next one immediately. It begins once no function from the old run can
  // still be running.
  if (state === 'ended' && !currentLock?.yielding)
    throw new ReconcileAtWork(`${currentLock?.owner} has ended but may still be working on ${datastore}`);
  const lockAction = getLockAction(currentLock, {
    owner,
    ownerState: state,
    trigger,
    isRequestObsolete: isApprovalObsolete(incident),
  });
  if (lockAction === 'refused') retryIfStillAssessing(incident, { trigger, now: clock.now() });
  if (lockAction !== 'take')
    return { claim: lockOutcomes[lockAction], ...(currentLock && { claimedBy: currentLock.owner }) };

  const lock = createLock(owner, clock.now());
  if (await journal.acquireLock(datastore, { lock, from: currentLock })) return { claim: 'held' };
  const latestIncident = await journal.readIncident(datastore);
  const { claim: winner } = latestIncident;
  retryIfReconcileHoldsLock(winner, datastore);
  retryIfStillAssessing(latestIncident, { trigger, now: clock.now() });
  return { claim: 'refused', ...(winner && { claimedBy: winner.owner }) };
};

/** `Reconcile` holds the lock for only a few seconds, so a run waits for it instead of being rejected. */
const retryIfReconcileHoldsLock = (lock: DatastoreLock | undefined, datastore: string): void => {
  if (lock && isReconcileOwner(lock.owner)) throw new ReconcileAtWork(`${lock.owner} holds the lock on ${datastore}`);
};

const retryIfStillAssessing = (incident: Incident, { trigger, now }: { trigger: Run['trigger']; now: Date }): void => {
  if (trigger === 'manual' && isStillAssessing(incident, now))
    throw new ReconcileAtWork(`an automatic run is still assessing ${incident.datastore}`);
};

export const openIncidentStep = step(OpenInput, { clock, executions, journal }, openIncident);
export const handler = toLambdaHandler(openIncidentStep);
