import type { Policy } from '../contract/policy.ts';
import { isSeparationAsked } from '../failover/approval.ts';
import { guardTable, objections } from '../failover/guards.ts';
import type { Assessed } from '../health/assess.ts';
import { minuteMs } from '../shared/time.ts';
import type { Observed, Retrigger } from './pass.ts';

/** Passes start a minute apart, or slightly less. */
const earlyMs = 15_000;
/** The pauses between failover runs are 1, 2, 4, 8 and then 15 minutes. */
const maxPauseMs = 15 * minuteMs;
/** While `Reconcile` sees no objection to a promotion, this many runs start a minute apart before the pauses grow. */
const quickRuns = 10;

/** Whether a run was started just now, and none in the two minutes before. */
export const isFreshStart = (before: Retrigger | undefined, { lastAttemptAt }: Retrigger): boolean => {
  if (lastAttemptAt === undefined || lastAttemptAt === before?.lastAttemptAt) return false;
  const last = before?.lastAttemptAt;
  return last === undefined || Date.parse(lastAttemptAt) - Date.parse(last) > 2 * minuteMs;
};

interface Decision {
  readonly start: boolean;
  readonly memory: Retrigger;
}

/**
 * Whether to start a failover run now, and what to remember. An alarm acts only when its state changes, so after a hold
 * or a cooldown it would never start another run. `Reconcile` starts runs as long as the outage lasts, unless the switch
 * forbids it or a run is at work. A run that only waits for people does not block an automatic run.
 */
export const planRetrigger = ({ observation, assessed, memory, isClaimed }: Observed, now: Date): Decision => {
  const { automation, datastore, incident } = observation;
  const { seen, isReady } = outageIn(assessed, { policy: datastore.policy, downSince: memory?.downSince, now });
  const mayTakeOver =
    incident.claim?.yielding === true && automation === 'auto' && isReady && !isSeparationAsked(incident.approval, now);
  const mayStart = (!isClaimed || mayTakeOver) && automation !== 'off' && automation !== 'unreadable';
  return retrigger(memory, { outage: seen, mayStart, isReady, now });
};

type OutageSeen = 'seen' | 'not' | 'unknown';

/** Spaces the runs at growing intervals. Only a check that shows the end of the outage resets them. */
export const retrigger = (
  before: Retrigger | undefined,
  { outage, mayStart, isReady, now }: { outage: OutageSeen; mayStart: boolean; isReady: boolean; now: Date },
): Decision => {
  if (outage === 'not') return { start: false, memory: { attempts: 0 } };
  const { attempts = 0, downSince = now.toISOString(), lastAttemptAt } = before ?? {};
  const doublings = Math.max(0, attempts - 1 - (isReady ? quickRuns : 0));
  const pauseMs = Math.min(minuteMs * 2 ** doublings, maxPauseMs) - earlyMs;
  const sinceMs = lastAttemptAt === undefined ? pauseMs : now.getTime() - Date.parse(lastAttemptAt);
  // An attempt in the future is not ours, and must not suppress new runs.
  const isDue = sinceMs >= pauseMs || sinceMs < -minuteMs;
  if (outage === 'unknown' || !mayStart || !isDue)
    return { start: false, memory: { attempts, downSince, ...(lastAttemptAt && { lastAttemptAt }) } };
  return { start: true, memory: { downSince, attempts: attempts + 1, lastAttemptAt: now.toISOString() } };
};

/** Guards that only a run can check: `Reconcile` reads neither the witness nor the client alarms. */
export const readByRuns: readonly string[] = ['TooFewConfirmations'];

/**
 * Whether there is an outage that a run here could end. It is `seen` at once if clients are shown not to be served, and
 * after the policy's persistence if that is unknown, so that unreadable sources hide no outage.
 *
 * `isReady`: `Reconcile` sees no objection to a promotion, except those for which a run would wait.
 */
export const outageIn = (
  { evidence, situation }: Assessed,
  { policy, downSince, now }: { policy: Policy; downSince: string | undefined; now: Date },
): { readonly seen: OutageSeen; readonly isReady: boolean } => {
  const isTarget = evidence.roles.here === 'SECONDARY';
  const isOver = situation.name === 'separated' || situation.service.state === 'served';
  if (isOver || evidence.roles.here === 'PRIMARY') return { seen: 'not', isReady: false };
  const at = now.getTime();
  const against = objections(evidence, policy, at).filter(
    ({ guard }) => !readByRuns.includes(guard) && !guardTable[guard].waitWhile?.(evidence, policy, at),
  );
  const downMs = downSince === undefined ? 0 : at - Date.parse(downSince);
  const isShown = evidence.badSince !== undefined && situation.service.state === 'unserved';
  const isSeen = isTarget && (isShown || downMs >= policy.persistence * 1000);
  return { seen: isSeen ? 'seen' : 'unknown', isReady: isTarget && against.length === 0 };
};
