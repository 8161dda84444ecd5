/** A worker process: performs its share of a campaign's runs one after the other, and sends each result. */
import type { Profile } from '../../../functions/contract/policy.ts';
import { checkAll } from '../../../sandbox/checkers.ts';
import type { Scenario } from '../../stage/stage.ts';
import { problemsOf, promotionsOf } from '../../stage/verdict.ts';
import { play } from '../run.ts';
import { swarmFor } from '../swarm.ts';
import { loadScenarios } from './scenarios.ts';
import { type Tally, tallyOf } from './tally.ts';

/** A share of a campaign: `runs` runs, with every `step`th seed from `first` on. */
export interface Share {
  readonly first: number;
  readonly runs: number;
  readonly step: number;
  /** Stops after the run that reaches this number of failovers. */
  readonly failovers?: number | undefined;
  /** Names of scenarios, used in turn. The seed alone determines a run's scenario. */
  readonly scenarios: readonly string[];
  /** Whether the seed adds faults of its own. */
  readonly swarm: boolean;
  /** The profile of every run. Without it, the scenario or the seed decides. */
  readonly profile?: Profile | undefined;
}

/** The result of one run. */
export interface Result extends Tally {
  readonly seed: number;
  readonly scenario: string;
  readonly problems: readonly string[];
  readonly promotions: number;
  readonly virtualMs: number;
  readonly acknowledged: number;
  readonly lost: number;
  readonly convergedMs: number | undefined;
  /** The most memory that this process held so far, in bytes. */
  readonly peakBytes: number;
}

const playOne = async (seed: number, scenario: Scenario, swarm: boolean): Promise<Result> => {
  const run = await play({ seed, scenario, swarm: swarm ? swarmFor(seed) : {} });
  const violations = checkAll(run.record);
  const { startedAt, endedAt, healedAt = startedAt } = run.record.groundTruth;
  return {
    seed,
    scenario: scenario.name,
    problems: problemsOf(run, scenario, violations),
    ...tallyOf(run.record, violations),
    promotions: promotionsOf(run),
    virtualMs: endedAt - startedAt,
    ...run.writes,
    convergedMs: run.convergedAt === undefined ? undefined : run.convergedAt - healedAt,
    peakBytes: process.resourceUsage().maxRSS * 1024,
  };
};

process.once('message', async (share: Share) => {
  const { first, runs, step, failovers = Number.POSITIVE_INFINITY, scenarios, swarm, profile } = share;
  const all = await loadScenarios();
  let made = 0;
  for (let seed = first; seed < first + runs * step && made < failovers; seed += step) {
    const scenario = all.get(scenarios[seed % scenarios.length] ?? '');
    if (!scenario) break;
    const result = await playOne(seed, { ...scenario, ...(profile && { profile }) }, swarm);
    made += result.promotions;
    process.send?.(result);
  }
  process.disconnect?.();
});
