import type { Region } from '../../../functions/contract/region.ts';
import { mapThrottled, pause } from '../../aws/concurrency.ts';
import type { Session } from '../../aws/session.ts';
import { resolveDatastore } from '../../config/datastores.ts';
import { readActiveRun } from '../../runs/active-run.ts';
import { runToEnd } from '../../runs/run-to-end.ts';
import { listReportedPrimaries, readDatastoreState } from '../failover/datastore-state.ts';
import {
  awaitResult,
  createStepReporter,
  describeResult,
  formatFollowing,
  formatStarting,
  type PrintDetail,
  type PromotionResult,
} from '../failover/follow-promotion.ts';
import type { Plan } from './plan-move.ts';
import { buildEvacuationInput, type EvacuationRequest } from './request.ts';
import { findBlockingRun, hasLeft } from './select.ts';

/** The result for one datastore. It is skipped if another run started first or is waiting for approval. */
export type EvacuationRunResult = PromotionResult | { readonly kind: 'skipped'; readonly isAsking: boolean };

interface Evacuation {
  readonly session: Session;
  readonly request: EvacuationRequest;
  readonly createPrinter: (name: string) => PrintDetail;
}

/**
 * Step Functions allows 20 history reads per second for the whole account, so each followed run adds this much to the
 * polling interval.
 */
const msPerRun = 100;

/** Starts the planned runs and waits for them to finish. Returns the result for each datastore, keyed by name. */
export const moveAll = async (
  evacuation: Evacuation,
  plans: readonly Plan[],
): Promise<ReadonlyMap<string, EvacuationRunResult>> => {
  const inProgressMoves = plans.filter((plan) => plan.step === 'skip');
  const pendingMoves = plans.flatMap((plan) => (plan.step === 'start' ? [plan] : []));
  const pollMs = Math.max(1000, plans.length * msPerRun);
  const move = async (item: Move) => {
    const result = await failOver(evacuation, { ...item, pollMs });
    const isClean =
      result.kind === 'ended' && result.outcome.outcome === 'lossless' && result.outcome.degraded.length === 0;
    evacuation.createPrinter(item.name)({ text: describeRunResult(result), style: isClean ? 'good' : 'warn' });
    return [item.name, result] as const;
  };
  const [skippedResults, startedResults] = await Promise.all([
    Promise.all(inProgressMoves.map(move)),
    mapThrottled(evacuation.session, { items: pendingMoves, ms: 1000 }, move),
  ]);
  return new Map([...skippedResults, ...startedResults]);
};

/** Describes a result in one table cell. Pure. */
export const describeRunResult = (result: EvacuationRunResult | undefined): string => {
  if (!result) return 'not started';
  if (result.kind !== 'skipped') return describeResult(result, 'failover');
  return result.isAsking ? 'skipped: another run requested approval' : 'skipped: another run was in progress';
};

interface Move {
  readonly name: string;
  readonly to: Region;
  /** The run that was already in progress. */
  readonly run?: { readonly execution: string };
}

type PolledMove = Move & { readonly pollMs: number };

/**
 * An automatic run may start first at any time. In that case, this waits for it to finish, so that the final table
 * includes its result.
 */
const failOver = async (evacuation: Evacuation, move: PolledMove): Promise<EvacuationRunResult> => {
  const { session, createPrinter } = evacuation;
  const { name, to, pollMs } = move;
  const runResult =
    !move.run && (await isStillNeeded(evacuation, move)) ? await startMove(evacuation, move) : undefined;
  let otherRun = await readActiveRun(session, { name, region: to });
  if (otherRun && otherRun.state !== 'asks') createPrinter(name)(formatFollowing(to));
  while (otherRun && otherRun.state !== 'asks') {
    await pause(session, pollMs);
    otherRun = await readActiveRun(session, { name, region: to });
  }
  return runResult ?? { kind: 'skipped', isAsking: otherRun !== undefined };
};

/** Queries only the target Region, because a call to the failed Region would wait for the timeout. */
const isStillNeeded = async ({ session, request }: Evacuation, { name, to }: Move): Promise<boolean> => {
  const { groups, runs } = await readDatastoreState(session, resolveDatastore(session.config, name), [to]);
  return !hasLeft(request.from, listReportedPrimaries(groups.values())) && !findBlockingRun(runs, { ...request, to });
};

const startMove = (
  { session, request, createPrinter }: Evacuation,
  { name, to, pollMs }: PolledMove,
): Promise<PromotionResult> => {
  const print = createPrinter(name);
  print(formatStarting(to));
  const onStep = createStepReporter(session, print);
  return awaitResult(
    runToEnd(session, { region: to, request: buildEvacuationInput(request, name) }, { pollMs, onStep }),
  );
};
