import type { Evidence, SwitchoverEvidence } from '../contract/evidence.ts';
import type { Run } from '../contract/execution.ts';
import type { Region } from '../contract/region.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { epochAbove, epochTime } from '../shared/epoch.ts';
import { assessAcknowledgement } from '../state/acknowledgement.ts';
import { epochToOutrank, highestReadEpoch, journaledEpoch, unjournaledEpoch } from '../state/journal-behind.ts';
import type { Observation } from '../state/observation.ts';
import { highestPublished, latestPromotionTime, otherMemberRegions } from '../state/published-parameter.ts';
import { assessRoles, isLeaving, isLocalStandalone, separatedRegion } from '../state/roles.ts';
import { findSuccessor } from '../state/successor.ts';
import { assessCandidate, findIneligibilityReason, preferredTarget } from './candidate.ts';
import { assessClientAlarms } from './client-alarms.ts';
import { assessPrimaryApi, assessTestWrite, isUnconfirmable } from './confirmations.ts';
import { computeBadSince, hasUnwritableShard } from './probe-history.ts';
import { isCallOpen, isSeparating, latestIntent } from './promoted.ts';
import {
  assessFullResync,
  assessReplication,
  discountLocalWrites,
  hasWritableNode,
  isEveryShardWritable,
} from './replication.ts';

/** The context of an assessment: the trigger, the waived guards and the expected primary. */
export type AssessmentContext = Pick<Run, 'trigger' | 'override' | 'expectedPrimary'> & {
  /** For a switchover: the result of the fence trial, and whether DNS clients could follow. */
  readonly trial?: Omit<SwitchoverEvidence, 'dark'> | undefined;
  /** The time at which this run first observed the datastore being modified. */
  readonly changeSince?: number | undefined;
  /** The start of this run's series of failed checks, according to its previous assessment. */
  readonly badSince?: number | undefined;
};

/** Turns an observation into the evidence for a decision. Pure and total. */
export const assess = (observation: Observation, context: AssessmentContext): Evidence => {
  const { here, readAt, published } = observation;
  const parameter = valueIfAnswered(published.get(here));
  const roles = assessRoles(observation, context.expectedPrimary ?? parameter?.primaryRegion);
  const change = changeInProgress(observation, roles.primary);
  const preferred = preferredTarget(observation);
  const lastPromotedAt = lastPromotion(observation);
  const preferredUnable = preferred && preferred !== here ? findIneligibilityReason(observation, preferred) : undefined;
  const unjournaled = unjournaledEpoch(observation);
  const separated = separatedRegion(observation);
  const highest = highestReadEpoch(observation);
  const acknowledgement = assessAcknowledgement(observation);
  const proposed = epochAbove(epochToOutrank(observation), here, otherMemberRegions(observation));
  const outage = assessOutage(observation, { roles, before: context.badSince });
  const successor = [roles.primary, parameter?.primaryRegion].includes(here) ? findSuccessor(observation) : undefined;
  const call = roles.here === 'SECONDARY' ? findOpenPromotion(observation) : undefined;
  return {
    readFrom: observation.readFrom,
    readAt,
    here,
    trigger: context.trigger,
    override: [...context.override],
    automation: observation.automation,
    ...(observation.switchNote !== undefined && { switchNote: observation.switchNote }),
    roles: {
      ...roles,
      ...(context.expectedPrimary && { requested: context.expectedPrimary }),
      ...(context.expectedPrimary && parameter && { published: parameter.primaryRegion }),
    },
    ...outage,
    ...(change !== undefined && {
      change: { status: change, since: context.changeSince ?? readAt, ...call },
    }),
    ...(preferred && { preferred }),
    ...(preferredUnable && { preferredUnable }),
    ...(unjournaled && { unjournaled }),
    ...(separated && { separated }),
    ...(isLeaving(observation) && { isLeaving: true }),
    ...(successor && { successor }),
    ...(lastPromotedAt !== undefined && { lastPromotedAt }),
    ...(acknowledgement && { acknowledgement }),
    ...(context.trigger === 'planned' && { move: { dark: listUnreachableMembers(observation), ...context.trial } }),
    ...(highest && { highestEpoch: highest }),
    ...(proposed && { proposedEpoch: proposed }),
  };
};

/**
 * Returns the start of the cooldown, which only the parameters record. If none can be read, the time is derived from
 * the last published epoch, whose counter comes from the clock. That epoch may belong to a switchover, so this errs
 * towards a cooldown (N8).
 */
const lastPromotion = (observation: Observation): number | undefined => {
  if (highestPublished(observation)) return latestPromotionTime(observation);
  const epoch = journaledEpoch(observation);
  // A time in the future comes from a bogus epoch, and would make the cooldown last forever.
  return epoch && epochTime(epoch) <= observation.readAt ? epochTime(epoch) : undefined;
};

