import type { GuardViolation } from '../../../functions/contract/evidence.ts';
import { parseLenient } from '../../../functions/contract/lenient-parse.ts';
import type { Region } from '../../../functions/contract/region.ts';
import type { Guard } from '../../../functions/contract/request.ts';
import { RunState } from '../../../functions/contract/run-state.ts';
import { getReportedLossMs } from '../../../functions/decision/data-loss.ts';
import { isBlockedOnlyByDns } from '../../../functions/decision/decide.ts';
import { appliesTo } from '../../../functions/decision/guards.ts';
import type { Session } from '../../aws/session.ts';
import { explainFailure } from '../../output/failure.ts';
import { UsageError } from '../../output/usage-error.ts';
import type { ActiveRun } from '../../runs/active-run.ts';
import { describeRunFailure, runToEnd } from '../../runs/run-to-end.ts';
import { findReachableTarget } from '../failover/target.ts';
import { type DatastoreState, findBlockingRun, hasLeft, listReportedPrimaries } from './datastore-state.ts';
import { buildEvacuationInput, type EvacuationRequest } from './request.ts';

/** The planned action for one datastore in an evacuation. */
export type Plan = { readonly name: string } & (
  | { readonly step: 'none'; readonly to: Region }
  | { readonly step: 'skip'; readonly to: Region; readonly run: ActiveRun }
  | { readonly step: 'fail'; readonly to: Region | undefined; readonly failure: string }
  | DryRunPlan
);

/** The result of a dry run. */
interface DryRunPlan {
  readonly step: 'start' | 'hold';
  readonly to: Region;
  readonly objections: readonly GuardViolation[];
  /** The guards that the request overrides, plus those that it would need to override. */
  readonly against: readonly Guard[];
  readonly needsApproval: boolean;
  /** The expected loss in a failover. Undefined if unknown. */
  readonly lossMs: number | undefined;
  /** Set if the switchover request includes this field. */
  readonly allowStaleDns?: true;
  /** Set if DNS clients would not follow a switchover and there is no other blocker. */
  readonly staleDns?: string | undefined;
}

interface Candidate extends DatastoreState {
  /** A running game day will still move the primary into the Region being evacuated. */
  readonly isReturning: boolean;
}

/** Performs a dry run for a datastore, if it needs a run. Does not change anything. */
export const planDatastoreMove = async (
  session: Session,
  evacuation: EvacuationRequest,
  candidate: Candidate,
): Promise<Plan> => {
  const { name, groups, runs } = candidate;
  const primaries = listReportedPrimaries(groups.values());
  const to = chooseTarget(candidate, evacuation);
  const run = findBlockingRun(runs, { ...evacuation, to });
  const hasMoved = hasLeft(evacuation.from, primaries);
  if (candidate.isReturning && (hasMoved || !evacuation.failover))
    return { name, step: 'fail', to: undefined, failure: `a game day would move it to ${evacuation.from}` };
  if (run && (!hasMoved || run.movesFrom === evacuation.from)) return { name, step: 'skip', to: run.region, run };
  if (hasMoved) return { name, step: 'none', to: primaries.join(' or ') };
  if (to === undefined) return { name, step: 'fail', to, failure: describeMissingTarget(session, candidate) };
  try {
    const request = buildEvacuationInput(evacuation, name);
    const staleDnsOption = evacuation.allowStaleDns && { allowStaleDns: evacuation.allowStaleDns };
    const completedRun = await runToEnd(session, {
      region: to,
      request: { ...request, ...staleDnsOption, dryRun: true },
    });
    const { assessment } = parseLenient(RunState.partial(), completedRun.state) ?? {};
    if (completedRun.end.status !== 'SUCCEEDED' || !assessment)
      return { name, step: 'fail', to, failure: describeRunFailure(completedRun) };
    const { action, objections, waived: waivedGuards } = assessment.decision;
    return {
      name,
      step: action === 'hold' ? 'hold' : 'start',
      to,
      objections,
      against: [...waivedGuards, ...objections].map(({ guard }) => guard).filter((guard) => appliesTo(guard, 'manual')),
      needsApproval: action === 'ask',
      lossMs: getReportedLossMs(assessment.evidence),
      ...staleDnsOption,
      staleDns:
        action !== 'hold' || isBlockedOnlyByDns(assessment) ? assessment.evidence.move?.dns?.obstacle : undefined,
    };
  } catch (error) {
    if (error instanceof UsageError) return { name, step: 'fail', to, failure: error.message };
    throw error;
  }
};

/** Never returns the Region being evacuated, even if one Region already reports it as a SECONDARY. */
const chooseTarget = (
  { datastore, groups }: DatastoreState,
  { from, region }: EvacuationRequest,
): Region | undefined => {
  if (region !== undefined) return region in datastore.replicationGroups ? region : undefined;
  const preference = datastore.preference.filter((preferredRegion) => preferredRegion !== from);
  return findReachableTarget({ groups, datastore: { ...datastore, preference } });
};

const describeMissingTarget = (session: Session, { datastore, groups }: DatastoreState): string => {
  const readFailures = [...groups].flatMap(([region, group]) =>
    group.outcome === 'answered' ? [] : explainFailure(group.detail, session.target(region)),
  );
  const members = Object.keys(datastore.replicationGroups).join(', ');
  return `no Region can take over (${readFailures.join('; ') || `its members are ${members}`})`;
};

/**
 * Whether a datastore blocks a planned evacuation. A waiting run blocks it, because that run is handling an outage.
 * Pure.
 */
export const blocksEvacuation = (plan: Plan): boolean =>
  plan.step === 'hold' || plan.step === 'fail' || (plan.step === 'skip' && plan.run.state !== 'works');
