import { parameters } from '../aws/parameters.ts';
import { restarts } from '../aws/restarts.ts';
import { GameDayInput, type Rollouts } from '../contract/game-day.ts';
import type { Settings } from '../contract/settings.ts';
import { trackRollout } from '../game-day/rollout.ts';
import { toLambdaHandler } from '../middleware/lambda-handler.ts';
import { clock } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import type { Ports } from '../ports.ts';
import { readRegionServices } from '../restart/io/read-region-services.ts';
import type { Restarts } from '../restart-ports.ts';
import { readPublished } from '../state/io/read-published.ts';
import { getDatastore } from '../state/observation.ts';
import { getHighestEpochParameter } from '../state/published-parameter.ts';

type HandlerPorts = Pick<Ports, 'clock' | 'parameters'> & { readonly restarts: Restarts };

/**
 * Task state `AwaitServices`: after each move in a game day, checks whether the ECS services in every Region have
 * picked up the new endpoint. Does not change anything. The workflow polls it.
 */
export const awaitServices =
  (ports: HandlerPorts, { config, region: localRegion }: Settings) =>
  async ({ state: { day, movedHome, rollouts } }: GameDayInput): Promise<Rollouts> => {
    const name = day.datastore;
    const datastore = getDatastore(config, name);
    const [published, regions] = await Promise.all([
      readPublished(ports, { localRegion, name, datastore }),
      readRegionServices(ports, datastore),
    ]);
    const direction = movedHome ? 'home' : 'away';
    const facts = { regions, published: getHighestEpochParameter({ published }), now: ports.clock.now() };
    const rollout = trackRollout(rollouts?.[direction], { ...facts, to: day[direction] });
    return { ...rollouts, [direction]: rollout, isOver: rollout.isOver };
  };

export const awaitServicesStep = step(GameDayInput, { clock, parameters, restarts }, awaitServices);
export const handler = toLambdaHandler(awaitServicesStep);
