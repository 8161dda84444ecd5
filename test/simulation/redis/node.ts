import type { NodeSample } from '../../../sandbox/aws/services/elasticache/metrics.ts';
import type { Cluster } from './cluster.ts';
import { Dataset } from './dataset.ts';
import { Link } from './link.ts';
import type { NodeCondition } from './model-redis.ts';
import { bytesOf, type Change, Stream } from './stream.ts';
import { randomId, type Surroundings } from './surroundings.ts';

/** A connection that must learn when the node's process ends. */
export interface Attached {
  readonly processEnded: () => void;
}

export interface NodeName {
  readonly id: string;
  readonly host: string;
  readonly ip: string;
}

/** A cache node. It has one server process at a time, and continues to exist when the process ends. */
export class Node {
  readonly id: string;
  readonly host: string;
  readonly ip: string;
  readonly cluster: Cluster;
  readonly shard: number;
  readonly data = new Dataset();
  readonly stream: Stream;
  readonly link: Link;
  /** The links of the replicas that are connected to this node. */
  readonly copies = new Set<Link>();
  readonly connections = new Set<Attached>();
  readonly ailments = new Set<NodeCondition>();
  /** The error reply to every command, if one is set. */
  refusal: string | undefined;
  slowMs = 0;
  running = true;
  /** How often its process was started. */
  starts = 1;
  frozen = false;
  /** How many keys its process has changed. The model never saves its data, which would lower this count. */
  changes = 0;
  /** How often its process has executed each command, by the name in `INFO commandstats`. */
  readonly calls = new Map<string, number>();
  /** The node's replication source. Undefined for a node that accepts writes. */
  follows: 'own-primary' | Cluster | undefined;
  /** The read commands since the last sample. */
  reads = 0;
  /** The last three hours, which is as long as the simulated CloudWatch keeps them. */
  readonly samples: Omit<NodeSample, 'cluster' | 'node'>[] = [];
  #sampled = { minute: 0, changes: 0 };
  #pingedAt: number;
  /** The bytes of the timestamps that the node added itself while replicating from another Region. */
  #ownBytes = 0;
  /** Messages that arrived while the process was frozen. */
  readonly #waiting: (() => void)[] = [];
  /** Writes that a pause holds back until `#pausedUntil`. */
  readonly #held: (() => void)[] = [];
  #pausedUntil = 0;
  /** ElastiCache operations that the process has not been able to apply yet. They survive the end of the process. */
  readonly #orders: (() => void)[] = [];
  readonly #around: Surroundings;

  constructor(name: NodeName, place: { cluster: Cluster; shard: number }, around: Surroundings) {
    this.id = name.id;
    this.host = name.host;
    this.ip = name.ip;
    this.cluster = place.cluster;
    this.shard = place.shard;
    this.#around = around;
    this.#pingedAt = around.clock.now();
    this.stream = new Stream(randomId(around.random), around.times.replBacklogBytes);
    this.link = new Link(this, around);
  }

  get awake(): boolean {
    return this.running && !this.frozen;
  }

  get role(): 'master' | 'slave' {
    return this.follows === undefined ? 'master' : 'slave';
  }

  /** The role that the node reports. */
  get shownRole(): 'master' | 'slave' {
    const isMaster =
      this.role === 'master' || (this.#copiesAnotherRegion && this.#around.behaviour.secondarySaysMaster);
    return isMaster !== this.ailments.has('role-lies') ? 'master' : 'slave';
  }

  /** The offset that the node reports. */
  get shownOffset(): number {
    return this.stream.offset + this.#ownBytes;
  }

  /** Whether it has fewer replicas than `min-replicas-to-write` demands. One counts until it is silent for 10 s. */
  get lacksReplicas(): boolean {
    const { behaviour, clock } = this.#around;
    if (behaviour.minReplicasToWrite === 0 || this.role !== 'master') return false;
    const now = clock.now();
    const good = [...this.copies].filter((link) => now - link.silentSince(now) <= 10_000);
    return good.length < behaviour.minReplicasToWrite;
  }

  get #copiesAnotherRegion(): boolean {
    return this.follows !== undefined && this.follows !== 'own-primary';
  }

  /** The node that this one replicates now. */
  get upstream(): Node | undefined {
    if (this.follows === undefined) return undefined;
    const cluster = this.follows === 'own-primary' ? this.cluster : this.follows;
    const leader = cluster.shards[this.shard]?.leader;
    return leader === this ? undefined : leader;
  }

  /** Handles a message that has arrived: now, or after a thaw if the process is frozen, or never if it is down. */
  receive(action: () => void): void {
    if (this.frozen && this.running) this.#waiting.push(action);
    else if (this.running && this.slowMs > 0) this.#around.clock.after(this.slowMs, () => this.running && action());
    else if (this.running) action();
  }

  get isPaused(): boolean {
    return this.#pausedUntil > this.#around.clock.now();
  }

  /** Executes a write now, or after the pause of writes if the client is still connected. */
  takeWrite(action: () => void, isWanted: () => boolean): void {
    if (this.isPaused) this.#held.push(() => isWanted() && this.takeWrite(action, isWanted));
    else action();
  }

