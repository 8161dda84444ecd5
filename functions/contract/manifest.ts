import * as z from 'zod';
import { CacheName } from './backups.ts';
import { Instant, Region } from './region.ts';

const count = z.number().int().min(0);

/** One file of a backup: the data of one shard, or a part of a serverless cache. */
const Shard = z.object({
  key: z.string().min(1),
  bytes: count,
  etag: z.string().min(1),
  /** The hash slots of the shard, such as `0-8191`; absent without cluster mode. */
  slots: z.string().optional(),
});

export const Tags = z.record(z.string(), z.string());
export type Tags = z.infer<typeof Tags>;

/** Where one log goes, in ElastiCache's words. */
export const LogDelivery = z.object({
  /** Such as `slow-log`. */
  type: z.string(),
  format: z.string(),
  /** `cloudwatch-logs` or `kinesis-firehose`. */
  service: z.string(),
  /** The name of a log group or a stream, in the Region of the cluster. */
  destination: z.string(),
});
export type LogDelivery = z.infer<typeof LogDelivery>;

/** The usage limits of a serverless cache: its storage in GB, and its ECPUs a second. */
export const Limits = z.object({ minGb: count, maxGb: count, minEcpu: count, maxEcpu: count }).partial();
export type Limits = z.infer<typeof Limits>;

/** Settings of the backed-up cluster that the restored one gets too. The files of a backup do not contain them. */
export const KeptSettings = z.object({
  /** `sync` or `async`. Absent if the cluster has no transactional log. */
  durability: z.string().optional(),
  snapshotRetentionDays: count.optional(),
  snapshotWindow: z.string().optional(),
  /** What a serverless cache has instead of a `snapshotWindow`. */
  dailySnapshotTime: z.string().optional(),
  /** Empty if a serverless cache has none. Absent if they are not known, or the cache has nodes. */
  limits: Limits.optional(),
  maintenanceWindow: z.string().optional(),
  autoMinorVersionUpgrade: z.boolean().optional(),
  /** The cluster accepts clients with and without TLS. ElastiCache calls that mode `preferred`. */
  isTlsOptional: z.boolean().optional(),
  /** Absent if they are not known. Those that cannot be parsed must not cost the other settings. */
  tags: Tags.optional().catch(undefined),
  logs: z.array(LogDelivery).optional().catch(undefined),
});
export type KeptSettings = z.infer<typeof KeptSettings>;

/** All settings that a backup notes. The additional ones depend on resources of the cluster's own Region. */
export const ClusterSettings = KeptSettings.extend({
  /** Absent if it is a default group. */
  parameterGroup: z.string().optional(),
  userGroup: z.string().optional(),
  kmsKey: z.string().optional(),
  notificationTopic: z.string().optional(),
  /** `ipv6` or `dual_stack`. Absent for IPv4. */
  networkType: z.string().optional(),
  /** Older releases know no `logs`, and name the loss by this. */
  deliversLogs: z.boolean().optional(),
  /** The `logs` that the cache last had in its other Region. It gets them again when it goes back there. */
  logsElsewhere: KeptSettings.shape.logs,
  areTagsUnknown: z.boolean().optional(),
  tls: z.boolean().optional(),
});
export type ClusterSettings = z.infer<typeof ClusterSettings>;

/**
 * What a backup holds. The manifest is written last, next to the files that it names: without a manifest there is no
 * backup. Unknown members are ignored, so that a Region can read what a newer version wrote.
 */
export const Manifest = z.object({
  /** 2 for a cache without nodes. Releases up to 0.4.0 would order nodes for it, so they must not parse it. */
  version: z.literal([1, 2]),
  cache: CacheName,
  /** The name of the backup. The names of its files begin with it. */
  backup: z.string().min(1),
  region: Region,
  /** The time of the data. Later writes are not in the backup. */
  dataFrom: Instant,
  engine: z.string().min(1),
  engineVersion: z.string().min(1),
  /** Only version 1 has a node type, and only version 2 may have the bytes by which AWS bills the cache. */
  nodeType: z.string().min(1).optional(),
  storedBytes: count.optional(),
  cluster: z.boolean(),
  port: z.number().int(),
  /** The number of replicas in each shard. */
  replicas: count,
  shards: z.array(Shard).min(1),
  /**
   * How many keys there were when the backup began, and how many of them expire. Each is absent if the cache did not say.
   */
  keys: count.optional(),
  expiring: count.optional(),
  /** The average time to live of the keys that expire, in milliseconds. */
  averageTtlMs: count.optional(),
  /** How many of those keys are in shards that gave no average. `averageTtlMs` counts their times as zero. */
  withUnknownTtl: count.optional(),
  /** The cache held our heartbeat, which never expires. Only a cache that needs a proof gets one for its backups. */
  hasHeartbeat: z.boolean().optional(),
  /** Absent in older backups. Settings that cannot be read count as absent, because they must not stop a restore. */
  settings: ClusterSettings.optional().catch(undefined),
  /** Without cluster mode: the snapshot is of a replica, which may have lacked the last writes. */
  fromReplica: z.boolean().optional(),
  /** Why the backup looks wrong. Such a backup is restored only if people name it. */
  doubt: z.string().optional(),
  /** A person confirmed that the cache held the right data. */
  accepted: z.boolean().optional(),
});
export type Manifest = z.infer<typeof Manifest>;

export const Engine = Manifest.pick({ engine: true, engineVersion: true });
export type Engine = z.infer<typeof Engine>;
