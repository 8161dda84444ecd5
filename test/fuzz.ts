/** `npm run fuzz`: runs the tests in test/properties with any number of bad inputs. */
import { spawn } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseCommandLine, parseWholeNumber, runProgram, UsageError } from '../sandbox/commands/command-line.ts';
import { fuzzEntryPoints, generators } from './properties/entry-points.ts';

const help = `npm run fuzz: bad input through every way in. Nothing may be changed by it, nothing leak, nothing break.

  --inputs N        how many, over all ways in                     (100000)
  --seed S          of everything that is drawn by lot             (a fresh one, printed)
  --ingress NAME    only this way in: ${Object.keys(fuzzEntryPoints).slice(0, 6).join(', ')},
                    ${Object.keys(fuzzEntryPoints).slice(6).join(', ')}
  --generator NAME  only shaped or only raw inputs
  --path P          with both: only the input of a failure, as it was told
  --help            this text

Exit status: 0 nothing found, 1 a violation, 2 it could not start.`;

/** Old names that scripts may still use, mapped to the entry point that covers their input. */
const renamed: Readonly<Record<string, string>> = {
  'wrapped-alarm': 'alarm',
  'alarm-on-the-wire': 'alarm',
  'alarms-read-back': 'alarm',
  'dns-packets': 'dns',
  resp: 'redis',
  functions: 'redis',
  owner: 'journal',
  state: 'execution-input',
  approval: 'execution-input',
};

const currentName = (ingress: string | undefined): string | undefined => {
  const current = renamed[ingress ?? ''];
  if (current) console.error(`--ingress ${ingress} is part of ${current} now`);
  return current ?? ingress;
};

const text = { type: 'string' } as const;
const options = {
  help: { type: 'boolean', short: 'h' },
  inputs: text,
  seed: text,
  ingress: text,
  generator: text,
  path: text,
} as const;

const oneOf = (flag: string, value: string | undefined, known: readonly string[]): string | undefined => {
  if (value === undefined || known.includes(value)) return value;
  throw new UsageError(`${flag}: expected one of ${known.join(', ')}, got ${value}; see npm run fuzz -- --help`);
};

await runProgram('npm run fuzz', async () => {
  const { values } = parseCommandLine({ options }, 'npm run fuzz -- --help');
  if (values.help) {
    console.log(help);
    return 0;
  }
  const inputs = parseWholeNumber('--inputs', values.inputs, { min: 1, max: 100_000_000 }) ?? 100_000;
  const seed = parseWholeNumber('--seed', values.seed, { min: 0, max: 4_294_967_295 }) ?? randomInt(2 ** 31);
  const ingress = oneOf('--ingress', currentName(values.ingress), Object.keys(fuzzEntryPoints));
  const generator = oneOf('--generator', values.generator, generators);
  const directory = mkdtempSync(join(tmpdir(), 'fuzz-'));
  const results = join(directory, 'results');
  const chosen = {
    FUZZ_INPUTS: String(inputs),
    FUZZ_SEED: String(seed),
    FUZZ_RESULTS: results,
    ...(ingress && { FUZZ_INGRESS: ingress }),
    ...(generator && { FUZZ_GENERATOR: generator }),
    ...(ingress && generator && values.path && { FUZZ_PATH: values.path }),
  };

  console.log(`seed ${seed}`);
  const startedAt = performance.now();
  const jest = spawn('npm', ['run', '-s', 'unit', '--', '--verbose', 'test/properties/'], {
    cwd: join(import.meta.dirname, '..'),
    env: { ...process.env, ...chosen },
    stdio: 'inherit',
  });
  const [status] = await once(jest, 'exit');
  const played = existsSync(results) ? readFileSync(results, 'utf8').trim().split('\n') : [];
  rmSync(directory, { recursive: true });

  const sum = (column: number): number => played.reduce((total, line) => total + Number(line.split(' ')[column]), 0);
  // If an input ended the process, no violation was counted for it.
  const violations = Math.max(sum(1), status === 0 ? 0 : 1);
  const seconds = (performance.now() - startedAt) / 1000;
  console.log(
    `${sum(0)} inputs in ${Math.round(seconds)} s (${Math.round(sum(0) / seconds)}/s), ${violations} violations`,
  );
  return violations > 0 ? 1 : 0;
});
