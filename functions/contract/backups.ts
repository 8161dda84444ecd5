import * as z from 'zod';
import { Access, Dns, FunctionMemory, Network, perRegion, ReplicationGroupId, SecurityGroups } from './cache-access.ts';
import { Region } from './region.ts';

/** The name of a backed-up cache. The names of its snapshots add the time, and may have 40 characters. */
export const CacheName = z
  .string()
  .max(24)
  .regex(/^[a-z][a-z0-9]*(-[a-z0-9]+)*$/, 'expected lower-case letters, digits and single hyphens, at most 24');

const hourMs = 3_600_000;

/**
 * The interval between two backups. ElastiCache allows 20 manual backups of a node in 24 hours, so an interval of two
 * hours leaves room for backups that people make.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/backups.html#backups-constraints
 */
const Interval = z
  .string()
  .regex(/^([2-9]|1\d|2[0-4])h$|^([1-9]|[12]\d|30)d$/, "expected '2h' to '24h', or '1d' to '30d'");

/** The length of an interval in milliseconds. */
export const intervalMs = (every: string): number =>
  Number.parseInt(every, 10) * (every.endsWith('d') ? 24 : 1) * hourMs;

const Arn = (service: string, rest: string) => z.string().regex(new RegExp(`^arn:aws[\\w-]*:${service}:${rest}$`));

/** What the restored cluster needs in its Region. These resources are Regional, so a backup cannot contain them. */
const Restore = z.strictObject({
  /** The name of an ElastiCache subnet group in this Region. */
  subnetGroup: z.string().min(1).max(255),
  securityGroups: SecurityGroups,
  /** The node type of the restored cluster. Default: the type of the cluster that was backed up. */
  nodeType: z
    .string()
    .regex(/^cache\.[a-z0-9]+\.[a-z0-9]+$/, 'expected a node type such as cache.r7g.large')
    .optional(),
  /** The name of an ElastiCache parameter group in this Region. */
  parameterGroup: z.string().min(1).max(255).optional(),
  /** The id of an ElastiCache user group, in a list. Needed if the cache has users. */
  userGroups: z.array(z.string().min(1)).min(1).max(1).optional(),
  /** The ARN of your own KMS key in this Region, for encryption at rest. */
  kmsKey: Arn('kms', '[a-z0-9-]+:\\d{12}:key/[a-f0-9-]+').optional(),
  /**
   * The ARN of your own Lambda function in this Region, which fills the restored cache before clients are sent to it.
   */
  warmUp: Arn('lambda', '[a-z0-9-]+:\\d{12}:function:[\\w-]+(:[\\w-]+)?').optional(),
});
export type Restore = z.infer<typeof Restore>;

/** A cache without a standby, which is backed up to another Region. It needs no Global Datastore. */
export const BackedUpCache = z.strictObject({
  /** The Region in which the cache normally runs. */
  home: Region,
  /** For `home`: the id of the existing cluster. For the other Region: the id that a restored cluster gets there. */
  replicationGroups: perRegion(ReplicationGroupId),
  /** The interval between two backups: '2h' to '24h', or '1d' to '30d'. */
  every: Interval.default('1d'),
  /** How many complete backups are kept at least. None that is younger than `keep` × `every` is deleted. */
  keep: z.number().int().min(1).max(100).default(2),
  /** For the other Region: the settings of the restored cluster. */
  restore: perRegion(Restore),
  access: Access,
  /** For each Region: the network in which the functions run that connect to the cache. */
  network: perRegion(Network),
  /**
   * The memory of the function that connects to the cache, in MB. Lambda allots CPU in proportion to it. Default: 1024
   * with TLS and 256 without, which is enough for 90 shards. A cache with more shards needs 1769, a whole core.
   */
  functionMemory: FunctionMemory.optional(),
  /** The DNS record that clients use, or 'none' if clients read only the parameter. */
  dns: Dns,
  /** Also write the host names and the port as separate plain-text parameters, for clients that cannot parse JSON. */
  plainParameters: z.boolean().default(false),
});
export type BackedUpCache = z.infer<typeof BackedUpCache>;
