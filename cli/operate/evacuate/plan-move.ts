import type { Region } from '../../../functions/contract/region.ts';
import type { Session } from '../../aws/session.ts';
import { explainFailure } from '../../output/failure.ts';
import type { ActiveRun } from '../../runs/active-run.ts';
import { type DatastoreState, listReportedPrimaries } from '../failover/datastore-state.ts';
import { type PromotionPlan, planPromotion } from '../failover/plan-promotion.ts';
import { findReachableTarget } from '../failover/target.ts';
import { buildEvacuationInput, type EvacuationRequest } from './request.ts';
import { findBlockingRun, hasLeft } from './select.ts';

/** The planned action for one datastore in an evacuation. */
export type Plan = { readonly name: string } & (
  | { readonly step: 'none'; readonly to: Region }
  | { readonly step: 'skip'; readonly to: Region; readonly run: ActiveRun }
  | PromotionPlan
);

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
  if (candidate.isReturning && hasMoved)
    return { name, step: 'fail', to: undefined, failure: `a game day would move it to ${evacuation.from}` };
  if (run && (!hasMoved || run.movesFrom === evacuation.from)) return { name, step: 'skip', to: run.region, run };
  if (hasMoved) return { name, step: 'none', to: primaries.join(' or ') };
  if (to === undefined) return { name, step: 'fail', to, failure: describeMissingTarget(session, candidate) };
  return { name, ...(await planPromotion(session, { to, request: buildEvacuationInput(evacuation, name) })) };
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

/** Whether a datastore cannot move now, or has a run that is waiting. Pure. */
export const isBlocked = (plan: Plan): boolean =>
  plan.step === 'hold' || plan.step === 'fail' || (plan.step === 'skip' && plan.run.state !== 'works');
