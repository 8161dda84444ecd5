import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { afterEach, expect, test } from '@jest/globals';
import { isAlive, listDescendantProcesses } from '../../sandbox/drill/machine.ts';
import { eventually } from '../support/eventually.ts';
import { run, sandbox } from './run-script.ts';

const node = process.execPath;

const ending: (() => void)[] = [];
afterEach(() => {
  for (const end of ending.splice(0)) end();
});

/** Occupies a port until the test ends. */
const taken = async (host: string): Promise<string> => {
  const server = createServer().listen(0, host);
  await once(server, 'listening');
  ending.push(() => server.close());
  return String(Reflect.get(Object(server.address()), 'port'));
};

test('sandbox up reports a port that is in use in one line and exits with status 2', async () => {
  const port = await taken('127.0.0.1');
  const err = expect.stringMatching(`^(.* …\n)+sandbox: port ${port} is in use: choose another with --port\n$`);
  expect(await sandbox('up', '--demo', '--port', port)).toEqual({ status: 2, out: '', err });
});

test('sandbox up shows its steps, and Ctrl-C during startup stops it silently and leaves nothing behind', async () => {
  const TMPDIR = mkdtempSync(join(tmpdir(), 'test-'));
  ending.push(() => rmSync(TMPDIR, { recursive: true }));
  const args = ['sandbox/main.ts', 'up', '--demo', '--port', '0'];
  const child = spawn(node, args, { env: { ...process.env, TMPDIR }, detached: true });
  const ended = once(child, 'exit');
  const [lines, pids]: [string[], number[]] = [[], []];

  for await (const line of createInterface(child.stderr)) {
    lines.push(line);
    if (!line.startsWith('Running the first checks')) continue;
    pids.push(...listDescendantProcesses(child.pid).map(({ pid }) => pid));
    // A terminal signals the whole process group.
    process.kill(-Number(child.pid), 'SIGINT');
  }

  expect(await ended).toEqual([130, null]);
  expect(lines).toContain('Starting the servers for sessions …');
  expect(lines.filter((line) => !line.endsWith(' …'))).toEqual([]);
  await eventually(() => !pids.some(isAlive) && readdirSync(TMPDIR).length === 0);
});

test.each([
  ['SIGINT', 'sandbox up --demo --port 0', 130],
  ['SIGTERM', 'sandbox up --demo --port 0', 143],
  ['SIGHUP', 'sandbox up --demo --port 0', 129],
  ['SIGINT', 'drill', 130],
] as const)('%s to the process of "gdf %s" alone stops every process that it started', async (signal, args, status) => {
  const cwd = mkdtempSync(join(tmpdir(), 'test-'));
  const child = spawn(resolve('script/gdf'), args.split(' '), { cwd, stdio: 'ignore' });
  let pids: number[] = [];
  ending.push(() => {
    for (const pid of pids.filter(isAlive)) process.kill(pid);
    rmSync(cwd, { recursive: true });
  });
  const hasStartedServers = () => {
    pids = listDescendantProcesses(child.pid).map(({ pid }) => pid);
    return pids.length > 4;
  };
  await eventually(hasStartedServers, { everyMs: 200 });

  child.kill(signal);

  expect(await eventually(() => child.exitCode ?? child.signalCode ?? false)).toBe(status);
  await eventually(() => !pids.some(isAlive));
});

test('sandbox up reads the configuration in its folder, without a warning about package.json', async () => {
  const cwd = mkdtempSync(join(tmpdir(), 'failover-folder-'));
  ending.push(() => rmSync(cwd, { recursive: true }));
  writeFileSync(join(cwd, 'package.json'), '{}');
  writeFileSync(join(cwd, 'failover.config.ts'), 'export default { account: 1 };');
  const { err } = await run(node, [resolve('sandbox/main.ts'), 'up'], { cwd });
  expect(err).toMatch(/^sandbox: \S+failover\.config\.ts cannot be used: account: /);
  expect(err).not.toContain('package.json');
});

test('a drill without a Redis server prints the command that installs one and exits with status 2', async () => {
  const env = { ...process.env, PATH: resolve('node_modules/.bin') };
  const err = 'script/drill: neither valkey-server nor redis-server is on the PATH: script/bootstrap installs one\n';
  expect(await run(node, ['sandbox/drill.ts'], { env })).toEqual({ status: 2, out: '', err });
});

test('a drill with --proxy reports immediately that HAProxy is missing', async () => {
  const env = { ...process.env, PATH: resolve('node_modules/.bin') };
  const err = expect.stringMatching(/^script\/drill: haproxy is not on the PATH: install .*\n$/);
  expect(await run(node, ['sandbox/drill.ts', '--proxy'], { env })).toEqual({ status: 2, out: '', err });
});

test.each([
  ['wat', "sandbox: unknown command 'wat': see npm run sandbox -- --help\n"],
  ['up --wat', "sandbox: Unknown option '--wat': see npm run sandbox -- --help\n"],
  ['up --demo --config mine.ts', 'sandbox: specify either --demo or --config\n'],
  ['cut us-east-1', 'sandbox: cut expects <region> <region>: see npm run sandbox -- --help\n'],
])('the invalid command "sandbox %s" prints one line and exits with status 2', async (args, err) => {
  expect(await sandbox(...args.split(' '))).toEqual({ status: 2, out: '', err });
});

test('--help lists the commands and the flags', async () => {
  const help = (text: string) => ({ status: 0, err: '', out: expect.stringContaining(text) });
  expect(await sandbox('--help')).toEqual(help('blackout <region>'));
  expect(await run('script/drill', ['--help'])).toEqual(help('--seed'));
});
