import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { devNull, tmpdir } from 'node:os';
import path from 'node:path';
import { eventually } from '../support/eventually.ts';

/** A user's CDK app, outside the checkout. */
export const app = mkdtempSync(path.join(tmpdir(), 'failover-package-'));

export const write = (name: string, text: string): void => {
  mkdirSync(path.dirname(path.join(app, name)), { recursive: true });
  writeFileSync(path.join(app, name), text);
};

/** The Node that runs npm on this machine. The tests themselves run on the version in the lock file. */
const usersNode = process.env.npm_node_execpath ?? process.execPath;

/** A user's shell, with no credentials and no access to a registry or AWS. */
const shell = {
  PATH: `${path.dirname(usersNode)}${path.delimiter}${process.env.PATH}`,
  HOME: app,
  TMPDIR: tmpdir(),
  npm_config_offline: 'true',
  npm_config_audit: 'false',
  npm_config_update_notifier: 'false',
  AWS_EC2_METADATA_DISABLED: 'true',
  AWS_CONFIG_FILE: devNull,
  AWS_SHARED_CREDENTIALS_FILE: devNull,
  CDK_DISABLE_CLI_TELEMETRY: 'true',
  // The machine is busy with other tests.
  GDF_TIMEOUT: '20',
};

interface CommandOptions {
  readonly cwd?: string;
  readonly env?: Readonly<Record<string, string>>;
}

const running = new Set<() => Promise<unknown>>();

/** Starts a command line in the app's folder. */
export const start = (line: string, { cwd = app, env }: CommandOptions = {}) => {
  const child = spawn(line, {
    shell: true,
    detached: true,
    cwd,
    env: { ...shell, ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const printed = { out: '', err: '' };
  for (const [name, stream] of [
    ['out', child.stdout],
    ['err', child.stderr],
  ] as const)
    stream.setEncoding('utf8').on('data', (text) => {
      printed[name] += text;
    });
  /** Sends Ctrl-C to the whole process group. */
  const stop = () => {
    if (running.has(stop) && child.pid) process.kill(-child.pid, 'SIGINT');
    return ended;
  };
  running.add(stop);
  const ended = once(child, 'close').then(([status]) => {
    running.delete(stop);
    return { status, ...printed };
  });
  /** Waits for a text and returns all output so far. Rejects if the command exits without printing it. */
  const prints = async (text: string) => {
    await eventually(() => printed.out.includes(text) || !running.has(stop)).catch(() => {});
    if (printed.out.includes(text)) return { ...printed };
    throw new Error(`${line} did not print "${text}":\n${printed.out}${printed.err}`);
  };
  return { ended, prints, stop };
};

/** Runs a command line and returns its standard output. Rejects if it fails. */
export const run = async (line: string, where?: CommandOptions): Promise<string> => {
  const { status, out, err } = await start(line, where).ended;
  if (status !== 0) throw new Error(`${line} exited with status ${status}:\n${out}${err}`);
  return out;
};

/** Packs this checkout and runs the command that installs it. `command` receives the tarball. */
export const install = async (command: (tarball: string) => string): Promise<void> => {
  // npm takes the package's dependencies from this checkout instead of a registry.
  const overrides = ['zod', 'aws-cdk-lib', 'constructs'].map((name) => [
    name,
    `file:${path.resolve('node_modules', name)}`,
  ]);
  write('package.json', JSON.stringify({ private: true, overrides: Object.fromEntries(overrides) }));
  await run(`npm pack --silent --pack-destination '${app}'`, { cwd: process.cwd() });
  const [tarball] = readdirSync(app).filter((name) => name.endsWith('.tgz'));
  await run(command(`./${tarball}`), { env: { npm_config_ignore_scripts: 'true', npm_config_package_lock: 'false' } });
  // The app has its own copy of the CDK.
  for (const own of ['aws-cdk-lib', 'constructs', '@types', '.bin/cdk'])
    symlinkSync(path.resolve('node_modules', own), path.join(app, 'node_modules', own));
};

export const removeApp = async (): Promise<void> => {
  await Promise.all([...running].map((stop) => stop()));
  rmSync(app, { recursive: true });
};
