import type { Evidence, SwitchoverEvidence } from '../contract/evidence.ts';
import type { Run } from '../contract/execution.ts';
import type { Region } from '../contract/region.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { findEpochAbove, getEpochTime } from '../shared/epoch.ts';
import { assessAcknowledgement } from '../state/acknowledgement.ts';
import {
  findEpochMissingFromJournal,
  getEpochToOutrank,
  getHighestReadEpoch,
  getJournalEpoch,
} from '../state/journal-behind.ts';
import type { Observation } from '../state/observation.ts';
import {
  getHighestEpochParameter,
  getLatestPromotionTime,
  listOtherMemberRegions,
} from '../state/published-parameter.ts';
import { assessRoles, getSeparatedRegion, isLeavingDatastore, isLocalStandalone } from '../state/roles.ts';
import { findSuccessor } from '../state/successor.ts';
import { assessCandidate, findIneligibilityReason, findPreferredTarget } from './candidate.ts';
import { assessClientAlarms } from './client-alarms.ts';
import { assessPrimaryApi, assessTestWrite, isUnconfirmable } from './confirmations.ts';
import { isOverrideIgnored } from './partition.ts';
import { computeBadSince, hasUnwritableShard } from './probe-history.ts';
import { getLatestIntent, isPromotionCallPending, isSeparating } from './promoted.ts';
import {
  assessFullResync,
  assessReplication,
  discountLocalWrites,
  hasWritableNode,
  isEveryShardWritable,
} from './replication.ts';

/** The context of an assessment: the trigger, the waived guards and the expected primary. */
export type AssessmentContext = Pick<Run, 'trigger' | 'override' | 'expectedPrimary' | 'reason' | 'requestedBy'> & {
  /** For a switchover: the result of the fence trial, and whether DNS clients could follow. */
  readonly trial?: Omit<SwitchoverEvidence, 'dark'> | undefined;
  /** The time at which this run first observed the datastore being modified. */
  readonly changeSince?: number | undefined;
  /** The start of this run's series of failed checks, according to its previous assessment. */
  readonly failingSince?: number | undefined;
};

/** Turns an observation into the evidence for a decision. Pure and total. */
export const assessEvidence = (observation: Observation, context: AssessmentContext): Evidence => {
  const { localRegion, readAt, published } = observation;
  const parameter = valueOrUndefined(published.get(localRegion));
  const roles = assessRoles(observation, context.expectedPrimary ?? parameter?.primaryRegion);
  const change = findChangeInProgress(observation, roles.primary);
  const preferred = findPreferredTarget(observation);
  const lastPromotedAt = getLastPromotionTime(observation);
  const preferredUnable =
    preferred && preferred !== localRegion ? findIneligibilityReason(observation, preferred) : undefined;
  const unjournaled = findEpochMissingFromJournal(observation);
  const separated = getSeparatedRegion(observation);
  const highestEpoch = getHighestReadEpoch(observation);
  const acknowledgement = assessAcknowledgement(observation);
  const proposedEpoch = findEpochAbove(
    getEpochToOutrank(observation),
    localRegion,
    listOtherMemberRegions(observation),
  );
  const outage = assessOutage(observation, { roles, previous: context.failingSince });
  const successor = [roles.primary, parameter?.primaryRegion].includes(localRegion)
    ? findSuccessor(observation)
    : undefined;
  const openPromotion = roles.here === 'SECONDARY' ? findOpenPromotion(observation) : undefined;
  return {
    readFrom: observation.readFrom,
    readAt,
    here: localRegion,
    trigger: context.trigger,
    override: isOverrideIgnored(context, outage) ? [] : [...context.override],
    automation: observation.automation,
    ...(observation.switchNote !== undefined && { switchNote: observation.switchNote }),
    roles: {
      ...roles,
      ...(context.expectedPrimary && { requested: context.expectedPrimary }),
      ...(context.expectedPrimary && parameter && { published: parameter.primaryRegion }),
    },
    ...outage,
    ...(change !== undefined && {
      change: { status: change, since: context.changeSince ?? readAt, ...openPromotion },
    }),
    ...(preferred && { preferred }),
    ...(preferredUnable && { preferredUnable }),
    ...(unjournaled && { unjournaled }),
    ...(separated && { separated }),
    ...(isLeavingDatastore(observation) && { isLeaving: true }),
    ...(successor && { successor }),
    ...(lastPromotedAt !== undefined && { lastPromotedAt }),
    ...(acknowledgement && { acknowledgement }),
    ...(context.trigger === 'planned' && { move: { dark: listUnreachableMembers(observation), ...context.trial } }),
    ...(highestEpoch && { highestEpoch }),
    ...(proposedEpoch && { proposedEpoch }),
  };
};

/**
 * Returns the start of the cooldown, which only the parameters record. If none can be read, the time is derived from
 * the last published epoch, whose counter comes from the clock. That epoch may belong to a switchover, so this errs
 * towards a cooldown (N8).
 */
