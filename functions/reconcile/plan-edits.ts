import type { Epoch } from '../contract/epoch.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import { checkRolesUnclear } from '../decision/guards.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { compareEpochs, formatEpoch, highestEpoch } from '../shared/epoch.ts';
import { highestCredible, isSuspect } from '../state/edited-parameter.ts';
import { journaledEpoch } from '../state/journal-behind.ts';
import { acceptsWrites } from '../state/local-region.ts';
import type { Observation } from '../state/observation.ts';
import { isGarbled, type PreviousPublication, refutedValue, withHighestEpoch } from '../state/published-parameter.ts';
import { isLocalStandalone } from '../state/roles.ts';
import { hold, holdForWrites, type PlanInput, type ReconcileAction } from './action.ts';

/**
 * Returns the action that replaces the planned one if an edit points clients elsewhere. Clients keep the highest epoch
 * that they have seen, so the correct Region republishes its endpoint with a new epoch, and the others wait for it.
 */
export const planEdits = (input: PlanInput, planned: ReconcileAction): ReconcileAction | undefined => {
  const { observation, assessed } = input;
  const { here, published } = observation;
  const own = findEdit(observation, here);
  if (planned.kind === 'copy' && planned.parameter.primaryRegion !== here)
    return own && compareEpochs(own.epoch, planned.parameter.epoch) > 0 ? awaitPrimary(own, here) : undefined;
  const highest = withHighestEpoch([...published.keys()].map((region) => findEdit(observation, region)));
  const last = lastPublishedEpoch(observation);
  // Another Region repairs its own copy, unless that copy has a higher epoch.
  const isDue = own !== undefined || (highest && last && compareEpochs(highest.epoch, last) > 0);
  if (!isDue || !(isLocalStandalone(observation) ? wasPublishedLast(observation) : publishesHere(planned, here)))
    return undefined;
  const disagreement = isLocalStandalone(observation) ? undefined : checkRolesUnclear(assessed.evidence);
  if (disagreement !== undefined)
    return hold('RolesUnclear', `a parameter was edited, and ${disagreement}`, {
      region: here,
      override: ['RolesUnclear'],
    });
  return acceptsWrites(observation)
    ? { kind: 'adopt', previous: getPreviousValue(observation, own) }
    : holdForWrites(observation);
};

/**
 * A separated Region knows its own endpoints, so it can refute a value that keeps the separation but changes the
 * endpoints.
 */
const findEdit = (observation: Observation, region: string): PublishedEndpoint | undefined => {
  const result = observation.published.get(region);
  const value = valueIfAnswered(result);
  const isOwnCluster = value?.primaryRegion === observation.here && isLocalStandalone(observation);
  return isOwnCluster && isSuspect(observation, value) ? value : refutedValue(result);
};

const awaitPrimary = ({ epoch }: PublishedEndpoint, here: string): ReconcileAction =>
  hold('Unconfirmed', `the parameter in ${here} has epoch ${formatEpoch(epoch)}, which the primary has not published`);

const lastPublishedEpoch = (observation: Observation): Epoch | undefined =>
  highestEpoch([
    journaledEpoch(observation),
    valueIfAnswered(observation.recordEpoch),
    highestCredible(observation)?.epoch,
  ]);

/** Repairing an edit must not move clients to a cluster that has merely left its Global Datastore. */
const wasPublishedLast = (observation: Observation): boolean => {
  const own = observation.published.get(observation.here);
  const isRead = own?.outcome === 'answered' || isGarbled(own);
  return isRead && lastPublishedEpoch(observation)?.region === observation.here;
};

/** Whether the plan treats this Region as the primary and would keep its existing epoch. */
const publishesHere = (planned: ReconcileAction, here: string): boolean =>
  planned.kind === 'finish' || ('parameter' in planned && planned.parameter?.primaryRegion === here);

/** Reconstructs the value that the edit replaced. A repair is not a promotion, so it does not start a cooldown. */
const getPreviousValue = (observation: Observation, own: PublishedEndpoint | undefined): PreviousPublication => {
  const { here, incident } = observation;
  const intact = highestCredible(observation);
  const calledAt = incident.intent?.kind === 'promote' ? incident.intent.calledAt : own?.promotedAt;
  const promotedAt = intact?.primaryRegion === here ? intact.promotedAt : calledAt;
  return { primaryRegion: here, promotedAt, ...(isLocalStandalone(observation) && { separated: true }) };
};
