import * as z from 'zod';
import { Cluster } from './backup-clusters.ts';
import { Epoch } from './epoch.ts';
import { Region } from './region.ts';

/** The login of one cache, which the caller reads and passes in the invocation. Never logged. */
const Credentials = z.strictObject({ username: z.string().optional(), password: z.string() });
export type Credentials = z.infer<typeof Credentials>;

/** A cache to connect to, by the address that its clients use. */
export const Target = z.strictObject({
  host: z.string().min(1),
  port: z.number().int().min(1).max(65_535),
  tls: z.boolean(),
  ca: z.string().optional(),
  cluster: z.boolean(),
  credentials: Credentials.optional(),
});
export type Target = z.infer<typeof Target>;

/**
 * What `TouchCache` is asked to do. All parts run at once, each waits for at most 2 s. Every part is optional,
 * and the answer has only the parts that were asked for.
 */
export const TouchRequest = z.strictObject({
  datastore: z.string(),
  /**
   * This Region's own cache. Every shard is read. `beat` also writes the heartbeat, `canary` writes a key that expires,
   * and `count` reports how many keys expire. `announce` reports the key that names the primary, and with an epoch
   * raises the key to that epoch first.
   */
  local: z
    .strictObject({
      target: Target,
      beat: z.boolean(),
      canary: z.boolean(),
      count: z.boolean().optional(),
      announce: z.union([z.literal('read'), Epoch]).optional(),
    })
    .optional(),
  /** The published primary. A canary is written through the endpoint that clients use. */
  remote: z.strictObject({ target: Target }).optional(),
  /**
   * A host outside the primary Region. If this host does not answer, a failure to reach the primary from this network
   * proves nothing. A restore test tries the reader port of a serverless cache this way.
   */
  control: z.strictObject({ host: z.string(), port: z.number().int() }).optional(),
  /** Names to resolve in this network, where private hosted zones answer. */
  resolve: z.array(z.string()).optional(),
});
export type TouchRequest = z.infer<typeof TouchRequest>;

/**
 * Asks which spares a Region knows. Earlier releases reject new members of a request and of an answer. They accept this
 * request, and never send it.
 */
export const sparesRequest = (cache: string): TouchRequest => ({ datastore: `spares of ${cache}` });

/**
 * `alive`: the cache answered, even if it refused. `unreachable`: no name, no connection, no TLS, or no answer in time.
 * `unknown`: nothing can be concluded.
 */
export const Reach = z.enum(['alive', 'unreachable', 'unknown']);
export type Reach = z.infer<typeof Reach>;

/**
 * Why the time ended before every shard was done. `working`: the function itself was too slow, which says nothing about
 * the cache. `waiting`: the answers came too slowly.
 */
export const CutShort = z.enum(['working', 'waiting']);
export type CutShort = z.infer<typeof CutShort>;

/** Without an `epoch`, the key is missing, holds something else, or cannot be read. */
export const Announcement = z.strictObject({ epoch: Epoch.optional(), refusal: z.string().optional() });
export type Announcement = z.infer<typeof Announcement>;

/** One shard, as its node in this Region reports it. */
export const ShardReading = z.strictObject({
  /** A hash tag whose keys belong to this shard. Without cluster mode there is one shard, which holds all keys. */
  shard: z.string(),
  role: z.enum(['master', 'slave', 'unknown']),
  /** The last heartbeat that arrived: when it was written, by the clock of the primary's Region, and its number. */
  heartbeat: z.strictObject({ writtenAt: z.number(), count: z.number().int() }).optional(),
  /** The id of the replication stream, and the position up to which this node has applied it. */
  offset: z.strictObject({ stream: z.string(), position: z.number() }).optional(),
  /** This node is receiving all data of its primary anew (full resync). */
  copying: z.boolean().optional(),
  /** Set if this node is a replica that has not heard from its primary lately. */
  silent: z.boolean().optional(),
  /** A shard that is all but empty leaves out the key that names the primary. A serverless cache leaves out the heartbeat. */
  keys: z.number().int().optional(),
  /** Set if the shard holds two keys, and ElastiCache's own timestamp is seen not to be one of them. */
  lacksTimestamp: z.boolean().optional(),
  /** How many of the keys expire, and their average time to live. */
  expiring: z.number().int().optional(),
  averageTtlMs: z.number().int().optional(),
  /** Whether the canary was written and read back. Absent if no canary was requested. */
  wrote: z.boolean().optional(),
  /** Whether the heartbeat was written. Absent if no heartbeat was requested. */
  beat: z.boolean().optional(),
  /** What the key that names the primary holds. Only the shard of that key reports it, and only if asked. */
  announcement: Announcement.optional(),
  /** The error code of a refused command, such as READONLY or LOADING. */
  refusal: z.string().optional(),
});
export type ShardReading = z.infer<typeof ShardReading>;

/**
 * What a name resolves to in this network, where private hosted zones answer. `absent` is a positive answer: there is
 * no such record.
 */
export const Resolved = z.strictObject({
  name: z.string(),
  outcome: z.enum(['found', 'absent', 'unknown']),
  cname: z.string().optional(),
  txt: z.array(z.string()),
});
export type Resolved = z.infer<typeof Resolved>;

/** What `TouchCache` found. */
export const TouchAnswer = z.strictObject({
  /** When the reading ended, by the function's clock, as Unix time in milliseconds. */
  seenAt: z.number(),
  local: z
    .strictObject({
      reach: Reach,
      /** The error code, if the cache refused to list its shards. Then no shard is in the answer. */
      refusal: z.string().optional(),
      detail: z.string().optional(),
      cutShort: CutShort.optional(),
      shards: z.array(ShardReading),
    })
    .optional(),
  remote: z
    .strictObject({
      reach: Reach,
      /** Whether every shard took the write. */
      wrote: z.boolean(),
      /** The error code of a refused command. READONLY means that the published primary is no longer the primary. */
      refusal: z.string().optional(),
      /** The published host, or that of a shard, does not exist in DNS. */
      code: z.literal('NoSuchHost').optional(),
      detail: z.string().optional(),
      cutShort: CutShort.optional(),
      /** The shards that are seen to take no writes, while the cache as a whole answers. Earlier releases omit it. */
      unwritable: z.array(z.string()).optional(),
      /** Set by the caller, if it has no path to the primary: the primary's own Region was asked to make the write. */
      delegatedTo: Region.optional(),
    })
    .optional(),
  control: z.strictObject({ reach: Reach }).optional(),
  names: z.array(Resolved).optional(),
  /**
   * As in `About`. Only the answer to a request for no names has it. Every release accepts that request, and no release
   * that would reject this member sends it to another Region.
   */
  datesMoves: z.boolean().optional(),
  /** Only in the answer to `sparesRequest`. */
  spares: z.array(Cluster).optional(),
});
export type TouchAnswer = z.infer<typeof TouchAnswer>;

/** What became of a test write through a published endpoint. */
export type TestWrite = NonNullable<TouchAnswer['remote']>;