/**
 * Finds a promotion of this Region that is still in progress. If the Global Datastore was already being modified before
 * the call, that change is not the promotion, unless the local cache has been promoted. `Reconcile` closes a call that
 * had no effect.
 */
const findOpenPromotion = (
  observation: Observation,
): { readonly calledAt: number; readonly needsNoCall?: true } | undefined => {
  const { incident, memory, readAt } = observation;
  const intent = latestIntent(incident);
  if (!isCallOpen(intent)) return undefined;
  const calledAt = Date.parse(intent.calledAt);
  if (isEveryShardWritable(observation) || isSeparating(intent, readAt)) return { calledAt, needsNoCall: true };
  return calledAt <= (memory?.changingSince ?? calledAt) ? { calledAt } : undefined;
};

/**
 * Collects the evidence of an outage and the loss that a promotion would cause. `before` is the start of this run's
 * series of failed checks.
 */
const assessOutage = (
  observation: Observation,
  { roles, before }: { readonly roles: Evidence['roles']; readonly before: number | undefined },
): Pick<
  Evidence,
  'dataArriving' | 'badSince' | 'confirmations' | 'hasUnwritableShard' | 'isUnconfirmable' | 'target'
> => {
  const data = dataArriving(observation, roles);
  const clients = assessClientAlarms(observation);
  const write = valueIfAnswered(observation.touch)?.remote;
  // A write from inside the primary Region succeeds even if nothing outside can reach that Region, so it does not end
  // an outage while clients are failing. However, the loss is then unbounded, and only an operator may decide.
  const isDisputed =
    write?.wrote && write.delegatedTo !== undefined && clients.verdict === 'down' && data.verdict === 'stopped';
  const badSince = isDisputed ? data.lastMovedAt : computeBadSince(observation, before);
  return {
    dataArriving: data,
    ...(badSince !== undefined && { badSince }),
    confirmations: [assessTestWrite(observation), assessPrimaryApi(observation, roles.primary), clients],
    ...(hasUnwritableShard(observation.probe) && { hasUnwritableShard: true }),
    ...(isUnconfirmable(observation, roles.primary) && { isUnconfirmable: true }),
    target: { ...assessCandidate(observation), ...(isDisputed && { lossGrows: true }) },
  };
};

/**
 * Lists the member Regions whose API is not responding. A Region that was removed from the Global Datastore, and is no
 * longer reported as a member anywhere, does not count, because its API will never return the group again.
 */
export const listUnreachableMembers = ({ groups }: Observation): Region[] => {
  const views = [...groups.values()].flatMap((result) => valueIfAnswered(result) ?? []);
  const isMember = (region: Region): boolean =>
    views.length === 0 || views.some(({ members }) => members.some((member) => member.region === region));
  return [...groups].flatMap(([region, { outcome }]) => (outcome !== 'answered' && isMember(region) ? [region] : []));
};

const dataArriving = (observation: Observation, roles: Evidence['roles']): Evidence['dataArriving'] => {
  if (isLocalStandalone(observation)) return standaloneVerdict(observation.here);
  const data = assessReplication(observation);
  const mayBeLocalWrites = roles.here !== 'PRIMARY' && hasWritableNode(observation);
  return assessFullResync(observation) ?? (mayBeLocalWrites ? discountLocalWrites(data, observation.here) : data);
};

/**
 * A cluster that has left its Global Datastore does not receive data from a primary. Any changes on it are its own
 * writes.
 */
const standaloneVerdict = (here: Region): Evidence['dataArriving'] => ({
  verdict: 'unknown',
  detail: `the cluster in ${here} does not belong to a Global Datastore`,
});

/**
 * Returns the status of a change in progress, as reported by any responding Region, starting with this one. The witness
 * also reports changes to the primary's cluster. A snapshot does not count, because it is not a reason to wait for the
 * primary.
 *
 * A failover within the primary Region does not change any status: AWS keeps reporting `available`. Only `persistence`
 * gives it time to complete. https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/AutoFailover.html
 */
const changeInProgress = ({ here, groups, witness }: Observation, primary: Region | undefined): string | undefined => {
  const seenByWitness = primary === undefined ? undefined : valueIfAnswered(witness.get(primary))?.status;
  return [
    valueIfAnswered(groups.get(here))?.status,
    ...[...groups.values()].map((result) => valueIfAnswered(result)?.status),
    seenByWitness === 'snapshotting' ? undefined : seenByWitness,
  ].find((status) => status !== undefined && status !== 'available');
};
