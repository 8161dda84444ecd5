import { rehearsal } from '../aws/rehearsal.ts';
import { GameDayInput, type Move } from '../contract/game-day.ts';
import { movePrimary } from '../game-day/io/move-primary.ts';
import { deployed } from '../middleware/deployed.ts';
import { clock } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import type { Ports } from '../ports.ts';

/** Task state `MoveAway`: moves the primary away from home. The workflow polls. May be retried. */
export const moveAway =
  (ports: Pick<Ports, 'clock' | 'rehearsal'>) =>
  ({ state: { day, movedAway } }: GameDayInput): Promise<Move> =>
    movePrimary(ports, { day, from: day.home, to: day.away, before: movedAway });

export const moveAwayStep = step(GameDayInput, { clock, rehearsal }, moveAway);
export const handler = deployed(moveAwayStep);
