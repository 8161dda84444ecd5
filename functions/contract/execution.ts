import * as z from 'zod';
import { Epoch } from './epoch.ts';
import { Decision, Evidence, Trigger } from './evidence.ts';
import { Fence } from './fence.ts';
import { ExpectedLoss, Obstacle } from './journal.ts';
import { PublishedEndpoint } from './published-endpoint.ts';
import { DatastoreName, Instant, Region } from './region.ts';
import { Guard } from './request.ts';

/**
 * What Step Functions reports about the running execution. A redrive keeps the ARN, so `redrive` counts the redrives;
 * it is 0 or absent before the first one. In a run, `id` is the owner of the run's claim, which is different after each
 * redrive: see `ownerOf` in state/claim.ts.
 */
export const Execution = z.object({
  id: z.string().min(1),
  name: z.string().min(1),
  startedAt: z.string().min(1),
  redrive: z.number().int().min(0).optional(),
});
export type Execution = z.infer<typeof Execution>;

/**
 * `$$.Execution` of Step Functions. AWS documents `RedriveCount` as optional, and a JSONPath to an absent member fails
 * the run. So the workflow passes the whole context.
 */
export const ExecutionContext = z.object({ RedriveCount: z.number().int().min(0).optional() });

/** The execution as the workflow passes it, with the whole context. */
export const GivenExecution = Execution.extend({ context: ExecutionContext.optional() }).transform(
  ({ context, ...execution }): Execution => ({ ...execution, redrive: context?.RedriveCount ?? execution.redrive }),
);

/**
 * Input of the first step of every workflow. The request is checked there, so that an invalid request fails with an
 * error that has a name.
 */
export const OpenInput = z.strictObject({ request: z.unknown(), execution: GivenExecution });
export type OpenInput = z.infer<typeof OpenInput>;

/** Output of `OpenIncident`. Every later state uses it. */
export const Run = z.strictObject({
  datastore: DatastoreName,
  mode: z.enum(['failover', 'dry-run', 'switchover']),
  dryRun: z.boolean().optional(),
  /** Whether a switchover holds writes back. */
  fence: z.boolean().optional(),
  allowStaleDns: z.boolean().optional(),
  trigger: Trigger,
  reason: z.string().optional(),
  requestedBy: z.string().optional(),
  override: z.array(Guard),
  expectedPrimary: Region.optional(),
  execution: Execution,
  openedAt: Instant,
  /**
   * `refused`: another run holds the datastore, so this run closes and says so. `contended`: another run holds the
   * datastore but only waits, so this run takes over if it would promote. `none`: a dry run claims nothing.
   */
  claim: z.enum(['held', 'refused', 'contended', 'none']),
  claimedBy: z.string().optional(),
  /** For the workflow's Wait and Timeout fields, in seconds. */
  waits: z.strictObject({ poll: z.number().int(), approval: z.number().int() }),
});
export type Run = z.infer<typeof Run>;

/** Whether a run only reports what it would do. */
export const isDryRun = ({ mode, dryRun }: Pick<Run, 'mode' | 'dryRun'>): boolean =>
  mode === 'dry-run' || dryRun === true;

/** One call that a dry run would make, with the value before and after the call. */
const PlannedCall = z.strictObject({ call: z.string(), before: z.string(), after: z.string() });
export type PlannedCall = z.infer<typeof PlannedCall>;

/** Output of `AssessHealth`. */
export const Assessment = z.strictObject({
  assessedAt: Instant,
  /** When this run first saw a change in progress. The policy's `grace` counts from here. */
  changeSince: z.number().optional(),
  /** `close` ends the run without a change: a hold, or a dry run's plan. */
  next: z.enum(['promote', 'switch', 'wait', 'ask', 'close']),
  decision: Decision,
  evidence: Evidence,
  plan: z.array(PlannedCall).optional(),
  /** Only in a dry run: what would keep the next failover from working. */
  readiness: z.array(Obstacle).optional(),
});
export type Assessment = z.infer<typeof Assessment>;

/** Output of `PromoteRegion` and `SwitchOver`. */
export const Promotion = z.strictObject({
  outcome: z.enum(['requested', 'already-primary']),
  epoch: Epoch,
  from: Region,
  calledAt: Instant,
  /** When the evidence had been read. A benchmark measures from here how long our own code takes. */
  evidenceReadAt: Instant,
  /** For the report: the check right before the call. Absent if the step was repeated, and in an earlier release. */
  lastCheck: z.strictObject({ decision: Decision, evidence: Evidence }).optional(),
  fence: Fence.optional(),
});
export type Promotion = z.infer<typeof Promotion>;

/** Output of `SeparateRegion`. */
export const Separation = z.strictObject({ epoch: Epoch, calledAt: Instant, approvedBy: z.string() });
export type Separation = z.infer<typeof Separation>;

