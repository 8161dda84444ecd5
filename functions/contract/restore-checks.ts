import * as z from 'zod';
import { Engine, Limits } from './manifest.ts';
import { Instant } from './region.ts';
import { IncidentRole } from './shared-incidents.ts';

/**
 * Restore readiness information that is collected in advance. These items are stored in the recovery Region's journal.
 * As with all journal items, unknown fields are ignored.
 */

/** A problem that should be fixed before a restore is needed. The runbook has a section for each `reason`. */
export const RestoreFinding = z.object({
  reason: z.string(),
  /** The subject of the finding, such as `subnetGroup`. Each subject has at most one finding. */
  subject: z.string(),
  /** Human-readable descriptions of the problem and the fix. */
  detail: z.string(),
  todo: z.string(),
  /** The times at which the finding was first detected and last paged. Only stored in the journal. */
  since: Instant.optional(),
  pagedAt: Instant.optional(),
  incident: IncidentRole.optional(),
});
export type RestoreFinding = z.infer<typeof RestoreFinding>;

/** The cluster that clients use, as ElastiCache describes it. A member is absent if it could not be read. */
const CurrentCluster = z
  .object({
    runs: Engine,
    nodeType: z.string(),
    /** Whether cluster mode is enabled. */
    cluster: z.boolean(),
    shards: z.number(),
    /** The highest number of replicas in any shard. */
    replicas: z.number(),
    limits: Limits,
  })
  .partial();
export type CurrentCluster = z.infer<typeof CurrentCluster>;

/** `at` is the time of the backup's data, as Unix time in milliseconds. */
const SeenBackup = z.object({ name: z.string(), bucket: z.string(), at: z.number() });

/** A backup and the number of its keys without a TTL. */
const CountedBackup = SeenBackup.extend({ keys: z.number() });
export type CountedBackup = z.infer<typeof CountedBackup>;

/** The backups that a Region is known to have had in full. */
const BackupInventory = z.object({
  /** `damagedAt` is when a check first found that the backup was no longer complete. */
  backups: z.array(SeenBackup.extend({ damagedAt: z.number().optional() })),
  peak: CountedBackup.optional(),
  /** `keep` × `every` at the time of the check. */
  retentionMs: z.number(),
});
export type BackupInventory = z.infer<typeof BackupInventory>;

/** The latest check of the prerequisites for a restore. */
export const RestoreCheck = z.object({
  checkedAt: Instant,
  /** The hash of the deployed settings. */
  settings: z.string(),
  findings: z.array(RestoreFinding),
  /**
   * Stored for a restore after the cache's Region goes down. A value that cannot be parsed must not invalidate the
   * findings.
   */
  present: CurrentCluster.extend({ seenAt: Instant }).optional().catch(undefined),
  inventory: BackupInventory.optional().catch(undefined),
});
export type RestoreCheck = z.infer<typeof RestoreCheck>;

/** The measurements from a restore test. */
export const TestMeasurements = z.object({
  /**
   * The time from the start of the run until every shard accepted a write. A real restore also includes warm-up and
   * DNS.
   */
  rtoSeconds: z.number(),
  /** The age of the backup's data at the start of the run. */
  rpoSeconds: z.number(),
  /** False if the cluster contained no application keys, for example because they had all expired. */
  isDataProven: z.boolean(),
});
export type TestMeasurements = z.infer<typeof TestMeasurements>;

const FinishedTest = z.object({ at: Instant, execution: z.string() });

/** The latest test that passed, and the latest test that failed. */
export const LastTests = z.object({
  passed: FinishedTest.extend({
    ...TestMeasurements.shape,
    settings: z.string(),
    /** Proves that the Region creates this node type. `settings` does not cover a type that comes from the backup. */
    nodeType: z.string().optional(),
  }).optional(),
  /** Absent once a later test has passed. */
  failed: FinishedTest.extend({ reason: z.string() }).optional(),
});
export type LastTests = z.infer<typeof LastTests>;
