import { executions } from '../../functions/aws/executions.ts';
import type { Incident } from '../../functions/contract/journal.ts';
import type { Region } from '../../functions/contract/region.ts';
import { hasOpenApprovalRequest } from '../../functions/decision/approval-response.ts';
import { valueOrUndefined } from '../../functions/shared/call-result.ts';
import { getOwnerExecutionArn, isApprovalObsolete, isReconcileOwner } from '../../functions/state/lock.ts';
import type { CallResult } from '../../functions/views.ts';
import { callWithTimeout } from '../aws/connect-to-aws.ts';
import { readRegionIncident } from '../aws/region-journal.ts';
import type { Session } from '../aws/session.ts';

/** A run in progress that holds a datastore's lock. */
export interface ActiveRun {
  readonly region: Region;
  readonly execution: string;
  /** `waits` means waiting for evidence, and `asks` means waiting for approval. */
  readonly state: 'works' | 'waits' | 'asks';
  /** The Region that the run is moving the primary out of. Set after the run has called ElastiCache. */
  readonly movesFrom?: Region | undefined;
}

/**
 * Finds a datastore's active run in a Region. Also returns undefined if the read fails, which is safe because the lock
 * still prevents a second run.
 */
export const readActiveRun = async (
  session: Session,
  location: { readonly name: string; readonly region: Region },
): Promise<ActiveRun | undefined> =>
  findActiveRun(session, { ...location, incident: await readRegionIncident(session, location) });

/** The same for an incident that has already been read. */
export const findActiveRun = async (
  session: Session,
  { region, incident: readResult }: { readonly region: Region; readonly incident: CallResult<Incident> },
): Promise<ActiveRun | undefined> => {
  const incident = valueOrUndefined(readResult);
  // A new run waits for `Reconcile`, and takes over the lock from an approval request whose outage is resolved.
  if (!incident?.claim || isReconcileOwner(incident.claim.owner) || isApprovalObsolete(incident)) return undefined;
  const { claim: lock, intent } = incident;
  const execution = getOwnerExecutionArn(lock.owner);
  const status = await callWithTimeout(session, region, () => executions(session.world(region)).status(execution));
  // A stopped run keeps its lock until the next run takes it over.
  if (valueOrUndefined(status)?.state !== 'running') return undefined;
  const state = hasOpenApprovalRequest(incident, Date.now()) ? 'asks' : lock.yielding ? 'waits' : 'works';
  return { region, execution, state, movesFrom: intent?.owner === lock.owner ? intent.from : undefined };
};
