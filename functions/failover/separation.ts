import type { Datastore } from '../contract/config.ts';
import type { ErrorCode } from '../contract/error-code.ts';
import { PromotionRefused, PromotionTimedOut } from '../contract/errors.ts';
import type { Evidence } from '../contract/evidence.ts';
import type { Intent } from '../contract/journal.ts';
import type { RunState } from '../contract/run-state.ts';
import { verdictOf } from '../decision/confirmations.ts';
import type { CallResult, GroupView } from '../ports.ts';
import { isDenial, valueIfAnswered } from '../shared/call-result.ts';
import { compareEpochs, formatEpoch } from '../shared/epoch.ts';
import type { Observation } from '../state/observation.ts';
import { isStandalone, memberIn, onlyPrimary } from '../state/roles.ts';

interface Failed {
  readonly failure: Error;
  /** The code of the promotion's progress. */
  readonly code?: ErrorCode | undefined;
  readonly state: RunState;
  readonly intent: Intent;
  readonly datastore: Datastore;
  readonly group: CallResult<GroupView>;
}

/**
 * Whether to ask people about a separation after a failed promotion. The policy must allow the question, and this run
 * must not have asked it before. The promotion must have timed out, or have been refused while the primary Region was
 * dark. And this Region's cluster must be a SECONDARY that can leave, and that does not take writes yet.
 */
export const mayAskForSeparation = ({ failure, code, state, intent, datastore, group }: Failed): boolean => {
  if (datastore.policy.separation !== 'approve' || intent.kind !== 'promote' || code === 'TakesWrites') return false;
  if (intent.separateCalledAt || state.separation || state.separationError) return false;
  // Only our role lacks a permission. People can still promote the Region, which keeps the Global Datastore whole.
  if (isDenial(state.promotionError?.Error)) return false;
  const isStuck =
    failure instanceof PromotionTimedOut || (failure instanceof PromotionRefused && primaryWasDark(state));
  return isStuck && canLeave(valueIfAnswered(group), { here: intent.to, datastore });
};

const primaryWasDark = ({ assessment }: RunState): boolean =>
  assessment !== undefined && verdictOf(assessment.evidence, 'primaryApi') === 'down';

const canLeave = (view: GroupView | undefined, at: Pick<Observation, 'here' | 'datastore'>): boolean => {
  const own = memberIn(view, at);
  return own?.role === 'SECONDARY' && own.status === 'associated';
};

/**
 * Why no second cluster may be separated: another secondary is leaving the Global Datastore, or has left it. It may
 * take writes on its own before it is published, and a second separated cluster would take its clients away.
 */
export const secondSeparationDoubt = (
  view: GroupView | undefined,
  { here, datastore }: Pick<Observation, 'here' | 'datastore'>,
): string | undefined => {
  const left = Object.keys(datastore.replicationGroups).find((region) => {
    const member = view?.members.find((each) => each.region === region);
    // A secondary that is just being added takes no writes.
    const isWhole = member?.role === 'PRIMARY' || /^associat(ed|ing)$/.test(member?.status ?? '');
    return region !== here && !isWhole;
  });
  return left && `${left} is leaving the Global Datastore, or has left it: it may take writes by now`;
};

/**
 * Why this Region must not be separated now, even though people approved it. Undefined if the call may be made. Two
 * clusters that take writes (split brain) are the worst outcome, so any sign of a live primary prevents the call,
 * whatever this run waives.
 */
export const separationDoubt = (
  observation: Observation,
  evidence: Evidence,
  { intent, failure }: { readonly intent: Intent; readonly failure: string | undefined },
): string | undefined => {
  const { here, groups, datastore, member, touch, published } = observation;
  const own = valueIfAnswered(member);
  const view = valueIfAnswered(groups.get(here));
  const { roles, dataArriving, target, override } = evidence;
  if (datastore.policy.separation !== 'approve') return 'the policy does not allow separation';
  if (own && isStandalone(own)) return `${here} belongs to no Global Datastore any more`;
  if (!own || !view) return `${here} cannot read its own cluster and its group`;
  if (roles.here === 'PRIMARY') return `${here} is PRIMARY by now`;
  if (!canLeave(view, observation)) return `${here} is no associated SECONDARY`;
  if (published.get(here)?.outcome !== 'answered') return `what is published in ${here} cannot be read`;
  const { highestEpoch } = evidence;
  if (highestEpoch && compareEpochs(highestEpoch, intent.epoch) > 0)
    return `epoch ${formatEpoch(highestEpoch)} is readable by now, which is newer than ${formatEpoch(intent.epoch)}`;
  const primary = onlyPrimary(view);
  if (primary !== intent.from) return `the primary is ${primary ?? 'unclear'}, and was ${intent.from}`;
  const second = secondSeparationDoubt(view, observation);
  if (second !== undefined) return second;
  if (roles.disagree.length > 0) return `other Regions see it differently: ${roles.disagree.join('; ')}`;
  // ElastiCache refused the promotion while the primary Region was dark, and may accept it now.
  const isBack = valueIfAnswered(groups.get(intent.from)) !== undefined;
  if (failure === 'PromotionRefused' && isBack) return `the API of ${intent.from} answers again: promote instead`;
  if (valueIfAnswered(touch)?.remote?.wrote) return 'the published primary takes writes from here';
  if (dataArriving.verdict === 'arriving') return dataArriving.detail;
  if (dataArriving.verdict === 'unknown' && !override.includes('DataUnknown')) return dataArriving.detail;
  if (target.faults.length > 0 && !override.includes('TargetUnfit')) return target.faults.join('; ');
  return undefined;
};
