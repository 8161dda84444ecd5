import * as z from 'zod';
import { CacheName } from './backups.ts';
import { Instant, Region } from './region.ts';

const count = z.number().int().min(0);

/** One file in a backup, containing one shard's data or part of a serverless cache. */
const Shard = z.object({
  key: z.string().min(1),
  bytes: count,
  etag: z.string().min(1),
  /** The shard's hash slots, such as `0-8191`. Absent with cluster mode disabled. */
  slots: z.string().optional(),
});

export const Tags = z.record(z.string(), z.string());
export type Tags = z.infer<typeof Tags>;

/** The delivery configuration for one log, using ElastiCache's values. */
export const LogDelivery = z.object({
  /** Such as `slow-log`. */
  type: z.string(),
  format: z.string(),
  /** `cloudwatch-logs` or `kinesis-firehose`. */
  service: z.string(),
  /** The name of a log group or delivery stream in the cluster's Region. */
  destination: z.string(),
});
export type LogDelivery = z.infer<typeof LogDelivery>;

/** The usage limits of a serverless cache: storage in GB, and ECPUs per second. */
export const Limits = z.object({ minGb: count, maxGb: count, minEcpu: count, maxEcpu: count }).partial();
export type Limits = z.infer<typeof Limits>;

/**
 * The settings of the backed-up cluster that carry over to the restored cluster. The backup files do not contain them.
 */
export const InheritedSettings = z.object({
  /** `sync` or `async`. Absent if the cluster has no transactional log. */
  durability: z.string().optional(),
  snapshotRetentionDays: count.optional(),
  snapshotWindow: z.string().optional(),
  /** The serverless equivalent of `snapshotWindow`. */
  dailySnapshotTime: z.string().optional(),
  /** Empty if a serverless cache has no limits. Absent if the limits are unknown or the cache is node-based. */
  limits: Limits.optional(),
  maintenanceWindow: z.string().optional(),
  autoMinorVersionUpgrade: z.boolean().optional(),
  /** The cluster accepts clients with and without TLS. ElastiCache calls that mode `preferred`. */
  isTlsOptional: z.boolean().optional(),
  /** The cluster has no encryption at rest. A manifest from 0.7.0 or older lacks this and `lacksMultiAz`. */
  isUnencrypted: z.boolean().optional(),
  /** Absent if unknown. Values that cannot be parsed must not invalidate the other settings. */
  tags: Tags.optional().catch(undefined),
  logs: z.array(LogDelivery).optional().catch(undefined),
});
export type InheritedSettings = z.infer<typeof InheritedSettings>;

/** The settings of the cluster with the home Region's first ID, as in `ClusterSettings`. */
export const OriginalSettings = z
  .object({ isUnencrypted: z.boolean(), parameterGroup: z.string(), kmsKey: z.string(), networkType: z.string() })
  .partial();
export type OriginalSettings = z.infer<typeof OriginalSettings>;

/** All settings that a backup records. The additional settings depend on resources in the cluster's Region. */
export const ClusterSettings = InheritedSettings.extend({
  /** Absent for a default parameter group. */
  parameterGroup: z.string().optional(),
  userGroup: z.string().optional(),
  kmsKey: z.string().optional(),
  notificationTopic: z.string().optional(),
  /** `ipv6` or `dual_stack`. Absent for IPv4. */
  networkType: z.string().optional(),
  /** Whether the cluster delivered logs. A stored manifest may have this without `logs`. */
  deliversLogs: z.boolean().optional(),
  /** The `logs` that the cache last had in its other Region. They are reapplied when it moves back there. */
  logsElsewhere: InheritedSettings.shape.logs,
  areTagsUnknown: z.boolean().optional(),
  tls: z.boolean().optional(),
  lacksMultiAz: z.boolean().optional(),
  /** Passed from manifest to manifest, because a failback restores a backup of another cluster. */
  original: OriginalSettings.optional().catch(undefined),
});
export type ClusterSettings = z.infer<typeof ClusterSettings>;

/**
 * Describes the contents of a backup. The manifest is written last, next to the files that it lists, and a backup
 * without a manifest does not count. Unknown members are ignored, so that a Region can read a manifest from a newer
 * version.
 */
export const Manifest = z.object({
  /** 2 for a serverless cache, and otherwise 1. */
  version: z.literal([1, 2]),
  cache: CacheName,
  /** The name of the backup, which is also the prefix of its file names. */
  backup: z.string().min(1),
  region: Region,
  /** The cluster that was backed up. A manifest from 0.7.0 or older lacks it. */
  clusterId: z.string().optional(),
  /** The point in time that the backup captures. Later writes are not included. */
  dataFrom: Instant,
  engine: z.string().min(1),
  engineVersion: z.string().min(1),
  /** Only version 1 has a node type, and only version 2 can have the stored bytes that AWS bills for. */
  nodeType: z.string().min(1).optional(),
  storedBytes: count.optional(),
  cluster: z.boolean(),
  port: z.number().int(),
  /** The number of replicas in each shard. */
  replicas: count,
  shards: z.array(Shard).min(1),
  /**
   * The number of keys when the backup began, and how many of them expire. Each is absent if the cache did not report
   * it.
   */
  keys: count.optional(),
  expiring: count.optional(),
  /** The average time to live of the keys that expire, in milliseconds. */
  averageTtlMs: count.optional(),
  /** The number of expiring keys in shards that did not report an average. `averageTtlMs` counts their TTLs as zero. */
  withUnknownTtl: count.optional(),
  /**
   * The cache contained our heartbeat, which never expires. It is only written for the backups of a cache that requires
   * a restore test.
   */
  hasHeartbeat: z.boolean().optional(),
  /** Absent in older backups. Unreadable settings are treated as absent, because they must not stop a restore. */
  settings: ClusterSettings.optional().catch(undefined),
  /**
   * With cluster mode disabled: the snapshot was taken from a replica, which may have been missing the latest writes.
   */
  fromReplica: z.boolean().optional(),
  /** The reason why the backup is suspect. A suspect backup is only restored if an operator specifies it by name. */
  doubt: z.string().optional(),
  /** Set if the backup is of an old cluster: when clients were moved away from that cluster. */
  leftAt: Instant.optional(),
  /** An operator confirmed that the cache contained the right data. */
  accepted: z.boolean().optional(),
  /** Every good backup from `since` on has had fewer than half the `peakKeys` keys without a TTL of the backup `peak`. */
  low: z.object({ since: Instant, peak: z.string(), peakKeys: count }).optional().catch(undefined),
});
export type Manifest = z.infer<typeof Manifest>;

export const Engine = Manifest.pick({ engine: true, engineVersion: true });
export type Engine = z.infer<typeof Engine>;
