import type { Region } from '../../functions/contract/region.ts';
import { shownIn } from '../audience.ts';
import { theDatastore } from '../datastores.ts';
import { atMost, paced, pause } from '../in-turns.ts';
import { asksPeople, type EndedRun, followRun, type Step } from '../runs/follow-run.ts';
import { failoverWorkflow } from '../runs/move-primary.ts';
import { runToEnd } from '../runs/run-to-end.ts';
import { type Told, telling } from '../runs/step-lines.ts';
import type { Session } from '../session.ts';
import { OutcomeUnknown, UsageError } from '../usage-error.ts';
import { hasLeft, primariesIn, runInTheWay } from './datastore-state.ts';
import { type Ending, endingOf, isFlawless } from './ending.ts';
import { type Order, requestOf } from './order.ts';
import { readDatastoreState, readOpenRun } from './read-state.ts';
import type { Plan } from './rehearse.ts';

/** A progress event for one datastore. */
export type Progress = { readonly name: string } & (
  | { readonly kind: 'starts' | 'follows' | 'asks'; readonly to: Region }
  | ({ readonly kind: 'steps' } & Told)
  | { readonly kind: 'ends'; readonly ending: Ending }
);

interface Evacuation {
  readonly session: Session;
  readonly order: Order;
  readonly onProgress: (progress: Progress) => void;
}

/**
 * Step Functions allows 20 history reads per second for the whole account, so each followed run adds this much to the
 * polling interval.
 */
const msPerRun = 100;

/** Starts the planned runs and waits for them to finish. Returns the result for each datastore, keyed by name. */
export const moveAll = async (evacuation: Evacuation, plans: readonly Plan[]): Promise<ReadonlyMap<string, Ending>> => {
  const { session, order, onProgress } = evacuation;
  const atWork = plans.filter((plan) => plan.step === 'skip');
  const waiting = plans.flatMap((plan) => (plan.step === 'start' ? [plan] : []));
  const pollMs = Math.max(1000, order.failover ? plans.length * msPerRun : 0);
  const move = async (one: Move): Promise<Ending> => {
    const ending = await (order.failover ? failOver : switchOver)(evacuation, { ...one, pollMs });
    onProgress({ name: one.name, kind: 'ends', ending });
    return ending;
  };
  if (!order.failover) {
    const endings = await switchOverInTurn<Move>({ atWork, waiting }, move);
    return new Map([...endings].map(([{ name }, ending]) => [name, ending]));
  }
  const named = async (one: Move) => [one.name, await move(one)] as const;
  const [skipped, started] = await Promise.all([
    Promise.all(atWork.map(named)),
    paced(session, { items: waiting, ms: 1000 }, named),
  ]);
  return new Map([...skipped, ...started]);
};

interface Move {
  readonly name: string;
  readonly to: Region;
  /** The run that was already in progress. */
  readonly run?: { readonly execution: string };
  readonly allowStaleDns?: true;
}

type Followed = Move & { readonly pollMs: number };

const switchOver = (evacuation: Evacuation, move: Followed): Promise<Ending> => {
  const { name, to, run, pollMs } = move;
  if (!run) return start(evacuation, move);
  evacuation.onProgress({ name, kind: 'follows', to });
  return ended(
    evacuation,
    followRun(evacuation.session, { executionArn: run.execution, pollMs }, reporting(evacuation, move)),
  );
};

/**
 * An automatic run may start first at any time. In that case, this waits for it to finish, so that the final table
 * includes its result.
 */
const failOver = async (evacuation: Evacuation, move: Followed): Promise<Ending> => {
  const { session, onProgress } = evacuation;
  const { name, to, pollMs } = move;
  const ending = !move.run && (await isStillNeeded(evacuation, move)) ? await start(evacuation, move) : undefined;
  let other = await readOpenRun(session, { name, region: to });
  if (other && other.state !== 'asks') onProgress({ name, kind: 'follows', to });
  while (other && other.state !== 'asks') {
    await pause(session, pollMs);
    other = await readOpenRun(session, { name, region: to });
  }
  return ending ?? { kind: 'skipped', isAsking: other !== undefined };
};

/** Queries only the target Region, because a call to the failed Region would wait for the timeout. */
const isStillNeeded = async ({ session, order }: Evacuation, { name, to }: Move): Promise<boolean> => {
  const { groups, runs } = await readDatastoreState(session, theDatastore(session.config, name), [to]);
  return !hasLeft(order.from, primariesIn(groups.values())) && !runInTheWay(runs, { ...order, to });
};

const start = (evacuation: Evacuation, move: Followed): Promise<Ending> => {
  const { name, to, pollMs, allowStaleDns } = move;
  const { session, order, onProgress } = evacuation;
  onProgress({ name, kind: 'starts', to });
  const request = { ...requestOf(order, name), allowStaleDns };
  return ended(evacuation, runToEnd(session, { region: to, request }, { pollMs, onStep: reporting(evacuation, move) }));
};

/** The dry-run table has already shown the results of these states. */
const opening: readonly string[] = ['OpenIncident', 'AssessHealth'];

const reporting = ({ session, onProgress }: Evacuation, { name, to }: Move): ((step: Step) => void) => {
  const tell = telling(
    (step) => {
      const detail = opening.includes(step.state) ? undefined : failoverWorkflow.detailOf(step, session.flags);
      return detail && shownIn(session, detail);
    },
    (told) => told.isNews && onProgress({ name, kind: 'steps', ...told }),
  );
  return (step) =>
    step.kind === 'entered' && asksPeople(step.state) ? onProgress({ name, kind: 'asks', to }) : tell(step);
};

/** If one run cannot be started or followed, gdf must still follow the others. */
const ended = ({ session: { config }, order }: Evacuation, run: Promise<EndedRun>): Promise<Ending> =>
  run.then(
    (each) => endingOf(each, { config, order }),
    (error: unknown) => {
      if (!(error instanceof UsageError)) throw error;
      return { kind: error instanceof OutcomeUnknown ? 'unknown' : 'failed', failure: error.message };
    },
  );

/**
 * The number of datastores that move concurrently. AWS does not document how many concurrent promotions ElastiCache
 * accepts.
 */
export const atOnce = 5;

/** The switchovers in an evacuation. Those in `atWork` were started by an earlier evacuation that was interrupted. */
interface Switchovers<Move> {
  readonly atWork: readonly Move[];
  readonly waiting: readonly Move[];
}

/**
 * Waits for the switchovers in progress, runs the first pending switchover alone, and then runs the rest five at a
 * time. Stops starting switchovers as soon as one has a problem, because the same problem may affect all of them.
 */
export const switchOverInTurn = async <Move>(
  { atWork, waiting }: Switchovers<Move>,
  move: (one: Move) => Promise<Ending>,
): Promise<ReadonlyMap<Move, Ending>> => {
  const endings = new Map<Move, Ending>();
  const next = async (one: Move): Promise<void> => {
    if ([...endings.values()].every(isFlawless)) endings.set(one, await move(one));
  };
  await Promise.all(atWork.map(next));
  await atMost(1, waiting.slice(0, 1), next);
  await atMost(atOnce, waiting.slice(1), next);
  return endings;
};
