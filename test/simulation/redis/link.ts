import type { Node } from './node.ts';
import type { StreamEntry } from './stream.ts';
import type { Surroundings } from './surroundings.ts';
import { delayOf, replicates, replicationWay } from './travel.ts';

/** Keys that the product itself writes. If they are lost, no user loses data. */
const ours = /^failover:/;

/** The connection of a replica to its source. https://valkey.io/topics/replication/ */
export class Link {
  state: 'down' | 'up' = 'down';
  /** Undefined if the link has never been up. */
  downSince: number | undefined;
  lastHeard = Number.NEGATIVE_INFINITY;
  readonly #node: Node;
  readonly #around: Surroundings;
  #source: Node | undefined;
  /** The source's replication id when the connection was made. */
  #history = '';
  /** When the next change arrives. The delay is drawn once for each change. */
  #due: { readonly start: number; readonly at: number } | undefined;
  #lastDue = 0;
  #disarm: () => void = () => {};

  constructor(node: Node, around: Surroundings) {
    this.#node = node;
    this.#around = around;
  }

  /** The replica. */
  get owner(): Node {
    return this.#node;
  }

  /** The offset that the replica has reached. */
  get position(): number {
    return this.#node.stream.offset;
  }

  /** Whether the source has accepted an application write that the replica has not applied. */
  get isBehind(): boolean {
    const stream = this.#source?.stream;
    for (let entry = stream?.next(this.position); entry; entry = stream?.next(entry.end))
      if (entry.change.kind === 'set' && !ours.test(entry.change.key)) return true;
    return false;
  }

  /** The time since which the source has not heard from the replica, which reports its offset every second. */
  silentSince(now: number): number {
    return this.#node.awake && this.#reaches(this.#source) ? now : this.lastHeard;
  }

  /** Begins in sync, for the initial state of a world. */
  begin(): void {
    const source = this.#node.upstream;
    if (!source) return;
    this.#copy(source);
    this.#up(source);
  }

  tick(now: number): void {
    if (this.#node.role === 'master') return;
    if (this.state === 'up') {
      // Another node has replaced the source.
      if (this.#source !== this.#node.upstream) {
        this.broken();
        return;
      }
      this.pump();
      if (now - this.lastHeard >= this.#around.times.replTimeoutMs) this.broken();
    } else this.connect();
  }

  /**
   * Continues from the backlog if possible, and otherwise copies everything. If the source cannot serve yet, the next
   * attempt follows in a second.
   */
  connect(): void {
    const source = this.#node.upstream;
    if (this.state !== 'down' || !this.#node.awake || !source?.awake) return;
    // A replica without a link to its own source cannot serve others (`NOMASTERLINK`). Neither can a node that is
    // loading.
    if (source.role === 'slave' && source.link.state !== 'up') return;
    if (source.ailments.has('loading') || !this.#reaches(source)) return;

    const { stream } = this.#node;
    if (source.stream.continues(stream.id, stream.offset)) {
      const sameHistory = stream.id === source.stream.id;
      stream.continueAs(source.stream);
      this.#up(source);
      if (!sameHistory) this.#node.dropCopies();
    } else this.#resync(source);
  }

  /** Applies every change that has arrived by now. A timer applies the next one. */
  pump(): void {
    const source = this.#source;
    if (this.state !== 'up' || !source || !this.#node.awake) return;
    if (source.stream.id !== this.#history || !source.running) {
      this.sourceGone();
      return;
    }
    const { stream } = this.#node;
    for (let entry = source.stream.next(stream.offset); entry; entry = source.stream.next(stream.offset)) {
      const due = this.#dueOf(entry, source);
      if (due === undefined) return;
      const now = this.#around.clock.now();
      if (due > now) {
        this.#arm(due - now);
        return;
      }
      // A paused replica still reads what its source sends.
      this.lastHeard = now;
      if (this.#node.holdsBack(entry.change)) return;
      this.#node.write(entry.change);
    }
    // The next change is no longer in the backlog.
    if (stream.offset < source.stream.offset) this.broken();
  }

  /** The source closed the connection or was silent for too long. Reconnects at once. */
  broken(): void {
    this.drop();
    this.connect();
  }

  /** The source closed the connection. The replica only notices this if packets from the source arrive. */
  sourceGone(): void {
    if (this.#reaches(this.#source)) this.broken();
  }

  drop(): void {
    if (this.state === 'up') {
      this.downSince = this.#around.clock.now();
      this.#note('redis:LinkDown');
    }
    this.#disarm();
    this.#source?.copies.delete(this);
    this.#source = undefined;
    this.#due = undefined;
    this.state = 'down';
  }

  #up(source: Node): void {
    this.#source = source;
    this.#history = source.stream.id;
    source.copies.add(this);
    this.state = 'up';
    this.lastHeard = this.#around.clock.now();
    this.#lastDue = 0;
    this.#note('redis:LinkUp');
    this.pump();
  }

  #resync(source: Node): void {
    const dropped = this.#copy(source);
    this.#note('redis:Resynced', { dropped });
    this.#node.dropCopies();
    this.#up(source);
  }

  /** Copies everything from the source. Returns the users' keys that only this node had. */
  #copy(source: Node): readonly string[] {
    const dropped = this.#node.data.keys.filter((key) => !source.data.has(key) && !ours.test(key));
    this.#node.data.copy(source.data);
    source.stream.begin();
    this.#node.stream.adopt(source.stream);
    return dropped;
  }

  /** When the next change arrives. Undefined while the path is cut. Changes keep their order, as over TCP. */
  #dueOf(entry: StreamEntry, source: Node): number | undefined {
    if (!this.#reaches(source)) return undefined;
    if (this.#due?.start !== entry.start) {
      const { paths, random, times } = this.#around;
      const delay = delayOf(replicationWay(source, this.#node, paths), random) ?? 0;
      const lag = source.cluster.region === this.#node.cluster.region ? 0 : times.replicationLagMs;
      this.#due = { start: entry.start, at: Math.max(entry.at + delay + lag, this.#lastDue) };
    }
    this.#lastDue = this.#due.at;
    return this.#due.at;
  }

  #reaches(source: Node | undefined): boolean {
    return source !== undefined && replicates(source, this.#node, this.#around.paths);
  }

  #arm(ms: number): void {
    this.#disarm();
    this.#disarm = this.#around.clock.after(ms, () => this.pump());
  }

  #note(name: string, more: Record<string, unknown> = {}): void {
    const { id, cluster } = this.#node;
    const detail = { node: id, cluster: cluster.id, ...more };
    this.#around.history.append({ kind: 'effect', region: cluster.region, name, detail });
  }
}
