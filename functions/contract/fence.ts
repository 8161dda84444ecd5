import * as z from 'zod';
import { Instant, Region } from './region.ts';
import { Target } from './touch.ts';

/**
 * What `FenceCache` does on every shard of a cache. A fence holds writes back on a primary with `CLIENT PAUSE … WRITE`,
 * and writes a mark in the same transaction. Every write that was acknowledged before the mark precedes the mark in the
 * replication stream.
 *
 * `try`: writes the mark, but holds nothing back. `raise`: does both. `renew`: holds writes back for longer; a node
 * that has become a replica is released instead. `lower`: releases the writes. `find`: only checks whether the mark is
 * there.
 *
 * Only a game day with an outage sends the other acts, and each does nothing where the mark is missing. `hold` pauses a
 * secondary, and `release` ends that pause. Neither writes. A paused replica stops only at the next write in its
 * stream, so `plug` makes one more write on the paused primary: it changes the value of the mark.
 */
export const FenceRequest = z.strictObject({
  datastore: z.string(),
  target: Target,
  act: z.enum(['try', 'raise', 'renew', 'lower', 'find', 'hold', 'release', 'plug']),
  /** The run's own value. Only a run that knows the mark can extend or lower its fence. */
  mark: z.string().min(1),
  /** When the fence ends by itself, as Unix time in milliseconds. A request that arrives later holds nothing back. */
  until: z.number(),
  /**
   * Asks for `changes` in the answer. Earlier versions refuse a request with this member, and an answer with that one.
   */
  count: z.literal(true).optional(),
  /** Has no effect. Earlier versions take any request with this member for a warm-up, so they do not fail on `count`. */
  warmUp: z.literal(false).optional(),
});
export type FenceRequest = z.infer<typeof FenceRequest>;

/**
 * The longest time for which one request holds writes back, in milliseconds, whatever the clocks say. A node never
 * shortens a pause.
 */
export const maxLeaseMs = 15_000;

/**
 * How many changes a node has made to its data since it last saved it, and when that was, as Unix time in seconds. A
 * write raises the count. What else goes into the replication stream does not.
 */
const Changes = z.strictObject({ count: z.number().int(), savedAt: z.number().int() });
export type Changes = z.infer<typeof Changes>;

/** The changes of each shard when its fence was raised. */
export const FenceChanges = z.record(z.string(), Changes);

/** One shard, as its node reports it. */
const FencedShard = z.strictObject({
  shard: z.string(),
  role: z.enum(['master', 'slave', 'unknown']),
  /** Whether the mark is there. */
  marked: z.boolean(),
  /** Set if the mark has the value that `plug` writes. */
  plugged: z.literal(true).optional(),
  /** Such as `redis 7.0.15`. */
  engine: z.string().optional(),
  /** The id of the server process. A different id means that the server restarted, and a restart ends the pause. */
  process: z.string().optional(),
  /** The node's position in its replication stream, in bytes. */
  position: z.number().int().optional(),
  changes: Changes.optional(),
  /** Only in the answer to `plug`: the changes right before its write. */
  changesBefore: Changes.optional(),
  /** The error code of a refused command, such as OOM. */
  refusal: z.string().optional(),
});
export type FencedShard = z.infer<typeof FencedShard>;

export const FenceAnswer = z.strictObject({
  shards: z.array(FencedShard),
  /** Why shards could not be reached, or which command they refused. */
  detail: z.string().optional(),
});
export type FenceAnswer = z.infer<typeof FenceAnswer>;

/** The endpoint of a cache, without the login. */
export const CacheAddress = z.strictObject({
  host: z.string(),
  port: z.number().int(),
  tls: z.boolean(),
  cluster: z.boolean(),
});
export type CacheAddress = z.infer<typeof CacheAddress>;

/** A fence, as the run that raised it passes it from step to step. */
export const Fence = z.strictObject({
  /** The Region of the old primary. `at` is the address of the old primary. */
  region: Region,
  at: CacheAddress,
  mark: z.string(),
  raisedAt: Instant,
  /** When the fence ends unless it is renewed, as Unix time in milliseconds. */
  until: z.number(),
  shards: z.array(z.strictObject({ shard: z.string(), process: z.string(), position: z.number().int() })),
  /** Absent if the old primary's Region runs an earlier version. The journal keeps this beside the fence. */
  changes: FenceChanges.optional(),
  /** Since when every node of the old primary answers as a replica. */
  demotedAt: Instant.optional(),
  /** When writes were let through again, although the primary had not moved. */
  loweredAt: Instant.optional(),
  /** Set if the pause ended, or may have ended, before every node of the old primary was a replica. */
  hasLapsed: z.literal(true).optional(),
  /** Set if the secondary said `role:slave`. Only then does `role:master` show that the old primary is not demoted. */
  areRolesTrue: z.literal(true).optional(),
  /** Set if the new primary was read, and lacks the mark. Then it may lack older writes too. */
  isMarkLost: z.literal(true).optional(),
  /** Why it is not proven that every acknowledged write is here. Absent if nothing speaks against it. */
  broken: z.string().optional(),
  /**
   * Set if the old primary's nodes are the cause. `Replaced`: another process is the primary. `Restarted`: another
   * process is the replica. `Count`: the count of changes moved, or is missing.
   */
  brokenBy: z.enum(['Replaced', 'Restarted', 'Count']).optional(),
});
export type Fence = z.infer<typeof Fence>;
