import * as z from 'zod';
import { DatastoreName, Instant, Region } from './region.ts';
import { Guard } from './request.ts';

/** The actions that can require approval. `separate` removes this Region's member from its Global Datastore. */
export const ApprovedAction = z.enum(['promote', 'separate']);
export type ApprovedAction = z.infer<typeof ApprovedAction>;

/** The terms of an approval request. The approval must repeat them exactly, and allows only this action, once. */
export const ApprovalTerms = z.strictObject({
  action: ApprovedAction,
  datastore: DatastoreName,
  /** The Region that would accept writes. */
  target: Region,
  /**
   * The lowest epoch counter that this action can take. The approval becomes invalid once any Region has taken another
   * epoch.
   */
  epoch: z.number().int().min(1),
  /** The guards that block the action. An approval waives them. */
  waives: z.array(Guard),
  /**
   * The maximum data loss that an approval covers, in milliseconds. The approval becomes invalid if the possible loss
   * has grown beyond it.
   */
  lossBoundMs: z.union([z.number().nonnegative(), z.literal('unknown')]),
});
export type ApprovalTerms = z.infer<typeof ApprovalTerms>;

/** An operator's approval, sent with SendTaskSuccess. The page contains the complete command. */
export const Approval = ApprovalTerms.extend({
  approvedBy: z.string().min(1).max(200),
  reason: z.string().max(500).optional(),
});
export type Approval = z.infer<typeof Approval>;

/**
 * A datastore's latest approval request in this Region, as stored in the journal. A newer request replaces it. The task
 * token is not stored here: it is in the page and in the execution history.
 */
export const ApprovalRequest = z.strictObject({
  /** The execution that requested approval. No other execution may use the approval. */
  owner: z.string().min(1),
  asked: ApprovalTerms,
  askedAt: Instant,
  expiresAt: Instant,
  /** The time at which an epoch was accepted under this approval. An approval is never used twice. */
  usedAt: Instant.optional(),
  declinedAt: Instant.optional(),
});
export type ApprovalRequest = z.infer<typeof ApprovalRequest>;
