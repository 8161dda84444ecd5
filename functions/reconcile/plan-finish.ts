import { type Intent, isPromotion } from '../contract/journal.ts';
import { detectKeyLoss } from '../decision/candidate.ts';
import { maxPromotionMs } from '../decision/promoted.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { acceptsWrites, getLocalIntent, listLocalShards } from '../state/local-region.ts';
import { isRunOver, maxExecutionMs } from '../state/lock.ts';
import { getLocalParameter, isInvalidParameter } from '../state/published-parameter.ts';
import { findLocalMember, getReportedPrimary, getSeparatedRegion, isLocalStandalone } from '../state/roles.ts';
import type { PlanInput, ReconcileAction } from './action.ts';
import { hold, holdForWriteFailure } from './action.ts';
import { isPublishedCorrectly } from './plan-primary.ts';

/**
 * Plans the action for a local intent that took effect but is not published, because its run died or gave up, or the
 * parameter has since been lost. Returns undefined if there is no such intent.
 */
export const planFinish = (input: PlanInput): ReconcileAction | undefined => {
  const { observation, intentOwner } = input;
  const intent = getLocalIntent(observation);
  const isStandaloneCluster = isLocalStandalone(observation);
  if (
    !intent ||
    !(isStandaloneCluster ? isSeparationUnpublished(input, intent) : isPromotionUnpublished(input, intent))
  )
    return undefined;
  const { claim: lock } = observation.incident;
  // Such a run is requesting a separation because its promotion did not restore writes. Once writes work, the request
  // is obsolete.
  const isAwaitingApproval = !isStandaloneCluster && lock?.owner === intent.owner && lock.yielding;
  if (!intent.publishedAt && !isRunOver(intentOwner) && !isAwaitingApproval) return hold('RunAtWork', intent.owner);
  if (!acceptsWrites(observation)) return holdForWriteFailure(observation);
  return (isStandaloneCluster ? undefined : holdIfEmpty(input, intent)) ?? { kind: 'finish', epoch: intent.epoch };
};

const isSeparationUnpublished = ({ observation: { localRegion, published } }: PlanInput, intent: Intent): boolean =>
  intent.separateCalledAt !== undefined && (!intent.publishedAt || isInvalidParameter(published.get(localRegion)));

const isPromotionUnpublished = (input: PlanInput, intent: Intent): boolean => {
  const { observation } = input;
  const group = observation.groups.get(observation.localRegion);
  if (getReportedPrimary(group) !== observation.localRegion || !findLocalMember(valueOrUndefined(group), observation))
    return false;
  if (getSeparatedRegion(observation) || isPublishedCorrectly(observation)) return false;
  return intent.publishedAt ? !getLocalParameter(observation) : !neverTookEffect(input, intent);
};

/**
 * Whether a run's unpublished promotion never took effect. If this Region is now PRIMARY, it was promoted later, and
 * the cooldown starts from then.
 */
const neverTookEffect = ({ observation, intentOwner }: PlanInput, intent: Intent): boolean => {
  const hadEffect = (intent.verifiedAt ?? intent.aheadAt ?? intent.foundEmptyAt) !== undefined;
  const ageMs = observation.readAt - Date.parse(intent.calledAt);
  // Step Functions deletes a run's history 90 days after it ends, so a very old intent also proves that the run has
  // ended.
  const hasRunEnded = isRunOver(intentOwner) || ageMs > maxExecutionMs;
  const hasExpired = intent.refusedAt !== undefined || ageMs > maxPromotionMs;
  return isPromotion(intent) && !hadEffect && hasRunEnded && hasExpired;
};

/**
 * If a new primary has lost its keys, its endpoint is published only after the policy's `approval` time, so that an
 * operator can prevent it.
 */
const holdIfEmpty = ({ observation }: PlanInput, intent: Intent): ReconcileAction | undefined => {
  const { localRegion, touchResult, readAt, datastore } = observation;
  const fault = detectKeyLoss(listLocalShards(touchResult), { calledAt: intent.calledAt, now: readAt });
  if (intent.kind !== 'promote' || intent.publishedAt !== undefined || fault === undefined) return undefined;
  const { foundEmptyAt } = intent;
  if (foundEmptyAt !== undefined && readAt - Date.parse(foundEmptyAt) >= datastore.policy.approval * 1000)
    return undefined;
  return hold('CameBackEmpty', `${localRegion} was promoted but has lost its keys: ${fault}`, {
    region: localRegion,
    override: [],
  });
};
