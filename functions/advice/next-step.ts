import type { Region } from '../contract/region.ts';
import { isDaily, rowOf } from '../problems/problem.ts';
import { areAnyStranded } from '../publication/dns-lines.ts';
import { isFull } from '../shared/redis-errors.ts';
import { minuteMs } from '../shared/time.ts';
import type { Facts, Stopped } from './facts.ts';
import type { Step } from './step.ts';

/**
 * Chooses the single next step for pages, stopped runs, `gdf status` and `gdf ready`. Pure and total. The alternatives
 * are listed in order of urgency.
 *
 * Invariants, checked by test/functions/advice/next-step.test.ts:
 *
 * 1. A step only suggests a failover if `failoverTarget` allows it.
 * 2. `Nothing` requires proof that all clients can write.
 */
export const nextStep = (facts: Facts): Step => {
  const step =
    beforeFirstUse(facts) ??
    whileAsking(facts) ??
    (facts.availability.state === 'served' ? whileServed(facts) : whileNotServed(facts));
  return facts.stopped ? afterStop(facts.stopped, { step, facts }) : step;
};

/**
 * Returns the Region that an operator may be advised to fail over to. A failover loses data, so this requires evidence
 * that the primary is failing and a standby that was read successfully. A failed read is not evidence of failure.
 */
export const failoverTarget = (facts: Facts): Region | undefined => {
  const { availability, isPrimarySilent, standby, separated, unpublished } = facts;
  const hasSign = availability.state === 'unserved' || (availability.state === 'unknown' && isPrimarySilent);
  return hasSign && !separated && !unpublished && !insteadOfFailover(facts) ? standby?.region : undefined;
};

/** A change that takes longer than this may never finish while the primary is down. */
const usualChangeMs = 10 * minuteMs;

/** Returns the step to take if a failover cannot help, or undefined if a failover might help. */
export const insteadOfFailover = ({ availability, underWay, standby, leaving }: Facts): Step | undefined => {
  if (underWay?.kind === 'promotion') {
    const { region, calledAt, ageMs } = underWay;
    return ageMs < usualChangeMs
      ? { code: 'AwaitPromotion', region, calledAt, until: calledAt + usualChangeMs }
      : { code: 'CallSupport', region, calledAt };
  }
  if (underWay?.kind === 'takeover') return { code: 'FollowTakeover' };
  const room = makeRoom(availability);
  if (room) return room;
  if (leaving) return { code: 'PublishByHand', region: leaving };
  return standby?.isDown ? { code: 'RepairStandby', region: standby.region } : undefined;
};

const makeRoom = ({ refusal }: Facts['availability']): Step | undefined => {
  if (isFull(refusal)) return { code: 'FreeMemory' };
  return refusal === 'MAXCLIENTS' ? { code: 'CloseConnections' } : undefined;
};

const beforeFirstUse = ({ deployed, problem }: Facts): Step | undefined => {
  if (deployed === 'nothing') return { code: 'Deploy' };
  return deployed && (problem ? { code: 'Correct', ...problem } : { code: 'AwaitPublication' });
};

const whileAsking = ({ asking: [region, another], availability }: Facts): Step | undefined => {
  if (another) return { code: 'ChooseRequest' };
  if (region === undefined) return undefined;
  const isServed = availability.state === 'served' && !availability.isDoubtful;
  return { code: isServed ? 'AnswerThoughServed' : 'Answer', region };
};

const whileNotServed = (facts: Facts): Step =>
  followWork(facts) ??
  whileSeparated(facts) ??
  protectWrites(facts) ??
  leadToPrimary(facts) ??
  whileLockedOut(facts) ??
  insteadOfFailover(facts) ??
  endOutage(facts);

const followWork = ({ underWay, availability }: Facts): Step | undefined => {
  if (underWay?.kind === 'run') return { code: 'FollowRun', region: underWay.region };
  if (underWay?.kind === 'gameDay') return { code: 'FollowGameDay' };
  return underWay?.kind === 'checks' && availability.state === 'unknown'
    ? { code: 'AwaitChecks', region: underWay.region }
    : undefined;
};

const whileSeparated = ({ separated: region, availability }: Facts): Step | undefined => {
  if (region === undefined) return undefined;
  const code = availability.state === 'unserved' ? 'RepairOnlyCluster' : 'CheckSeparated';
  return makeRoom(availability) ?? { code, region };
};

