import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { arch, availableParallelism, platform, release } from 'node:os';
import { Redis } from 'ioredis';
import type { World } from '../world.ts';
import type { DrillReport } from './report.ts';

interface Process {
  readonly pid: number;
  readonly parent: number;
  readonly residentKb: number;
}

/** Lists all descendants of a process, by default the current one. */
export const listDescendantProcesses = (rootPid: number = process.pid): Process[] => {
  const processes = listProcesses();
  const listDescendants = (parent: number): Process[] =>
    processes.filter((child) => child.parent === parent).flatMap((child) => [child, ...listDescendants(child.pid)]);
  return listDescendants(rootPid);
};

/** Returns the RSS of a process and its descendants, in MB. Shared pages are counted once per process. */
export const getResidentMb = (rootPid: number = process.pid): number => {
  const processes = [...listProcesses().filter(({ pid }) => pid === rootPid), ...listDescendantProcesses(rootPid)];
  return Math.round(processes.reduce((sum, { residentKb }) => sum + residentKb, 0) / 1024);
};

/** Whether a process exists and is not a zombie. */
export const isAlive = (pid: number): boolean => listProcesses().some((candidate) => candidate.pid === pid);

/** Some containers do not have `ps`, and macOS does not have /proc. */
const listProcesses = (): Process[] => (existsSync('/proc/self/status') ? listFromProc() : listWithPs());

const listWithPs = (): Process[] =>
  execFileSync('ps', ['-A', '-o', 'pid=,ppid=,rss=,stat='], { encoding: 'utf8' })
    .split('\n')
    .map((line) => line.trim().split(/\s+/))
    .filter(([pid, , , state = '']) => pid !== undefined && pid !== '' && !state.startsWith('Z'))
    .map(([pid, parent, residentKb]) => ({ pid: Number(pid), parent: Number(parent), residentKb: Number(residentKb) }));

/** See `status` in proc(5): State starts with a letter. VmRSS is in kB, and is absent if the process has no memory. */
const listFromProc = (): Process[] =>
  readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .flatMap((name) => {
      const status = tryReadFile(`/proc/${name}/status`) ?? '';
      const getField = (label: string): string | undefined => new RegExp(`^${label}:\\s+(\\w+)`, 'm').exec(status)?.[1];
      const [state, parent] = [getField('State'), getField('PPid')];
      if (state === undefined || state === 'Z' || parent === undefined) return [];
      return [{ pid: Number(name), parent: Number(parent), residentKb: Number(getField('VmRSS') ?? 0) }];
    });

const tryReadFile = (file: string): string | undefined => {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    // The process has exited.
    return undefined;
  }
};

/** Returns the versions of this project, Node, the Redis server and the operating system. */
export const getDrillVersions = async (world: World): Promise<DrillReport['versions']> => ({
  project: getProjectVersion(),
  node: process.version,
  redis: await getServerVersion(world),
  os: `${platform()} ${release()} ${arch()}, ${availableParallelism()} processors`,
});

const getProjectVersion = (): string => {
  const { name, version } = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8'));
  return `${name} ${version}`;
};

const getServerVersion = async ({ redis }: World): Promise<string> => {
  const [servers] = redis.values();
  const [host] = servers?.names().values() ?? [];
  if (!servers || host === undefined) return 'none';
  const client = new Redis({ host, port: servers.port, ...servers.clientOptions, commandTimeout: 10_000 });
  client.on('error', () => {});
  try {
    const text = await client.info('server');
    const getField = (name: string): string | undefined => new RegExp(`^${name}:(.*?)\\r?$`, 'm').exec(text)?.[1];
    const valkey = getField('valkey_version');
    return valkey === undefined ? `redis ${getField('redis_version')}` : `valkey ${valkey}`;
  } catch {
    // The call may time out on a busy machine. The drill does not depend on the version.
    return 'unknown';
  } finally {
    client.disconnect();
  }
};
