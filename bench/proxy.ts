import { findHaproxy } from '../sandbox/proxy.ts';
import { SandboxError } from '../sandbox/world/options.ts';
import { memory } from './proxy/cost/memory.ts';
import { withPair } from './proxy/cost/pair.ts';
import { throughput } from './proxy/cost/throughput.ts';
import { figureNames, figures } from './proxy/faults/figures.ts';
import { soak } from './proxy/faults/soak.ts';
import { frameworkNames, frameworks } from './proxy/frameworks.ts';

const defaultRows: readonly string[] = ['throughput', 'memory', ...figureNames, ...frameworkNames];
/** The seeded runs, and whether each sets `PROXY_STALE_READS`. They only run when selected by name. */
const soaks = { soak: false, 'soak-stale-reads': true };
const names: readonly string[] = [...defaultRows, ...Object.keys(soaks)];

/**
 * Measures the overhead of the `gdf proxy` proxy, how it handles faults, and how unmodified frameworks behave behind
 * it. Runs in real time.
 */
export const proxy = async (
  rows: readonly string[] = defaultRows,
  { seed = 1, minutes = 3 }: { readonly seed?: number | undefined; readonly minutes?: number | undefined } = {},
): Promise<void> => {
  const unknown = rows.find((row) => !names.includes(row));
  if (unknown !== undefined) throw new SandboxError(`unknown row ${unknown}; expected one of ${names.join(', ')}`);
  if (!findHaproxy())
    return console.log('\nThe proxy benchmarks are skipped because HAProxy is missing: run script/bootstrap --proxy');
  if (rows.includes('throughput')) await withPair(throughput);
  if (rows.includes('memory')) await withPair(memory);
  await figures(rows);
  for (const [name, staleReads] of Object.entries(soaks))
    if (rows.includes(name) && !(await soak({ seed, minutes, staleReads }))) process.exitCode = 1;
  const chosen = frameworkNames.filter((name) => rows.includes(name));
  if (chosen.length > 0) await frameworks(chosen);
};
