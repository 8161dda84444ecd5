import * as z from 'zod';
import { Epoch } from './epoch.ts';
import { Decision, Evidence, Trigger } from './evidence.ts';
import { Fence } from './fence.ts';
import { ExpectedLoss, FailoverBlocker } from './journal.ts';
import { PublishedEndpoint } from './published-endpoint.ts';
import { DatastoreName, Instant, Region } from './region.ts';
import { Guard } from './request.ts';

/**
 * The running execution, as Step Functions reports it. A redrive keeps the ARN, so `redrive` counts the redrives. It is
 * 0 or absent before the first one. In a run, `id` identifies the lock owner and changes with each redrive. See
 * `getLockOwner` in state/lock.ts.
 */
export const Execution = z.object({
  id: z.string().min(1),
  name: z.string().min(1),
  startedAt: z.string().min(1),
  redrive: z.number().int().min(0).optional(),
});
export type Execution = z.infer<typeof Execution>;

/**
 * The Step Functions `$$.Execution` object. AWS documents `RedriveCount` as optional, and a JSONPath to a missing field
 * fails the run, so the workflow passes the whole context.
 */
export const ExecutionContext = z.object({ RedriveCount: z.number().int().min(0).optional() });

/** The execution as the workflow passes it, with the whole context. */
export const ExecutionInput = Execution.extend({ context: ExecutionContext.optional() }).transform(
  ({ context, ...execution }): Execution => ({ ...execution, redrive: context?.RedriveCount ?? execution.redrive }),
);

/**
 * Input of the first step in every workflow. That step validates the request, so that an invalid request fails with a
 * named error.
 */
export const OpenInput = z.strictObject({ request: z.unknown(), execution: ExecutionInput });
export type OpenInput = z.infer<typeof OpenInput>;

/** Output of `OpenIncident`. Every later state uses it. */
export const Run = z.strictObject({
  datastore: DatastoreName,
  mode: z.enum(['failover', 'dry-run', 'switchover']),
  dryRun: z.boolean().optional(),
  /** Whether a switchover pauses writes. */
  fence: z.boolean().optional(),
  allowStaleDns: z.boolean().optional(),
  trigger: Trigger,
  /** This field and the next keep their placeholders only in an override. */
  reason: z.string().optional(),
  requestedBy: z.string().optional(),
  override: z.array(Guard),
  expectedPrimary: Region.optional(),
  execution: Execution,
  openedAt: Instant,
  /**
   * `refused`: another run holds the lock, so this run closes and reports that. `contended`: another run holds the lock
   * but is only waiting, so this run takes over if it would promote. `none`: a dry run does not take the lock.
   */
  claim: z.enum(['held', 'refused', 'contended', 'none']),
  claimedBy: z.string().optional(),
  /** Values for the workflow's Wait and Timeout fields, in seconds. */
  waits: z.strictObject({ poll: z.number().int(), approval: z.number().int() }),
});
export type Run = z.infer<typeof Run>;

/** Whether a run only reports what it would do. */
export const isDryRun = ({ mode, dryRun }: Pick<Run, 'mode' | 'dryRun'>): boolean =>
  mode === 'dry-run' || dryRun === true;

/** A call that a dry run would send, with the value before and after the call. */
const PlannedCall = z.strictObject({ call: z.string(), before: z.string(), after: z.string() });
export type PlannedCall = z.infer<typeof PlannedCall>;

/** Output of `AssessHealth`. */
export const Assessment = z.strictObject({
  assessedAt: Instant,
  /**
   * The time at which this run first observed a change in progress. The policy's `grace` is measured from this time.
   */
  changeSince: z.number().optional(),
  /** `close` ends the run without a change, either as a hold or with a dry run's plan. */
  next: z.enum(['promote', 'switch', 'wait', 'ask', 'close']),
  decision: Decision,
  evidence: Evidence,
  plan: z.array(PlannedCall).optional(),
  /** Dry runs only: the problems that would prevent the next failover from working. */
  readiness: z.array(FailoverBlocker).optional(),
});
export type Assessment = z.infer<typeof Assessment>;

/** Output of `PromoteRegion` and `SwitchOver`. */
export const Promotion = z.strictObject({
  outcome: z.enum(['requested', 'already-primary']),
  epoch: Epoch,
  from: Region,
  calledAt: Instant,
  /** The time at which reading the evidence finished. A benchmark measures our own code's latency from this time. */
  evidenceReadAt: Instant,
  /** The final check before the call, for the report. Absent if the step was retried, and in some stored runs. */
  lastCheck: z.strictObject({ decision: Decision, evidence: Evidence }).optional(),
  fence: Fence.optional(),
});
export type Promotion = z.infer<typeof Promotion>;

/** Output of `SeparateRegion`. */
export const SeparationResult = z.strictObject({ epoch: Epoch, calledAt: Instant, approvedBy: z.string() });
export type SeparationResult = z.infer<typeof SeparationResult>;

