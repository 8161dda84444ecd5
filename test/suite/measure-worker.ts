/** A worker process: runs its share of the scenarios, and sends what each of them executed. */
import { Session } from 'node:inspector/promises';
import { callsIn } from './calls.ts';
import type { Block, Measured } from './cover.ts';
import type { Share } from './play-worker.ts';

const root = new URL('../../', import.meta.url).href;
/** All of the product that a scenario runs, except the pure decisions: unit tests take each of their branches. */
const measuredCode = /^(cli|functions\/(aws|contract|handlers|middleware|redis|.+\/io))\//;
const isMeasured = (url: string): boolean => measuredCode.test(url.replace(root, ''));

/** The end of a function's physical name, which differs between deployments. */
const suffix = /[0-9A-F]*-[0-9A-Z]{12}(?= )/;

process.once('message', async ({ names }: Share) => {
  const session = new Session();
  session.connect();
  await session.post('Profiler.enable');
  await session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: true });
  // V8 counts blocks only in code that it compiles from now on.
  const { loadScenarios } = await import('../simulation/campaign/scenarios.ts');
  const { simulatedHandlers } = await import('../simulation/blueprint.ts');
  const { simulateRun } = await import('../simulation.ts');
  const { problemsOf } = await import('../stage/verdict.ts');
  const scenarios = await loadScenarios();
  await simulatedHandlers();

  /** The blocks since the last call. Each call resets V8's counters. */
  const takeBlocks = async (): Promise<Measured['blocks']> =>
    (await session.post('Profiler.takePreciseCoverage')).result
      .filter(({ url }) => isMeasured(url))
      .map(({ url, functions }) => [
        url,
        functions.flatMap(({ ranges }) =>
          ranges.map(({ startOffset, endOffset, count }): Block => [startOffset, endOffset, count]),
        ),
      ]);

  await takeBlocks();
  for (const scenario of names.flatMap((name) => scenarios.get(name) ?? [])) {
    const run = await simulateRun({ seed: 2, scenario });
    const measured: Measured = {
      name: scenario.name,
      problems: problemsOf(run, scenario),
      cost: run.history.length,
      blocks: await takeBlocks(),
      steps: [
        ...callsIn(run.history).map((call) => call.replace(suffix, '')),
        ...run.history.flatMap(({ kind, name }) => (kind === 'state' ? name : [])),
      ],
    };
    await new Promise((sent) => process.send?.(measured, sent));
  }
  process.disconnect?.();
});
