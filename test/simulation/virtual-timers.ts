import TinyQueue from 'tinyqueue';

/** The return value of `setTimeout`, with only the members of Node's timers that are used. */
export class Timer {
  due: number;
  order: number;
  /** Undefined if the timer was cancelled. */
  callback: (() => void) | undefined;

  constructor(due: number, order: number, callback: () => void) {
    this.due = due;
    this.order = order;
    this.callback = callback;
  }

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }
}

/** The longest delay of a timer in Node: https://nodejs.org/api/timers.html#settimeoutcallback-delay-args */
const LONGEST_MS = 2 ** 31 - 1;

/** Orders timers by due time, and those of the same instant by creation. */
const byDue = (a: Timer, b: Timer): number => a.due - b.due || a.order - b.order;

/**
 * Timers on a clock that moves only when one of them fires. A run sets about 1,700 timers per failover, so they are
 * kept simple.
 */
export class VirtualTimers {
  now: number;
  readonly #queue = new TinyQueue<Timer>([], byDue);
  #made = 0;

  constructor(now: number) {
    this.now = now;
  }

  /**
   * Fractions of a millisecond are dropped, and an invalid or negative delay counts as 0. As in Node, a delay above
   * `LONGEST_MS` becomes 1 ms.
   */
  readonly after = (ms: number, callback: () => void): Timer =>
    this.#add(new Timer(this.#dueIn(ms), this.#made++, callback));

  /** Like `after`, but repeatedly, at least 1 ms apart. */
  readonly every = (ms: number, callback: () => void): Timer => {
    const timer = this.after(ms, () => {
      timer.due = this.#dueIn(Math.max(1, ms));
      timer.order = this.#made++;
      this.#add(timer);
      callback();
    });
    return timer;
  };

  /** Cancels a timer of `after` or `every`. Ignores any other value, as `clearTimeout` does. */
  readonly cancel = (timer: unknown): void => {
    if (timer instanceof Timer) timer.callback = undefined;
  };

  /** Drops all timers, and with them everything that their callbacks keep in memory. */
  clear(): void {
    this.#queue.data.length = 0;
    this.#queue.length = 0;
  }

  /** Moves the clock to the next timer and fires it. Returns false if no timer is left. */
  next(): boolean {
    for (let timer = this.#queue.pop(); timer; timer = this.#queue.pop()) {
      if (!timer.callback) continue;
      this.now = timer.due;
      timer.callback();
      return true;
    }
    return false;
  }

  #dueIn(ms: number): number {
    const whole = Math.trunc(Number(ms)) || 0;
    return this.now + (whole > LONGEST_MS ? 1 : Math.max(0, whole));
  }

  #add(timer: Timer): Timer {
    this.#queue.push(timer);
    return timer;
  }
}
