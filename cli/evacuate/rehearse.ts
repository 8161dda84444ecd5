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

/** What an evacuation would do with one datastore. */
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
  /** The guards that the order overrides, and those that it would have to. */
  readonly against: readonly Guard[];
  readonly needsApproval: boolean;
  /** Of a failover. Undefined means unknown. */
  readonly lossMs: number | undefined;
  /** Set if the request of the switchover has this member. */
  readonly allowStaleDns?: true;
  /** Set if the clients of DNS could not follow a switchover, and nothing else speaks against it. */
  readonly staleDns?: string | undefined;
}

interface Candidate extends DatastoreState {
  /** A running game day has yet to move the primary into the Region to leave. */
  readonly isReturning: boolean;
}

/** Makes the dry run of a datastore, if a run is needed. Changes nothing. */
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

/** Never the Region to leave, though one Region may see it as a SECONDARY already. */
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

/** Whether a datastore keeps a planned evacuation from starting. A run that only waits is handling an outage. Pure. */
export const objects = (plan: Plan): boolean =>
  plan.step === 'hold' || plan.step === 'fail' || (plan.step === 'skip' && plan.run.state !== 'works');
