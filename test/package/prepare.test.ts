import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';

let clone: string;

const write = (name: string, text: string): void => {
  mkdirSync(path.dirname(path.join(clone, name)), { recursive: true });
  writeFileSync(path.join(clone, name), text, { mode: 0o755 });
};

beforeEach(() => {
  clone = mkdtempSync(path.join(tmpdir(), 'prepare-'));
  cpSync('build/prepare.mjs', path.join(clone, 'build/prepare.mjs'));
  write('package-lock.json', JSON.stringify({ packages: { '': {}, 'node_modules/node': { version: '2' } } }));
  write('bin/npm', '#!/bin/sh\necho "$1" >>ran\n');
});
afterEach(() => rmSync(clone, { recursive: true }));

/** Runs the script as npm does, and returns the npm commands that it ran. */
const prepare = (variables: Readonly<Record<string, string>>): readonly string[] => {
  const env = {
    PATH: path.join(clone, 'bin'),
    npm_config_user_agent: 'npm/11',
    npm_config_local_prefix: clone,
    ...variables,
  };
  execFileSync(process.execPath, ['build/prepare.mjs'], { cwd: clone, env, stdio: 'pipe' });
  const ran = path.join(clone, 'ran');
  return existsSync(ran) ? readFileSync(ran, 'utf8').trim().split('\n') : [];
};

const pack = { npm_command: 'pack' };
const inGitClone = { npm_command: 'install', _PACOTE_NO_PREPARE_: 'git+file:///repository' };

test.each<[string, string, Record<string, string>, string[]]>([
  ['npm pack in a fresh clone installs and builds', '', pack, ['ci', 'run']],
  ['npm pack replaces packages of other versions', '1', pack, ['ci', 'run']],
  ['npm pack rebuilds regardless of what is in dist', '2', pack, ['run']],
  ['npm ci builds', '2', { npm_command: 'ci' }, ['run']],
  ['npm ci --omit=dev neither installs more nor fails', '', { npm_command: 'ci' }, []],
  ['the clone of a git URL is not built when its dependencies are installed', '2', inGitClone, []],
  [
    'it is built when it is packed, even for another git dependency',
    '2',
    { ...inGitClone, npm_config_local_prefix: tmpdir() },
    ['run'],
  ],
])('%s', (_, version, variables, commands) => {
  write('dist/index.js', '');
  if (version) {
    write('node_modules/node/package.json', JSON.stringify({ version }));
    write('node_modules/node/bin/node', '');
  }
  expect(prepare(variables)).toEqual(commands);
});

test('a failed installation or build makes packing fail', () => {
  write('bin/npm', '#!/bin/sh\nexit 1\n');
  expect(() => prepare(pack)).toThrow('The package was not built');
});

test('a global install from a git URL fails instead of leaving a dead link', () => {
  expect(() => prepare({ ...inGitClone, npm_config_global: 'true' })).toThrow('install that tarball');
});
