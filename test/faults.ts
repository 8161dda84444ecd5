/**
 * `npm run faults`: tries every fault at every call of our functions, in the simulation, and checks every guarantee
 * each time.
 */
import { writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { parseCommandLine, parseWholeNumber, runProgram, UsageError } from '../sandbox/commands/command-line.ts';
import { type Cell, describeCell } from './faults/cell.ts';
import { cellsOf } from './faults/plan.ts';
import type { CellResult } from './faults/play-cell.ts';
import { dealCards, partOf, sampleOf } from './faults/sample.ts';
import { askedOf, metOf, tableOf } from './faults/table.ts';
import { inProcesses } from './simulation/campaign/processes.ts';

const REPORT = 'faults-report.json';
/**
 * The maximum number of cells per process. Starting a process costs as much as a dozen cells, but a long-running
 * process slows down.
 */
const MAX_CELLS_PER_PROCESS = 1000;

const help = `npm run faults -- [--part K/N] [--sample N] [--seed S] [--jobs J] [--cell TEXT] [--list]

Every call of ours × every fault × {heals, never heals}, in every flow that makes the call. Each cell is a whole simulated
failover, and every promise of docs/safety.md is checked on it.

  --part K/N    the Kth of N parts, dealt like cards: N commands, perhaps on N machines, play all cells
  --sample N    so many of them, drawn by the seed      (all)
  --seed S      of the simulations and of the sample    (1)
  --jobs J      processes                               (one per core)
  --cell TEXT   only the cells whose line contains this
  --list        the cells, without playing them
  --singles, --pairs, --triples N    single faults are played, whichever is given

Writes ${REPORT}. Exit status: 0 no violation, 1 at least one, 2 nothing could start.`;

const options = {
  singles: { type: 'boolean', default: false },
  pairs: { type: 'boolean', default: false },
  triples: { type: 'string' },
  part: { type: 'string' },
  sample: { type: 'string' },
  seed: { type: 'string' },
  jobs: { type: 'string' },
  cell: { type: 'string' },
  list: { type: 'boolean', default: false },
  help: { type: 'boolean', default: false },
} as const;

await runProgram('npm run faults', async () => {
  const { values } = parseCommandLine({ options }, 'npm run faults -- --help');
  if (values.help) return say(help);
  const seed = parseWholeNumber('--seed', values.seed, { min: 0, max: 2 ** 31 }) ?? 1;
  const jobs = parseWholeNumber('--jobs', values.jobs, { min: 1, max: 256 }) ?? availableParallelism();
  if (values.pairs || values.triples !== undefined) console.error('only single faults are played now: this plays them');
  const all = await cellsOf();
  const { cell: wanted } = values;
  const matching = wanted === undefined ? all : all.filter((cell) => describeCell(cell).includes(wanted));
  if (matching.length === 0) throw new UsageError(`no cell's line contains '${wanted}': --list shows them`);
  const mine = values.part === undefined ? matching : partOf(matching, values.part);
  if (!mine) throw new UsageError(`--part takes K/N with K from 1 to N, for example 2/4, not '${values.part}'`);
  const most = parseWholeNumber('--sample', values.sample, { min: 1, max: 10_000_000 }) ?? mine.length;
  const cells = sampleOf(mine, { most, seed });
  if (values.list) return say(cells.map(describeCell).join('\n'));
  return await play(cells, { seed, jobs });
});

async function play(cells: readonly Cell[], { seed, jobs }: { seed: number; jobs: number }): Promise<number> {
  const began = performance.now();
  const results: CellResult[] = [];
  const onResult = (result: CellResult): void => {
    results.push(result);
    for (const problem of result.problems) console.log(`VIOLATION ${result.cell}\n  ${problem}`);
    if (results.length % 500 === 0) console.log(`${results.length} of ${cells.length} cells`);
  };
  // `dealCards` gives all shares a similar duration, so that no job waits for the last one.
  const shares = dealCards(cells, jobs * Math.ceil(cells.length / jobs / MAX_CELLS_PER_PROCESS)).filter(
    ({ length }) => length > 0,
  );
  const worker = new URL('./faults/worker.ts', import.meta.url);
  await inProcesses(
    worker,
    shares.map((share) => ({ cells: share, seed })),
    { jobs, onResult },
  );
  const violated = results.filter(({ problems }) => problems.length > 0);
  const seconds = Math.round((performance.now() - began) / 1000);
  writeFileSync(REPORT, `${JSON.stringify({ seed, cells: results.length, seconds, violated, results }, null, 1)}\n`);
  for (const line of tableOf(results)) console.log(line);
  console.log(
    `${results.length} cells, ${metOf(results)} met their faults, ${violated.length} with violations, ${askedOf(results)} approved by people; seed ${seed}; ${seconds} s; ${REPORT}`,
  );
  for (const { cell } of violated.slice(0, 5)) console.log(`again: npm run faults -- --seed ${seed} --cell '${cell}'`);
  return violated.length === 0 ? 0 : 1;
}

function say(text: string): number {
  console.log(text);
  return 0;
}
