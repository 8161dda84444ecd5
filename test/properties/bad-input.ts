import { appendFileSync } from 'node:fs';
import { getHeapStatistics } from 'node:v8';
import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { badInputs, textOf } from './bad-values.ts';
import { type FuzzEntryPoint, fuzzEntryPoints, type Generator, generators } from './entry-points.ts';

/** Set by `npm run fuzz`. Without these variables, each property runs the same few inputs every time. */
const { FUZZ_INPUTS, FUZZ_SEED = '1', FUZZ_INGRESS, FUZZ_GENERATOR, FUZZ_PATH, FUZZ_RESULTS } = process.env;
const fewInputs = 120;

const isChosen = (way: string, generator: string): boolean =>
  way === (FUZZ_INGRESS ?? way) && generator === (FUZZ_GENERATOR ?? generator);
const shares = Object.entries(fuzzEntryPoints).flatMap(([way, share]): number[] =>
  generators.map((generator) => (isChosen(way, generator) ? share : 0)),
);
const inputsFor = (way: FuzzEntryPoint, generator: Generator): number => {
  if (!isChosen(way, generator)) return 0;
  if (FUZZ_INPUTS === undefined) return fewInputs;
  return Math.ceil((Number(FUZZ_INPUTS) * fuzzEntryPoints[way]) / shares.reduce((sum, share) => sum + share, 0));
};

/** The maximum cost of one input: CPU time in milliseconds, and heap in bytes. */
const mostMs = 2_000;
const mostHeap = 150 * 2 ** 20;
const shrinkingMs = 10_000;
/** In milliseconds. `npm run fuzz` has no practical limit. */
const timeout = FUZZ_INPUTS === undefined ? undefined : 2 ** 31 - 1;

interface Given {
  /** Valid values, and values that caused harm in the past. Bad input is derived from them. */
  readonly samples: readonly unknown[];
  /** For input that is not JSON. */
  readonly inputs?: Readonly<Record<Generator, fc.Arbitrary<string>>>;
  /** The number of situations in which inputs are tried. Each sample is first tried in every situation. */
  readonly situations?: number;
  /** Throws if the input caused harm. */
  readonly play: (text: string, situation: number) => unknown;
}

/** Tests that no input through this entry point causes harm. A failure prints the command that reproduces it. */
export const badInput = (way: FuzzEntryPoint, given: Given): void => {
  const { samples, inputs: arbitraries = badInputs(samples), situations = 1, play } = given;
  const everySample = samples.flatMap((sample) =>
    Array.from({ length: situations }, (_, situation): [string, number] => [textOf(sample), situation]),
  );
  for (const generator of generators) {
    const inputs = inputsFor(way, generator);
    let failedAt = Number.POSITIVE_INFINITY;
    const property = fc.property(arbitraries[generator], fc.nat(situations - 1), async (text, situation) => {
      // Shrinking stops after this time, because each attempt may be slow.
      if (performance.now() - failedAt > shrinkingMs) return;
      const before = { cpu: process.cpuUsage(), heap: getHeapStatistics().used_heap_size };
      try {
        await play(text, situation);
        expect(process.cpuUsage(before.cpu).user / 1000).toBeLessThan(mostMs);
        expect(getHeapStatistics().used_heap_size - before.heap).toBeLessThan(mostHeap);
        expect('polluted' in {}).toBe(false);
      } catch (error) {
        failedAt = Math.min(failedAt, performance.now());
        throw error;
      }
    });
    const runs = {
      numRuns: inputs,
      seed: Number(FUZZ_SEED),
      ...(FUZZ_PATH && { path: FUZZ_PATH }),
      ...(generator === 'shaped' && { examples: everySample }),
    };

    const report = (details: fc.RunDetails<[string, number]>): void => {
      const { failed, numRuns, errorInstance, counterexample, counterexamplePath } = details;
      if (FUZZ_RESULTS) appendFileSync(FUZZ_RESULTS, `${numRuns} ${failed ? 1 : 0}\n`);
      if (!failed) return;
      const again = `--ingress ${way} --generator ${generator} --inputs ${inputs} --seed ${FUZZ_SEED}`;
      const input = JSON.stringify(counterexample).slice(0, 4_000);
      throw new Error(
        `${errorInstance}\n\ninput: ${input}\nagain: npm run fuzz -- ${again} --path ${counterexamplePath}`,
      );
    };
    const reporter = {
      noDefaultPlugins: true,
      noGlobalPlugins: true,
      plugins: [() => ({ onAllRunsComplete: report })],
    };

    (inputs > 0 ? test : test.skip)(
      `bad input by ${way} does no harm (${generator})`,
      () => fc.assert(property, { ...runs, ...reporter }),
      timeout,
    );
  }
};