/** Output of `CheckPromotion`. */
export const PromotionCheck = z.strictObject({
  done: z.boolean(),
  epoch: Epoch,
  detail: z.string(),
  visibleAt: Instant.optional(),
  /** Set if every shard takes writes, and ElastiCache's API does not show the new roles yet. */
  isAhead: z.literal(true).optional(),
  /** Set while a switchover waits for these roles. Its clients are led here meanwhile. */
  awaitsRoles: z.literal(true).optional(),
  /** When that wait ended with the new roles. */
  rolesShownAt: Instant.optional(),
  /** Not used. A run that began before an upgrade may have it. */
  degraded: z.string().optional(),
  /**
   * Whether people may be asked about a separation: the promotion led to no writes, and the policy allows the question.
   * Always set unless `done`.
   */
  lastResort: z.boolean().optional(),
  /** The name of the error that made the last resort possible, or that ended the wait for the roles. */
  failure: z.string().optional(),
  /** This Region's cluster left its Global Datastore and takes writes on its own. */
  separated: z.boolean().optional(),
  /** From the note of the call, so that the outcome has it even if the answer of `PromoteRegion` was lost. */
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

/** A failure as a branch of the workflow records it. */
export const Failed = z.strictObject({ failed: z.strictObject({ Error: z.string(), Cause: z.string().optional() }) });

/** Output of `VerifyCutover`. `differences` make the incident `degraded`, but do not fail it. */
export const Verification = z.strictObject({
  verifiedAt: Instant,
  differences: z.array(z.string()),
  /** The code of each difference, in the same order. Absent without differences, and in an earlier release. */
  differenceCodes: z.array(z.literal('RecordNotChanged')).optional(),
  fence: Fence.optional(),
});
export type Verification = z.infer<typeof Verification>;

/**
 * Reasons for a hold that are not guards, by their names in the runbook. `PlanChanged`: the evidence changed before the
 * call. `ClaimLost`: another run took over the datastore. `ClaimRefused`: another run holds the datastore.
 * `ApprovalDeclined`: people said no. `Unanswered`: people did not answer.
 */
export const HoldName = z.enum(['PlanChanged', 'ClaimLost', 'ClaimRefused', 'ApprovalDeclined', 'Unanswered']);
export type HoldName = z.infer<typeof HoldName>;

/** The result of a run. The output of the execution, the event, the page and the report all contain it. */
export const Outcome = z.strictObject({
  /** What happened, in one sentence for people. Only the execution's output has it. */
  summary: z.string().optional(),
  datastore: DatastoreName,
  /**
   * `lossy`: promoted. Acknowledged writes may be lost, for about `rpoBoundMs` if that is known. `separated`: the
   * cluster here left its Global Datastore. Writes that the old primary still acknowledges are missing here as well.
   *
   * `lossless`: a switchover whose fence is proven to have held (`Fence`). Without a fence, nothing stops the writers
   * of the old primary, so no check is known to come after their last write.
   */
  outcome: z.enum(['lossless', 'lossy', 'separated', 'adopted', 'held', 'planned']),
  degraded: z.array(z.string()),
  reason: z.string(),
  region: Region,
  epoch: Epoch.optional(),
  /**
   * Milliseconds until writes were verified. The time begins with the last check at which data still arrived, if that
   * check is known. In a switchover, the time begins when writes were held back.
   */
  rtoMs: z.number().optional(),
  /**
   * Everything that the old primary held at this time is here. Writes that it acknowledged later may be lost. The time
   * is by the clock of the old primary's Region. Absent means unknown.
   */
  recoveryPoint: Instant.optional(),
  /**
   * How long after `recoveryPoint` the old primary may have taken writes, in milliseconds: until the first check that
   * found it gone, or longer if it was seen to serve. Writes that nobody observed are not included. Absent means
   * unknown, never zero.
   */
  rpoBoundMs: z.number().optional(),
  objections: Decision.shape.objections,
  /** Why the run held, if the reason was not a guard. The runbook explains it under this name. */
  heldBy: HoldName.optional(),
  /** The objections that an override set aside. Absent if there were none. */
  waived: Decision.shape.waived.optional(),
  /** Who approved the action, by the name that they gave. */
  approvedBy: z.string().optional(),
  /** What people should know about the switch: who set it and why, or that it has expired. */
  switchNote: z.string().optional(),
  /** The time of the published promotion. An acknowledgement names the promotion by this time. */
  promotedAt: Instant.optional(),
  plan: Assessment.shape.plan,
  readiness: Assessment.shape.readiness,
  /** The input for a new execution that overrides the hold, for a person who knows better. */
  overrideWith: z.record(z.string(), z.unknown()).optional(),
  closedAt: Instant,
});
export type Outcome = z.infer<typeof Outcome>;
