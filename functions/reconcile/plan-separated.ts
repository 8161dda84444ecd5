import { acceptsWrites } from '../state/local-region.ts';
import { getReportedPrimary, isLocalStandalone, publishedSeparation } from '../state/roles.ts';
import { holdForWrites, type PlanInput, type ReconcileAction } from './action.ts';

/**
 * Plans the action in any Region while a Region is published as separated. `Reconcile` never undoes a separation,
 * whatever roles the rest of the old Global Datastore assumes. It keeps sending reminders until an operator starts a
 * run.
 */
export const planSeparated = ({ observation }: PlanInput): ReconcileAction | undefined => {
  const parameter = publishedSeparation(observation);
  if (!parameter) return undefined;
  const { here, groups, datastore } = observation;
  const { primaryRegion: separated } = parameter;
  const group = datastore.globalReplicationGroupId;
  const isPrimary = getReportedPrimary(groups.get(here)) === here;
  // A cluster that has left a Global Datastore can never rejoin it, so the Global Datastore was rebuilt or the
  // parameter was edited.
  const isMemberAgain = getReportedPrimary(groups.get(separated)) === separated;
  const remind = (detail: string): ReconcileAction => ({
    kind: 'settled',
    parameter,
    notice: { reason: 'Separated', detail, ...(isMemberAgain && { publishAgain: separated }) },
  });

  if (separated !== here) {
    const rest = isPrimary
      ? `${here} is PRIMARY of what remains of ${group} and accepts writes that never reach ${separated}`
      : `${here} hosts what remains of ${group}`;
    return remind(`${separated} is published as separated; ${rest}`);
  }
  if (!isLocalStandalone(observation))
    return isPrimary ? remind(`${here} is still published as separated but is now PRIMARY of ${group}`) : undefined;
  if (!parameter.byHand) return remind(`${here} left ${group} and accepts writes independently`);
  return acceptsWrites(observation) ? { kind: 'adopt' } : holdForWrites(observation);
};
