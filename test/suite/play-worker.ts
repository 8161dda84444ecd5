/** A worker process: runs its share of the scenarios one after the other, and sends the result of each. */
import { loadScenarios } from '../simulation/campaign/scenarios.ts';
import { simulateRun } from '../simulation.ts';
import { problemsOf } from '../stage/verdict.ts';
import { callsIn } from './calls.ts';

export interface Share {
  readonly names: readonly string[];
}

export interface Played {
  readonly name: string;
  readonly problems: readonly string[];
  readonly calls: readonly string[];
}

process.once('message', async ({ names }: Share) => {
  const scenarios = await loadScenarios();
  for (const name of names) {
    const scenario = scenarios.get(name);
    if (!scenario) throw new RangeError(`no scenario called ${name}`);
    const run = await simulateRun({ seed: 2, scenario });
    const played: Played = { name, problems: problemsOf(run, scenario), calls: callsIn(run.history) };
    process.send?.(played);
  }
  process.disconnect?.();
});
