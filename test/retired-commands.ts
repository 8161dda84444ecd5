/**
 * Retired commands that scripts may still use. Each prints its replacement and runs it with the flags that still apply.
 */
import { spawnSync } from 'node:child_process';
import { parseCommandLine, runProgram } from '../sandbox/commands/command-line.ts';

const text = { type: 'string' } as const;
const flag = { type: 'boolean' } as const;
const options = {
  seed: text,
  scenario: text,
  history: text,
  episodes: text,
  minutes: text,
  jobs: text,
  bug: text,
  throttled: flag,
  list: flag,
  help: { ...flag, short: 'h' },
} as const;

const given = (name: string, value: string | boolean | undefined): readonly string[] =>
  value === undefined ? [] : [`--${name}`, ...(value === true ? [] : [String(value)])];

const [name = '', ...args] = process.argv.slice(2);
await runProgram(`npm run ${name}`, async () => {
  const { values } = parseCommandLine(
    { args, options, allowPositionals: name === 'mutation' },
    `npm run ${name} -- --help`,
  );
  const { seed = '1', scenario, history, episodes, minutes = '10', jobs, throttled, list, help } = values;
  const common = [...given('seed', seed), ...given('list', list), ...given('help', help)];
  const named = scenario === undefined ? undefined : `${scenario}${throttled ? '-throttled' : ''}`;
  const replacements: Readonly<Record<string, readonly string[]>> = {
    // An episode corresponds to about one minute.
    soak: ['simulate', ...given('runs', episodes ?? minutes), ...common],
    wire: [
      'simulate',
      '--plain',
      ...given('scenario', named),
      ...given('runs', named === undefined ? '50' : '1'),
      ...given('history', history),
      ...common,
    ],
    zoo: ['jest', 'test/checkers', ...given('maxWorkers', jobs), ...given('listTests', list)],
    mutation: ['coverage'],
  };
  const [script = '', ...more] = replacements[name] ?? [];
  const words = [script, ...(more.length > 0 ? ['--', ...more] : [])];
  console.error(`npm run ${name} is gone: this is npm run ${words.join(' ')}`);
  return spawnSync('npm', ['run', '-s', ...words], { stdio: 'inherit' }).status ?? 1;
});
