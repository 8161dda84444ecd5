import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import type { Observation } from '../state/observation.ts';
import { noWrites, ownIntent, takesWrites } from '../state/own-region.ts';
import { isGarbled } from '../state/published-record.ts';
import { onlyPrimary, standsAlone } from '../state/roles.ts';
import type { PlanInput, ReconcileAction } from './action.ts';
import { hold } from './action.ts';

/**
 * The step of `Reconcile` after a separation, for the separated Region and for the others. Undefined if no Region is
 * separated. `Reconcile` never undoes a separation: it publishes only the separated Region until people start a manual
 * run, whatever roles the rest of the old Global Datastore takes.
 */
export const planSeparated = (
  standing: PlanInput,
  record: PublishedEndpoint | undefined,
): ReconcileAction | undefined => {
  const { observation } = standing;
  const isAlone = standsAlone(observation);
  const finish = isAlone ? finishStep(standing) : undefined;
  if (finish) return finish;
  if (!record?.separated) return undefined;
  if (record.primaryRegion !== observation.here) return told(record, elsewhere(observation, record));
  if (isAlone && record.byHand) return takesWrites(observation) ? { kind: 'adopt' } : holdUnwritten(observation);
  if (isAlone) return told(record, `${observation.here} left ${groupOf(observation)} and takes writes on its own`);
  return isPrimary(observation) ? told(record, rebuilt(observation)) : undefined;
};

/** Publishes this Region if its run died or gave up between the noted separation and the publication. */
const finishStep = ({ observation, intentOwner }: PlanInput): ReconcileAction | undefined => {
  const intent = ownIntent(observation);
  const isLost = isGarbled(observation.published.get(observation.here));
  if (!intent?.separateCalledAt || (intent.publishedAt && !isLost)) return undefined;
  if (!intent.publishedAt && intentOwner !== 'dead') return hold('RunAtWork', intent.owner);
  return takesWrites(observation) ? { kind: 'finish', epoch: intent.epoch } : holdUnwritten(observation);
};

const holdUnwritten = (observation: Observation): ReconcileAction => hold('TakesNoWrites', noWrites(observation));

/** Nothing needs to be written, but people are reminded of the separation. */
const told = (record: PublishedEndpoint, detail: string): ReconcileAction => ({
  kind: 'settled',
  record,
  notice: { reason: 'Separated', detail },
});

const groupOf = ({ datastore }: Observation): string => datastore.globalReplicationGroupId;

const isPrimary = ({ here, groups }: Observation): boolean => {
  const view = valueIfAnswered(groups.get(here));
  return view !== undefined && onlyPrimary(view) === here;
};

const elsewhere = (observation: Observation, { primaryRegion }: PublishedEndpoint): string => {
  const { here } = observation;
  const rest = isPrimary(observation)
    ? `${here} is PRIMARY of what remains of ${groupOf(observation)} and takes writes that ${primaryRegion} will never see`
    : `${here} holds what remains of ${groupOf(observation)}`;
  return `${primaryRegion} is published as separated; ${rest}`;
};

const rebuilt = (observation: Observation): string =>
  `${observation.here} is still published as separated, and is PRIMARY of ${groupOf(observation)} by now`;
