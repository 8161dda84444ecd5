import * as z from 'zod';
import { Cluster } from './backup-clusters.ts';

/** The number of calls of each write command, by its name in `INFO commandstats`. */
const WriteCalls = z.record(z.string(), z.number().int());
export type WriteCalls = z.infer<typeof WriteCalls>;

/**
 * The command statistics of one server process. A move stores them in each shard as its *baseline*, just before the
 * snapshot.
 */
export const CommandStats = z.object({
  runId: z.string(),
  /** Only a reset lowers this count. Writes after a reset could otherwise hide it. */
  infoCalls: z.number().int(),
  writes: WriteCalls,
});
export type CommandStats = z.infer<typeof CommandStats>;

/** `read` changes nothing. `write` and `delete` first read in the same way. */
export const BaselineAction = z.enum(['read', 'write', 'delete']);
export type BaselineAction = z.infer<typeof BaselineAction>;

export const ShardBaseline = z.strictObject({
  shard: z.string(),
  stats: CommandStats.optional(),
  baseline: CommandStats.optional(),
  /** The reason why the shard cannot have a baseline. */
  unsupported: z.string().optional(),
});
export type ShardBaseline = z.infer<typeof ShardBaseline>;

/**
 * Whether a move's source has received writes since its backup.
 *
 * - `none`: it is proven that it has not.
 * - `written`: it has received these commands.
 * - `unproven`: a baseline is missing or no longer valid. A new backup has a new one.
 * - `unreadable`: a cluster or a function did not respond.
 * - `unsupported`: the cluster's writes cannot be counted.
 */
export const WriteCount = z.discriminatedUnion('outcome', [
  z.object({ outcome: z.literal('none'), source: Cluster }),
  z.object({ outcome: z.literal('written'), source: Cluster, calls: WriteCalls }),
  z.object({ outcome: z.enum(['unproven', 'unreadable', 'unsupported']), source: Cluster, reason: z.string() }),
]);
export type WriteCount = z.infer<typeof WriteCount>;
