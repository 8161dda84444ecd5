import * as z from 'zod';
import { Instant, Region } from './region.ts';
import { Target } from './touch.ts';

/**
 * An action that `FenceCache` performs on every shard of a cache. A fence pauses writes on a primary with
 * `CLIENT PAUSE … WRITE` and writes a marker (`mark`) in the same transaction. Every write that was acknowledged before
 * the marker precedes it in the replication stream.
 *
 * - `try`: writes the marker without pausing writes.
 * - `raise`: writes the marker and pauses writes.
 * - `renew`: extends the pause. A node that has become a replica is unpaused instead.
 * - `extend`: extends the pause for long enough that the paused Region's `Reconcile` can take it over.
 * - `lower`: resumes writes.
 * - `find`: only checks whether the marker exists.
 *
 * A node that is at a limit in `shared/pause-limits.ts` is not paused, and `renew` lowers its fence.
 *
 * The other actions are only sent by a game day with an outage, and do nothing on a shard without the marker. `hold`
 * pauses a secondary and `release` ends that pause. Neither of them writes. A paused replica only stops at the next
 * write in its stream, so `plug` sends one more write to the paused primary, which changes the marker's value.
 */
export const FenceRequest = z.strictObject({
  datastore: z.string(),
  target: Target,
  act: z.enum(['try', 'raise', 'renew', 'extend', 'lower', 'find', 'hold', 'release', 'plug']),
  /** A value that is unique to the run. Only a run that knows the marker can extend or lower its fence. */
  mark: z.string().min(1),
  /**
   * The time at which the fence expires, as a Unix timestamp in milliseconds. A request that arrives later does not
   * pause writes.
   */
  until: z.number(),
  /** Requests `changes` in the response. */
  count: z.literal(true).optional(),
  /** Has no effect. A Region on 0.9.0 sends it together with `count`. */
  warmUp: z.literal(false).optional(),
});
export type FenceRequest = z.infer<typeof FenceRequest>;

/**
 * The maximum time for which one request pauses writes, in milliseconds, regardless of clock skew. A node never
 * shortens a pause.
 */
export const maxLeaseMs = 15_000;

/** The same for a pause that `Reconcile` renews. Two of its passes can be two minutes apart. */
export const longLeaseMs = 150_000;

/**
 * The number of changes to a node's data since its last save, and the time of that save as a Unix timestamp in seconds.
 * Writes increase the count. Other traffic in the replication stream does not.
 */
const ChangeCount = z.strictObject({ count: z.number().int(), savedAt: z.number().int() });
export type ChangeCount = z.infer<typeof ChangeCount>;

/** The change count of each shard at the time its fence was raised. */
export const FenceChanges = z.record(z.string(), ChangeCount);

/** One shard, as its node reports it. */
const FencedShard = z.strictObject({
  shard: z.string(),
  role: z.enum(['master', 'slave', 'unknown']),
  /** Whether the marker exists. */
  marked: z.boolean(),
  /** Set if the marker has the value that `plug` writes. */
  plugged: z.literal(true).optional(),
  /** Such as `redis 7.0.15`. */
  engine: z.string().optional(),
  /** The id of the server process. A different id means that the server restarted, and a restart ends the pause. */
  process: z.string().optional(),
  /** The node's position in its replication stream, in bytes. */
  position: z.number().int().optional(),
  changes: ChangeCount.optional(),
  /** Only in the response to `plug`: the change count immediately before its write. */
  changesBefore: ChangeCount.optional(),
  /** The error code of a rejected command, such as OOM. */
  refusal: z.string().optional(),
});
export type FencedShard = z.infer<typeof FencedShard>;

export const FenceResponse = z.strictObject({
  shards: z.array(FencedShard),
  /** The reason why shards could not be reached, or the command that they rejected. */
  detail: z.string().optional(),
});
export type FenceResponse = z.infer<typeof FenceResponse>;

/** The endpoint of a cache, without credentials. */
export const CacheAddress = z.strictObject({
  host: z.string(),
  port: z.number().int(),
  tls: z.boolean(),
  cluster: z.boolean(),
});
export type CacheAddress = z.infer<typeof CacheAddress>;

/** The state of a fence, which the run that raised it passes from step to step. */
export const Fence = z.strictObject({
  /** The old primary's Region. `at` is the old primary's address. */
  region: Region,
  at: CacheAddress,
  mark: z.string(),
  raisedAt: Instant,
  /** The time at which the fence expires unless it is renewed, as a Unix timestamp in milliseconds. */
  until: z.number(),
  shards: z.array(z.strictObject({ shard: z.string(), process: z.string(), position: z.number().int() })),
  /** Absent if the nodes do not report the count. The journal stores this separately from the fence. */
  changes: FenceChanges.optional(),
  /** The time since which every node of the old primary has reported itself as a replica. */
  demotedAt: Instant.optional(),
  /** The time at which writes were resumed although the primary had not moved. */
  loweredAt: Instant.optional(),
  /** Set if the pause ended, or may have ended, before every node of the old primary was a replica. */
  hasLapsed: z.literal(true).optional(),
  /**
   * Set if the secondary reported `role:slave`. Only then does `role:master` prove that the old primary has not been
   * demoted.
   */
  areRolesTrue: z.literal(true).optional(),
  /**
   * Set if the new primary was read and does not have the marker, in which case it may also be missing earlier writes.
   */
  isMarkLost: z.literal(true).optional(),
  /**
   * The reason why it cannot be proven that every acknowledged write was replicated. Absent if there is no such reason.
   */
  broken: z.string().optional(),
  /**
   * Set if the old primary's nodes are the cause. `Replaced`: a different process is the primary. `Restarted`: a
   * different process is the replica. `Count`: the change count has moved or is missing.
   */
  brokenBy: z.enum(['Replaced', 'Restarted', 'Count']).optional(),
});
export type Fence = z.infer<typeof Fence>;
