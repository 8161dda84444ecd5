import type { ReconcileMemory } from '../contract/journal.ts';
import type { Policy } from '../contract/policy.ts';
import { guardTable, objections } from '../failover/guards.ts';
import type { Assessed } from '../health/assess.ts';
import { minuteMs } from '../shared/time.ts';

/** Runs of `Reconcile` start a minute apart, or slightly less. */
const earlyMs = 15_000;
/**
 * The longest pause between two failover runs while something speaks against a promotion. The pauses are 1, 2, 4, 8 and
 * then 15 minutes.
 */
const longestPauseMs = 15 * minuteMs;
/**
 * The number of failover runs that start a minute apart before the pauses grow, while nothing that `Reconcile` reads
 * speaks against a promotion.
 */
const quickRuns = 10;

/** The memory of the level trigger: when the outage began, and the runs that were started for it. */
export type Retrigger = Pick<ReconcileMemory, 'downSince' | 'attempts' | 'lastAttemptAt'>;

/** Whether a run was started just now, and none in the two minutes before. */
export const isFreshStart = (before: Retrigger | undefined, { lastAttemptAt }: Retrigger): boolean => {
  if (lastAttemptAt === undefined || lastAttemptAt === before?.lastAttemptAt) return false;
  const last = before?.lastAttemptAt;
  return last === undefined || Date.parse(lastAttemptAt) - Date.parse(last) > 2 * minuteMs;
};

/**
 * Whether to start a failover run now, and what to remember. An alarm acts only when its state changes, so after a
 * hold, a cooldown or a pause it would never start another run. The level trigger starts new runs as long as the outage
 * lasts, at growing intervals. Only a reading that shows the end of the outage resets it; an inconclusive reading does
 * not.
 */
export const retrigger = (
  before: Retrigger | undefined,
  look: {
    readonly outage: 'seen' | 'not' | 'unknown';
    readonly mayStart: boolean;
    /**
     * Nothing that `Reconcile` reads speaks against a promotion. The evidence that the last run lacked may be there by
     * now.
     */
    readonly isReady: boolean;
    readonly now: Date;
  },
): { readonly start: boolean; readonly memory: Retrigger } => {
  const { outage, mayStart, isReady, now } = look;
  if (outage === 'not') return { start: false, memory: { attempts: 0 } };
  const attempts = before?.attempts ?? 0;
  const kept = {
    attempts,
    ...(before?.downSince && { downSince: before.downSince }),
    ...(before?.lastAttemptAt && { lastAttemptAt: before.lastAttemptAt }),
  };
  const downSince = before?.downSince ?? now.toISOString();
  if (outage === 'unknown') return { start: false, memory: { ...kept, downSince } };
  const doublings = Math.max(0, attempts - 1 - (isReady ? quickRuns : 0));
  const pause = Math.min(minuteMs * 2 ** doublings, longestPauseMs) - earlyMs;
  const sinceMs = before?.lastAttemptAt === undefined ? pause : now.getTime() - Date.parse(before.lastAttemptAt);
  // An attempt in the future is not ours, and must not suppress new runs.
  const due = sinceMs >= pause || sinceMs < -minuteMs;
  if (!mayStart || !due) return { start: false, memory: { ...kept, downSince } };
  return { start: true, memory: { downSince, attempts: attempts + 1, lastAttemptAt: now.toISOString() } };
};

/** Guards that only a run can check: `Reconcile` reads neither the witness nor the client alarms. */
export const readByRuns: readonly string[] = ['TooFewConfirmations'];

/**
 * Whether `Reconcile` sees an outage that a run here could end: this Region is SECONDARY, and nothing shows that
 * clients are served. The result is `seen` at once if this reading shows that clients are not served. If it cannot
 * tell, the result is `seen` after the policy's persistence, so that unreadable sources do not hide an outage. The
 * result is `not` only if this reading itself shows that the outage is over.
 *
 * `isReady`: nothing that `Reconcile` can read speaks against a promotion, apart from reasons for which a run waits. So
 * a run is worth starting at once.
 */
export const outageIn = (
  { evidence, situation }: Assessed,
  { policy, downSince, now }: { policy: Policy; downSince: string | undefined; now: Date },
): { readonly seen: 'seen' | 'not' | 'unknown'; readonly isReady: boolean } => {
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
