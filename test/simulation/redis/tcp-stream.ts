import type { Place } from '../../../sandbox/aws/service.ts';
import type { Traffic } from './paths.ts';
import type { Surroundings } from './surroundings.ts';
import { delayOf } from './travel.ts';

export interface OneWayPath {
  readonly from: Place;
  readonly to: Place;
  readonly traffic: Traffic;
}

/**
 * One direction of a TCP connection: messages arrive in order. Messages that a cut holds back are delivered when the
 * cut ends, unless the connection was closed in the meantime.
 */
export class TcpStream {
  readonly #path: OneWayPath;
  readonly #around: Surroundings;
  readonly #held: (() => void)[] = [];
  #busyUntil = Number.NEGATIVE_INFINITY;
  #sentAt: number | undefined;
  #stopListening: (() => void) | undefined;
  #closed = false;

  constructor(oneWayPath: OneWayPath, around: Surroundings) {
    this.#path = oneWayPath;
    this.#around = around;
  }

  /** Delivers a message. If the path is open, this happens at once, without a timer or a promise. */
  deliver(action: () => void): void {
    if (this.#closed) return;
    const { from, to, traffic } = this.#path;
    const { clock, paths, random } = this.#around;
    const delay = this.#held.length > 0 ? undefined : delayOf(paths.connects(from, to, traffic), random);
    if (delay === undefined) {
      this.#hold(action);
      return;
    }
    const now = clock.now();
    // Messages that are sent at the same instant travel in one packet.
    const at = Math.max(now + (now === this.#sentAt ? 0 : delay), this.#busyUntil);
    this.#sentAt = now;
    if (at <= now) {
      action();
      return;
    }
    this.#busyUntil = at;
    clock.after(at - now, action);
  }

  close(): void {
    this.#closed = true;
    this.#held.length = 0;
    this.#stopListening?.();
  }

  #hold(action: () => void): void {
    this.#held.push(action);
    this.#stopListening ??= this.#around.paths.onChange(() => this.#release());
  }

  #release(): void {
    const { from, to, traffic } = this.#path;
    if (this.#around.paths.connects(from, to, traffic) === 'cut') return;
    this.#stopListening?.();
    this.#stopListening = undefined;
    for (const action of this.#held.splice(0)) this.deliver(action);
  }
}
