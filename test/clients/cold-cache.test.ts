import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { afterAll, expect, test } from '@jest/globals';
import { Redis } from 'ioredis';
import { createClient } from 'redis';
import { findRedisServer } from '../../sandbox/redis/server.ts';

/** The program is imported without types, the way users copy it. */
const program = new URL('../../docs/clients/cold-cache.mjs', import.meta.url).href;
const { readThrough } = await import(program);

type Send = (...command: string[]) => Promise<unknown>;

const folder = mkdtempSync(path.join(tmpdir(), 'cold-cache-'));
const socket = path.join(folder, 'redis.sock');
const server = spawn(findRedisServer() ?? 'redis-server', [
  '--port',
  '0',
  '--unixsocket',
  socket,
  '--save',
  '',
  '--dir',
  folder,
]);
const ioredis = new Redis({ path: socket, retryStrategy: () => 50 }).on('error', () => {});
const nodeRedis = createClient({ socket: { path: socket, tls: false, reconnectStrategy: () => 50 } }).on(
  'error',
  () => {},
);
afterAll(async () => {
  ioredis.disconnect();
  nodeRedis.destroy();
  server.kill();
  rmSync(folder, { recursive: true, force: true });
});

test.each<[string, () => Promise<Send>]>([
  [
    'ioredis',
    async () =>
      (command = '', ...rest) =>
        ioredis.call(command, ...rest),
  ],
  [
    'node-redis',
    async () => {
      await nodeRedis.connect();
      return (...command) => nodeRedis.sendCommand(command);
    },
  ],
])('with %s, a cold cache loads each key once, and only a few keys at a time', async (client, connect) => {
  const send = await connect();
  const loads: string[] = [];
  let [running, most] = [0, 0];
  const load = async (key: string): Promise<string> => {
    loads.push(key);
    running += 1;
    most = Math.max(most, running);
    await wait(5);
    running -= 1;
    return `value of ${key}`;
  };
  // Two readers that share nothing but the cache, like two processes.
  const readers = [readThrough({ send, load, mostLoads: 3 }), readThrough({ send, load, mostLoads: 3 })];
  const keys = Array.from({ length: 20 }, (_, index) => `${client}:${index}`);
  const asked = Array.from({ length: 10 }, () => readers.flatMap((read) => keys.map((key) => read(key)))).flat();
  const values = await Promise.all(asked);

  expect(new Set(values).size).toBe(20);
  expect(loads.toSorted()).toEqual(keys.toSorted());
  expect(most).toBeLessThanOrEqual(6);
});
