import { ListExecutionsCommand } from '@aws-sdk/client-sfn';
import { ignoreError } from '../../functions/aws/responses.ts';
import { GameDayRequest, GameDayState } from '../../functions/contract/game-day.ts';
import { getGameDayTarget } from '../../functions/contract/game-day-setup.ts';
import { parseKnownParts } from '../../functions/contract/known-parts.ts';
import { names } from '../../functions/contract/names.ts';
import type { Region } from '../../functions/contract/region.ts';
import type { CallResult } from '../../functions/ports.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { readLastState } from '../../report/aws/read-execution.ts';
import { callWithTimeout } from '../aws/connect-to-aws.ts';
import type { NamedDatastore } from '../datastores.ts';
import { machineArn, stepFunctionsClient } from '../runs/start-run.ts';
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
  [name, datastore]: NamedDatastore,
): Promise<CallResult<RunningGameDay | undefined>> => {
  const [home, away] = [datastore.gameDays?.home, getGameDayTarget(datastore)];
  if (home === undefined || away === undefined) return { outcome: 'answered', value: undefined };
  return callWithTimeout(session, away, async () =>
    (await listRunningShared(session, away)).flatMap((run) => toRunningGameDay(run, { name, home, away }) ?? []).at(-1),
  );
};

/** Describes in one sentence what a running game day will do next. Pure. */
export const gameDayLine = ({ movesTo, soakEndsAt }: RunningGameDay, now: number): string => {
  const when = soakEndsAt === undefined ? '' : ` at about ${timeText(soakEndsAt, now)}`;
  return `A game day is running and plans to move the primary to ${movesTo.join(', then to ')}${when}.`;
};

/** The warnings to show before the user starts a manual switchover. */
export const switchoverWarnings = async (session: Session, selected: NamedDatastore): Promise<readonly Line[]> => {
  const day = valueIfAnswered(await readGameDay(session, selected));
  return day
    ? [
        {
          text: `${gameDayLine(day, Date.now())} If you switch over now, the game day will end without passing.`,
          style: 'warn',
        },
      ]
    : [];
};

interface RunningExecution {
  readonly execution: string;
  /** The input of the execution's current state. In the first state, this is the request. */
  readonly state: unknown;
}

const toRunningGameDay = (
  { execution, state }: RunningExecution,
  { name, home, away }: { readonly name: string; readonly home: Region; readonly away: Region },
): RunningGameDay | undefined => {
  const { day, movedAway, soak, movedHome } = parseKnownParts(GameDayState, state) ?? {};
  const request = day ?? parseKnownParts(GameDayRequest, state);
  const isOver = day?.held !== undefined || movedHome?.isOver || (movedAway?.isOver && !movedAway.isMoved);
  if (request?.datastore !== name || request.dryRun || isOver) return undefined;
  const movesTo = movedAway?.isMoved ? [home] : [away, home];
  return { execution, region: away, movesTo, soakEndsAt: soak?.isOver ? undefined : soak?.until };
};

const inFlight = new WeakMap<Session, Map<Region, Promise<readonly RunningExecution[]>>>();

/** Datastores that are read concurrently share one list call, because its quota applies to the whole account. */
const listRunningShared = (session: Session, region: Region): Promise<readonly RunningExecution[]> => {
  const reads = inFlight.get(session) ?? new Map<Region, Promise<readonly RunningExecution[]>>();
  const read =
    reads.get(region) ??
    ignoreError('StateMachineDoesNotExist', listRunning(session, region))
      .then((runs) => runs ?? [])
      .finally(() => reads.delete(region));
  inFlight.set(session, reads.set(region, read));
  return read;
};

const listRunning = async (session: Session, region: Region): Promise<readonly RunningExecution[]> => {
  const client = stepFunctionsClient(session, region);
  const stateMachineArn = machineArn(session, { region, machine: names.gameDay });
  const { executions = [] } = await client.send(
    new ListExecutionsCommand({ stateMachineArn, statusFilter: 'RUNNING', maxResults: 1000 }),
  );
  const arns = executions.flatMap(({ executionArn }) => executionArn ?? []);
  return Promise.all(arns.map(async (execution) => ({ execution, state: await readLastState(client, execution) })));
};
