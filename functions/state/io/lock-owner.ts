import type { DatastoreLock } from '../../contract/journal.ts';
import type { Ports } from '../../ports.ts';
import type { OwnerState } from '../lock.ts';
import { getOwnerExecutionArn, isReconcileOwner, maxExecutionMs, maxLingerMs } from '../lock.ts';

/**
 * Determines whether a lock owner is still running. An execution is dead in two cases: Step Functions reports that it
 * ended long enough ago that its last function cannot still be running, or Step Functions has no record of it and the
 * lock is older than any execution can be. `Reconcile` has no execution, but Lambda stops it at its timeout.
 */
export const readOwnerState = async (
  { executions, clock }: Pick<Ports, 'executions' | 'clock'>,
  lock: Pick<DatastoreLock, 'owner' | 'since'> | undefined,
  recordType: 'claim' | 'call' = 'claim',
): Promise<OwnerState> => {
  if (!lock) return 'unknown';
  const now = clock.now().getTime();
  if (isReconcileOwner(lock.owner)) return now - Date.parse(lock.since) > maxLingerMs ? 'dead' : 'alive';
  const status = await executions.status(getOwnerExecutionArn(lock.owner));
  // A run records its call while it is running, and Step Functions keeps a run for 90 days after it ends. A record
  // whose run is unknown or had already ended was therefore written by someone else. `Reconcile` does not publish
  // anything for it, and sends a page.
  if (recordType === 'call' && status.state === 'gone') return 'unknown';
  if (recordType === 'call' && status.state === 'ended' && Date.parse(lock.since) - status.at.getTime() > maxLingerMs)
    return 'unknown';
  if (status.state === 'ended') return now - status.at.getTime() > maxLingerMs ? 'dead' : 'ended';
  if (status.state === 'running') return 'alive';
  return now - Date.parse(lock.since) > maxExecutionMs + maxLingerMs ? 'dead' : 'unknown';
};

/**
 * Like `readOwnerState`, for callers that run again within a minute. If the call fails, the error is logged and the
 * result is `unknown`, so that nothing else fails. `OpenIncident` does not use this. It fails and is retried instead,
 * because one throttled call must not cause a run to be rejected.
 */
export const readOwnerStateOrUnknown = async (
  ports: Pick<Ports, 'executions' | 'clock' | 'log'>,
  lock: Pick<DatastoreLock, 'owner' | 'since'> | undefined,
  recordType: 'claim' | 'call' = 'claim',
): Promise<OwnerState> => {
  try {
    return await readOwnerState(ports, lock, recordType);
  } catch (error) {
    ports.log.warn('could not determine the state of the claim owner', { owner: lock?.owner, error: String(error) });
    return 'unknown';
  }
};
