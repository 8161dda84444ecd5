import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { configFile, type ProxyPlan } from '../cli/setup/proxy/plan.ts';
import { generateProxyFiles, type ProxyFiles } from '../cli/setup/proxy/proxy-files.ts';
import { writeProxyFiles } from '../cli/setup/proxy/proxy-folder.ts';
import { findProgram, startWatchdog } from './redis/server.ts';
import { freePort } from './world/datastores.ts';
import { SandboxError } from './world/options.ts';

/** A real HAProxy listening on free ports on 127.0.0.1. It does not outlive this process. */
export interface RunningProxy {
  readonly port: number;
  readonly statusPort: number;
  readonly pid: number;
  readonly log: () => string;
  readonly stop: () => Promise<void>;
}

type Environment = Readonly<Record<string, string | undefined>>;

/** Packages install HAProxy in sbin, which is often only on root's PATH. script/bootstrap searches the same folders. */
export const findHaproxy = (searchPath: string = process.env.PATH ?? ''): string | undefined =>
  findProgram('haproxy', searchPath) ?? findProgram('haproxy', searchPath.replaceAll('/bin', '/sbin'));

/** Throws `SandboxError` if HAProxy is not installed. */
export const requireHaproxy = (): string => {
  const program = findHaproxy();
  if (program) return program;
  throw new SandboxError(
    'haproxy is not on the PATH: install HAProxy 2.6 or later, for example from the haproxy package',
  );
};

/** Returns the version of the installed HAProxy, such as `2.6.12`. */
export const getHaproxyVersion = (): string =>
  /version ([\d.]+)/.exec(execFileSync(requireHaproxy(), ['-v'], { encoding: 'utf8' }))?.[1] ?? 'unknown';

/**
 * Starts HAProxy with the files that `gdf proxy` generates. Resolves once it is listening, which is before its first
 * health checks.
 */
export const startProxy = (plan: ProxyPlan, env: Environment = {}): Promise<RunningProxy> =>
  startHaproxy(generateProxyFiles(plan), { env });

interface HaproxyOptions {
  readonly env?: Environment;
  readonly flags?: readonly string[];
  /** The open file limit, which HAProxy cannot raise. */
  readonly maxFiles?: number | undefined;
}

/**
 * Starts HAProxy with any configuration that serves HTTP at `PROXY_STATUS`. Throws `SandboxError` with HAProxy's first
 * alert.
 */
export const startHaproxy = async (
  files: ProxyFiles,
  { env, flags = [], maxFiles }: HaproxyOptions = {},
): Promise<RunningProxy> => {
  const program = requireHaproxy();
  const [port, statusPort] = await Promise.all([freePort(), freePort()]);
  const folder = mkdtempSync(path.join(tmpdir(), 'failover-proxy-'));
  const watchdog = startWatchdog(folder);
  writeProxyFiles(folder, files);
  const args = [...flags, '-f', path.join(folder, configFile)];
  const ulimitArgs = ['-c', `ulimit -n ${maxFiles} && exec "$0" "$@"`, program, ...args];
  const child = spawn(maxFiles ? '/bin/sh' : program, maxFiles ? ulimitArgs : args, {
    env: { PROXY_LISTEN: `127.0.0.1:${port}`, PROXY_STATUS: `127.0.0.1:${statusPort}`, ...env },
    stdio: ['ignore', 'ignore', 'pipe'],
    detached: true,
  });
  const pid = Number(child.pid);
  watchdog.guard([pid]);
  const exitPromise = once(child, 'close').finally(watchdog.release);
  let log = '';
  child.stderr.on('data', (chunk: Buffer) => {
    log += chunk;
  });
  const stop = async (): Promise<void> => void (await Promise.all([watchdog.killProcesses(), exitPromise]));
  while (!child.stderr.closed) {
    if (await respondsToHttp(statusPort)) return { port, statusPort, pid, log: () => log, stop };
    await wait(20);
  }
  await exitPromise;
  throw new SandboxError(`${program} did not start: ${/\[ALERT\].*/.exec(log)?.[0] ?? log.split('\n')[0]}`);
};

/** An open port is not enough, because HAProxy can still fail to bind another port. */
const respondsToHttp = (port: number): Promise<boolean> =>
  fetch(`http://127.0.0.1:${port}/`, { method: 'HEAD', headers: { connection: 'close' } }).then(
    () => true,
    () => false,
  );
