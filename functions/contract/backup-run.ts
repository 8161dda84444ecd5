import * as z from 'zod';
import { CacheName } from './backups.ts';
import { Execution } from './execution.ts';
import { Manifest } from './manifest.ts';
import { Instant, Region } from './region.ts';
import { CaughtError } from './run-state.ts';

/** The request that starts a backup. */
export const BackupRequest = z.strictObject({
  cache: CacheName,
  /**
   * The time for which the schedule planned this backup, to the second. Two starts for the same time make one backup.
   */
  scheduledAt: z.iso.datetime().max(64).optional(),
  /** A person confirms that the cache holds the right data. Later backups are compared with this one. */
  accept: z.boolean().optional(),
  /** Set by the restore that has moved clients to the cluster. People chose it, so it may be smaller than the last one. */
  afterMove: z.boolean().optional(),
  /** Back up the primary node, because a replica may lack the last writes. With cluster mode, ElastiCache chooses. */
  fromPrimary: z.boolean().optional(),
});

/** What the cache held when the backup began. */
export const Contents = Manifest.pick({
  keys: true,
  expiring: true,
  averageTtlMs: true,
  withUnknownTtl: true,
  hasHeartbeat: true,
});
export type Contents = z.infer<typeof Contents>;

/** Output of `OpenBackup`. Every later state uses it. */
export const Backup = z
  .strictObject({
    cache: CacheName,
    /** The name of the backup, and of ElastiCache's snapshot. */
    name: z.string(),
    accept: z.boolean(),
    afterMove: z.boolean().optional(),
    fromPrimary: z.boolean().optional(),
    openedAt: Instant,
    execution: Execution,
    /** A scheduled run whose snapshot has not begun by then leaves the backup to the next one. */
    skipAt: Instant.optional(),
    /** Why no backup is made, although the other Region makes none either. */
    refusal: z.string().optional(),
    /**
     * The cluster that clients use. Absent if that cluster is in another Region, because only that Region makes backups.
     */
    source: z
      .strictObject({
        replicationGroupId: z.string(),
        ...Manifest.pick({ cluster: true, port: true, replicas: true }).shape,
        contents: Contents,
      })
      .optional(),
  })
  // Otherwise a payload could file the data of one cache under the name of another.
  .refine(({ cache, name }) => name.replace(/-\d{12}$/, '') === cache, 'expected the name of a backup of that cache');
export type Backup = z.infer<typeof Backup>;

/** Output of the states that wait for ElastiCache. */
export const Progress = z.strictObject({ isOver: z.boolean(), detail: z.string(), isSkipped: z.boolean().optional() });
export type Progress = z.infer<typeof Progress>;

/** Output of `WriteManifest`. `isQuiet`: the page about its doubt wakes nobody, because people know the cause. */
export const Written = Manifest.extend({ isQuiet: z.boolean().optional() });
export type Written = z.infer<typeof Written>;

/** Output of `PruneBackups`. */
export const Pruned = z.strictObject({ removed: z.array(z.string()) });
export type Pruned = z.infer<typeof Pruned>;

export const BackupState = z.object({
  backup: Backup,
  snapshot: Progress.optional(),
  manifest: Written.optional(),
  pruned: Pruned.optional(),
  error: CaughtError.optional(),
});
export type BackupState = z.infer<typeof BackupState>;
export const BackupInput = z.strictObject({ state: BackupState });
export type BackupInput = z.infer<typeof BackupInput>;

/** Input of `CloseBackup`. `backup` is absent if `OpenBackup` failed. */
export const CloseBackupInput = z.strictObject({
  state: BackupState.partial({ backup: true }).extend({ cache: z.string().optional() }),
  execution: z.string(),
});
export type CloseBackupInput = z.infer<typeof CloseBackupInput>;

/** The result of a backup: the output of the execution, and the detail of the event. */
export const BackupReport = z.strictObject({
  /** What happened, in one sentence for people. Only the execution's output has it. */
  summary: z.string().optional(),
  cache: CacheName,
  outcome: z.enum(['complete', 'doubtful', 'failed', 'elsewhere', 'skipped']),
  reason: z.string(),
  region: Region,
  backup: z.string().optional(),
  dataFrom: Instant.optional(),
  keys: z.number().int().optional(),
  removed: z.array(z.string()),
  closedAt: Instant,
});
export type BackupReport = z.infer<typeof BackupReport>;
