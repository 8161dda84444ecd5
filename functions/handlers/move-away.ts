import { parameters } from '../aws/parameters.ts';
import { rehearsal } from '../aws/rehearsal.ts';
import { GameDayInput, type GameDayMove } from '../contract/game-day.ts';
import type { Settings } from '../contract/settings.ts';
import { type MovePorts, movePrimary } from '../game-day/io/move-primary.ts';
import { toLambdaHandler } from '../middleware/lambda-handler.ts';
import { clock } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';

/** Task state `MoveAway`: moves the primary out of its home Region. The workflow polls it. Safe to retry. */
export const moveAway =
  (ports: MovePorts, { config }: Settings) =>
  ({ state: { day, movedAway } }: GameDayInput): Promise<GameDayMove> =>
    movePrimary(ports, { config, day, from: day.home, to: day.away, previous: movedAway });

export const moveAwayStep = step(GameDayInput, { clock, parameters, rehearsal }, moveAway);
export const handler = toLambdaHandler(moveAwayStep);
