import { losePrimary, minute, second, untilPublished } from '../../test/scenarios/moves.ts';
import { type Scenario, type SimulationRun, type Stage, simulateRun } from '../../test/simulation.ts';

/** Simulated runs of a deployment with ECS services. */

export const runs = 20;
export const standby = 'us-west-2';

export const failOver = (stage: Stage): Promise<void> => {
  losePrimary(stage);
  return untilPublished(stage);
};

/** Starts the scenario at a random second within the minute. Throws if the run fails. */
export const runRestartScenario = async (
  seed: number,
  shape: 'two' | 'several',
  story: Scenario['play'],
): Promise<SimulationRun> => {
  const play = (stage: Stage): Promise<void> => stage.advance(stage.random() * minute).then(() => story(stage));
  const pace = { writeEveryMs: 10 * second, lookEveryMs: minute };
  const scenario = { name: 'restart', about: '', shape, pace, ecsServices: true, play } as const;
  const run = await simulateRun({ seed, scenario, patienceMs: 0 });
  if (run.failure) throw new Error(`seed ${seed}: ${run.failure.message}`);
  return run;
};

export const inSeconds = (ms: number): number => Number((ms / second).toFixed(1));
