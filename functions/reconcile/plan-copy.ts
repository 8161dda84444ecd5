import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { compareEpochs, findHighestEpoch, isSameEpoch } from '../shared/epoch.ts';
import { getJournalEpoch, listPublishedEpochs } from '../state/journal-behind.ts';
import { acceptsWrites, getLocalIntent, isConfirmed } from '../state/local-region.ts';
import type { Observation } from '../state/observation.ts';
import {
  getHighestEpochParameter,
  getLocalParameter,
  isInvalidParameter,
  isSamePublishedValue,
  matchesEndpoints,
} from '../state/published-parameter.ts';
import { getReportedPrimary } from '../state/roles.ts';
import type { PlanInput, ReconcileAction } from './action.ts';
import { hold, holdForWriteFailure } from './action.ts';
import { isPrimaryDespiteEpoch } from './plan-primary.ts';

/**
 * Plans the action if another Region's parameter is newer than the local one. The parameter is copied if the API in the
 * Region that it points to confirms it, even if the local API disagrees. Returns undefined if there is nothing to copy.
 */
export const planCopy = (input: PlanInput): ReconcileAction | undefined => {
  const { observation } = input;
  const { localRegion, groups, published } = observation;
  const [parameter, local] = [getHighestEpochParameter(observation), getLocalParameter(observation)];
  if (local && isSameEpoch(parameter?.epoch, local.epoch)) return replaceEditedCopy(observation, local);
  // A parameter that has since been superseded is ignored, even if its Region still considers itself the primary.
  if (!parameter || isSuperseded(observation, parameter)) return undefined;
  const { primaryRegion: publishedPrimary } = parameter;
  const isPrimary = getReportedPrimary(groups.get(localRegion)) === localRegion;
  const isPrimaryWithInvalidParameter = isPrimary && isInvalidParameter(published.get(localRegion));
  // This Region's intent is newer than any copy of what it published before.
  if (isPrimaryWithInvalidParameter && getLocalIntent(observation)) return undefined;
  const isApiConfirmed = isConfirmed(observation, parameter);
  const original = valueOrUndefined(published.get(publishedPrimary));
  if (isApiConfirmed && original && isSameEpoch(original.epoch, parameter.epoch))
    return { kind: 'copy', parameter: original };
  if (isApiConfirmed && publishedPrimary === localRegion) return restoreLocalParameter(observation, parameter);
  if (isPrimaryWithInvalidParameter) return undefined;
  if (isPrimaryDespiteEpoch(input)) return { kind: 'adopt' };
  // That Region may have published ahead of its API. Also, the reported roles prove nothing about a cluster that has
  // left the Global Datastore.
  const isChanging = valueOrUndefined(groups.get(publishedPrimary))?.status === 'modifying';
  if (
    !isChanging &&
    !parameter.separated &&
    isPrimary &&
    getReportedPrimary(groups.get(publishedPrimary)) === localRegion
  ) {
    const detail = `${localRegion} is PRIMARY, but ${publishedPrimary} is published with a higher epoch`;
    return hold('PrimaryUnpublished', detail, { region: localRegion, override: [] });
  }
  const unconfirmedReason = `its own API does not confirm it${isChanging ? ' yet, because the Global Datastore is modifying' : ''}`;
  const cause = isApiConfirmed ? 'its own parameter does not confirm it' : unconfirmedReason;
  return hold('Unconfirmed', `${publishedPrimary} is published with a higher epoch, but ${cause}`);
};

/** Restores this Region's lost parameter from another Region's copy, unless that copy was edited. */
const restoreLocalParameter = (observation: Observation, parameter: PublishedEndpoint): ReconcileAction | undefined => {
  const member = valueOrUndefined(observation.member);
  if (member && !matchesEndpoints(parameter, member, observation.datastore.access.tls)) return undefined;
  return acceptsWrites(observation) ? { kind: 'copy', parameter } : holdForWriteFailure(observation);
};

/** Replaces an edited copy, which is one that differs from the original with the same epoch. */
const replaceEditedCopy = (observation: Observation, local: PublishedEndpoint): ReconcileAction | undefined => {
  const original = valueOrUndefined(observation.published.get(local.primaryRegion));
  if (!original || !isSameEpoch(original.epoch, local.epoch) || isSamePublishedValue(original, local)) return undefined;
  return isConfirmed(observation, original) && !isSuperseded(observation, original)
    ? { kind: 'copy', parameter: original }
    : undefined;
};

/** Whether a higher epoch is known to have been published. */
const isSuperseded = (observation: Observation, { epoch }: PublishedEndpoint): boolean => {
  const highestKnown = findHighestEpoch([...listPublishedEpochs(observation), getJournalEpoch(observation)]);
  return highestKnown !== undefined && compareEpochs(highestKnown, epoch) > 0;
};
