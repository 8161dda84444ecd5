/**
 * The sandbox's only time source: wall-clock time when running against real servers, and virtual time in a simulation.
 */
export interface Clock {
  /** Milliseconds since the epoch. */
  readonly now: () => number;
  /** Calls back once after `ms`. The returned function cancels the callback. */
  readonly after: (ms: number, callback: () => void) => () => void;
}

/** The system clock. Its timers never keep the process alive. */
export const realClock: Clock = {
  now: () => Date.now(),
  after: (ms, callback) => {
    const timer = setTimeout(callback, ms);
    timer.unref();
    return () => clearTimeout(timer);
  },
};

/** Resolves after `ms` on the given clock. */
export const sleep = (clock: Clock, ms: number): Promise<void> =>
  new Promise((resolve) => {
    clock.after(ms, resolve);
  });

/**
 * A system clock that can be advanced. Callbacks that become due run immediately, in order. `lead` is the offset from
 * system time, in milliseconds. It is stored in shared memory so that `Date` returns the same time in the functions'
 * worker threads.
 */
export class AdjustableClock implements Clock {
  readonly lead = new Float64Array(new SharedArrayBuffer(Float64Array.BYTES_PER_ELEMENT));
  readonly #timers = new Set<Timer>();

  readonly now = (): number => realClock.now() + (this.lead[0] ?? 0);

  readonly after = (ms: number, callback: () => void): (() => void) => {
    const timer: Timer = { dueAt: this.now() + ms, callback, disarm: () => {} };
    this.#timers.add(timer);
    this.#arm(timer);
    return () => this.#cancel(timer);
  };

  /** Returns the time when the next callback is due, or undefined if there is none. */
  nextDue(): number | undefined {
    let next: number | undefined;
    for (const { dueAt } of this.#timers) if (next === undefined || dueAt < next) next = dueAt;
    return next;
  }

  /** Advances the clock. Running functions are also affected, and may miss their deadlines. */
  advance(ms: number): void {
    this.lead[0] = (this.lead[0] ?? 0) + ms;
    const now = this.now();
    const dueTimers = [...this.#timers].filter((timer) => timer.dueAt <= now).sort((a, b) => a.dueAt - b.dueAt);
    for (const timer of this.#timers) this.#arm(timer);
    for (const timer of dueTimers) this.#fire(timer);
  }

  #arm(timer: Timer): void {
    timer.disarm();
    const waitMs = Math.max(0, timer.dueAt - this.now());
    // Node timers can fire a millisecond before `Date` reaches the due time.
    const fireIfDue = (): void => (this.now() < timer.dueAt ? this.#arm(timer) : this.#fire(timer));
    timer.disarm = realClock.after(Math.min(waitMs, maxTimeoutMs), fireIfDue);
  }

  #fire(timer: Timer): void {
    if (!this.#timers.has(timer)) return;
    this.#cancel(timer);
    timer.callback();
  }

  #cancel(timer: Timer): void {
    timer.disarm();
    this.#timers.delete(timer);
  }
}

/** The maximum delay of a Node timer, about 25 days. A timer with a longer delay would fire immediately. */
const maxTimeoutMs = 2 ** 31 - 1;

interface Timer {
  readonly dueAt: number;
  readonly callback: () => void;
  disarm: () => void;
}
