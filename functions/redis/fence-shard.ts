import type { FencedShard, FenceRequest } from '../contract/fence.ts';
import { redisKeys } from '../contract/names.ts';
import type { CacheConnection } from '../middleware/cache-network.ts';
import { findPauseLimit, pauseLimitCodes } from '../shared/pause-limits.ts';
import { classifyCacheFailure } from '../shared/redis-errors.ts';
import { parseReplicationInfo } from '../shared/replication-info.ts';
import { readValue } from './garbled-values.ts';
import { getInfoField, readFenceRecord, readIdentity, readLoad } from './node-info.ts';

/** The TTL of a marker. It outlives the longest promotion, and the marker is deleted when the fence is lowered. */
const markerTtlMs = 3_900_000;
/** The TTL of a marker that only measures replication lag. */
const trialTtlMs = 10_000;

interface FenceCommand extends Pick<FenceRequest, 'act' | 'mark' | 'count'> {
  /** How long to pause writes from now, in milliseconds. */
  readonly leaseMs: number;
  /** A Unix timestamp in milliseconds. */
  readonly now: number;
}

/**
 * Performs a `FenceCache` action on one shard's node, and reports the node's state afterwards. A rejected command
 * changes nothing, and its error code is returned as `refusal`. Rejects if the connection breaks.
 */
export const fenceShard = async (
  node: CacheConnection,
  { tag, command, getErrorCode }: { tag: string; command: FenceCommand; getErrorCode: (error: unknown) => string },
): Promise<FencedShard> => {
  const actionResult = await actions[command.act](node, tag, command).catch((error: unknown) => ({
    refusal: getErrorCode(error),
  }));
  const [server, replication, persistence, markerState] = await Promise.all([
    node.call('INFO', 'server'),
    node.call('INFO', 'replication'),
    command.count ? node.call('INFO', 'persistence') : '',
    readMarker(node, tag, command).catch((error: unknown) => {
      // While a node is loading data from its new primary, it reports its role but cannot read the marker.
      if (command.act !== 'renew' || classifyCacheFailure(error).refusal !== 'LOADING') throw error;
      return { marked: false };
    }),
  ]);
  const { role, offset } = parseReplicationInfo(String(replication));
  return {
    shard: tag,
    role,
    ...markerState,
    ...parseIdentity(String(server)),
    ...(offset && { position: offset.position }),
    ...parseChanges(String(persistence)),
    ...actionResult,
  };
};

/** Resolves to any response fields in addition to the node's state. */
type FenceAction = (
  node: CacheConnection,
  tag: string,
  command: FenceCommand,
) => Promise<Pick<FencedShard, 'changesBefore' | 'refusal'> | undefined>;

const buildPauseCommand = (leaseMs: number) => ['CLIENT', 'PAUSE', leaseMs, 'WRITE'] as const;

/**
 * Runs the commands in one transaction, atomically and with no other client's commands in between. Resolves to their
 * replies, or rejects with the first error.
 */
const runTransaction = async (
  node: CacheConnection,
  commands: readonly (readonly [string, ...(string | number)[]])[],
) => {
  const [, ...results] = await Promise.all([
    node.call('MULTI'),
    ...commands.map(([name, ...args]) => node.call(name, ...args)),
    node.call('EXEC'),
  ]);
  const replies: readonly unknown[] = [results.at(-1)].flat();
  const firstError = replies.find((reply) => reply instanceof Error);
  if (firstError) throw firstError;
  return replies;
};

const getPluggedValue = (mark: string): string => `${mark}/plug`;

const readMarker = async (
  node: CacheConnection,
  tag: string,
  { mark }: FenceCommand,
): Promise<Pick<FencedShard, 'marked' | 'plugged'>> => {
  const value = await readValue(node, redisKeys.fence(tag, mark));
  return value === getPluggedValue(mark) ? { marked: true, plugged: true } : { marked: value === mark };
};

const hasOurMarker = async (node: CacheConnection, tag: string, command: FenceCommand): Promise<boolean> =>
  (await readMarker(node, tag, command)).marked;

const readRole = async (node: CacheConnection): Promise<FencedShard['role']> =>
  parseReplicationInfo(String(await node.call('INFO', 'replication'))).role;

/** A fence that a Region on 0.9.0 raised has no record, so only its connections are limited. */
const checkLimits = async (node: CacheConnection, tag: string, { mark }: FenceCommand) => {
  const [load, record] = await Promise.all([readLoad(node), readFenceRecord(node, tag)]);
  const limit = findPauseLimit(load, record?.mark === mark ? record.usedMemory : undefined);
  return limit && { refusal: pauseLimitCodes[limit] };
};

