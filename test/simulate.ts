/** `npm run simulate`: runs scenarios in the simulation, by seed, and checks every guarantee on every run. */
import { writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { Profile } from '../functions/contract/policy.ts';
import { parseCommandLine, parseWholeNumber, runProgram, UsageError } from '../sandbox/commands/command-line.ts';
import { inProcesses } from './simulation/campaign/processes.ts';
import { loadScenarios } from './simulation/campaign/scenarios.ts';
import { summarise } from './simulation/campaign/summary.ts';
import type { Result, Share } from './simulation/campaign/worker.ts';
import { play } from './simulation/run.ts';
import { swarmFor } from './simulation/swarm.ts';

const help = `npm run simulate -- [--runs N | --failovers N | --all] [--seed S] [--scenario NAME] [--jobs J] [--profile P] [--plain] [--quiet-ticks] [--history FILE] [--list]

  --runs N         how many runs                                    (1)
  --failovers N    as many runs as it takes until the functions made N promotions
  --all            one run of every scenario
  --seed S         the first one's seed; the next runs count up     (a fresh one, printed)
  --scenario NAME  one scenario only                                (all of them in turn)
  --jobs J         processes                                        (one per core)
  --profile P      fast with the demo's policy, or economy with the default one (what the scenario names, or the seed)
  --plain          nothing goes wrong but what the scenario says    (the seed adds faults of its own)
  --quiet-ticks    has no effect
  --history FILE   writes the history of the first run, a line per entry
  --list           the scenarios`;

/** A long campaign reports its progress after this many runs. */
const RUNS_PER_LINE = 500;

const promotedIn = (results: readonly Result[]): number =>
  results.reduce((total, { promotions }) => total + promotions, 0);

/** The maximum number of runs per requested failover. Some runs do not fail over, so the campaign needs a limit. */
const RUNS_PER_FAILOVER = 20;

const options = {
  runs: { type: 'string' },
  failovers: { type: 'string' },
  all: { type: 'boolean', default: false },
  seed: { type: 'string' },
  scenario: { type: 'string' },
  jobs: { type: 'string' },
  profile: { type: 'string' },
  plain: { type: 'boolean', default: false },
  'quiet-ticks': { type: 'boolean', default: false },
  history: { type: 'string' },
  list: { type: 'boolean', default: false },
  help: { type: 'boolean', default: false },
} as const;

await runProgram('simulate', async () => {
  const { values } = parseCommandLine({ options }, 'npm run simulate -- --help');
  const all = await loadScenarios();
  if (values.help) return say(help);
  if (values.list) return say([...all.values()].map(({ name, about }) => `${name}\n    ${about}`).join('\n'));

  const failovers = parseWholeNumber('--failovers', values.failovers, { min: 1, max: 10_000_000 });
  if (failovers !== undefined && values.runs !== undefined)
    throw new UsageError('--runs and --failovers cannot both be kept: give one of them');
  if (values.all && (values.runs ?? values.failovers ?? values.scenario) !== undefined)
    throw new UsageError('--all plays every scenario once: leave out --runs, --failovers and --scenario');
  const runs =
    (values.all ? all.size : parseWholeNumber('--runs', values.runs, { min: 1, max: 10_000_000 })) ??
    (failovers === undefined ? 1 : failovers * RUNS_PER_FAILOVER);
  const seed = parseWholeNumber('--seed', values.seed, { min: 0, max: 2 ** 31 }) ?? Math.floor(Math.random() * 1e9);
  const jobs = parseWholeNumber('--jobs', values.jobs, { min: 1, max: 256 }) ?? availableParallelism();
  // A scenario with many datastores takes as long as ten others, so it runs only by name, or with `--all`.
  const usual = [...all.values()].filter(({ shape }) => values.all || shape !== 'many').map(({ name }) => name);
  if (values.scenario !== undefined && !all.has(values.scenario))
    throw new UsageError(`there is no scenario called ${values.scenario}: --list shows them`);
  const scenarios = values.scenario === undefined ? usual : [values.scenario];
  const swarm = !values.plain;
  const profile = profileOf(values.profile);
  if (values.history !== undefined) await writeHistory(values.history, { seed, swarm, scenarios, profile });

  const goal = failovers === undefined ? `${runs} runs` : `${failovers} failovers in runs`;
  console.log(`seed ${seed}, ${goal} of ${scenarios.length} scenarios on ${jobs} jobs`);
  const began = performance.now();
  const results: Result[] = [];
  const shares = Array.from(
    { length: Math.min(jobs, runs) },
    (_, index): Share => ({
      first: seed + index,
      runs: Math.ceil((runs - index) / jobs),
      step: jobs,
      scenarios,
      swarm,
      profile,
      ...(failovers !== undefined && { failovers: Math.ceil(failovers / jobs) }),
    }),
  );
  const worker = new URL('./simulation/campaign/worker.ts', import.meta.url);
  await inProcesses<Result>(worker, shares, {
    jobs,
    onResult: (result) => {
      results.push(result);
      if (results.length % RUNS_PER_LINE === 0) console.log(`${results.length} runs, ${promotedIn(results)} failovers`);
    },
  });
  console.log(
    summarise(
      results.sort((a, b) => a.seed - b.seed),
      { wallMs: performance.now() - began, jobs, swarm, profile },
    ),
  );
  const made = results.reduce((sum, { promotions }) => sum + promotions, 0);
  const done = failovers === undefined ? results.length === runs : made >= failovers;
  return done && results.every(({ problems }) => problems.length === 0) ? 0 : 1;
});

function say(text: string): number {
  console.log(text);
  return 0;
}

function profileOf(text: string | undefined): Profile | undefined {
  const { data } = Profile.optional().safeParse(text);
  if (data === text) return data;
  throw new UsageError(`--profile takes ${Profile.options.join(' or ')}, not '${text}'`);
}

async function writeHistory(
  file: string,
  asked: { seed: number; swarm: boolean; scenarios: readonly string[]; profile: Profile | undefined },
): Promise<void> {
  const { seed, swarm, scenarios, profile } = asked;
  const found = (await loadScenarios()).get(scenarios[seed % scenarios.length] ?? '');
  if (!found) return;
  const scenario = { ...found, ...(profile && { profile }) };
  const { history } = await play({ seed, scenario, swarm: swarm ? swarmFor(seed) : {} });
  writeFileSync(file, history.map((entry) => `${JSON.stringify(entry)}\n`).join(''));
}
