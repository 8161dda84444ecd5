import { syncBuiltinESMExports } from 'node:module';
import timers from 'node:timers/promises';

interface Sleep {
  readonly dueAt: number;
  readonly end: () => void;
}

const sleeps = new Set<Sleep>();

/**
 * Lets `wake` end the sleeps of `node:timers/promises` after `Date` has been set forward. They otherwise run in real
 * time. A timer with options is a timeout, and is left alone.
 */
export const replaceSleep = (): void => {
  const systemSleep = timers.setTimeout;
  const sleep = (ms = 0, value?: unknown, options?: Parameters<typeof systemSleep>[2]): Promise<unknown> => {
    if (options) return systemSleep(ms, value, options);
    return new Promise((resolve) => {
      const end = (): void => {
        clearTimeout(timer);
        sleeps.delete(entry);
        resolve(value);
      };
      const timer = setTimeout(end, ms);
      const entry = { dueAt: Date.now() + ms, end };
      sleeps.add(entry);
    });
  };
  Object.assign(timers, { setTimeout: sleep });
  syncBuiltinESMExports();
};

/**
 * Ends the sleeps that are due by `Date`. Returns the time until which this thread will do nothing but sleep, or 0 if
 * it is at work. A sleep may be the time limit of a call, so none is ended while a socket or another timer is active.
 */
export const wake = (): number => {
  const awaited = process.getActiveResourcesInfo().filter((kind) => kind !== 'MessagePort' && kind !== 'PipeWrap');
  if (sleeps.size === 0 || awaited.length > sleeps.size) return 0;
  const due = [...sleeps].filter(({ dueAt }) => dueAt <= Date.now());
  for (const { end } of due) end();
  return due.length > 0 ? 0 : Math.min(...[...sleeps].map(({ dueAt }) => dueAt));
};
