import type { ReconcileMemory } from '../contract/journal.ts';

const minuteMs = 60_000;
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
