import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import { checkRolesUnclear } from '../decision/guards.ts';
import { isDnsOutOfSync } from '../publication/dns-change.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { compareEpochs, isSameEpoch } from '../shared/epoch.ts';
import { getTimestampAgeMs } from '../shared/time.ts';
import { getHighestReadEpoch, isNeverPublished } from '../state/journal-behind.ts';
import { acceptsWrites, getLocalIntent } from '../state/local-region.ts';
import type { Observation } from '../state/observation.ts';
import { getHighestEpochParameter, getLocalParameter, matchesEndpoints } from '../state/published-parameter.ts';
import { areAllResponding, staleViewMs } from '../state/roles.ts';
import { wasDemoted } from '../state/successor.ts';
import type { PlanInput, ReconcileAction } from './action.ts';
import { hold, holdForWriteFailure } from './action.ts';

/** Plans the action for a Region that reports itself as the primary and has no intent to finish. */
export const planPrimary = (input: PlanInput): ReconcileAction => {
  const { observation, assessment, state } = input;
  const { localRegion } = observation;
  const isWritable = acceptsWrites(observation);
  // After a demotion, clients may have an epoch that this Region has never read.
  if (isPublishedCorrectly(observation) && !wasDemoted(state, getLocalParameter(observation)?.epoch)) {
    // The DNS record is updated only to endpoints that ElastiCache has confirmed, and only while test writes succeed,
    // because a stale API response can still report PRIMARY after another Region was promoted.
    const parameter = valueOrUndefined(observation.member) && getEffectiveParameter(observation);
    return isDnsOutOfSync(observation, parameter) && !isWritable
      ? holdForWriteFailure(observation)
      : { kind: 'settled', parameter };
  }
  const disagreement = checkRolesUnclear(assessment.evidence);
  if (disagreement !== undefined) {
    const detail = `${localRegion} reports itself as PRIMARY, but ${disagreement}`;
    return hold('RolesUnclear', detail, { region: localRegion, override: ['RolesUnclear'] });
  }
  if (!isWritable) return holdForWriteFailure(observation);
  if (isFirstPublication(observation)) return { kind: 'first' };
  // If it already has the highest epoch, it was published manually, has new endpoints, or was demoted in between.
  if (hasHighestEpoch(observation) || wasPromotedSince(input) || isPrimaryDespiteEpoch(input))
    return planRepublication(observation) ?? { kind: 'adopt' };
  const cause = state?.sawItselfSecondary
    ? 'but was last observed as SECONDARY at a different epoch'
    : 'but was never observed as SECONDARY';
  return hold('PrimaryUnpublished', `${localRegion} is PRIMARY, ${cause}`, { region: localRegion, override: [] });
};

/**
 * A parameter that is older than this Region's last publication is a stale read or was restored. The primary has not
 * moved, so there is no need for a new epoch, a new cooldown or a page.
 */
const planRepublication = (observation: Observation): ReconcileAction | undefined => {
  const [intent, localParameter] = [getLocalIntent(observation), getLocalParameter(observation)];
  const isParameterStale =
    intent?.publishedAt !== undefined &&
    localParameter !== undefined &&
    compareEpochs(localParameter.epoch, intent.epoch) < 0;
  return isParameterStale && !isSameEpoch(getHighestEpochParameter(observation)?.epoch, intent.epoch)
    ? { kind: 'finish', epoch: intent.epoch }
    : undefined;
};

/** Whether the orchestrator has published this Region's actual endpoints with the highest epoch. */
export const isPublishedCorrectly = (observation: Observation): boolean => {
  const parameter = getEffectiveParameter(observation);
  if (!parameter || !hasHighestEpoch(observation) || getHighestEpochParameter(observation)?.byHand) return false;
  const member = valueOrUndefined(observation.member);
  const matchesCluster = member === undefined || matchesEndpoints(parameter, member, observation.datastore.access.tls);
  return matchesCluster && getLocalParameter(observation) !== undefined;
};

/**
 * Whether this Region observed itself as SECONDARY at the highest epoch. If it is PRIMARY now, it was promoted after
 * that.
 */
const wasPromotedSince = ({ observation, state }: PlanInput): boolean =>
  state?.sawItselfSecondary === true && isSameEpoch(state.secondaryAtEpoch, getHighestReadEpoch(observation));

/**
 * Whether every responsive Region reports this Region as the primary, and every shard accepts writes. The Region with
 * the highest epoch must also respond (see `findUnreachableSuccessor`). After a separation, the reported roles prove nothing,
 * because they describe only the rest of the Global Datastore, while clients belong to the cluster that left it.
 *
 * A change in progress may be another Region's promotion. However, the status also stays `modifying` for minutes after
 * this Region's own promotion, and clients must not wait for that.
 */
export const isUndisputed = (input: PlanInput): boolean => {
  const { observation, assessment } = input;
  const { roles, separated, change } = assessment.evidence;
  const doRegionsAgree =
    roles.primary === observation.localRegion && checkRolesUnclear(assessment.evidence) === undefined;
  const isSettled =
    separated === undefined &&
    ((change === undefined && !hasRecentCompetingPromotion(observation)) || wasPromotedSince(input));
  return doRegionsAgree && isSettled && acceptsWrites(observation);
};

/** Whether another Region has published its own promotion so recently that the reported roles may predate it. */
const hasRecentCompetingPromotion = ({ localRegion, published, readAt }: Observation): boolean => {
  const { primaryRegion = localRegion } = { ...getHighestEpochParameter({ published }) };
  const remote = primaryRegion === localRegion ? undefined : valueOrUndefined(published.get(primaryRegion));
  return (
    remote?.primaryRegion === primaryRegion &&
    remote.promotedAt !== undefined &&
    getTimestampAgeMs(remote.promotedAt, readAt) < staleViewMs
  );
};

/**
 * Whether this Region is the undisputed primary even though the highest epoch points elsewhere. Epochs only order
 * publications, and never keep clients away from the cluster that accepts writes.
 */
export const isPrimaryDespiteEpoch = (input: PlanInput): boolean =>
  isUndisputed(input) && getHighestReadEpoch(input.observation) !== undefined && !hasHighestEpoch(input.observation);

/** Whether a parameter points to this Region with the highest epoch that can be read. */
const hasHighestEpoch = (observation: Observation): boolean => {
  const parameter = getHighestEpochParameter(observation);
  return (
    parameter?.primaryRegion === observation.localRegion &&
    isSameEpoch(parameter.epoch, getHighestReadEpoch(observation))
  );
};

/** Parameters with the same epoch differ if one of them was edited. In that case, the local parameter wins. */
const getEffectiveParameter = (observation: Observation): PublishedEndpoint | undefined => {
  const [localParameter, highest] = [getLocalParameter(observation), getHighestEpochParameter(observation)];
  return isSameEpoch(localParameter?.epoch, highest?.epoch) ? localParameter : highest;
};

/**
 * Whether this is the first publication: every Region responds, none has a parameter, and this Region has no known
 * epoch. Any epoch stored next to the DNS record must be readable, because the new epoch has to be higher.
 */
const isFirstPublication = (observation: Observation): boolean =>
  isNeverPublished(observation) && areAllResponding(observation) && observation.recordEpoch.outcome === 'answered';
