import * as z from 'zod';
import { Engine, Limits } from './manifest.ts';
import { Instant } from './region.ts';

/**
 * What is known about a restore before anybody needs it. The journal of the Region that restores keeps these items, and
 * unknown members are ignored, as in all its items.
 */

/** Something that people should settle before a restore. The runbook has a section for each `reason`. */
export const RestoreFinding = z.object({
  reason: z.string(),
  /** What it is about, such as `subnetGroup`. A subject has at most one finding. */
  subject: z.string(),
  /** Sentences for people: what is wrong, and what to do. */
  detail: z.string(),
  todo: z.string(),
  /** When it was first found, and when people were last paged. Only the journal has these. */
  since: Instant.optional(),
  pagedAt: Instant.optional(),
});
export type RestoreFinding = z.infer<typeof RestoreFinding>;

/** The cluster that clients use, as ElastiCache describes it. A member is absent if it could not be read. */
const Present = z
  .object({
    runs: Engine,
    nodeType: z.string(),
    /** It has cluster mode. */
    cluster: z.boolean(),
    shards: z.number(),
    /** The most replicas in a shard. */
    replicas: z.number(),
    limits: Limits,
  })
  .partial();
export type Present = z.infer<typeof Present>;

/** The last check of what a restore needs. */
export const RestoreCheck = z.object({
  checkedAt: Instant,
  /** The hash of the deployed settings. */
  settings: z.string(),
  findings: z.array(RestoreFinding),
  /** For a restore after the loss of the cache's Region. It must not cost the findings if it cannot be parsed. */
  present: Present.extend({ seenAt: Instant }).optional().catch(undefined),
});
export type RestoreCheck = z.infer<typeof RestoreCheck>;

/** What a restore test measured. */
export const Measured = z.object({
  /** From the start of the run until every shard took a write. A real restore adds warm-up and DNS. */
  rtoSeconds: z.number(),
  /** The age of the backup's data at the start of the run. */
  rpoSeconds: z.number(),
  /** False if the cluster held no key of the application, for example because all had expired. */
  isDataProven: z.boolean(),
});
export type Measured = z.infer<typeof Measured>;

const EndedTest = z.object({ at: Instant, execution: z.string() });

/** The last test that passed, and the last one that failed. */
export const LastTests = z.object({
  passed: EndedTest.extend({ ...Measured.shape, settings: z.string() }).optional(),
  /** Absent once a later test has passed. */
  failed: EndedTest.extend({ reason: z.string() }).optional(),
});
export type LastTests = z.infer<typeof LastTests>;
