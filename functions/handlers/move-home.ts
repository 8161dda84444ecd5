import { parameters } from '../aws/parameters.ts';
import { rehearsal } from '../aws/rehearsal.ts';
import { GameDayInput, type GameDayMove } from '../contract/game-day.ts';
import type { Settings } from '../contract/settings.ts';
import { type MovePorts, movePrimary } from '../game-day/io/move-primary.ts';
import { findLaterPrimary } from '../game-day/soak.ts';
import { toLambdaHandler } from '../middleware/lambda-handler.ts';
import { clock } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { readRegionParameter } from '../state/io/read-published.ts';

/**
 * Task state `MoveHome`: moves the primary back to its home Region, unless something else has moved it. The workflow
 * polls it. Safe to retry.
 */
export const moveHome =
  (ports: MovePorts, { config }: Settings) =>
  async ({ state: { day, movedHome } }: GameDayInput): Promise<GameDayMove> => {
    // Once a switchover has started, a new primary may be the result of that switchover.
    const parameterResult = movedHome
      ? undefined
      : await readRegionParameter(ports, { region: day.away, name: day.datastore });
    const primary = findLaterPrimary(day, valueOrUndefined(parameterResult));
    if (primary === undefined)
      return movePrimary(ports, { config, day, from: day.away, to: day.home, previous: movedHome });
    const detail = `an operator or a failover moved the primary to ${primary} during the soak`;
    return { isOver: true, execution: '', attempt: 0, isMoved: false, end: 'PromotedByOthers', detail };
  };

export const moveHomeStep = step(GameDayInput, { clock, parameters, rehearsal }, moveHome);
export const handler = toLambdaHandler(moveHomeStep);