const getLastPromotionTime = (observation: Observation): number | undefined => {
  if (getHighestEpochParameter(observation)) return getLatestPromotionTime(observation);
  const epoch = getJournalEpoch(observation);
  // A time in the future comes from a bogus epoch, and would make the cooldown last forever.
  return epoch && getEpochTime(epoch) <= observation.readAt ? getEpochTime(epoch) : undefined;
};

/**
 * Finds a promotion of this Region that is still in progress. If the Global Datastore was already being modified before
 * the call, that change is not the promotion, unless the local cache has been promoted. `Reconcile` closes a call that
 * had no effect.
 */
const findOpenPromotion = (
  observation: Observation,
): { readonly calledAt: number; readonly needsNoCall?: true } | undefined => {
  const { incident, state, readAt } = observation;
  const intent = getLatestIntent(incident);
  if (!isPromotionCallPending(intent)) return undefined;
  const calledAt = Date.parse(intent.calledAt);
  if (isEveryShardWritable(observation) || isSeparating(intent, readAt)) return { calledAt, needsNoCall: true };
  return calledAt <= (state?.changingSince ?? calledAt) ? { calledAt } : undefined;
};

/**
 * Collects the evidence of an outage and the loss that a promotion would cause. `previous` is the start of this run's
 * series of failed checks.
 */
const assessOutage = (
  observation: Observation,
  { roles, previous }: { readonly roles: Evidence['roles']; readonly previous: number | undefined },
): Pick<
  Evidence,
  'dataArriving' | 'badSince' | 'confirmations' | 'hasUnwritableShard' | 'isUnconfirmable' | 'target'
> => {
  const replication = assessDataArrival(observation, roles);
  const clientAlarmVerdict = assessClientAlarms(observation);
  const write = valueOrUndefined(observation.touchResult)?.remote;
  // A write from inside the primary Region succeeds even if nothing outside can reach that Region, so it does not end
  // an outage while clients are failing. However, the loss is then unbounded, and only an operator may decide.
  const hasConflictingEvidence =
    write?.wrote &&
    write.delegatedTo !== undefined &&
    clientAlarmVerdict.verdict === 'down' &&
    replication.verdict === 'stopped';
  const badSince = hasConflictingEvidence ? replication.lastMovedAt : computeBadSince(observation, previous);
  return {
    dataArriving: replication,
    ...(badSince !== undefined && { badSince }),
    confirmations: [assessTestWrite(observation), assessPrimaryApi(observation, roles.primary), clientAlarmVerdict],
    ...(hasUnwritableShard(observation.probe) && { hasUnwritableShard: true }),
    ...(isUnconfirmable(observation, roles.primary) && { isUnconfirmable: true }),
    target: { ...assessCandidate(observation), ...(hasConflictingEvidence && { lossGrows: true }) },
  };
};

/**
 * Lists the member Regions whose API is not responding. A Region that was removed from the Global Datastore, and is no
 * longer reported as a member anywhere, does not count, because its API will never return the group again.
 */
export const listUnreachableMembers = ({ groups }: Observation): Region[] => {
  const views = [...groups.values()].flatMap((result) => valueOrUndefined(result) ?? []);
  const isMember = (region: Region): boolean =>
    views.length === 0 || views.some(({ members }) => members.some((member) => member.region === region));
  return [...groups].flatMap(([region, { outcome }]) => (outcome !== 'answered' && isMember(region) ? [region] : []));
};

const assessDataArrival = (observation: Observation, roles: Evidence['roles']): Evidence['dataArriving'] => {
  if (isLocalStandalone(observation)) return getStandaloneVerdict(observation.localRegion);
  const replication = assessReplication(observation);
  const mayBeLocalWrites = roles.here !== 'PRIMARY' && hasWritableNode(observation);
  return (
    assessFullResync(observation) ??
    (mayBeLocalWrites ? discountLocalWrites(replication, observation.localRegion) : replication)
  );
};

/**
 * A cluster that has left its Global Datastore does not receive data from a primary. Any changes on it are its own
 * writes.
 */
const getStandaloneVerdict = (localRegion: Region): Evidence['dataArriving'] => ({
  verdict: 'unknown',
  detail: `the cluster in ${localRegion} does not belong to a Global Datastore`,
});

/**
 * Returns the status of a change in progress, as reported by any responding Region, starting with this one. The witness
 * also reports changes to the primary's cluster. A snapshot does not count, because it is not a reason to wait for the
 * primary.
 *
 * A failover within the primary Region does not change any status: AWS keeps reporting `available`. Only `persistence`
 * gives it time to complete. https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/AutoFailover.html
 */
const findChangeInProgress = (
  { localRegion, groups, witness }: Observation,
  primary: Region | undefined,
): string | undefined => {
  const witnessStatus = primary === undefined ? undefined : valueOrUndefined(witness.get(primary))?.status;
  return [
    valueOrUndefined(groups.get(localRegion))?.status,
    ...[...groups.values()].map((result) => valueOrUndefined(result)?.status),
    witnessStatus === 'snapshotting' ? undefined : witnessStatus,
  ].find((status) => status !== undefined && status !== 'available');
};
