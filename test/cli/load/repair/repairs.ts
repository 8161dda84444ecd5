import { readFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach } from '@jest/globals';
import { createServers, load } from '../servers.ts';

/** Redis 6.2.6 saved this after `fillWithEveryType`. It has ziplists where later engines have listpacks. */
export const copyOlderEngineFile = (servers: ReturnType<typeof createServers>): string =>
  servers.writeFile(readFileSync(path.join(import.meta.dirname, 'redis-6.2.rdb')));

/** Gives each test its own servers, with the undo files in their folder. */
export const useServers = (): ReturnType<typeof createServers> => {
  const servers = {} as ReturnType<typeof createServers>;
  beforeEach(() => {
    Object.assign(servers, createServers());
    process.env.XDG_STATE_HOME = servers.folder;
  });
  afterEach(() => servers.stop());
  return servers;
};

export const findUndoFolder = (text: string): string => String(/--file (\S+)/.exec(text)?.[1]);

/** Runs `gdf load --overwrite --match '*'` in this process, and returns the JSON with what was printed besides. */
export const repair = async (files: string | string[], to: string, options: Parameters<typeof load>[2] = {}) => {
  const { json, ...result } = await load(files, to, { overwrite: true, match: ['*'], output: 'json', ...options });
  return { ...Object(json), ...result, folder: findUndoFolder(result.text) };
};
