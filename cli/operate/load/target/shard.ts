import { setTimeout } from 'node:timers/promises';
import { keepUsageError, UsageError } from '../../../output/usage-error.ts';
import type { RdbKey } from '../rdb/parser.ts';
import { type Connection, ConnectionClosed } from './connection.ts';
import {
  explainMissingDatabase,
  explainMissingModule,
  explainOldEngine,
  explainReplica,
  explainReply,
} from './errors.ts';
import { type NodeState, parseNodeState } from './node-state.ts';
import { createRateLimiter, defaultRate, type RateLimiter } from './rate-limiter.ts';
import { createRestoreEncoder, type EncodedRestores, encodeCommands, getError, type Reply } from './resp.ts';

/**
 * Replies after which the command has not run. AWS does not document the text of a serverless cache's throttling. A
 * durable cluster answers `CLUSTERDOWN` until its transaction log has caught up.
 */
const transientPattern = /^(BUSY|TRYAGAIN|LOADING|CLUSTERDOWN) |^[^'"`]*(throttl|ECPU|too many requests|try again)/i;
/** 51 s in all. */
const backoffsMs = [100, 200, 400, 800, 1600, 3200, 6400, 12_800, 12_800, 12_800];

const keysPerLookup = 50;

export interface ShardOptions {
  readonly name: string;
  readonly accessString: string;
  readonly isReplicatedGlobally: boolean;
  /** All shards share it, because a serverless cache has one allowance. */
  readonly serverlessLimiter: RateLimiter;
  /** Opens another connection to the same address, and logs in. */
  readonly connect: () => Promise<Connection>;
}

type Parts<Item> = AsyncIterable<readonly Item[]> | Iterable<readonly Item[]>;

/** The commands that a load sends to one primary. Every method rejects with `UsageError`, and runs one at a time. */
export class Shard {
  readonly name: string;
  /** From the last `readState`. */
  state: NodeState = parseNodeState('');
  readonly #options: ShardOptions;
  readonly #replicationLimiter: RateLimiter | undefined;
  readonly #encodeRestores = createRestoreEncoder();
  #batchEncoders = [createRestoreEncoder(), createRestoreEncoder()] as const;
  #connection: Connection;
  #db = 0;

  constructor(connection: Connection, options: ShardOptions) {
    this.#connection = connection;
    this.name = options.name;
    this.#options = options;
    this.#replicationLimiter = options.isReplicatedGlobally ? createRateLimiter(defaultRate) : undefined;
  }

  get isServerless(): boolean {
    return this.state.maxBytes === undefined;
  }

  async call(...words: readonly string[]): Promise<Reply | undefined> {
    const [reply] = await this.#send([words], encodeCommands);
    if (getError(reply) !== undefined) throw this.explain(words.join(' '), reply);
    return reply;
  }

  async readState(): Promise<NodeState> {
    this.state = parseNodeState(String(await this.call('INFO')));
    return this.state;
  }

  /** How often the node has run `FLUSHALL` or `FLUSHDB`. A serverless cache does not say. */
  async countFlushes(): Promise<number> {
    const statistics = this.isServerless ? '' : String(await this.call('INFO', 'commandstats'));
    return [...statistics.matchAll(/cmdstat_flush(?:all|db):calls=(\d+)/g)].reduce(
      (sum, [, calls]) => sum + Number(calls),
      0,
    );
  }

  assertPrimary(): void {
    if (!this.state.isPrimary) throw explainReplica(this.name);
  }

  /** Returns the keys that exist. */
  async findExisting(keys: readonly RdbKey[]): Promise<readonly RdbKey[]> {
    await this.#select(keys);
    const existing: RdbKey[] = [];
    // In cluster mode, the keys of one command must share a slot.
    for await (const part of this.limitReads(keys, () => 1))
      existing.push(...(await this.#lookUp(part, this.state.isCluster ? 1 : keysPerLookup)));
    return existing;
  }

  /** Sends commands to the database of these keys, and returns their replies, including errors. */
  async pipeline(keys: readonly RdbKey[], commands: readonly (readonly string[])[]): Promise<readonly Reply[]> {
    await this.#select(keys);
    return this.#send(commands, encodeCommands);
  }

  /** Yields the items in parts, each when a serverless cache's rate allows it to be read. */
  limitReads<Item>(items: readonly Item[], countEcpus: (item: Item) => number): Parts<Item> {
    return this.isServerless ? this.#options.serverlessLimiter.pace(items, countEcpus) : [items].filter(isNotEmpty);
  }

  /** Counts a read that `limitReads` has not. */
  chargeRead(ecpus: number): void {
    if (this.isServerless) this.#options.serverlessLimiter.charge(ecpus);
  }

  /** Yields the keys in parts, each when the rate allows it to be restored. */
  limitRate<Key extends RdbKey>(keys: readonly Key[]): Parts<Key> {
    if (this.isServerless) return this.#options.serverlessLimiter.pace(keys, countRestoreEcpus);
    return this.#replicationLimiter?.pace(keys, countKilobytes) ?? [keys].filter(isNotEmpty);
  }

  /** Encodes small keys for `restore`, also while it runs. The result is valid until the call after the next. */
  prepareRestores(keys: readonly RdbKey[]): EncodedRestores {
    this.#batchEncoders = [this.#batchEncoders[1], this.#batchEncoders[0]];
    return this.#batchEncoders[0](keys);
  }

  /** Returns the reply for each key. */
  async restore(keys: readonly RdbKey[], commands = this.#encodeRestores(keys)): Promise<readonly Reply[]> {
    await this.#select(keys);
    return this.#send(keys, commands);
  }

  /**
   * Restores a key that may be above the node's limits for a request. The node then closes the connection, with or
   * without a reply. Returns undefined in that case, once a new connection has shown that nothing else has happened.
   */
  async restoreAlone(key: RdbKey): Promise<Reply | undefined> {
    const result = await this.restore([key]).catch(keepUsageError);
    const isError = result instanceof UsageError;
    if (isError && !(result.cause instanceof ConnectionClosed)) throw result;
    if (!isError && !isProtocolError(result[0])) return result[0];
    const { runId } = this.state;
    this.#connection.close();
    this.#connection = await this.#options.connect();
    this.#db = 0;
    if ((await this.readState()).runId !== runId)
      throw new UsageError(`${this.name} has restarted or failed over, and may lack some of the keys`);
    this.assertPrimary();
    return undefined;
  }

  /**
   * Checks that the node would accept such a key, without writing. It checks permissions, options and the RDB version
   * before it decodes a payload, so it must get as far as rejecting an unknown encoding. Only a module can decode its
   * own values, so one of those is sent as it is, but as having expired.
   */
  async assertAccepts(key: RdbKey, send = (trial: RdbKey) => this.restore([trial])): Promise<void> {
    const hasValue = key.end > key.start;
    const encoding = hasValue ? key.encoding : { ...key.encoding, id: 255 };
    const [reply] = await send({ ...key, encoding, expiresAt: 1 });
    const error = getError(reply);
    if (error === undefined || isExisting(reply) || (isUndecodable(reply) && !hasValue)) return;
    if (isUndecodable(reply)) throw explainMissingModule(this.name, key);
    throw /payload version|syntax error/.test(error)
      ? explainOldEngine(this.name, key)
      : this.explain('RESTORE', reply);
  }

  explain(command: string, reply: Reply | undefined): UsageError {
    const { accessString } = this.#options;
    return explainReply(this.name, { command, error: getError(reply) ?? 'an unexpected reply', accessString });
  }

  /** `EXISTS` returns a count. Usually none or all of a group exist, and only the other groups need a closer look. */
  async #lookUp(keys: readonly RdbKey[], groupSize: number): Promise<readonly RdbKey[]> {
    const groups: (readonly RdbKey[])[] = [];
    for (let at = 0; at < keys.length; at += groupSize) groups.push(keys.slice(at, at + groupSize));
    const commands = groups.map((group) => ['EXISTS', ...group.map(({ name }) => name)]);
    const counts = await this.#send(commands, encodeCommands);
    const existing: RdbKey[] = [];
    const undecided: RdbKey[] = [];
    groups.forEach((group, index) => {
      const count = counts[index];
      if (typeof count !== 'number') throw this.explain('EXISTS', count);
      if (count > 0) (count < group.length ? undecided : existing).push(...group);
    });
    return undecided.length === 0 ? existing : [...existing, ...(await this.#lookUp(undecided, 1))];
  }

  /** Never pipelined: after a failed `SELECT`, the next commands would write to the wrong database. */
  async #select([key]: readonly RdbKey[]): Promise<void> {
    if (!key || key.db === this.#db) return;
    const [reply] = await this.#send([['SELECT', String(key.db)]], encodeCommands);
    if (getError(reply)?.startsWith('ERR')) throw explainMissingDatabase(this.name, key);
    if (reply !== 'OK') throw this.explain('SELECT', reply);
    this.#db = key.db;
  }

  /** Sends a command for each item, and repeats those that were throttled. */
  async #send<T>(
    items: readonly T[],
    encode: (items: readonly T[]) => readonly Buffer[],
    [waitMs, ...laterWaitsMs]: readonly number[] = backoffsMs,
  ): Promise<readonly Reply[]> {
    const replies = await this.#connection.send(encode(items), items.length).catch((cause: Error) => {
      throw new UsageError(
        `the connection to ${this.name} was lost (${cause.message}): check the node and the path to it`,
        { cause },
      );
    });
    if (waitMs === undefined || !replies.some(isTransient)) return replies;
    this.#options.serverlessLimiter.slowDown();
    await setTimeout(waitMs);
    const throttled = items.filter((_, index) => isTransient(replies[index]));
    // The waits grow only while nothing gets through.
    const retries = [
      ...(await this.#send(throttled, encode, throttled.length < items.length ? backoffsMs : laterWaitsMs)),
    ];
    return replies.map((reply) => (isTransient(reply) ? (retries.shift() ?? reply) : reply));
  }
}

const isNotEmpty = (items: readonly unknown[]): boolean => items.length > 0;

const countKilobytes = ({ name, storedBytes }: RdbKey): number => Math.max(1, (name.length + storedBytes) / 1000);

/**
 * A serverless cache also bills the CPU time, which grows with a value's elements and its uncompressed size, as its
 * memory does. https://aws.amazon.com/elasticache/pricing/
 */
const countRestoreEcpus = ({ memoryBytes }: RdbKey): number => Math.max(1, memoryBytes / 1000);

const matchesError =
  (pattern: RegExp) =>
  (reply: Reply | undefined): boolean =>
    typeof reply === 'object' && pattern.test(getError(reply) ?? '');

const isTransient = matchesError(transientPattern);
const isProtocolError = matchesError(/^ERR Protocol error/);
export const isOutOfMemory = matchesError(/^OOM /);
export const isExisting = matchesError(/^BUSYKEY/);
export const isUndecodable = matchesError(/^ERR Bad data format/);
