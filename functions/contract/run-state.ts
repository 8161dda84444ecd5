import * as z from 'zod';
import {
  Assessment,
  BranchFailure,
  DnsUpdated,
  ExecutionContext,
  ParametersPublished,
  Promotion,
  PromotionCheck,
  Run,
  SeparationResult,
  Verification,
} from './execution.ts';

/**
 * An error as Step Functions passes it on. `Cause` is a string, which contains the error as JSON if a function failed.
 */
export const CaughtError = z.object({ Error: z.string(), Cause: z.string().optional() });
export type CaughtError = z.infer<typeof CaughtError>;

/** The workflow's state. Each step adds its output and reads only the part that it needs. */
export const RunState = z.object({
  run: Run,
  assessment: Assessment.optional(),
  /** The payload that an operator sent with SendTaskSuccess. It is validated where it is used. */
  approval: z.unknown().optional(),
  unapproved: CaughtError.optional(),
  /** The reason why the run stopped before making any change: the plan changed, or another run took over. */
  stopped: CaughtError.optional(),
  promotion: Promotion.optional(),
  promotionError: CaughtError.optional(),
  /** The operator's response to the separation request. It is validated where it is used. */
  separationApproval: z.unknown().optional(),
  separation: SeparationResult.optional(),
  /** The reason why the separation was not approved, or the error from the step that requests it. */
  separationError: CaughtError.optional(),
  check: PromotionCheck.optional(),
  /** The results of the `Publish` branches: the two results in `publication`, and the latest check. */
  branches: z.tuple([z.unknown(), z.unknown(), PromotionCheck]).optional(),
  publication: z
    .tuple([z.union([ParametersPublished, BranchFailure]), z.union([DnsUpdated, BranchFailure])])
    .optional(),
  verification: Verification.optional(),
  error: CaughtError.optional(),
});
export type RunState = z.infer<typeof RunState>;

/** Returns the latest result of `CheckPromotion`. A switchover keeps checking while it publishes. */
export const getLastPromotionCheck = ({
  check,
  branches,
}: Pick<RunState, 'check' | 'branches'>): PromotionCheck | undefined => branches?.[2] ?? check;

/**
 * The number of times that the execution has been redriven. A step makes no changes if its run was opened before the
 * last redrive.
 */
export const Redrive = z.number().int().min(0).optional();

/** Reads `redrive` from the Step Functions context in `execution`. */
export const withRedrive = (input: unknown): unknown => {
  const { data } = z.looseObject({ execution: ExecutionContext }).safeParse(input);
  return data ? { ...data, redrive: data.execution.RedriveCount } : input;
};

/** Input of the steps after `OpenIncident`. */
export const StepInput = z.preprocess(withRedrive, z.object({ state: RunState, redrive: Redrive }));
export type StepInput = z.infer<typeof StepInput>;
