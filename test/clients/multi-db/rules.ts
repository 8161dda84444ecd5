import assert from 'node:assert/strict';
import { setTimeout as wait } from 'node:timers/promises';
import type { Redis } from 'ioredis';
import { key, type Member, type Stage } from './stage.ts';
import type { Writer } from './writer.ts';

/** Resolves if the program follows the rule. `Stage.play` also checks that no command is executed twice. */
type Rule = (stage: Stage) => Promise<void>;

const neverWrote = async (stage: Stage, member: Member, writer: Writer): Promise<void> =>
  assert.deepEqual(await stage.executedBy(member, writer), [], `${member.node.id} executed a write`);

/** A process that writes to us-east-1. */
const running = async (stage: Stage): Promise<Writer> => {
  await stage.announce('1 us-east-1');
  const writer = stage.start();
  await stage.writesTo(stage.east, writer);
  return writer;
};

/** The key in us-east-1 still points to us-east-1, which responds before us-west-2. */
const oldPrimaryRespondsFirst =
  (old: string, newer: string): Rule =>
  async (stage) => {
    const { east, west } = stage;
    await stage.announce(old, [east]);
    await stage.announce(newer, [west]);
    west.front.setDark(true);
    const writer = stage.start();
    await stage.waitFor('the first health check', () => east.front.keyReads > 0);
    // The latency of a distant Region.
    await wait(100);
    west.front.setDark(false);
    await stage.writesTo(west, writer);
    await neverWrote(stage, east, writer);
  };

type Damage = (redis: Redis) => Promise<unknown>;

/** Neither member has a valid key for a while. */
const withoutKey =
  (inEast: Damage, inWest: Damage): Rule =>
  async (stage) => {
    const { east, west } = stage;
    const old = await running(stage);
    await Promise.all([inEast(east.node.control), inWest(west.node.control)]);
    await Promise.all([stage.checked(east), stage.checked(west)]);
    const fresh = stage.start();
    await stage.waitFor('the first attempt of the new process', () => fresh.written.length > 0);
    await stage.writesTo(east, old);
    await neverWrote(stage, east, fresh);
    await stage.announce('1 us-east-1', [east]);
    await stage.writesTo(east, fresh);
    for (const writer of [old, fresh]) await neverWrote(stage, west, writer);
  };

const oldKeyRestored: Rule = async (stage) => {
  const { east, west } = stage;
  await stage.announce('2 us-west-2');
  const writer = stage.start();
  await stage.writesTo(west, writer);
  await stage.announce('1 us-east-1');
  await Promise.all([stage.checked(east), stage.checked(west)]);
  await stage.writesTo(west, writer);
  await neverWrote(stage, east, writer);
};

const primaryUnresponsive: Rule = async (stage) => {
  const { east, west } = stage;
  const writer = await running(stage);
  east.front.setDark(true);
  await stage.fails(writer);
  await stage.checked(west);
  east.front.setDark(false);
  await stage.writesTo(east, writer);
  await neverWrote(stage, west, writer);
};

const noMemberNamed: Rule = async (stage) => {
  const { east, west } = stage;
  const writer = await running(stage);
  await stage.announce('2 eu-west-1', [west]);
  await stage.checked(west);
  await stage.fails(writer);
  const before = await stage.executedBy(east, writer);
  await stage.checked(east);
  assert.equal((await stage.executedBy(east, writer)).length, before.length, 'east executed a write');
  await neverWrote(stage, west, writer);
  await stage.announce('3 us-west-2', [west]);
  await stage.writesTo(west, writer);
};

/**
 * A failover within us-east-1: the same name resolves to another node, but the open connections stay on the old one.
 */
const nodeReplaced =
  (retire: (old: Member) => unknown): Rule =>
  async (stage) => {
    const { east, west } = stage;
    const writer = await running(stage);
    const old = { ...east };
    await stage.replaceNode(east);
    await retire(old);
    await stage.writesTo(east, writer);
    await neverWrote(stage, west, writer);
  };

const replyLost: Rule = async (stage) => {
  const { east } = stage;
  const writer = await running(stage);
  east.front.losesReplies = true;
  await stage.fails(writer);
  east.front.losesReplies = false;
  await stage.writesTo(east, writer);
};

/**
 * A program only waits about a second for a member's first response, so these rules do not run concurrently with
 * others.
 */
export const startupRules: Readonly<Record<string, Rule>> = {
  'a new process skips a replaced primary that responds first': oldPrimaryRespondsFirst('9 us-east-1', '10 us-west-2'),
  'with equal counters, the later Region wins': oldPrimaryRespondsFirst('2 us-east-1', '2 us-west-2'),
};

/**
 * The rules for every program in docs/clients/multi-db. The tests run the Node program, and the benchmark runs all of
 * them.
 */
export const rules: Readonly<Record<string, Rule>> = {
  'without the key, a running process writes and a new one waits': withoutKey(
    (redis) => redis.del(key),
    (redis) => redis.del(key),
  ),
  'a key of another type, or with too long a counter, counts as missing': withoutKey(
    (redis) => redis.multi().del(key).hset(key, 'region', 'us-west-2').exec(),
    (redis) => redis.set(key, '1000000000000 us-west-2'),
  ),
  'a key that is not UTF-8, or ends in a newline, counts as missing': withoutKey(
    (redis) => redis.set(key, Buffer.from('9 us-west-2\xff', 'latin1')),
    (redis) => redis.set(key, '9 us-west-2\n'),
  ),
  'a key of 17 MiB, or with too long a Region, counts as missing': withoutKey(
    // A server with this limit closes a connection that requests the whole value.
    (redis) =>
      redis
        .multi()
        .config('SET', 'client-output-buffer-limit', 'normal 1mb 0 0')
        .setrange(key, 17 * 2 ** 20, 'x')
        .exec(),
    (redis) => redis.set(key, `9 us-${'w'.repeat(35)}-2`),
  ),
  'a running process ignores an older key that was restored': oldKeyRestored,
  'while the primary is unresponsive, no other member gets a write': primaryUnresponsive,
  'while the key does not point to a member, no member gets a write': noMemberNamed,
  'it leaves an unresponsive node for the new node behind the same name': nodeReplaced(({ front }) =>
    front.abandonConnections(),
  ),
  'it leaves a READONLY node for the new node behind the same name': nodeReplaced(({ node, front }) =>
    node.follow({ host: '127.0.0.1', port: front.port }),
  ),
  'a command whose reply is lost is not retried': replyLost,
};
