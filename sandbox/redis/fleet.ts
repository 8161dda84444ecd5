import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { RedisNode } from './redis-node.ts';
import { isVersion7OrLater, type ServerCredentials, startWatchdog } from './server.ts';

/** All of a sandbox's server processes, and their working folder. */
export interface Fleet {
  /** Removed when the servers stop. */
  readonly folder: string;
  readonly nodes: ReadonlyMap<string, RedisNode>;
  readonly node: (id: string) => RedisNode;
  readonly pids: () => number[];
  /** Kills every process, waits for it to exit, and removes the folder. */
  readonly stop: () => Promise<void>;
}

/** The exit handlers of all running fleets. They share one listener, because Node warns about more than ten. */
const exitHandlers = new Set<() => void>();
process.once('exit', () => {
  for (const handler of exitHandlers) handler();
});

/** Prepares one node per id without starting any. No server outlives this process, regardless of how it exits. */
export const createFleet = (
  server: string,
  { ids, ...access }: { ids: readonly string[]; login: ServerCredentials | undefined; isServerless?: boolean },
): Fleet => {
  // The path must be short, because Unix socket paths are limited to about 100 characters.
  const folder = mkdtempSync(path.join(tmpdir(), 'gdf-'));
  const watchdog = startWatchdog(folder);
  const nodes = new Map<string, RedisNode>();
  const pids = (): number[] => [...nodes.values()].flatMap(({ pid }) => pid ?? []);
  const password = randomUUID();
  const onProcessChange = (): void => watchdog.guard(pids());
  const commonOptions = { server, folder, password, ...access, timestamps: isVersion7OrLater(server), onProcessChange };
  for (const id of ids) nodes.set(id, new RedisNode({ id, ...commonOptions }));
  const killAll = (): void => {
    for (const node of nodes.values()) node.signal('SIGKILL');
    rmSync(folder, { recursive: true, force: true });
  };
  exitHandlers.add(killAll);
  return {
    folder,
    nodes,
    pids,
    node: (id) => {
      const node = nodes.get(id);
      if (!node) throw new RangeError(`unknown node ${id}; expected one of ${[...nodes.keys()].join(', ')}`);
      return node;
    },
    stop: async () => {
      await Promise.all([...nodes.values()].map((node) => node.stop()));
      await watchdog.release();
      exitHandlers.delete(killAll);
    },
  };
};