/** Output of `CheckPromotion`. */
export const PromotionCheck = z.strictObject({
  done: z.boolean(),
  epoch: Epoch,
  detail: z.string(),
  visibleAt: Instant.optional(),
  /** Set if every shard accepts writes but the ElastiCache API does not report the new roles yet. */
  isAhead: z.literal(true).optional(),
  /**
   * Set while a switchover is waiting for the API to report the new roles. Clients are pointed to this Region in the
   * meantime.
   */
  awaitsRoles: z.literal(true).optional(),
  /** The time at which the API reported the new roles and that wait ended. */
  rolesShownAt: Instant.optional(),
  /** Never written or used. A stored run may have it. */
  degraded: z.string().optional(),
  /**
   * Whether approval for a separation may be requested, because the promotion did not restore writes and the policy
   * allows it. Always set unless `done`.
   */
  lastResort: z.boolean().optional(),
  /** The name of the error that enabled the last resort, or that ended the wait for the new roles. */
  failure: z.string().optional(),
  /** This Region's cluster has left its Global Datastore and accepts writes as a standalone cluster. */
  separated: z.boolean().optional(),
  /**
   * Taken from the journal's record of the call, so that the outcome includes it even if the `PromoteRegion` response
   * was lost.
   */
  loss: ExpectedLoss.optional(),
  fence: Fence.optional(),
});
export type PromotionCheck = z.infer<typeof PromotionCheck>;

/** Output of `PublishParameters`. */
export const ParametersPublished = z.strictObject({
  record: PublishedEndpoint,
  version: z.number().int(),
  nudged: z.array(Region),
});
export type ParametersPublished = z.infer<typeof ParametersPublished>;

/** Output of `UpdateDns`. */
export const DnsUpdated = z.strictObject({
  outcome: z.enum(['changed', 'already-so', 'not-configured']),
  changeId: z.string().optional(),
});
export type DnsUpdated = z.infer<typeof DnsUpdated>;

/** A failure, as recorded by a workflow branch. */
export const BranchFailure = z.strictObject({
  failed: z.strictObject({ Error: z.string(), Cause: z.string().optional() }),
});

/** Output of `VerifyCutover`. `differences` mark the incident as `degraded`, but do not fail it. */
export const Verification = z.strictObject({
  verifiedAt: Instant,
  differences: z.array(z.string()),
  /** The code for each difference, in the same order. Absent if there are no differences, and in some stored runs. */
  differenceCodes: z.array(z.literal('RecordNotChanged')).optional(),
  fence: Fence.optional(),
});
export type Verification = z.infer<typeof Verification>;

/**
 * The reasons that a run can be blocked, other than guards, named as in the runbook.
 *
 * - `PlanChanged`: the evidence changed before the call.
 * - `ClaimLost`: another run took over the lock.
 * - `ClaimRefused`: another run holds the lock.
 * - `ApprovalDeclined`: an operator declined the approval request.
 * - `Unanswered`: the approval request expired.
 */
export const BlockReason = z.enum(['PlanChanged', 'ClaimLost', 'ClaimRefused', 'ApprovalDeclined', 'Unanswered']);
export type BlockReason = z.infer<typeof BlockReason>;

/** The result of a run. It appears in the execution output, the event, the page and the report. */
export const Outcome = z.strictObject({
  /** A one-sentence, human-readable summary. Only present in the execution output. */
  summary: z.string().optional(),
  datastore: DatastoreName,
  /**
   * `lossy`: the Region was promoted, and acknowledged writes may be lost, covering about `rpoBoundMs` if that is
   * known. `separated`: the local cluster left its Global Datastore, so it is also missing any writes that the old
   * primary still acknowledges.
   *
   * `lossless`: a switchover whose fence is proven to have held (see `Fence`). Without a fence, nothing stops clients
   * from writing to the old primary, so no check is guaranteed to follow the last write.
   */
  outcome: z.enum(['lossless', 'lossy', 'separated', 'adopted', 'held', 'planned']),
  degraded: z.array(z.string()),
  reason: z.string(),
  region: Region,
  epoch: Epoch.optional(),
  /**
   * The time until writes were verified, in milliseconds. It is measured from the last check at which data was still
   * arriving, if known. For a switchover, it is measured from when writes were paused.
   */
  rtoMs: z.number().optional(),
  /**
   * All data that the old primary had at this time has been replicated to this Region. Writes that it acknowledged
   * later may be lost. Measured on the old primary Region's clock. Absent means unknown.
   */
  recoveryPoint: Instant.optional(),
  /**
   * How long after `recoveryPoint` the old primary may have accepted writes, in milliseconds. This extends to the first
   * check that found it down, or further if it was observed serving clients. Unobserved writes are not included. Absent
   * means unknown, never zero.
   */
  rpoBoundMs: z.number().optional(),
  objections: Decision.shape.objections,
  /** The reason why the run was held, if it was not a guard. The runbook has a section with this name. */
  heldBy: BlockReason.optional(),
  /** The guards that an override bypassed. Absent if there were none. */
  waived: Decision.shape.waived.optional(),
  /** The name that the approver provided. */
  approvedBy: z.string().optional(),
  /** A note for operators about the automation switch: who set it and why, or that it has expired. */
  switchNote: z.string().optional(),
  /** The time of the published promotion. An acknowledgement identifies the promotion by this time. */
  promotedAt: Instant.optional(),
  plan: Assessment.shape.plan,
  readiness: Assessment.shape.readiness,
  /** The input for a new execution that overrides the hold, for an operator who knows that the guards are wrong. */
  overrideWith: z.record(z.string(), z.unknown()).optional(),
  closedAt: Instant,
});
export type Outcome = z.infer<typeof Outcome>;
