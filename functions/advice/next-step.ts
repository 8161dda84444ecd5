import type { Region } from '../contract/region.ts';
import { getProblemDefinition, isPagedDaily } from '../problems/problem.ts';
import { hasStaleDnsClients } from '../publication/dns-advice.ts';
import { isFull } from '../shared/redis-errors.ts';
import { minuteMs } from '../shared/time.ts';
import type { Facts, StoppedRun } from './facts.ts';
import type { Step } from './step.ts';

/**
 * Chooses the single next step for pages, stopped runs, `gdf status` and `gdf ready`. Pure and total. The alternatives
 * are listed in order of urgency.
 *
 * Invariants, checked by test/functions/advice/next-step.test.ts:
 *
 * 1. A step only suggests a failover if `getFailoverTarget` allows it.
 * 2. `Nothing` requires proof that all clients can write.
 */
export const getNextStep = (facts: Facts): Step => {
  const step =
    adviseBeforeFirstUse(facts) ??
    adviseOnApproval(facts) ??
    (facts.availability.state === 'served' ? adviseWhenAvailable(facts) : adviseWhenUnavailable(facts));
  return facts.stopped ? adviseAfterStop(facts.stopped, { step, facts }) : step;
};

/**
 * Returns the Region that an operator may be advised to fail over to. A failover loses data, so this requires evidence
 * that the primary is failing and a standby that was read successfully. A failed read is not evidence of failure.
 */
export const getFailoverTarget = (facts: Facts): Region | undefined => {
  const { availability, isPrimaryUnresponsive, standby, separated, unpublished } = facts;
  const hasFailureEvidence =
    availability.state === 'unserved' || (availability.state === 'unknown' && isPrimaryUnresponsive);
  return hasFailureEvidence && !separated && !unpublished && !findFailoverAlternative(facts)
    ? standby?.region
    : undefined;
};

/** A change that takes longer than this may never finish while the primary is down. */
const typicalModificationMs = 10 * minuteMs;

/** Returns the step to take if a failover cannot help, or undefined if a failover might help. */
export const findFailoverAlternative = ({
  availability,
  activity,
  standby,
  detachingRegion,
}: Facts): Step | undefined => {
  if (activity?.kind === 'promotion') {
    const { region, calledAt, ageMs } = activity;
    return ageMs < typicalModificationMs
      ? { code: 'AwaitPromotion', region, calledAt, until: calledAt + typicalModificationMs }
      : { code: 'CallSupport', region, calledAt };
  }
  if (activity?.kind === 'takeover') return { code: 'FollowTakeover' };
  const capacityStep = adviseOnCapacity(availability);
  if (capacityStep) return capacityStep;
  if (detachingRegion) return { code: 'PublishByHand', region: detachingRegion };
  return standby?.isDown ? { code: 'RepairStandby', region: standby.region } : undefined;
};

const adviseOnCapacity = ({ refusal }: Facts['availability']): Step | undefined => {
  if (isFull(refusal)) return { code: 'FreeMemory' };
  return refusal === 'MAXCLIENTS' ? { code: 'CloseConnections' } : undefined;
};

const adviseBeforeFirstUse = ({ deploymentState, problem }: Facts): Step | undefined => {
  if (deploymentState === 'nothing') return { code: 'Deploy' };
  return deploymentState && (problem ? { code: 'Correct', ...problem } : { code: 'AwaitPublication' });
};

const adviseOnApproval = ({
  regionsAwaitingApproval: [region, secondRegion],
  availability,
}: Facts): Step | undefined => {
  if (secondRegion) return { code: 'ChooseRequest' };
  if (region === undefined) return undefined;
  const canWrite = availability.state === 'served' && !availability.isDoubtful;
  return { code: canWrite ? 'AnswerThoughServed' : 'Answer', region };
};

const adviseWhenUnavailable = (facts: Facts): Step =>
  adviseWhenDeleted(facts) ??
  adviseOnActivity(facts) ??
  adviseWhenSeparated(facts) ??
  adviseOnWriteLoss(facts) ??
  adviseOnUnpublishedPrimary(facts) ??
  adviseWhenLockedOut(facts) ??
  findFailoverAlternative(facts) ??
  adviseOnOutage(facts);

const adviseWhenDeleted = ({ isDeleted }: Facts): Step | undefined =>
  isDeleted ? { code: 'RemoveDatastore' } : undefined;

const adviseOnActivity = ({ activity, availability }: Facts): Step | undefined => {
  if (activity?.kind === 'run') return { code: 'FollowRun', region: activity.region };
  if (activity?.kind === 'gameDay') return { code: 'FollowGameDay' };
  return activity?.kind === 'checks' && availability.state === 'unknown'
    ? { code: 'AwaitChecks', region: activity.region }
    : undefined;
};

const adviseWhenSeparated = ({ separated: region, availability }: Facts): Step | undefined => {
  if (region === undefined) return undefined;
  const code = availability.state === 'unserved' ? 'RepairOnlyCluster' : 'CheckSeparated';
  return adviseOnCapacity(availability) ?? { code, region };
};

