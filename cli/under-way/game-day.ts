import { ListExecutionsCommand } from '@aws-sdk/client-sfn';
import { unless } from '../../functions/aws/given.ts';
import { GameDayRequest, GameDayState } from '../../functions/contract/game-day.ts';
import { awayOf } from '../../functions/contract/game-day-setup.ts';
import { knownParts } from '../../functions/contract/known-parts.ts';
import { names } from '../../functions/contract/names.ts';
import type { Region } from '../../functions/contract/region.ts';
import type { CallResult } from '../../functions/ports.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { lastStateOf } from '../../report/aws/read-execution.ts';
import { askInTime } from '../aws/reach-aws.ts';
import type { Named } from '../datastores.ts';
import { machineArn, statesIn } from '../runs/start-run.ts';
import type { Session } from '../session.ts';
import { type Line, timeText } from '../text.ts';

/**
 * A game day that will still move the primary. It does not hold the lock between its switchovers, so it does not appear
 * in the journal.
 */
export interface RunningGameDay {
  readonly execution: string;
  /** The Region in which the execution runs. */
  readonly region: Region;
  /** The Regions that it will still move the primary to, in order. The last one is the home Region. */
  readonly movesTo: readonly Region[];
  /** Set during the soak period, when writes are not paused. */
  readonly soakEndsAt?: string | undefined;
}

/**
 * Finds a datastore's running game day, regardless of who started it. Never rejects, and returns within `--timeout`.
 */
export const readGameDay = async (
  session: Session,
  [name, datastore]: Named,
): Promise<CallResult<RunningGameDay | undefined>> => {
  const [home, away] = [datastore.gameDays?.home, awayOf(datastore)];
  if (home === undefined || away === undefined) return { outcome: 'answered', value: undefined };
  return askInTime(session, away, async () =>
    (await sharedRunsIn(session, away)).flatMap((run) => gameDayIn(run, { name, home, away }) ?? []).at(-1),
  );
};

/** Describes in one sentence what a running game day will do next. Pure. */
export const gameDayLine = ({ movesTo, soakEndsAt }: RunningGameDay, now: number): string => {
  const when = soakEndsAt === undefined ? '' : ` at about ${timeText(soakEndsAt, now)}`;
  return `A game day is running and plans to move the primary to ${movesTo.join(', then to ')}${when}.`;
};

/** The warnings to show before the user starts a manual switchover. */
export const switchoverWarnings = async (session: Session, named: Named): Promise<readonly Line[]> => {
  const day = valueIfAnswered(await readGameDay(session, named));
  return day
    ? [
        {
          text: `${gameDayLine(day, Date.now())} If you switch over now, the game day will end without passing.`,
          style: 'warn',
        },
      ]
    : [];
};

interface Running {
  readonly execution: string;
  /** The input of the execution's current state. In the first state, this is the request. */
  readonly state: unknown;
}

const gameDayIn = (
  { execution, state }: Running,
  { name, home, away }: { readonly name: string; readonly home: Region; readonly away: Region },
): RunningGameDay | undefined => {
  const { day, movedAway, soak, movedHome } = knownParts(GameDayState, state) ?? {};
  const request = day ?? knownParts(GameDayRequest, state);
  const isOver = day?.held !== undefined || movedHome?.isOver || (movedAway?.isOver && !movedAway.isMoved);
  if (request?.datastore !== name || request.dryRun || isOver) return undefined;
  const movesTo = movedAway?.isMoved ? [home] : [away, home];
  return { execution, region: away, movesTo, soakEndsAt: soak?.isOver ? undefined : soak?.until };
};

const inFlight = new WeakMap<Session, Map<Region, Promise<readonly Running[]>>>();

/** Datastores that are read concurrently share one list call, because its quota applies to the whole account. */
const sharedRunsIn = (session: Session, region: Region): Promise<readonly Running[]> => {
  const reads = inFlight.get(session) ?? new Map<Region, Promise<readonly Running[]>>();
  const read =
    reads.get(region) ??
    unless('StateMachineDoesNotExist', runsIn(session, region))
      .then((runs) => runs ?? [])
      .finally(() => reads.delete(region));
  inFlight.set(session, reads.set(region, read));
  return read;
};

const runsIn = async (session: Session, region: Region): Promise<readonly Running[]> => {
  const client = statesIn(session, region);
  const stateMachineArn = machineArn(session, { region, machine: names.gameDay });
  const { executions = [] } = await client.send(
    new ListExecutionsCommand({ stateMachineArn, statusFilter: 'RUNNING', maxResults: 1000 }),
  );
  const arns = executions.flatMap(({ executionArn }) => executionArn ?? []);
  return Promise.all(arns.map(async (execution) => ({ execution, state: await lastStateOf(client, execution) })));
};
