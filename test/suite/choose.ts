/**
 * `npm run choose-scenarios`: runs every scenario, and lists in left-out.json those that the tests leave out. A
 * scenario is left out only if the others enter its states, make its calls, and execute its blocks of handlers,
 * adapters and `io/`. Scenarios that the docs name are always run, and so is each new one.
 */
import { writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { inProcesses } from '../simulation/campaign/processes.ts';
import { loadScenarios } from '../simulation/campaign/scenarios.ts';
import { candidatesOf, coverOf, type Measured } from './cover.ts';
import { documentedScenarios } from './documented.ts';
import type { Share } from './play-worker.ts';

const names = [...(await loadScenarios()).keys()].sort();
const jobs = availableParallelism();
const shares = Array.from({ length: jobs }, (_, job): Share => ({ names: names.filter((_, at) => at % jobs === job) }));
const measured: Measured[] = [];
console.log(`playing ${names.length} scenarios on ${jobs} jobs`);
await inProcesses<Measured>(new URL('./measure-worker.ts', import.meta.url), shares, {
  jobs,
  onResult: (result) => measured.push(result),
});

const problems = measured.flatMap(({ name, problems }) => problems.map((problem) => `${name}: ${problem}`));
if (problems.length > 0) {
  console.error([...problems, 'Nothing was written: correct these scenarios first.'].join('\n'));
  process.exit(1);
}

measured.sort((a, b) => names.indexOf(a.name) - names.indexOf(b.name));
const played = coverOf(candidatesOf(measured), documentedScenarios());
const leftOut = names.filter((name) => !played.includes(name));
writeFileSync(new URL('./left-out.json', import.meta.url), `${JSON.stringify(leftOut, null, 2)}\n`);
console.log(`all ${names.length} end as expected; script/test --all plays ${played.length} of them`);
