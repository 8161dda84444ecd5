import type { Objection } from '../../functions/contract/evidence.ts';
import { knownParts } from '../../functions/contract/known-parts.ts';
import type { Region } from '../../functions/contract/region.ts';
import type { Guard } from '../../functions/contract/request.ts';
import { RunState } from '../../functions/contract/run-state.ts';
import { reportedLoss } from '../../functions/decision/data-loss.ts';
import { isHeldOnlyByDns } from '../../functions/decision/decide.ts';
import { appliesTo } from '../../functions/decision/guards.ts';
import { explain } from '../failure.ts';
import { allowingStaleDns, failureOf, runToEnd } from '../runs/run-to-end.ts';
import { reachableTarget } from '../runs/target.ts';
import type { Session } from '../session.ts';
import { UsageError } from '../usage-error.ts';
import { type DatastoreState, hasLeft, type OpenRun, primariesIn, runInTheWay } from './datastore-state.ts';
import { type Order, requestOf } from './order.ts';

/** The planned action for one datastore in an evacuation. */
export type Plan = { readonly name: string } & (
  | { readonly step: 'none'; readonly to: Region }
  | { readonly step: 'skip'; readonly to: Region; readonly run: OpenRun }
  | { readonly step: 'fail'; readonly to: Region | undefined; readonly failure: string }
  | Rehearsed
);

/** The result of a dry run. */
interface Rehearsed {
  readonly step: 'start' | 'hold';
  readonly to: Region;
  readonly objections: readonly Objection[];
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
export const rehearse = async (session: Session, order: Order, current: Candidate): Promise<Plan> => {
  const { name, groups, runs } = current;
  const primaries = primariesIn(groups.values());
  const to = targetOf(current, order);
  const run = runInTheWay(runs, { ...order, to });
  const isGone = hasLeft(order.from, primaries);
  if (current.isReturning && (isGone || !order.failover))
    return { name, step: 'fail', to: undefined, failure: `a game day would move it to ${order.from}` };
  if (run && (!isGone || run.movesFrom === order.from)) return { name, step: 'skip', to: run.region, run };
  if (isGone) return { name, step: 'none', to: primaries.join(' or ') };
  if (to === undefined) return { name, step: 'fail', to, failure: whyNoTarget(session, current) };
  try {
    const request = requestOf(order, name);
    const allowed = order.allowStaleDns && (await allowingStaleDns(session, { region: to, request }));
    const ended = await runToEnd(session, { region: to, request: { ...request, ...allowed, dryRun: true } });
    const { assessment } = knownParts(RunState.partial(), ended.state) ?? {};
    if (ended.end.status !== 'SUCCEEDED' || !assessment) return { name, step: 'fail', to, failure: failureOf(ended) };
    const { action, objections, waived } = assessment.decision;
    return {
      name,
      step: action === 'hold' ? 'hold' : 'start',
      to,
      objections,
      against: [...waived, ...objections].map(({ guard }) => guard).filter((guard) => appliesTo(guard, 'manual')),
      needsApproval: action === 'ask',
      lossMs: reportedLoss(assessment.evidence),
      ...allowed,
      staleDns: action !== 'hold' || isHeldOnlyByDns(assessment) ? assessment.evidence.move?.dns?.obstacle : undefined,
    };
  } catch (error) {
    if (error instanceof UsageError) return { name, step: 'fail', to, failure: error.message };
    throw error;
  }
};

/** Never returns the Region being evacuated, even if one Region already reports it as a SECONDARY. */
const targetOf = ({ datastore, groups }: DatastoreState, { from, region }: Order): Region | undefined => {
  if (region !== undefined) return region in datastore.replicationGroups ? region : undefined;
  const preference = datastore.preference.filter((each) => each !== from);
  return reachableTarget({ groups, datastore: { ...datastore, preference } });
};

const whyNoTarget = (session: Session, { datastore, groups }: DatastoreState): string => {
  const unread = [...groups].flatMap(([region, group]) =>
    group.outcome === 'answered' ? [] : explain(group.detail, session.place(region)),
  );
  const members = Object.keys(datastore.replicationGroups).join(', ');
  return `no Region can take over (${unread.join('; ') || `its members are ${members}`})`;
};

/** Whether a datastore blocks a planned evacuation. A run that is only waiting is handling an outage. Pure. */
export const objects = (plan: Plan): boolean =>
  plan.step === 'hold' || plan.step === 'fail' || (plan.step === 'skip' && plan.run.state !== 'works');
