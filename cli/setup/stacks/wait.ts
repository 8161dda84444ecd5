import type { Stack } from '@aws-sdk/client-cloudformation';
import { classifyCallFailure, isThrottled } from '../../../functions/shared/call-result.ts';
import { formatErrorSummary } from '../../output/failure.ts';
import { terminal } from '../../output/terminal.ts';
import type { StackConnection } from './connect.ts';
import { explainDeployFailure, formatContinueHint, StackFailed } from './explain.ts';
import { describeStack, isInProgress, listResources, reviewStatus } from './read-stack.ts';

const minuteMs = 60_000;
const maxIntervalMs = 5000;
const maxOutageMs = 5 * minuteMs;
/** Deleting a function in a VPC alone can take 40 minutes. */
const maxWaitMinutes = 120;

export const printProgress = (name: string, text: string): void =>
  terminal.printMessage({ text: `${name}: ${text}`, style: 'dim' });

/** Reads a value until it is final, tolerating throttling and brief outages. Throws `StackFailed`. */
export const poll = async <T>(
  { clock, name, target }: StackConnection,
  { read, isFinal }: { readonly read: (elapsedMs: number) => Promise<T>; readonly isFinal: (value: T) => boolean },
): Promise<T> => {
  const start = clock.now().getTime();
  const getElapsedMs = (): number => clock.now().getTime() - start;
  let lastResponseMs = 0;
  for (let intervalMs = 500; getElapsedMs() < maxWaitMinutes * minuteMs; intervalMs += 500) {
    await clock.sleep(Math.min(intervalMs, maxIntervalMs));
    try {
      const value = await read(getElapsedMs());
      if (isFinal(value)) return value;
      lastResponseMs = getElapsedMs();
    } catch (cause) {
      const isTransient = isThrottled(cause) || classifyCallFailure(cause) === 'dark';
      if (isTransient && getElapsedMs() - lastResponseMs < maxOutageMs) continue;
      const reason = explainDeployFailure(formatErrorSummary(cause), target);
      throw new StackFailed(`${reason}. ${formatContinueHint(name)}`, { cause });
    }
  }
  throw new StackFailed(`stopped waiting after ${maxWaitMinutes} minutes. ${formatContinueHint(name)}`);
};

/**
 * Waits until no operation is in progress, and reports progress once a minute. Undefined if the stack is gone. Any read
 * can be stale, even after a newer one, so a state that may predate the operation must last for a minute to count as
 * its result. https://github.com/aws/aws-cdk-cli/issues/1802
 */
export const waitForStack = async (
  connection: StackConnection,
  before: Stack | undefined,
  { isDeletion = false } = {},
): Promise<Stack | undefined> => {
  let reportedMinutes = 0;
  let latest = before;
  let staleSinceMs: number | undefined;
  const mayBeStale = (stack: Stack | undefined): boolean => {
    if (!stack) return !isDeletion;
    if (getOperationTime(stack) < getOperationTime(latest)) return true;
    return stack.StackStatus === reviewStatus || (!isInProgress(stack.StackStatus) && isSameState(stack, before));
  };
  const result = await poll(connection, {
    read: async (elapsedMs) => {
      const stack = await describeStack(connection);
      if (mayBeStale(stack)) staleSinceMs ??= elapsedMs;
      else [latest, staleSinceMs] = [stack, undefined];
      const minutes = Math.floor(elapsedMs / minuteMs);
      if (minutes > reportedMinutes && isInProgress(stack?.StackStatus)) {
        reportedMinutes = minutes;
        printProgress(
          connection.name,
          `${stack?.StackStatus} after ${minutes} min${await describePending(connection)}`,
        );
      }
      return { stack, elapsedMs };
    },
    isFinal: ({ stack, elapsedMs }) =>
      !isInProgress(stack?.StackStatus) && (staleSinceMs === undefined || elapsedMs - staleSinceMs >= minuteMs),
  });
  return result.stack;
};

const getOperationTime = (stack: Stack | undefined): number =>
  (stack?.LastUpdatedTime ?? stack?.CreationTime)?.getTime() ?? 0;

export const isSameState = (left: Stack | undefined, right: Stack | undefined): boolean =>
  left?.StackStatus === right?.StackStatus && left?.LastUpdatedTime?.getTime() === right?.LastUpdatedTime?.getTime();

/** Reads a stack, after waiting for any operation that an interrupted command left running. */
export const settleStack = async (connection: StackConnection): Promise<Stack | undefined> => {
  const stack = await describeStack(connection);
  if (!isInProgress(stack?.StackStatus)) return stack;
  printProgress(connection.name, `waiting for an earlier operation (${stack?.StackStatus})`);
  return waitForStack(connection, stack, { isDeletion: stack?.StackStatus === 'DELETE_IN_PROGRESS' });
};

const describePending = async (connection: StackConnection): Promise<string> => {
  const resources = await listResources(connection).catch(() => []);
  const [first, ...others] = resources.filter(({ ResourceStatus }) => isInProgress(ResourceStatus));
  if (!first) return '';
  return `, waiting for ${first.LogicalResourceId}${others.length > 0 ? ` and ${others.length} more` : ''}`;
};
