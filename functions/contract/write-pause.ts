import * as z from 'zod';
import { CacheAddress } from './fence.ts';
import { Instant, Region } from './region.ts';
import { Target } from './touch.ts';

/**
 * A server process in its term as a primary. `process` is its `run_id`, which a restart changes. `stream` is its
 * replication ID, which a demotion or a promotion changes even if the node always reports `role:master`.
 */
const PrimaryNode = z.object({ process: z.string(), stream: z.string() });
export type PrimaryNode = z.infer<typeof PrimaryNode>;

/**
 * A request from a Region to its own `FenceCache`. Unlike a run's fence, this pause has no marker, because a paused or
 * full cache cannot write one.
 *
 * - `inspect`: changes nothing. A node in `nodes` is not sent a test write, which would hang.
 * - `pause`: pauses writes on `nodes` until `until`. A node that is no longer that primary is unpaused instead.
 * - `resume`: unpauses `nodes`.
 * - `resumeReplicas`: unpauses every node that is a replica.
 */
export const PauseRequest = z.strictObject({
  datastore: z.string(),
  target: Target,
  act: z.enum(['inspect', 'pause', 'resume', 'resumeReplicas']),
  nodes: z.array(PrimaryNode).readonly(),
  /** A Unix timestamp in milliseconds. */
  until: z.number().optional(),
});
export type PauseRequest = z.infer<typeof PauseRequest>;

/** What a node stores about the last fence that was raised on it. `raisedAt` is on its own Region's clock. */
export const FenceRecord = PrimaryNode.extend({
  mark: z.string(),
  raisedAt: z.number(),
  usedMemory: z.number().optional(),
});
export type FenceRecord = z.infer<typeof FenceRecord>;

/** The resources that waiting clients use up. Memory is in bytes. A value that the node does not report is absent. */
const NodeLoad = z.object({
  usedMemory: z.number().optional(),
  maxMemory: z.number().optional(),
  clients: z.number().optional(),
  maxClients: z.number().optional(),
});
export type NodeLoad = z.infer<typeof NodeLoad>;

/** One shard's node. */
const NodeState = NodeLoad.extend({
  shard: z.string(),
  /** Set only if the node has been shown to be a primary. */
  primary: PrimaryNode.optional(),
  /** Set only if that fence was raised on this node in its current term, and has not been lowered. */
  fence: FenceRecord.optional(),
});
export type NodeState = z.infer<typeof NodeState>;

export const PauseResponse = z.strictObject({
  /** The nodes that carried out the request. */
  nodes: z.array(NodeState),
  /** Why the others did not. */
  detail: z.string().optional(),
});
export type PauseResponse = z.infer<typeof PauseResponse>;

export const PauseLimit = z.enum(['memory', 'clients']);
export type PauseLimit = z.infer<typeof PauseLimit>;

/** The journal's record of the pause that `Reconcile` holds on this Region's cluster. It is written before the pause. */
export const WritePause = z.object({
  /** `replaced`: Region `to` has taken over. `switchover`: it has asked ElastiCache to promote it. */
  reason: z.enum(['replaced', 'switchover']),
  to: Region,
  /** Identifies the cutover: the successor's epoch, or the switchover's marker. */
  cutover: z.string(),
  since: Instant,
  /** The end of the lease, as a Unix timestamp in milliseconds. */
  until: z.number(),
  at: CacheAddress,
  /** `usedMemory` is from the start of the node's pause. */
  nodes: z.array(PrimaryNode.extend({ shard: z.string(), usedMemory: z.number() })).readonly(),
  /** Set if this limit has ended the pause. The record then stays, so that the cutover does not start another. */
  endedBy: PauseLimit.optional(),
});
export type WritePause = z.infer<typeof WritePause>;
