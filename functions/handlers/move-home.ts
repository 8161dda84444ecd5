import { rehearsal } from '../aws/rehearsal.ts';
import { GameDayInput, type Move } from '../contract/game-day.ts';
import { movePrimary } from '../game-day/io/move-primary.ts';
import { deployed } from '../middleware/deployed.ts';
import { clock } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import type { Ports } from '../ports.ts';

/** Task state `MoveHome`: moves the primary back home. The workflow polls. May be retried. */
export const moveHome =
  (ports: Pick<Ports, 'clock' | 'rehearsal'>) =>
  ({ state: { day, movedHome } }: GameDayInput): Promise<Move> =>
    movePrimary(ports, { day, from: day.away, to: day.home, before: movedHome });

export const moveHomeStep = step(GameDayInput, { clock, rehearsal }, moveHome);
export const handler = deployed(moveHomeStep);