/** The commands share a packet, so that no renewal can pause the node before the marker has gone. */
const lowerOnNode = async (node: CacheConnection, tag: string, { mark }: FenceCommand): Promise<void> => {
  await Promise.all([
    node.call('CLIENT', 'UNPAUSE'),
    node.call('DEL', redisKeys.fence(tag, mark), redisKeys.lastFence(tag)),
  ]);
};

const actions: Readonly<Record<FenceRequest['act'], FenceAction>> = {
  try: async (node, tag, { mark }) => {
    // If the server queues the command, the user has permission to run it. DISCARD then drops it without any effect.
    await Promise.all([node.call('MULTI'), node.call(...buildPauseCommand(1)), node.call('DISCARD')]);
    const limit = findPauseLimit(await readLoad(node));
    if (limit) return { refusal: pauseLimitCodes[limit] };
    await node.call('SET', redisKeys.fence(tag, mark), mark, 'PX', trialTtlMs);
    return undefined;
  },

  raise: async (node, tag, { mark, leaseMs, now }) => {
    if (leaseMs <= 0) return undefined;
    const [load, { term }] = await Promise.all([readLoad(node), readIdentity(node)]);
    const limit = findPauseLimit(load);
    if (limit) return { refusal: pauseLimitCodes[limit] };
    const record = JSON.stringify({ ...term, mark, raisedAt: now, usedMemory: load.usedMemory });
    await runTransaction(node, [
      ['SET', redisKeys.lastFence(tag), record, 'PX', markerTtlMs],
      ['SET', redisKeys.fence(tag, mark), mark, 'PX', markerTtlMs],
      buildPauseCommand(leaseMs),
    ]);
    return undefined;
  },

  renew: async (node, tag, command) => {
    // Writes that are waiting on this node get READONLY, so its clients move on, and the node resumes replicating. The
    // marker is not checked, because it cannot be read while the node is loading data from its new primary.
    if ((await readRole(node)) === 'slave') return void (await node.call('CLIENT', 'UNPAUSE'));
    if (command.leaseMs <= 0 || !(await hasOurMarker(node, tag, command))) return undefined;
    const limit = await checkLimits(node, tag, command);
    await (limit ? lowerOnNode(node, tag, command) : node.call(...buildPauseCommand(command.leaseMs)));
    return limit;
  },

  extend: (node, tag, command) => actions.renew(node, tag, command),

  lower: async (node, tag, command) => {
    if (await hasOurMarker(node, tag, command)) await lowerOnNode(node, tag, command);
  },

  find: async () => {},

  hold: async (node, tag, command) => {
    if (!(await hasOurMarker(node, tag, command))) return;
    // A node that someone has promoted must accept writes.
    if ((await readRole(node)) !== 'slave') await node.call('CLIENT', 'UNPAUSE');
    else if (command.leaseMs > 0) await node.call(...buildPauseCommand(command.leaseMs));
  },

  release: async (node, tag, command) => {
    if (await hasOurMarker(node, tag, command)) await node.call('CLIENT', 'UNPAUSE');
  },

  plug: async (node, tag, command) => {
    const { mark, leaseMs } = command;
    if (leaseMs <= 0 || !(await hasOurMarker(node, tag, command))) return undefined;
    const write = ['SET', redisKeys.fence(tag, mark), getPluggedValue(mark), 'PX', markerTtlMs] as const;
    // These calls are sent in one packet, and a server finishes a packet before it serves the waiting clients. The
    // change count shows whether a client got in between anyway. The final pause applies even if the transaction is
    // rejected.
    const [, [persistenceInfo]] = await Promise.all([
      node.call('CLIENT', 'UNPAUSE'),
      runTransaction(node, [['INFO', 'persistence'], write, buildPauseCommand(leaseMs)]),
      node.call(...buildPauseCommand(leaseMs)),
    ]);
    const { changes } = parseChanges(String(persistenceInfo));
    return changes && { changesBefore: changes };
  },
};

/** Parses the output of `INFO persistence`. */
const parseChanges = (info: string): Pick<FencedShard, 'changes'> => {
  const count = Number(getInfoField(info, 'rdb_changes_since_last_save'));
  const savedAt = Number(getInfoField(info, 'rdb_last_save_time'));
  return Number.isSafeInteger(count) && Number.isSafeInteger(savedAt) ? { changes: { count, savedAt } } : {};
};

/** Parses the output of `INFO server`. Valkey also reports a Redis version, for old clients. */
const parseIdentity = (info: string): Pick<FencedShard, 'engine' | 'process'> => {
  const [valkey, redis, process] = ['valkey_version', 'redis_version', 'run_id'].map((name) =>
    getInfoField(info, name),
  );
  const engine = valkey === undefined ? redis && `redis ${redis}` : `valkey ${valkey}`;
  return { ...(engine && { engine }), ...(process && { process }) };
};
