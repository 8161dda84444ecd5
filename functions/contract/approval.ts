import * as z from 'zod';
import { DatastoreName, Instant, Region } from './region.ts';
import { Guard } from './request.ts';

/** What people may be asked to allow. `separate`: let this Region's member leave its Global Datastore. */
export const ApprovedAction = z.enum(['promote', 'separate']);
export type ApprovedAction = z.infer<typeof ApprovedAction>;

/** The question that people are asked. The answer repeats the question exactly, and allows only this action, once. */
export const Asked = z.strictObject({
  action: ApprovedAction,
  datastore: DatastoreName,
  /** The Region that would take writes. */
  target: Region,
  /**
   * The lowest counter that this action can take. Once any Region has taken another epoch, the answer is void.
   */
  epoch: z.number().int().min(1),
  /** The guards that speak against the action. An approval waives them. */
  waives: z.array(Guard),
  /**
   * The largest loss that an approval covers, in milliseconds. If the possible loss is larger by then, the approval is
   * void.
   */
  lossBoundMs: z.union([z.number().nonnegative(), z.literal('unknown')]),
});
export type Asked = z.infer<typeof Asked>;

/** The answer of a person who approves, sent with SendTaskSuccess. The page contains the complete command. */
export const Approval = Asked.extend({
  approvedBy: z.string().min(1).max(200),
  reason: z.string().max(500).optional(),
});
export type Approval = z.infer<typeof Approval>;

/**
 * The latest request for approval of a datastore in this Region, as the journal stores it. A newer request replaces it.
 * The task token is not stored here: it is in the page and in the execution history.
 */
export const ApprovalRequest = z.strictObject({
  /** The execution that asked. No other execution may use the answer. */
  owner: z.string().min(1),
  asked: Asked,
  askedAt: Instant,
  expiresAt: Instant,
  /** When an epoch was accepted because of this approval. An approval is never used twice. */
  usedAt: Instant.optional(),
  declinedAt: Instant.optional(),
});
export type ApprovalRequest = z.infer<typeof ApprovalRequest>;