  /** The bytes in use, at 1 KiB for each key. A server also buffers each waiting write. */
  get usedMemory(): number {
    return (this.data.size + this.#held.length) * 1024;
  }

  /** Accepts an ElastiCache test write, which does not leave a key. Returns false if the write would hang. */
  respondsToWrites(): boolean {
    if (!this.awake || this.isPaused) return false;
    if (this.role === 'master') this.write({ kind: 'delete', keys: ['elasticache:health'] });
    return true;
  }

  /** Whether a change of its source has to wait. Pings and timestamps before the first write pass. */
  holdsBack({ kind }: Change): boolean {
    return this.isPaused && this.#around.behaviour.pausedSecondary === 'stops' && (kind === 'set' || kind === 'delete');
  }

  /**
   * Pauses writes until `end`, or ends the pause if that is now. A later time never shortens a pause. Waiting writes are
   * executed at its end, after the commands that have arrived already.
   */
  pauseUntil(end: number): void {
    const { clock, history } = this.#around;
    this.#pausedUntil = end > clock.now() ? Math.max(end, this.#pausedUntil) : end;
    const detail = { cluster: this.cluster.id, shard: this.shard, until: end, role: this.role };
    const name = 'redis:Paused';
    history.append({
      kind: 'effect',
      region: this.cluster.region,
      name,
      detail: { ...detail, isBehind: this.link.isBehind },
    });
    clock.after(end - clock.now(), () => {
      if (this.isPaused) return;
      for (const action of this.#held.splice(0)) action();
      this.link.pump();
    });
  }

  /** Applies an ElastiCache operation as soon as the process can. */
  obey(order: () => void): void {
    if (this.awake) order();
    else this.#orders.push(order);
  }

  /** Applies a change, from a client or from the node's source, and replicates it. */
  write(change: Change): void {
    this.#apply(change);
    this.#tell(change);
  }

  countCall(command: string): void {
    this.calls.set(command, (this.calls.get(command) ?? 0) + 1);
  }

  /** Replicates `source` from now on. Without `source`, the node accepts writes under a new replication id. */
  follow(source: 'own-primary' | Cluster | undefined): void {
    if (source === undefined && this.follows === undefined) return;
    this.follows = source;
    this.link.drop();
    if (source === undefined) {
      this.stream.shift(randomId(this.#around.random));
      this.dropCopies();
    } else this.link.connect();
  }

  /** The periodic work that Redis does in its cron. Called every second. */
  tick(now: number): void {
    if (!this.awake) return;
    this.#sample(now);
    const { timestamps, secondaryAddsTimestamps } = this.#around.behaviour;
    const timestamp = { kind: 'timestamp', at: now } as const;
    if (secondaryAddsTimestamps && this.#copiesAnotherRegion) this.#ownBytes += bytesOf(timestamp);
    if (this.role === 'master') {
      this.expire(now);
      if (this.copies.size > 0 && now - this.#pingedAt >= this.#around.times.replPingPeriodMs) {
        this.#pingedAt = now;
        this.write({ kind: 'ping' });
      }
      if (this.copies.size > 0 && timestamps) this.write(timestamp);
    } else this.link.tick(now);
  }

  /**
   * Removes expired keys. The removal is replicated but does not count as a change. Keys do not expire during a pause.
   */
  expire(now: number): void {
    const keys = this.isPaused ? [] : this.data.takeExpired(now);
    if (keys.length > 0) this.#tell({ kind: 'delete', keys });
  }

  /** Disconnects the replicas. They reconnect at once, and so learn of the changed replication history. */
  dropCopies(): void {
    for (const link of [...this.copies]) link.sourceGone();
  }

  kill(): void {
    if (!this.running) return;
    this.running = false;
    this.frozen = false;
    this.#waiting.length = 0;
    this.#held.length = 0;
    this.#pausedUntil = 0;
    this.changes = 0;
    this.calls.clear();
    this.#ownBytes = 0;
    this.data.clear();
    this.stream.renew(randomId(this.#around.random));
    this.link.drop();
    for (const connection of [...this.connections]) connection.processEnded();
    this.connections.clear();
    this.dropCopies();
  }

  /** Starts the process again, empty. */
  start(): void {
    if (this.running) return;
    this.running = true;
    this.starts += 1;
    this.#goOn();
  }

  refuse(error: string | undefined): void {
    this.refusal = error;
  }

  slow(ms: number): void {
    this.slowMs = ms;
  }

  freeze(): void {
    this.frozen = this.running;
  }

  thaw(): void {
    if (!this.frozen) return;
    this.frozen = false;
    this.#goOn();
  }

  #sample(now: number): void {
    const minute = Math.floor(now / 60_000);
    if (minute === this.#sampled.minute) return;
    const writes = Math.max(0, this.changes - this.#sampled.changes);
    const sample = { at: now, isPrimary: this.role === 'master', keys: this.data.size, reads: this.reads, writes };
    if (this.samples.push(sample) > 180) this.samples.shift();
    this.reads = 0;
    this.#sampled = { minute, changes: this.changes };
  }

  #goOn(): void {
    for (const action of this.#waiting.splice(0)) action();
    for (const order of this.#orders.splice(0)) order();
    this.link.tick(this.#around.clock.now());
  }

  #apply(change: Change): void {
    if (change.kind === 'set') {
      this.data.set(change.key, change.value, change.expiresAt);
      this.changes += 1;
    } else if (change.kind === 'delete') {
      for (const key of change.keys) this.data.delete(key);
      this.changes += change.keys.length;
    }
  }

  #tell(change: Change): void {
    // A primary that never had a replica has no backlog, and its offset does not move.
    if (this.copies.size === 0 && this.stream.offset === 0) return;
    this.stream.append(change, this.#around.clock.now());
    for (const link of this.copies) link.pump();
  }
}
