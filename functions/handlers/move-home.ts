import { parameters } from '../aws/parameters.ts';
import { rehearsal } from '../aws/rehearsal.ts';
import { GameDayInput, type Move } from '../contract/game-day.ts';
import type { Settings } from '../contract/settings.ts';
import { type MovePorts, movePrimary } from '../game-day/io/move-primary.ts';
import { deployed } from '../middleware/deployed.ts';
import { clock } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';

/** Task state `MoveHome`: moves the primary back home. The workflow polls. May be retried. */
export const moveHome =
  (ports: MovePorts, { config }: Settings) =>
  ({ state: { day, movedHome } }: GameDayInput): Promise<Move> =>
    movePrimary(ports, { config, day, from: day.away, to: day.home, before: movedHome });

export const moveHomeStep = step(GameDayInput, { clock, parameters, rehearsal }, moveHome);
export const handler = deployed(moveHomeStep);