/** Stopping writes that will be discarded takes priority over anything that can be repaired later. */
const protectWrites = ({ problem, successor }: Facts): Step | undefined => {
  if (problem && rowOf(problem).afterLoss) return { code: 'Correct', ...problem };
  return successor === undefined ? undefined : { code: 'KeepWritersAway', region: successor };
};

const leadToPrimary = (facts: Facts): Step | undefined =>
  facts.unpublished === undefined ? undefined : (knownCause(facts) ?? { code: 'Publish', region: facts.unpublished });

/** `Reconcile` has reported why it is not pointing clients to the primary. */
const knownCause = ({ problem }: Facts): Step | undefined =>
  problem && !isDaily(problem) ? { code: 'Correct', ...problem } : undefined;

/** A primary that rejects credentials is still running. */
const whileLockedOut = ({ isLoginRefused, availability }: Facts): Step | undefined =>
  isLoginRefused && availability.state === 'unknown' ? { code: 'CorrectLogin' } : undefined;

const endOutage = (facts: Facts): Step => {
  const { availability, primary, standby, underWay, others, blind } = facts;
  const isCertain = availability.state === 'unserved';
  if (blind) return { code: 'AskOtherRegions', region: blind };
  const region = failoverTarget(facts);
  if (region && standby?.after) return { code: 'DeferTo', region, preferred: standby.after };
  if (underWay?.kind === 'change' && underWay.ageMs < usualChangeMs) return { code: 'AwaitChange' };
  if (facts.isContested) return { code: 'FindPrimary' };
  if (region) return { code: isCertain ? 'FailOver' : 'FailOverIfLost', region };
  if (!isCertain || primary === undefined) return findOut(facts);
  if (others === undefined) return { code: 'RepairPrimary', region: primary };
  return { code: others === 'none' ? 'RepairOnlyCluster' : 'RepairUnlessCutOff', region: primary };
};

const findOut = (facts: Facts): Step => lookAgain(facts) ?? knownCause(facts) ?? { code: 'AskClients' };

const lookAgain = ({ unread }: Facts): Step | undefined =>
  unread.length > 0 ? { code: 'LookAgain', unread } : undefined;

/**
 * The primary accepts writes. Checks whether all clients can reach it, and whether the next failover would work for
 * them.
 */
const whileServed = (facts: Facts): Step => {
  const { separated, isContested, problem, paused, remark } = facts;
  if (separated) return { code: 'Rebuild', region: separated };
  const urgent = protectWrites(facts) ?? (isContested ? { code: 'FindPrimary' } : leadStranded(facts));
  if (urgent) return urgent;
  if (problem) return { code: 'Correct', ...problem };
  if (remark && remark.code !== 'EndCooldown') return remark;
  return lookAgain(facts) ?? (paused ? { code: 'Resume', region: paused } : (remark ?? { code: 'Nothing' }));
};

const leadStranded = (facts: Facts): Step | undefined => {
  const { dns, misled, cutOff } = facts.availability;
  if (cutOff) return { code: 'RepairLink', region: cutOff };
  const byHand: Step | undefined = areAnyStranded(dns)
    ? { code: 'PointDnsClients', dns }
    : misled && { code: 'PointClients', misled };
  if (!byHand) return undefined;
  return followWork(facts) ?? (facts.paused ? { code: 'Resume', region: facts.paused } : byHand);
};

/**
 * During an outage, a run that changed nothing returns the datastore's next step. Otherwise the step responds to the
 * run's request.
 */
const afterStop = ({ region, request, by }: Stopped, { step, facts }: { step: Step; facts: Facts }): Step => {
  const { state } = facts.availability;
  if (state === 'served' && (request === 'automatic' || by === 'people')) return step;
  if (by === 'otherRun') return { code: 'AwaitOtherRun' };
  if (by === 'overtaken') return { code: 'SeeStatus' };
  if (by === 'slow') return { code: 'TryAgain' };
  if (state === 'unserved' || request === 'automatic' || by === 'people') return step;
  if (by === 'alreadyPrimary') return { code: state === 'served' ? 'SwitchOverElsewhere' : 'Publish', region };
  if (request === 'switchover') return { code: by === 'change' ? 'SwitchOverLater' : 'RemoveCause' };
  if (state === 'unknown') return step.code === 'AskClients' ? { code: 'OverrideIfWrong' } : step;
  return insteadOfFailover(facts) ?? { code: by === 'arrivingData' ? 'SwitchOverInstead' : 'OverrideIfWrong' };
};
