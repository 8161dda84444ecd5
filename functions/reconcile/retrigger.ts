import type { Policy } from '../contract/policy.ts';
import { applyRecentDecline, isSeparationRequested, proposePromotion } from '../decision/approval.ts';
import { decide } from '../decision/decide.ts';
import { findGuardViolations, guardTable } from '../decision/guards.ts';
import type { PassAssessment } from '../health/assess-observation.ts';
import { minuteMs } from '../shared/time.ts';
import { isApprovalObsolete } from '../state/lock.ts';
import type { ObservedPass, Retrigger } from './pass.ts';

/** Passes start a minute apart, or slightly less. */
const schedulerJitterMs = 15_000;
/** The delays between failover runs are 1, 2, 4, 8 and then 15 minutes. */
const maxBackoffMs = 15 * minuteMs;
/**
 * While `Reconcile` finds nothing that blocks a promotion, this many runs start a minute apart before the backoff
 * begins.
 */
const runsBeforeBackoff = 10;

/** Whether a run has just started, and none started in the previous two minutes. */
export const isFreshStart = (previous: Retrigger | undefined, { lastAttemptAt }: Retrigger): boolean => {
  if (lastAttemptAt === undefined || lastAttemptAt === previous?.lastAttemptAt) return false;
  const previousAttemptAt = previous?.lastAttemptAt;
  return previousAttemptAt === undefined || Date.parse(lastAttemptAt) - Date.parse(previousAttemptAt) > 2 * minuteMs;
};

interface RetriggerPlan {
  readonly start: boolean;
  readonly state: Retrigger;
}

/**
 * Decides whether to start a failover run now, and returns the state to store. An alarm acts only when its state
 * changes, so it would never start another run after a hold or a cooldown. `Reconcile` keeps starting runs while the
 * outage lasts, unless the automation switch forbids it or a run is in progress. A run that is only waiting for
 * approval does not block an automatic run.
 */
export const planRetrigger = ({ observation, assessment, state, isLocked }: ObservedPass, now: Date): RetriggerPlan => {
  const { automation, datastore, incident } = observation;
  const { detection, isReady } = detectOutage(assessment, {
    policy: datastore.policy,
    downSince: state?.downSince,
    now,
  });
  const mayTakeOver =
    incident.claim?.yielding === true &&
    automation === 'auto' &&
    isReady &&
    !isSeparationRequested(incident.approval, now);
  const isAutomationOn = automation !== 'off' && automation !== 'unreadable';
  const mayStart = isAutomationOn && (!isLocked || mayTakeOver || isApprovalObsolete(incident));
  // A run in progress detects changes itself. When automation is turned back on, start a run immediately.
  const expectedAction =
    detection === 'seen' && (mayStart || !isAutomationOn)
      ? describeExpectedDecision({ observation, assessment }, now)
      : undefined;
  return scheduleNextRun(state, { outage: detection, mayStart, isReady, prospect: expectedAction, now });
};

/** Describes what an automatic run would do now, and the guards that it would hit. */
const describeExpectedDecision = (
  { observation, assessment: { evidence } }: Pick<ObservedPass, 'observation' | 'assessment'>,
  now: Date,
): string => {
  const { policy } = observation.datastore;
  const decision = decide(evidence, policy, now.getTime());
  const { action, objections: blockers } = applyRecentDecline(decision, {
    request: observation.incident.approval,
    terms: proposePromotion(observation.name, { decision, evidence }),
    trigger: evidence.trigger,
    failingSince: evidence.badSince,
    seconds: policy.approval,
    now,
  });
  return action === 'hold' ? action : [action, ...blockers.map(({ guard }) => guard)].join(' ');
};

type OutageDetection = 'seen' | 'not' | 'unknown';

interface OutageObservation {
  readonly outage: OutageDetection;
  readonly mayStart: boolean;
  readonly isReady: boolean;
  readonly prospect?: string | undefined;
  readonly now: Date;
}

/**
 * Schedules runs with exponential backoff, which is reset only by a check that shows that the outage has ended. If the
 * expected action of a run changes to anything other than a hold, the delay drops back to a minute.
 */
export const scheduleNextRun = (previous: Retrigger | undefined, observed: OutageObservation): RetriggerPlan => {
  const { outage, mayStart, isReady, prospect: expectedAction = previous?.prospect, now } = observed;
  if (outage === 'not') return { start: false, state: { attempts: 0 } };
  const { attempts = 0, downSince = now.toISOString(), lastAttemptAt } = previous ?? {};
  const hasDecisionChanged = expectedAction !== previous?.prospect && expectedAction !== 'hold';
  const doublings = hasDecisionChanged ? 0 : Math.max(0, attempts - 1 - (isReady ? runsBeforeBackoff : 0));
  const delayMs = Math.min(minuteMs * 2 ** doublings, maxBackoffMs) - schedulerJitterMs;
  const elapsedMs = lastAttemptAt === undefined ? delayMs : now.getTime() - Date.parse(lastAttemptAt);
  // An attempt with a future timestamp is invalid, and must not suppress new runs.
  const shouldStart = outage === 'seen' && mayStart && (elapsedMs >= delayMs || elapsedMs < -minuteMs);
  // A changed action counts as new until a run is started for it.
  const storedAction = hasDecisionChanged && !shouldStart ? previous?.prospect : expectedAction;
  const runs = shouldStart
    ? { attempts: attempts + 1, lastAttemptAt: now.toISOString() }
    : { attempts, ...(lastAttemptAt && { lastAttemptAt }) };
  return { start: shouldStart, state: { downSince, ...runs, ...(storedAction && { prospect: storedAction }) } };
};

/**
 * Whether there is an outage that a run in this Region could end. It is `seen` immediately if clients are known to be
 * unable to write. If that is unknown, it is `seen` after the policy's persistence period, so that unreadable sources
 * cannot hide an outage.
 *
 * `isReady` means that nothing blocks a promotion, apart from guards that a run would wait for.
 */
export const detectOutage = (
  { evidence, health }: PassAssessment,
  { policy, downSince, now }: { policy: Policy; downSince: string | undefined; now: Date },
): { readonly detection: OutageDetection; readonly isReady: boolean } => {
  const isTarget = evidence.roles.here === 'SECONDARY';
  const hasOutageEnded = health.name === 'separated' || health.availability.state === 'served';
  if (hasOutageEnded || evidence.roles.here === 'PRIMARY') return { detection: 'not', isReady: false };
  const at = now.getTime();
  const blockers = findGuardViolations(evidence, policy, at).filter(
    // A run may find more confirmations than this pass.
    ({ guard }) => guard !== 'TooFewConfirmations' && !guardTable[guard].waitWhile?.(evidence, policy, at),
  );
  const downMs = downSince === undefined ? 0 : at - Date.parse(downSince);
  const isConfirmed = evidence.badSince !== undefined && health.availability.state === 'unserved';
  const isSeen = isTarget && (isConfirmed || downMs >= policy.persistence * 1000);
  return { detection: isSeen ? 'seen' : 'unknown', isReady: isTarget && blockers.length === 0 };
};