/** Stopping writes that will be discarded is more urgent than any problem that can be fixed later. */
const adviseOnWriteLoss = ({ problem, successor, isSuccessorConfirmed: isConfirmed }: Facts): Step | undefined => {
  if (problem && getProblemDefinition(problem).dataLossFollowUp) return { code: 'Correct', ...problem };
  return successor === undefined ? undefined : { code: 'KeepWritersAway', region: successor, isConfirmed };
};

const adviseOnUnpublishedPrimary = (facts: Facts): Step | undefined =>
  facts.unpublished === undefined
    ? undefined
    : (adviseOnKnownCause(facts) ?? { code: 'Publish', region: facts.unpublished });

/** `Reconcile` has reported why it is not pointing clients to the primary. */
const adviseOnKnownCause = ({ problem }: Facts): Step | undefined =>
  problem && !isPagedDaily(problem) ? { code: 'Correct', ...problem } : undefined;

/** A primary that rejects credentials is still running. */
const adviseWhenLockedOut = ({ isAuthRejected, availability, standby }: Facts): Step | undefined =>
  isAuthRejected && availability.state === 'unknown'
    ? { code: 'CorrectLogin', ...(standby?.isDown && { blockedStandby: standby.region }) }
    : undefined;

const adviseOnOutage = (facts: Facts): Step => {
  const { availability, primary, standby, activity, otherRegions, regionWithUnknownRole } = facts;
  const isOutageConfirmed = availability.state === 'unserved';
  if (regionWithUnknownRole) return { code: 'AskOtherRegions', region: regionWithUnknownRole };
  const region = getFailoverTarget(facts);
  if (region && standby?.precededBy) return { code: 'DeferTo', region, preferred: standby.precededBy };
  if (activity?.kind === 'change' && activity.ageMs < typicalModificationMs) return { code: 'AwaitChange' };
  if (facts.isContested) return { code: 'FindPrimary' };
  if (region)
    return {
      code: isOutageConfirmed ? 'FailOver' : 'FailOverIfLost',
      region,
      isDeclined: region === facts.declinedTarget,
    };
  if (!isOutageConfirmed || primary === undefined) return adviseInvestigation(facts);
  if (otherRegions === undefined) return { code: 'RepairPrimary', region: primary };
  return { code: otherRegions === 'none' ? 'RepairOnlyCluster' : 'RepairUnlessCutOff', region: primary };
};

const adviseInvestigation = (facts: Facts): Step =>
  adviseOnFailedReads(facts) ?? adviseOnKnownCause(facts) ?? { code: 'AskClients' };

const adviseOnFailedReads = ({ unreadable }: Facts): Step | undefined =>
  unreadable.length > 0 ? { code: 'LookAgain', unreadable } : undefined;

/**
 * The primary accepts writes. Checks whether all clients can reach it, and whether the next failover would work for
 * them.
 */
const adviseWhenAvailable = (facts: Facts): Step => {
  const { separated, isContested, problem, paused, caveat } = facts;
  if (separated) return { code: 'Rebuild', region: separated };
  const urgentStep = adviseOnWriteLoss(facts) ?? (isContested ? { code: 'FindPrimary' } : adviseOnStaleClients(facts));
  if (urgentStep) return urgentStep;
  if (problem) return { code: 'Correct', ...problem };
  if (caveat && caveat.code !== 'EndCooldown') return caveat;
  return adviseOnFailedReads(facts) ?? (paused ? { code: 'Resume', region: paused } : (caveat ?? { code: 'Nothing' }));
};

const adviseOnStaleClients = (facts: Facts): Step | undefined => {
  const { dns, misled: misdirectedRegions, cutOff } = facts.availability;
  if (cutOff) return { code: 'RepairLink', region: cutOff };
  const manualStep: Step | undefined = hasStaleDnsClients(dns)
    ? { code: 'PointDnsClients', dns }
    : misdirectedRegions && { code: 'PointClients', misdirectedRegions };
  if (!manualStep) return undefined;
  return adviseOnActivity(facts) ?? (facts.paused ? { code: 'Resume', region: facts.paused } : manualStep);
};

/**
 * During an outage, a run that changed nothing returns the datastore's next step. Otherwise the step responds to the
 * run's request.
 */
const adviseAfterStop = (
  { region, request, cause }: StoppedRun,
  { step, facts }: { step: Step; facts: Facts },
): Step => {
  const { state } = facts.availability;
  if (state === 'served' && (request === 'automatic' || cause === 'people')) return step;
  if (cause === 'otherRun') return { code: 'AwaitOtherRun' };
  if (cause === 'overtaken') return { code: 'SeeStatus' };
  if (cause === 'slow') return { code: 'TryAgain' };
  if (state === 'unserved' || request === 'automatic' || cause === 'people') return step;
  if (cause === 'alreadyPrimary') return { code: state === 'served' ? 'SwitchOverElsewhere' : 'Publish', region };
  if (request === 'switchover') return { code: cause === 'change' ? 'SwitchOverLater' : 'RemoveCause' };
  if (state === 'unknown') return step.code === 'AskClients' ? { code: 'OverrideIfWrong' } : step;
  return findFailoverAlternative(facts) ?? { code: cause === 'arrivingData' ? 'SwitchOverInstead' : 'OverrideIfWrong' };
};
