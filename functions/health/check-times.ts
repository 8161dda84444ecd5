import type { ProbeMemory } from '../contract/journal.ts';
import { minuteMs } from '../shared/time.ts';

/**
 * The trigger of a check. `queue`: the message for the time `dueAt`. `fallback`: `Probe` is sleeping between checks,
 * because the queue is not delivering. `probe`: any other check, such as the single check in `economy` or the recheck
 * after a failure.
 */
export type CheckTrigger = { readonly by: 'queue'; readonly dueAt: number } | { readonly by: 'fallback' | 'probe' };

/**
 * A message that is later than this is dropped, because the next one is already due. This keeps a backlog from causing
 * a burst of checks.
 */
const maxLateMs = 10_000;

/** One `fast` interval until the next message is due, plus one for its check to finish. */
const maxMessageGapMs = 20_000;

/**
 * The first invocation after a deployment or a Regional outage does not find any messages yet, which is not a fault.
 */
const persistentFallbackMs = 5 * minuteMs;

/**
 * Lists the checks that the invocation for `scheduledAt` queues, which are those for the following minute. EventBridge
 * Scheduler may start a function at any second of its minute, so only the next minute is guaranteed to be in the
 * future. Times that have passed are omitted, as are times that only a wrong clock could explain.
 */
export const listChecksToQueue = (
  scheduledAt: number,
  { now, intervalMs }: { readonly now: number; readonly intervalMs: number },
): readonly { readonly dueAt: number; readonly delaySeconds: number }[] =>
  Array.from({ length: minuteMs / intervalMs }, (_, index) => scheduledAt + minuteMs + index * intervalMs)
    .filter((dueAt) => dueAt > now && dueAt - now <= 3 * minuteMs)
    .map((dueAt) => ({ dueAt, delaySeconds: Math.ceil((dueAt - now) / 1000) }));

/** Whether the message for `dueAt` arrived in time for its check. */
export const isOnTime = (dueAt: number, now: number): boolean => Math.abs(now - dueAt) <= maxLateMs;

/**
 * Whether this message or the next one has already been handled. SQS delivers at least once and in any order. A check
 * immediately after another would not see any data advance, and would count as failed.
 */
export const isDuplicateCheck = (state: ProbeMemory | undefined, trigger: CheckTrigger): boolean => {
  if (trigger.by !== 'queue' || state?.queueDueAt === undefined) return false;
  const aheadMs = state.queueDueAt - trigger.dueAt;
  return aheadMs >= 0 && aheadMs <= maxLateMs;
};

/** Whether the queue has just started a check. `lookedAt` cannot show this, because the fallback also updates it. */
export const isQueueDelivering = (state: ProbeMemory | undefined, now: number): boolean =>
  state?.queueDueAt !== undefined && Math.abs(now - state.queueDueAt) <= maxMessageGapMs;

/** Returns the queue state to store after a check at `at`. */
export const updateQueueState = (
  previous: ProbeMemory | undefined,
  { timer: trigger, at }: { readonly timer: CheckTrigger; readonly at: number },
): Pick<ProbeMemory, 'queueDueAt' | 'queueSilentSince'> => {
  if (trigger.by === 'queue') return { queueDueAt: trigger.dueAt };
  return {
    ...(previous?.queueDueAt !== undefined && { queueDueAt: previous.queueDueAt }),
    ...(trigger.by === 'fallback' && { queueSilentSince: previous?.queueSilentSince ?? at }),
  };
};

/**
 * Returns the time since which `Probe` has been scheduling its own checks instead of the queue, if that has persisted.
 */
export const getPersistentFallbackStart = (state: ProbeMemory | undefined): number | undefined =>
  state?.queueSilentSince !== undefined && state.lookedAt - state.queueSilentSince >= persistentFallbackMs
    ? state.queueSilentSince
    : undefined;
