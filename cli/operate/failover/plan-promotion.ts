import type { GuardViolation } from '../../../functions/contract/evidence.ts';
import { parseLenient } from '../../../functions/contract/lenient-parse.ts';
import type { Region } from '../../../functions/contract/region.ts';
import type { Guard } from '../../../functions/contract/request.ts';
import { RunState } from '../../../functions/contract/run-state.ts';
import { getReportedLossMs } from '../../../functions/decision/data-loss.ts';
import { isBlockedOnlyByDns } from '../../../functions/decision/decide.ts';
import { appliesTo } from '../../../functions/decision/guards.ts';
import type { Session } from '../../aws/session.ts';
import { UsageError } from '../../output/usage-error.ts';
import { describeRunFailure, runToEnd } from '../../runs/run-to-end.ts';
import type { Request } from '../../runs/run-workflow.ts';

/**
 * The number of datastores that gdf plans or switches over concurrently. AWS does not document how many concurrent
 * promotions ElastiCache accepts.
 */
export const maxConcurrentMoves = 5;

/** The result of a dry run of a failover or a switchover. */
export type PromotionPlan =
  | { readonly step: 'fail'; readonly to: Region | undefined; readonly failure: string }
  | {
      readonly step: 'start' | 'hold';
      readonly to: Region;
      readonly objections: readonly GuardViolation[];
      /** The guards that the request overrides, plus those that it would need to override. */
      readonly against: readonly Guard[];
      readonly needsApproval: boolean;
      /** The expected loss in a failover. Undefined if unknown. */
      readonly lossMs: number | undefined;
      /** Set if DNS clients would not follow a switchover and there is no other blocker. */
      readonly staleDns?: string | undefined;
    };

/** Performs a dry run for one of several datastores. Does not print or change anything, or throw `UsageError`. */
export const planPromotion = async (
  session: Session,
  { to, request }: { readonly to: Region; readonly request: Request },
): Promise<PromotionPlan> => {
  try {
    const completedRun = await runToEnd(session, { region: to, request: { ...request, dryRun: true } });
    const { assessment } = parseLenient(RunState.partial(), completedRun.state) ?? {};
    if (completedRun.end.status !== 'SUCCEEDED' || !assessment)
      return { step: 'fail', to, failure: describeRunFailure(completedRun) };
    const { action, objections, waived: waivedGuards } = assessment.decision;
    return {
      step: action === 'hold' ? 'hold' : 'start',
      to,
      objections,
      against: [...waivedGuards, ...objections].map(({ guard }) => guard).filter((guard) => appliesTo(guard, 'manual')),
      needsApproval: action === 'ask',
      lossMs: getReportedLossMs(assessment.evidence),
      staleDns:
        action !== 'hold' || isBlockedOnlyByDns(assessment) ? assessment.evidence.move?.dns?.obstacle : undefined,
    };
  } catch (error) {
    if (error instanceof UsageError) return { step: 'fail', to, failure: error.message };
    throw error;
  }
};
