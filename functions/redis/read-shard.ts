import type { Epoch } from '../contract/epoch.ts';
import { redisKeys } from '../contract/names.ts';
import { parseJson } from '../contract/parse-json.ts';
import type { ShardReading } from '../contract/touch.ts';
import type { CacheConnection } from '../middleware/cache-network.ts';
import { refusalOrThrow } from '../shared/redis-errors.ts';
import { replicationOfInfo, replicationOfRole } from '../shared/replication-info.ts';
import { dayMs, minuteMs } from '../shared/time.ts';
import { announceOnShard, holdsAnnouncement } from './announce.ts';
import { readValue } from './garbled-values.ts';

const canaryTtlMs = minuteMs;

/** What to do on a shard besides reading. */
export interface Task {
  readonly beat: boolean;
  readonly canary: boolean;
  readonly count?: boolean | undefined;
  /** Leave the heartbeat out of `keys`. */
  readonly omitsHeartbeat?: boolean;
  readonly announce?: 'read' | Epoch | undefined;
  /** Unique to this request and this part of it, so that two requests at once never read each other's canary. */
  readonly token: string;
  readonly now: () => Date;
}

/**
 * Reads one shard through its node, with all commands at once. If a command is refused, its result is left out, and its
 * error code becomes `refusal`. Rejects if the connection breaks.
 */
export const readShard = async (
  node: CacheConnection,
  { tag, task, codeOf = refusalOrThrow }: { tag: string; task: Task; codeOf?: typeof refusalOrThrow },
): Promise<ShardReading> => {
  const refusals: string[] = [];
  /** Undefined if the server refused. If several commands are refused, the refusal of a write is reported. */
  const answerOf = <T>(work: Promise<T>, kind: 'read' | 'write' = 'read'): Promise<T | undefined> =>
    work.catch((error: unknown) => {
      if (kind === 'write') refusals.unshift(codeOf(error));
      else refusals.push(codeOf(error));
      return undefined;
    });

  // ElastiCache closes a connection that writes to a replica, so the canary comes last.
  const [info, value, keys, keyspace, announcement, wrote] = await Promise.all([
    answerOf(node.call('INFO', 'replication')),
    answerOf(readValue(node, redisKeys.heartbeat(tag))),
    answerOf(node.call('DBSIZE')),
    answerOf(node.call('INFO', 'keyspace')),
    task.announce && announceOnShard(node, task.announce),
    task.canary ? answerOf(writeCanary(node, { tag, token: task.token }), 'write') : undefined,
  ]);
  const replication =
    typeof info === 'string' ? replicationOfInfo(info) : replicationOfRole(await answerOf(node.call('ROLE')));
  const now = task.now();
  const heartbeat = parseHeartbeat(value, now);
  const count = heartbeat?.count ?? (typeof value === 'string' ? countAfterGarbled(now) : 0);
  const beaten = task.beat ? await answerOf(beat(node, { tag, count, now }), 'write') : undefined;

  const [refusal] = refusals;
  const databases = databasesIn(keyspace);
  const inOthers = databases.reduce((sum, each) => sum + (each.number === 0 ? 0 : each.keys), 0);
  const omitted = task.omitsHeartbeat && typeof value === 'string' ? 1 : 0;
  // A serverless cache has keys, and lists no database.
  const showsExpiry = typeof keyspace === 'string' && (databases.length > 0 || !keys);
  return {
    shard: tag,
    ...replication,
    ...(heartbeat && { heartbeat }),
    ...(isCount(keys) && (await countOf(node, Math.max(0, keys + inOthers - omitted)))),
    ...(announcement && { announcement }),
    ...(task.count && showsExpiry && expiryOf(databases)),
    ...(task.canary && { wrote: wrote === true }),
    ...(task.beat && { beat: beaten === 'OK' }),
    ...(refusal && { refusal }),
  };
};

/** The most keys of a shard without data: the heartbeat, ElastiCache's timestamp, and the key that names the primary. */
const maxOwnKeys = 3;

/**
 * Only with so few keys does it matter whose they are. The key that names the primary is left out whatever the
 * configuration says, because a restore or an earlier configuration may have brought it.
 */
