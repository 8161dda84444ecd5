import { getGameDayTarget } from '../../../functions/contract/game-day-setup.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import type { CallResult } from '../../../functions/views.ts';
import type { Session } from '../../aws/session.ts';
import { explainFailure } from '../../output/failure.ts';
import { describeRunningGameDay, type RunningGameDay, readGameDay } from '../../runs/running-game-day.ts';
import type { EvacuationRequest } from './request.ts';

/** The game days of a datastore whose home is the Region being evacuated. */
export interface GameDays {
  readonly name: string;
  readonly standby: Region;
  readonly running: CallResult<RunningGameDay | undefined>;
}

/** Reads the game days that could undo an evacuation. Does not query a Region that is down. Never rejects. */
export const readGameDays = (session: Session, { from, names }: EvacuationRequest): Promise<readonly GameDays[]> =>
  Promise.all(
    Object.entries(session.config.datastores).flatMap(([name, datastore]) => {
      const standby = getGameDayTarget(datastore);
      const isAffected = from === datastore.gameDays?.home;
      if (standby === undefined || !isAffected || (names.length > 0 && !names.includes(name))) return [];
      return readGameDay(session, [name, datastore]).then((running) => ({ name, standby, running }));
    }),
  );

/** Lists the datastores whose running game day will still move the primary into `from`. Pure. */
export const listDatastoresReturningTo = (from: Region, gameDays: readonly GameDays[]): readonly string[] =>
  gameDays.flatMap(({ name, running }) => (valueOrUndefined(running)?.movesTo.includes(from) ? name : []));

/** Describes how game days affect an evacuation and what the operator can do about them. */
export const formatGameDayImpact = (
  session: Session,
  { from }: EvacuationRequest,
  gameDays: readonly GameDays[],
): readonly string[] => {
  const lines = gameDays.flatMap((entry) => formatRunningGameDay(session, from, entry));
  return lines.length > 0 ? ['', ...lines] : [];
};

const formatRunningGameDay = (
  session: Session,
  from: Region,
  { name, standby, running }: GameDays,
): readonly string[] => {
  if (running.outcome !== 'answered')
    return [
      `${name}: Could not determine whether a game day will move the primary to ${from}: ${explainFailure(running.detail, session.target(standby))}`,
    ];
  const gameDay = running.value;
  if (!gameDay) return [];
  const description = `${name}: ${describeRunningGameDay(gameDay, Date.now())}`;
  if (!gameDay.movesTo.includes(from))
    return [`${description} If you move the primary before it finishes, the game day will not pass.`];
  const waitMessage = `${description} Run this command again after it finishes.`;
  // Outside the soak period, stopping the game day could end a write pause, or take effect after the next switchover
  // has started.
  if (gameDay.soakEndsAt === undefined) return [waitMessage];
  return [
    waitMessage,
    `To keep the primary in ${standby}, stop the game day before that time. This triggers the game-days-aborted alarm:`,
    `  aws${session.awsFlags} stepfunctions stop-execution --region ${standby} --execution-arn ${gameDay.execution}`,
  ];
};
