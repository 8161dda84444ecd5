import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll } from '@jest/globals';
import { run } from '../script/run-script.ts';

const setUp = [
  ...[
    'package.json',
    'jest.config.js',
    'test/runner.js',
    'test/light-runner.js',
    'test/slowest-first.js',
    'test/seed.ts',
  ],
  ...['test/branches', 'test/suite/parts.ts', 'test/suite/only-quick.ts', 'test/suite/progress.ts'],
  ...['test/suite/shards.ts', 'test/suite/durations.json'],
];

/**
 * Writes a project with these files and this repository's Jest configuration. Returns a function that runs its unit
 * tests.
 */
export const smallProject = (reporters: readonly string[], files: Readonly<Record<string, string>>) => {
  const cwd = mkdtempSync(path.join(tmpdir(), 'small-project-'));
  afterAll(() => rmSync(cwd, { recursive: true }));
  for (const file of setUp) cpSync(file, path.join(cwd, file), { recursive: true });
  symlinkSync(path.resolve('node_modules'), path.join(cwd, 'node_modules'));
  for (const [file, text] of Object.entries({ 'test/world/fresh-assembly.ts': 'export default () => {};', ...files })) {
    mkdirSync(path.dirname(path.join(cwd, file)), { recursive: true });
    writeFileSync(path.join(cwd, file), text);
  }
  const flags = ['--selectProjects', 'unit', '--runInBand', '--no-cache', '--reporters', ...reporters];
  return (...args: readonly string[]) =>
    run(process.execPath, ['node_modules/jest/bin/jest.js', ...args, ...flags], { cwd });
};
