import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { run, type ScriptResult } from './run-script.ts';

/** The programs on a minimal system. */
const basics = ['bash', 'cat', 'cksum', 'chmod', 'dirname', 'env', 'mkdir', 'mktemp', 'rm', 'tail'];

let clone: string;
let bin: string;

/** Adds a shell script to the PATH. It records its arguments in the file `ran`. */
const program = (name: string, ...lines: readonly string[]): void => {
  const file = join(bin, name);
  writeFileSync(file, ['#!/usr/bin/env bash', `echo "${name} $*" >>"${clone}/ran"`, ...lines, ''].join('\n'));
  chmodSync(file, 0o755);
};
const ran = (): string => (existsSync(join(clone, 'ran')) ? readFileSync(join(clone, 'ran'), 'utf8') : '');
const bootstrap = (...flags: string[]): Promise<ScriptResult> =>
  run(join(clone, 'script/bootstrap'), flags, { env: { PATH: bin, TMPDIR: clone } });

beforeEach(() => {
  clone = mkdtempSync(join(tmpdir(), 'bootstrap-'));
  bin = join(clone, 'bin');
  mkdirSync(bin);
  mkdirSync(join(clone, 'script'));
  cpSync('script/bootstrap', join(clone, 'script/bootstrap'));
  writeFileSync(join(clone, 'package-lock.json'), '{}');
  for (const name of basics) {
    const found = ['/bin', '/usr/bin'].map((folder) => join(folder, name)).find((file) => existsSync(file));
    if (found) symlinkSync(found, join(bin, name));
  }
  program('id', 'echo 0');
  program('node', 'case "$1" in -p) echo 26 ;; esac');
  // The installed packages include the Node that all other commands use.
  program('npm', 'mkdir -p node_modules/.bin', 'cat "$0" >node_modules/.bin/node', 'chmod +x node_modules/.bin/node');
  program('redis-server');
});

afterEach(() => rmSync(clone, { recursive: true, force: true }));

test('bootstrap installs the packages once, and again after the lock file changes', async () => {
  expect(await bootstrap()).toEqual({ status: 0, out: '', err: 'bootstrap: installing packages (npm ci)\n' });
  expect(await bootstrap()).toEqual({ status: 0, out: '', err: '' });
  writeFileSync(join(clone, 'package-lock.json'), '{"lockfileVersion":3}');
  expect((await bootstrap()).status).toBe(0);
  expect(ran().match(/^npm ci/gm)).toHaveLength(2);
});

test('bootstrap retries a failed installation', async () => {
  program('npm', 'mkdir -p node_modules', 'exit 1');
  expect(await bootstrap()).toMatchObject({ status: 2, err: expect.stringContaining('bootstrap: npm ci failed') });
  await bootstrap();
  expect(ran().match(/^npm ci/gm)).toHaveLength(2);
});

/** Adds a `timeout` whose limit expires for the first few installations. It exits with 137 after a SIGKILL. */
const stallInstallations = (count: number): void =>
  program(
    'timeout',
    'while [ "$1" != npm ]; do shift || exit 0; done',
    `for attempt in {1..${count}}; do if mkdir stalled-$attempt 2>/dev/null; then exit 137; fi; done`,
    '"$@"',
  );

test('bootstrap restarts an installation that has stalled', async () => {
  stallInstallations(2);
  expect(await bootstrap()).toMatchObject({ status: 0, err: expect.stringContaining('attempt 2 of 3') });
  expect(await bootstrap()).toEqual({ status: 0, out: '', err: '' });
});

test('bootstrap gives up after three stalled installations, and installs the packages in its next run', async () => {
  stallInstallations(3);
  expect(await bootstrap()).toMatchObject({ status: 2, err: expect.stringMatching(/check your connection.*\n$/) });
  expect((await bootstrap()).status).toBe(0);
  expect(ran().match(/^npm ci/gm)).toHaveLength(1);
});

test.each([
  ['no node', () => rmSync(join(bin, 'node')), /^bootstrap: node is not on the PATH: install Node 26 .*\n$/],
  [
    'an old node',
    () => program('node', 'case "$1" in -p) echo 24 ;; -v) echo v24.1.0 ;; esac'),
    /^bootstrap: Node v24.1.0 is too old: install Node 26 or later .*\n$/,
  ],
])('bootstrap exits with one line and status 2 if there is %s', async (_, spoil, says) => {
  spoil();
  expect(await bootstrap()).toEqual({ status: 2, out: '', err: expect.stringMatching(says) });
});

const installsServer = `cat "$0" >"$(dirname "$0")/redis-server"; chmod +x "$(dirname "$0")/redis-server"`;
const withoutServer = async (user: 'root' | 'a user'): Promise<void> => {
  await bootstrap();
  rmSync(join(bin, 'redis-server'));
  program('id', user === 'root' ? 'echo 0' : 'echo 1000');
};

test.each(['apt-get', 'dnf', 'apk', 'brew'])(
  'bootstrap installs a Redis-compatible server with %s',
  async (manager) => {
    await withoutServer('root');
    program(manager, `case "$1" in install | add) ${installsServer} ;; esac`);
    expect(await bootstrap()).toMatchObject({ status: 0 });
    expect(ran()).toMatch(new RegExp(`^${manager} (install|add)`, 'm'));
  },
);

test('bootstrap installs a server with sudo, or prints the command for root', async () => {
  await withoutServer('a user');
  program('apt-get', `case "$1" in install) ${installsServer} ;; esac`);
  const { status, err } = await bootstrap();
  expect(status).toBe(2);
  expect(err).toMatch(/^bootstrap: no valkey-server .* as root run `apt-get install [^`]+` and try again\n$/);
  program('sudo', '"$@"');
  expect(await bootstrap()).toMatchObject({ status: 0, err: expect.stringContaining('(sudo apt-get install') });
});

test('if the package manager fails, bootstrap prints its last lines and the command to retry', async () => {
  await withoutServer('root');
  program('apt-get', 'echo "E: no network" >&2; exit 100');
  const { status, err } = await bootstrap();
  expect(status).toBe(2);
  expect(err).toMatch(/E: no network\nbootstrap: .* run `apt-get install [^`]+` and try again\n$/);
});

test('bootstrap installs HAProxy only with --proxy, and stops only the service that it has just installed', async () => {
  mkdirSync(join(clone, 'sbin'));
  program('apt-get', `cat "$0" >"${clone}/sbin/haproxy"; chmod +x "${clone}/sbin/haproxy"`);
  program('systemctl');
  program('service');
  await bootstrap('--tls');
  expect(ran()).not.toContain('haproxy');
  expect(await bootstrap('--tls', '--proxy')).toMatchObject({ status: 0 });
  expect(await bootstrap('--proxy')).toEqual({ status: 0, out: '', err: '' });
  expect(ran().match(/.*haproxy.*/g)).toEqual([
    'apt-get install -y --no-install-recommends haproxy',
    'systemctl disable haproxy',
    'service haproxy stop',
  ]);
});