const countOf = async (
  node: CacheConnection,
  total: number,
): Promise<Pick<ShardReading, 'keys' | 'lacksTimestamp'>> => {
  const keys = total > 0 && total <= maxOwnKeys && (await holdsAnnouncement(node)) ? total - 1 : total;
  const lacksTimestamp = keys === 2 && (await isAbsent(node, timestampKey));
  return { keys, ...(lacksTimestamp && { lacksTimestamp }) };
};

/** ElastiCache adds this key to clusters: https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/Clusters.Create.html */
const timestampKey = 'ElastiCacheMasterReplicationTimestamp';

/** False if the key cannot be read: an access string or another hash slot may forbid that, and the shard is still fine. */
const isAbsent = (node: CacheConnection, key: string): Promise<boolean> =>
  node.call('GET', key).then(
    (value) => value === null,
    () => false,
  );

/**
 * True if the value that was written was read back. The key is deleted at once, so that only the users' keys are
 * counted: a replica whose primary is gone would keep an expired key. If the deletion is refused, the key expires.
 */
export const writeCanary = async (
  node: CacheConnection,
  { tag, token }: { tag: string; token: string },
): Promise<boolean> => {
  const key = redisKeys.canary(tag, token);
  const [, read] = await Promise.all([
    node.call('SET', key, token, 'PX', canaryTtlMs),
    node.call('GET', key),
    node.call('DEL', key).catch(() => undefined),
  ]);
  return read === token;
};

interface Database {
  readonly number: number;
  readonly keys: number;
  readonly expiring: number;
  readonly averageTtlMs: number;
}

/**
 * What `INFO keyspace` says about each database. A database without keys is not listed. Our own keys are in database 0,
 * and `DBSIZE` counts only that one. Without cluster mode, clients may keep theirs in another one.
 */
const databasesIn = (info: unknown): readonly Database[] =>
  [...(typeof info === 'string' ? info : '').matchAll(listed)].map((found) => {
    const [number = 0, keys = 0, expiring = 0, averageTtlMs = 0] = found.slice(1).map(Number);
    return { number, keys, expiring, averageTtlMs };
  });

const listed = /^db(\d{1,5}):keys=(\d{1,12}),expires=(\d{1,12}),avg_ttl=(\d{1,15})/gm;

const expiryOf = (databases: readonly Database[]): Pick<ShardReading, 'expiring' | 'averageTtlMs'> => {
  const expiring = databases.reduce((sum, each) => sum + each.expiring, 0);
  const ttl = databases.reduce((sum, each) => sum + each.expiring * each.averageTtlMs, 0);
  return { expiring, averageTtlMs: expiring === 0 ? 0 : Math.round(ttl / expiring) };
};

/**
 * Reading and writing the heartbeat need not be atomic: if `Probe` and `VerifyCutover` write at the same time, the count
 * still grows. The heartbeat never expires: a full cache evicts keys that expire (`volatile-lru` is ElastiCache's
 * default), and without its heartbeat it would look as if it had lost all keys.
 */
const beat = (node: CacheConnection, { tag, count, now }: { tag: string; count: number; now: Date }) =>
  node.call('SET', redisKeys.heartbeat(tag), JSON.stringify({ writtenAt: now.getTime(), count: count + 1 }));

/** No heartbeat of ours has a later time, as Unix time in milliseconds. No Region's clock is a day ahead of another's. */
const latestAt = (now: Date): number => now.getTime() + dayMs;

/** Heartbeats are seconds apart, so no count of ours overtakes the clock's seconds. */
const highestCountAt = (now: Date): number => latestAt(now) / 1000;

/** A count that falls by more than half shows a loss of keys (`lossOfKeys`). A heartbeat that was overwritten is no loss. */
const countAfterGarbled = (now: Date): number => Math.ceil(highestCountAt(now) / 2);

/** Any other value comes neither from a server's count nor from us, and the caller would not accept it. */
const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && Number(value) >= 0;

/** Undefined for any value that this project did not write. */
const parseHeartbeat = (value: unknown, now: Date): ShardReading['heartbeat'] => {
  const { writtenAt, count } = Object(parseJson(String(value)));
  const isOurs = isCount(writtenAt) && writtenAt < latestAt(now) && isCount(count) && count <= highestCountAt(now);
  return isOurs ? { writtenAt, count } : undefined;
};
