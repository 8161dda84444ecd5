import assert from 'node:assert/strict';
import type { Redis } from 'ioredis';
import { pollUntil } from '../../../sandbox/drill/poll-until.ts';
import type { Certificate } from '../../../sandbox/redis/certificates.ts';
import { createFleet, type Fleet } from '../../../sandbox/redis/fleet.ts';
import type { RedisNode } from '../../../sandbox/redis/redis-node.ts';
import { findRedisServer } from '../../../sandbox/redis/server.ts';
import { Cleanup } from '../../../sandbox/world/options.ts';
import { Front } from '../front.ts';
import { Writer } from './writer.ts';

export const key = 'failover:primary';
const login = { username: 'shop', password: 'secret' };

export interface Member {
  readonly front: Front;
  node: RedisNode;
}

export interface Setting {
  /** Starts the writer under test. */
  readonly command: readonly string[];
  /** A certificate for localhost. */
  readonly certificate: Certificate;
  /** The timeout for each wait. */
  readonly patienceMs: number;
}

/**
 * Two real servers that require TLS and authentication. Both accept writes and neither replicates, so a key's location
 * shows which server executed its command. There is no orchestrator: the caller sets `failover:primary`.
 */
export class Stage {
  readonly east: Member;
  readonly west: Member;
  readonly #setting: Setting;
  readonly #fleet: Fleet;
  readonly #writers: Writer[] = [];

  /** Runs on a new stage, checks that no command was executed twice, and cleans up. */
  static async play<Result>(setting: Setting, act: (stage: Stage) => Promise<Result>): Promise<Result> {
    const cleanup = new Cleanup();
    try {
      const ids = ['east', 'west', 'spare'];
      const fleet = createFleet(findRedisServer() ?? 'redis-server', { ids, login: { password: 'unused' } });
      cleanup.add(fleet.stop);
      for (const node of fleet.nodes.values()) await startNode(node);
      const memberAt = async (node: RedisNode): Promise<Member> => {
        const front = await Front.open(setting.certificate, { path: node.socket });
        cleanup.add(() => front.close());
        return { front, node };
      };
      const stage = new Stage(setting, fleet, await memberAt(fleet.node('east')), await memberAt(fleet.node('west')));
      cleanup.add(() => stage.#writers.map((writer) => writer.stop()));
      const result = await act(stage);
      assert.deepEqual(await stage.#executedTwice(), [], 'a command was executed twice');
      return result;
    } finally {
      await cleanup.run();
    }
  }

  private constructor(setting: Setting, fleet: Fleet, east: Member, west: Member) {
    this.#setting = setting;
    this.#fleet = fleet;
    this.east = east;
    this.west = west;
  }

  /** Sets the key on these members. */
  async announce(value: string, members: readonly Member[] = [this.east, this.west]): Promise<void> {
    await Promise.all(members.map(({ node }) => node.control.set(key, value)));
  }

  start(): Writer {
    const { command, certificate } = this.#setting;
    const members = {
      'us-east-1': `localhost:${this.east.front.port}`,
      'us-west-2': `localhost:${this.west.front.port}`,
    };
    const writer = new Writer(command, { members, login, caFile: certificate.caFile });
    this.#writers.push(writer);
    return writer;
  }

  /** Routes new connections to the member to another node that has the same key. */
  async replaceNode(member: Member): Promise<void> {
    const spare = this.#fleet.node('spare');
    await spare.control.set(key, String(await member.node.control.get(key)));
    member.node = spare;
    member.front.target = { path: spare.socket };
  }

  async waitFor(what: string, holds: () => boolean | Promise<boolean>): Promise<void> {
    const end = performance.now() + this.#setting.patienceMs;
    assert.ok(await pollUntil(holds, { isTimedOut: () => performance.now() > end }), `waited in vain for ${what}`);
  }

  /**
   * Waits until the key has been read from the member so many times that a client must have acted on the first
   * response.
   */
  async checked({ front }: Member): Promise<void> {
    const enough = front.keyReads + 4;
    await this.waitFor('health checks', () => front.keyReads >= enough);
  }

  /** Waits until this member has acknowledged three consecutive new writes from the writer. */
  async writesTo({ node }: Member, writer: Writer): Promise<void> {
    const since = Date.now();
    await this.waitFor(`writes to ${node.id}`, async () => {
      const keys = writer.acknowledged(since).map((written) => written.key);
      return keys.length >= 3 && (await node.control.exists(keys.slice(-3))) === 3;
    });
  }

  /** Waits until the writer has failed twice in a row after this call. */
  async fails(writer: Writer): Promise<void> {
    const from = writer.written.length;
    const last = () => writer.written.slice(from).slice(-2);
    await this.waitFor('failed writes', () => last().length === 2 && last().every(({ error }) => error !== undefined));
  }

  /** Returns the keys of the writer's commands that the member has executed. */
  executedBy({ node }: Member, { name }: Writer): Promise<string[]> {
    return node.control.keys(`${name}:*`);
  }

  async #executedTwice(): Promise<string[]> {
    const all = await Promise.all([...this.#fleet.nodes.values()].map(({ control }) => countersIn(control)));
    const totalOf = (name: string): number => all.reduce((sum, counters) => sum + (counters.get(name) ?? 0), 0);
    return all.flatMap((counters) => [...counters.keys()]).filter((name) => totalOf(name) > 1);
  }
}

/** As in many applications, the user is not allowed to run `INFO` or `ROLE`. */
const startNode = async (node: RedisNode): Promise<void> => {
  await node.start();
  await node.control.acl('SETUSER', login.username, 'on', `>${login.password}`, '~*', '+@all', '-@dangerous');
};

/** Returns the number of times that each writer key was incremented on this server. */
export const countersIn = async (redis: Redis): Promise<ReadonlyMap<string, number>> => {
  const keys = await redis.keys('writer-*');
  const values = keys.length === 0 ? [] : await redis.mget(keys);
  return new Map(keys.map((name, index) => [name, Number(values[index])]));
};
