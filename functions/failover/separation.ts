import type { Datastore } from '../contract/config.ts';
import type { ErrorCode } from '../contract/error-code.ts';
import { PromotionRefused, PromotionTimedOut } from '../contract/errors.ts';
import type { Evidence } from '../contract/evidence.ts';
import type { Intent } from '../contract/journal.ts';
import type { RunState } from '../contract/run-state.ts';
import { getSourceVerdict } from '../decision/confirmations.ts';
import { isDenial, valueOrUndefined } from '../shared/call-result.ts';
import { compareEpochs, formatEpoch } from '../shared/epoch.ts';
import type { Observation } from '../state/observation.ts';
import { findLocalMember, getSinglePrimary, isStandalone } from '../state/roles.ts';
import type { CallResult, GroupView } from '../views.ts';

interface FailedPromotion {
  readonly failure: Error;
  /** The error code from the last promotion status check. */
  readonly code?: ErrorCode | undefined;
  readonly state: RunState;
  readonly intent: Intent;
  readonly datastore: Datastore;
  readonly group: CallResult<GroupView>;
}

/**
 * Whether to request approval for a separation after a failed promotion. The policy must allow it, and this run must
 * not have requested it before. The promotion must have timed out, or have been rejected while the primary Region was
 * unreachable. Finally, this Region's cluster must be a SECONDARY that can be disassociated and is still read-only.
 */
export const mayRequestSeparation = ({ failure, code, state, intent, datastore, group }: FailedPromotion): boolean => {
  if (datastore.policy.separation !== 'approve' || intent.kind !== 'promote' || code === 'TakesWrites') return false;
  if (intent.separateCalledAt || state.separation || state.separationError) return false;
  // The failure only means that our IAM role lacks a permission. An operator can still promote the Region, which keeps
  // the Global Datastore intact.
  if (isDenial(state.promotionError?.Error)) return false;
  const isStuck =
    failure instanceof PromotionTimedOut || (failure instanceof PromotionRefused && wasPrimaryUnreachable(state));
  return isStuck && canLeave(valueOrUndefined(group), { localRegion: intent.to, datastore });
};

const wasPrimaryUnreachable = ({ assessment }: RunState): boolean =>
  assessment !== undefined && getSourceVerdict(assessment.evidence, 'primaryApi') === 'down';

const canLeave = (view: GroupView | undefined, context: Pick<Observation, 'localRegion' | 'datastore'>): boolean => {
  const localMember = findLocalMember(view, context);
  return localMember?.role === 'SECONDARY' && localMember.status === 'associated';
};

/**
 * Returns the reason that a second cluster must not be separated: another secondary is leaving or has left the Global
 * Datastore. That cluster may accept writes before its endpoint is published, and a second separated cluster would take
 * its clients away.
 */
export const findSecondSeparationBlocker = (
  view: GroupView | undefined,
  { localRegion, datastore }: Pick<Observation, 'localRegion' | 'datastore'>,
): string | undefined => {
  const departedRegion = Object.keys(datastore.replicationGroups).find((region) => {
    const member = view?.members.find((candidate) => candidate.region === region);
    // A secondary that is still being added does not accept writes.
    const isStillMember = member?.role === 'PRIMARY' || /^associat(ed|ing)$/.test(member?.status ?? '');
    return region !== localRegion && !isStillMember;
  });
  return (
    departedRegion &&
    `${departedRegion} is leaving or has left the Global Datastore, and may already be accepting writes`
  );
};

/**
 * Returns the reason why this Region must not be separated now, despite the approval. Undefined if the call may be
 * sent. Two clusters that accept writes (split brain) is the worst possible outcome, so any evidence of a live primary
 * blocks the call, regardless of waivers.
 */
export const findSeparationBlocker = (
  observation: Observation,
  evidence: Evidence,
  { intent, failure }: { readonly intent: Intent; readonly failure: string | undefined },
): string | undefined => {
  const { localRegion, groups, datastore, member, touchResult, published } = observation;
  const localMember = valueOrUndefined(member);
  const view = valueOrUndefined(groups.get(localRegion));
  const { roles, dataArriving, target, override } = evidence;
  if (datastore.policy.separation !== 'approve') return 'the policy does not allow separation';
  if (localMember && isStandalone(localMember)) return `${localRegion} no longer belongs to a Global Datastore`;
  if (!localMember || !view) return `${localRegion} cannot read its own cluster and its group`;
  if (roles.here === 'PRIMARY') return `${localRegion} is now PRIMARY`;
  if (!canLeave(view, observation)) return `${localRegion} is not an associated SECONDARY`;
  if (published.get(localRegion)?.outcome !== 'answered')
    return `the published endpoint in ${localRegion} cannot be read`;
  const { highestEpoch } = evidence;
  if (highestEpoch && compareEpochs(highestEpoch, intent.epoch) > 0)
    return `epoch ${formatEpoch(highestEpoch)} has since appeared, which is newer than ${formatEpoch(intent.epoch)}`;
  const primary = getSinglePrimary(view);
  if (primary !== intent.from) return `the primary is ${primary ?? 'unclear'}, but was ${intent.from}`;
  const secondSeparation = findSecondSeparationBlocker(view, observation);
  if (secondSeparation !== undefined) return secondSeparation;
  if (roles.disagree.length > 0) return `other Regions disagree: ${roles.disagree.join('; ')}`;
  // ElastiCache rejected the promotion while the primary Region was unreachable, and may accept it now.
  const isOldRegionResponding = valueOrUndefined(groups.get(intent.from)) !== undefined;
  if (failure === 'PromotionRefused' && isOldRegionResponding)
    return `the API in ${intent.from} is responding again: promote instead`;
  if (valueOrUndefined(touchResult)?.remote?.wrote) return 'the published primary accepts writes from this Region';
  if (dataArriving.verdict === 'arriving') return dataArriving.detail;
  if (dataArriving.verdict === 'unknown' && !override.includes('DataUnknown')) return dataArriving.detail;
  if (target.faults.length > 0 && !override.includes('TargetUnfit')) return target.faults.join('; ');
  return undefined;
};
