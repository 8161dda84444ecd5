import type { Clock } from '../../sandbox/clock.ts';
import { VirtualTimers } from './virtual-timers.ts';

/**
 * How many times the microtask queue must drain before the current work counts as done, because work may be deferred to
 * the next tick. The event loop itself need not turn, because nothing in a run waits for sockets, files or threads.
 */
const QUIET_TICKS = 2;

/**
 * After this many steps the event loop turns nevertheless, so that messages are sent, signals are handled, and a test
 * can reach its timeout.
 */
const STEPS_PER_TURN = 1000;

const realImmediate = globalThis.setImmediate;

export interface VirtualTime {
  readonly clock: Clock;
  /**
   * Resolves when the current work is done and before the next timer fires. Multiple callers resume in key order, so
   * the order of simultaneous events does not depend on how warm an SDK client is.
   */
  readonly quiet: (key: () => string) => Promise<void>;
  /**
   * Lets virtual time pass until `work` has settled. Rejects if no timer is left that could settle it, or at the time
   * limit.
   */
  readonly drive: <T>(work: Promise<T>, limits: { readonly untilMs: number }) => Promise<T>;
  /** Restores the machine's own time. Timers that are left never fire. */
  readonly uninstall: () => void;
}

/** Thrown when a run cannot continue. */
class Stalled extends Error {
  override readonly name = 'Stalled';
}

/**
 * Replaces the machine's timers and `Date` by virtual ones, and `Math.random` by a seeded one, for one run. The next
 * timer fires as soon as the current work is done, so a run takes only as long as its computation.
 */
export const installVirtualTime = ({ start, random }: { start: number; random: () => number }): VirtualTime => {
  const timers = new VirtualTimers(start);
  const giveBack = installGlobals(timers);
  const machineRandom = Math.random;
  Math.random = random;
  const clock: Clock = {
    now: () => timers.now,
    after: (ms, callback) => {
      const timer = timers.after(ms, callback);
      return () => timers.cancel(timer);
    },
  };
  const waiting: Waiting[] = [];
  return {
    clock,
    quiet: (key) => new Promise((resolve) => waiting.push({ key, resolve })),
    drive: (work, { untilMs }) => drive({ timers, waiting }, work, untilMs),
    uninstall: () => {
      Math.random = machineRandom;
      giveBack();
      timers.clear();
    },
  };
};

interface Waiting {
  readonly key: () => string;
  readonly resolve: () => void;
}

/** Usually only one caller waits. Its key is then not computed. */
const inOrder = (waiting: readonly Waiting[]): readonly Pick<Waiting, 'resolve'>[] =>
  waiting.length === 1
    ? waiting
    : waiting
        .map(({ key, resolve }) => ({ key: key(), resolve }))
        .sort((a, b) => (a.key < b.key ? -1 : Number(a.key > b.key)));

interface Machine {
  readonly timers: VirtualTimers;
  readonly waiting: Waiting[];
}

const drive = async <T>({ timers, waiting }: Machine, work: Promise<T>, untilMs: number): Promise<T> => {
  let settled = false;
  const end = (): void => {
    settled = true;
  };
  work.then(end, end);
  for (let step = 1; ; step += 1) {
    if (step % STEPS_PER_TURN === 0) await turnOfTheLoop();
    for (let tick = 0; tick < QUIET_TICKS; tick += 1) await microtasksDone();
    if (settled) return await work;
    if (waiting.length > 0) {
      for (const { resolve } of inOrder(waiting.splice(0))) resolve();
      continue;
    }
    if (timers.now > untilMs)
      throw new Stalled(`the run is not over at ${new Date(timers.now).toISOString()}, its limit of virtual time`);
    if (!timers.next()) throw new Stalled('the run waits for something, and no timer is left to bring it');
  }
};

/** Node runs the next tick only once no microtask is left. */
const microtasksDone = (): Promise<void> =>
  new Promise((resolve) => {
    process.nextTick(resolve);
  });

const turnOfTheLoop = (): Promise<void> =>
  new Promise((resolve) => {
    realImmediate(resolve);
  });

type Callback = (...given: unknown[]) => void;

/** Replaces the machine's timers and `Date`. The returned function restores them. */
const installGlobals = (timers: VirtualTimers): (() => void) => {
  const { setTimeout, clearTimeout, setInterval, clearInterval } = globalThis;
  const machines = { setTimeout, clearTimeout, setInterval, clearInterval, Date: globalThis.Date };
  Object.assign(globalThis, {
    setTimeout: (callback: Callback, ms = 0, ...given: unknown[]) => timers.after(ms, () => callback(...given)),
    clearTimeout: timers.cancel,
    setInterval: (callback: Callback, ms = 0, ...given: unknown[]) => timers.every(ms, () => callback(...given)),
    clearInterval: timers.cancel,
    Date: dateOf(timers),
  });
  return () => void Object.assign(globalThis, machines);
};

/**
 * The machine's `Date` with virtual time. `instanceof` also accepts dates that were made with the machine's own `Date`.
 */
const dateOf = (timers: VirtualTimers): DateConstructor => {
  const Machine = globalThis.Date;
  class VirtualDate extends Machine {
    constructor(...given: [number]) {
      if (given.length < 1) super(timers.now);
      else super(...given);
    }

    static override now(): number {
      return timers.now;
    }

    static override [Symbol.hasInstance](value: unknown): boolean {
      return value instanceof Machine;
    }
  }
  // The cast hides that a class cannot be called without `new`, which nobody does with `Date`.
  return VirtualDate as unknown as DateConstructor;
};
