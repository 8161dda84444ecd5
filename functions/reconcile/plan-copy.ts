import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { compareEpochs, highestEpoch, sameEpoch } from '../shared/epoch.ts';
import { journaledEpoch, publishedEpochs } from '../state/journal-behind.ts';
import { acceptsWrites, isConfirmed, ownIntent } from '../state/local-region.ts';
import type { Observation } from '../state/observation.ts';
import {
  highestPublished,
  isGarbled,
  matchesEndpoints,
  publishedHere,
  samePublished,
} from '../state/published-parameter.ts';
import { getReportedPrimary } from '../state/roles.ts';
import type { PlanInput, ReconcileAction } from './action.ts';
import { hold, holdForWrites } from './action.ts';
import { outranksEpochs } from './plan-primary.ts';

/**
 * Plans the action if another Region's parameter is newer than the local one. The parameter is copied if the API in the
 * Region that it points to confirms it, even if the local API disagrees. Returns undefined if there is nothing to copy.
 */
export const planCopy = (input: PlanInput): ReconcileAction | undefined => {
  const { observation } = input;
  const { here, groups, published } = observation;
  const [parameter, local] = [highestPublished(observation), publishedHere(observation)];
  if (local && sameEpoch(parameter?.epoch, local.epoch)) return replaceEditedCopy(observation, local);
  // A parameter that has since been superseded is ignored, even if its Region still considers itself the primary.
  if (!parameter || isReplaced(observation, parameter)) return undefined;
  const { primaryRegion: publishedPrimary } = parameter;
  const isPrimary = getReportedPrimary(groups.get(here)) === here;
  const isGarbledPrimary = isPrimary && isGarbled(published.get(here));
  // This Region's intent is newer than any copy of what it published before.
  if (isGarbledPrimary && ownIntent(observation)) return undefined;
  const confirmed = isConfirmed(observation, parameter);
  const original = valueIfAnswered(published.get(publishedPrimary));
  if (confirmed && original && sameEpoch(original.epoch, parameter.epoch)) return { kind: 'copy', parameter: original };
  if (confirmed && publishedPrimary === here) return restoreLocalParameter(observation, parameter);
  if (isGarbledPrimary) return undefined;
  if (outranksEpochs(input)) return { kind: 'adopt' };
  // That Region may have published ahead of its API. Also, the reported roles prove nothing about a cluster that has
  // left the Global Datastore.
  const isChanging = valueIfAnswered(groups.get(publishedPrimary))?.status === 'modifying';
  if (!isChanging && !parameter.separated && isPrimary && getReportedPrimary(groups.get(publishedPrimary)) === here) {
    const detail = `${here} is PRIMARY, but ${publishedPrimary} is published with a higher epoch`;
    return hold('PrimaryUnpublished', detail, { region: here, override: [] });
  }
  const unconfirmed = `its own API does not confirm it${isChanging ? ' yet, because the Global Datastore is modifying' : ''}`;
  const why = confirmed ? 'its own parameter does not confirm it' : unconfirmed;
  return hold('Unconfirmed', `${publishedPrimary} is published with a higher epoch, but ${why}`);
};

/** Restores this Region's lost parameter from another Region's copy, unless that copy was edited. */
const restoreLocalParameter = (observation: Observation, parameter: PublishedEndpoint): ReconcileAction | undefined => {
  const member = valueIfAnswered(observation.member);
  if (member && !matchesEndpoints(parameter, member, observation.datastore.access.tls)) return undefined;
  return acceptsWrites(observation) ? { kind: 'copy', parameter } : holdForWrites(observation);
};

/** Replaces an edited copy, which is one that differs from the original with the same epoch. */
const replaceEditedCopy = (observation: Observation, local: PublishedEndpoint): ReconcileAction | undefined => {
  const original = valueIfAnswered(observation.published.get(local.primaryRegion));
  if (!original || !sameEpoch(original.epoch, local.epoch) || samePublished(original, local)) return undefined;
  return isConfirmed(observation, original) && !isReplaced(observation, original)
    ? { kind: 'copy', parameter: original }
    : undefined;
};

/** Whether a higher epoch is known to have been published. */
const isReplaced = (observation: Observation, { epoch }: PublishedEndpoint): boolean => {
  const known = highestEpoch([...publishedEpochs(observation), journaledEpoch(observation)]);
  return known !== undefined && compareEpochs(known, epoch) > 0;
};
