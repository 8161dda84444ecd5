import { GameDayRequest, GameDayState } from '../../functions/contract/game-day.ts';
import { getGameDayTarget } from '../../functions/contract/game-day-setup.ts';
import { parseLenient } from '../../functions/contract/lenient-parse.ts';
import { names } from '../../functions/contract/names.ts';
import type { Region } from '../../functions/contract/region.ts';
import { valueOrUndefined } from '../../functions/shared/call-result.ts';
import type { CallResult } from '../../functions/views.ts';
import { readLastState } from '../../report/aws/read-execution.ts';
import { callWithTimeout } from '../aws/connect-to-aws.ts';
import type { Session } from '../aws/session.ts';
import { shareRead } from '../aws/shared.ts';
import type { NamedDatastore } from '../config/datastores.ts';
import { formatCompactTime, type Line, warning } from '../output/text.ts';
import { listRunningExecutions } from './executions.ts';
import { createStepFunctionsClient } from './start-run.ts';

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
 * Finds a datastore's running game day, regardless of who started it. Never rejects, and returns within the timeout.
 */
export const readGameDay = async (
  session: Session,
  [name, datastore]: NamedDatastore,
): Promise<CallResult<RunningGameDay | undefined>> => {
  const [home, targetRegion] = [datastore.gameDays?.home, getGameDayTarget(datastore)];
  if (home === undefined || targetRegion === undefined) return { outcome: 'answered', value: undefined };
  return callWithTimeout(session, targetRegion, async () =>
    (await listRunning(session, targetRegion))
      .flatMap((run) => toRunningGameDay(run, { name, home, standby: targetRegion }) ?? [])
      .at(-1),
  );
};

/** Describes in one sentence what a running game day will do next. Pure. */
export const describeRunningGameDay = ({ movesTo, soakEndsAt }: RunningGameDay, now: number): string => {
  const timeSuffix = soakEndsAt === undefined ? '' : ` at about ${formatCompactTime(soakEndsAt, now)}`;
  return `A game day is running and plans to move the primary to ${movesTo.join(', then to ')}${timeSuffix}.`;
};

/** The warnings to show before the user starts a manual switchover. */
export const getSwitchoverWarnings = async (
  session: Session,
  namedDatastore: NamedDatastore,
): Promise<readonly Line[]> => {
  const gameDay = valueOrUndefined(await readGameDay(session, namedDatastore));
  if (!gameDay) return [];
  const description = describeRunningGameDay(gameDay, Date.now());
  return [warning(`${description} If you switch over now, the game day will end without passing.`)];
};

interface RunningExecution {
  readonly execution: string;
  /** The input of the execution's current state. In the first state, this is the request. */
  readonly state: unknown;
}

const toRunningGameDay = (
  { execution, state }: RunningExecution,
  { name, home, standby: targetRegion }: { readonly name: string; readonly home: Region; readonly standby: Region },
): RunningGameDay | undefined => {
  const { day: gameDay, movedAway, soak, movedHome } = parseLenient(GameDayState, state) ?? {};
  const request = gameDay ?? parseLenient(GameDayRequest, state);
  const isFinished = gameDay?.held !== undefined || movedHome?.isOver || (movedAway?.isOver && !movedAway.isMoved);
  if (request?.datastore !== name || request.dryRun || isFinished) return undefined;
  const movesTo = movedAway?.isMoved ? [home] : [targetRegion, home];
  return { execution, region: targetRegion, movesTo, soakEndsAt: soak?.isOver ? undefined : soak?.until };
};

/** Datastores that are read concurrently share one list call, because its quota applies to the whole account. */
const listRunning = shareRead(async (session, region): Promise<readonly RunningExecution[]> => {
  const client = createStepFunctionsClient(session, region);
  const executions = await listRunningExecutions(session, { region, stateMachine: names.gameDay });
  const arns = executions.flatMap(({ executionArn }) => executionArn ?? []);
  return Promise.all(arns.map(async (execution) => ({ execution, state: await readLastState(client, execution) })));
});
