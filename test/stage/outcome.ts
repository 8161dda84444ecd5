import { listPlannedDatastores } from '../../sandbox/world/datastores.ts';
import type { SimulationOptions, SimulationRun } from '../simulation/run-record.ts';
import type { SimulatedWorld } from '../simulation/world.ts';
import type { Clients } from './actors/clients.ts';
import { differencesOf, finalOf } from './convergence.ts';
import type { PhaseTimes } from './play-scenario.ts';
import { runRecordOf, writesOf } from './record.ts';
import type { Stage } from './stage.ts';

export interface Played {
  readonly options: SimulationOptions;
  readonly world: SimulatedWorld;
  readonly stage: Stage;
  readonly clients: readonly Clients[];
  readonly times: PhaseTimes;
  readonly startedAt: number;
  readonly failure: Error | undefined;
}

/** Everything that the checkers and the verdict read, taken from the current state of the world. */
export const outcomeOf = ({ options, world, stage, clients, times, startedAt, failure }: Played): SimulationRun => {
  const { seed, scenario, swarm = {}, lasting = [] } = options;
  const { beganAt, healedAt, convergedAt } = times;
  const converged = convergedAt !== undefined;
  const { movedWithin } = scenario.expect ?? {};
  const isPlain = lasting.length === 0 && Object.keys(swarm).length === 0;
  const lost = listPlannedDatastores(world.config).filter(({ primary }) => primary.region === stage.primary);
  const requiredPromotions =
    movedWithin !== undefined && isPlain
      ? lost.map(({ name }) => ({ datastore: name, to: stage.preferred, by: beganAt + movedWithin }))
      : [];
  const writes = writesOf(world, clients);
  const record = runRecordOf(world, clients, {
    startedAt,
    ...(lasting.length === 0 && { healedAt }),
    settled: converged,
    requiredPromotions,
    ...(scenario.hostile && { hostile: scenario.hostile }),
  });
  return {
    seed,
    scenario: scenario.name,
    swarm,
    record,
    history: record.entries,
    final: finalOf(world, stage.datastore),
    convergedAt,
    differences: converged ? [] : differencesOf(world),
    writes: { acknowledged: writes.length, lost: writes.filter(({ isPreserved }) => !isPreserved).length },
    met: world.faults.met,
    failure,
  };
};
