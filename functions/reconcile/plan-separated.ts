import { acceptsWrites } from '../state/local-region.ts';
import { findPublishedSeparation, getReportedPrimary, isLocalStandalone } from '../state/roles.ts';
import { holdForWriteFailure, type PlanInput, type ReconcileAction } from './action.ts';

/**
 * Plans the action in any Region while a Region is published as separated. `Reconcile` never undoes a separation,
 * whatever roles the rest of the old Global Datastore assumes. It keeps sending reminders until an operator starts a
 * run.
 */
export const planSeparated = ({ observation }: PlanInput): ReconcileAction | undefined => {
  const parameter = findPublishedSeparation(observation);
  if (!parameter) return undefined;
  const { localRegion, groups, datastore } = observation;
  const { primaryRegion: separatedRegionName } = parameter;
  const group = datastore.globalReplicationGroupId;
  const isPrimary = getReportedPrimary(groups.get(localRegion)) === localRegion;
  // A cluster that has left a Global Datastore can never rejoin it, so the Global Datastore was rebuilt or the
  // parameter was edited.
  const isMemberAgain = getReportedPrimary(groups.get(separatedRegionName)) === separatedRegionName;
  const toReminder = (detail: string): ReconcileAction => ({
    kind: 'settled',
    parameter,
    notice: { reason: 'Separated', detail, ...(isMemberAgain && { regionToRepublish: separatedRegionName }) },
  });

  if (separatedRegionName !== localRegion) {
    const remainder = isPrimary
      ? `${localRegion} is PRIMARY of what remains of ${group} and accepts writes that never reach ${separatedRegionName}`
      : `${localRegion} hosts what remains of ${group}`;
    return toReminder(`${separatedRegionName} is published as separated; ${remainder}`);
  }
  if (!isLocalStandalone(observation))
    return isPrimary
      ? toReminder(`${localRegion} is still published as separated but is now PRIMARY of ${group}`)
      : undefined;
  if (!parameter.byHand) return toReminder(`${localRegion} left ${group} and accepts writes independently`);
  return acceptsWrites(observation) ? { kind: 'adopt' } : holdForWriteFailure(observation);
};
