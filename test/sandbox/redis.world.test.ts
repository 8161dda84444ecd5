import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { Redis } from 'ioredis';
import { createElasticache, noDelays, nullDataPlane } from '../../sandbox/aws/services/elasticache.ts';
import { createS3 } from '../../sandbox/aws/services/s3.ts';
import { realClock } from '../../sandbox/clock.ts';
import { History } from '../../sandbox/history.ts';
import { Network } from '../../sandbox/network.ts';
import { type RedisServers, startRedis } from '../../sandbox/redis.ts';
import { freePort } from '../../sandbox/world/datastores.ts';
import { callService } from '../support/call-service.ts';
import { eventually } from '../support/eventually.ts';

const east = { region: 'us-east-1', id: 'sessions-use1' };
const west = { region: 'us-west-2', id: 'sessions-usw2' };
const closing: (() => unknown)[] = [];

afterEach(async () => {
  for (const close of closing.splice(0).reverse()) await close();
});

const world = async () => {
  const history = new History(realClock);
  const network = new Network(['us-east-1', 'us-west-2', 'eu-west-1'], history);
  const port = await freePort();
  const redis: RedisServers = await startRedis({ network, port, clusters: [east, west], primary: east });
  closing.push(redis.stop);
  const client = (host: string): Redis => {
    const one = new Redis({ host, port, commandTimeout: 1_000, retryStrategy: () => 50, maxRetriesPerRequest: null });
    one.on('error', () => {});
    closing.push(() => one.disconnect());
    return one;
  };
  return { history, network, port, redis, client };
};

test('no client can promote or reconfigure a node', async () => {
  const { client } = await world();
  const secondary = client('127.0.2.1');

  await expect(secondary.replicaof('NO', 'ONE')).rejects.toThrow('NOPERM');
  await expect(secondary.config('GET', 'dir')).rejects.toThrow('NOPERM');
  expect((await secondary.role())[0]).toBe('slave');
});

test('after a Region outage, the other Region is promoted, and the old primary rejoins as a replica without its last writes', async () => {
  const { client, network, history, redis } = await world();
  const elasticache = createElasticache({
    clock: realClock,
    history,
    network,
    account: '111122223333',
    random: Math.random,
    s3: createS3({ clock: realClock, history, network, account: '111122223333', authorize: () => ({ allowed: true }) }),
    dataPlane: { ...nullDataPlane, ...redis },
    delays: noDelays,
  });
  for (const cluster of [east, west]) elasticache.addReplicationGroup(cluster);
  elasticache.addGlobalReplicationGroup({ id: 'ldgnf-sessions', primary: east, secondaries: [west] });
  const [old, next] = [client('127.0.1.1'), client('127.0.2.1')];
  await old.set('kept', 'yes', 'EX', 600);
  await eventually(async () => (await next.get('kept')) === 'yes');

  network.cut('us-east-1', 'us-west-2');
  await old.set('tail', 'lost', 'EX', 600);
  expect(await next.get('tail')).toBeNull();
  network.blackout('us-east-1');
  await expect(old.get('tail')).rejects.toThrow('timed out');
  await expect(next.set('new', 'yes')).rejects.toThrow('READONLY');

  await callService(elasticache.service, 'us-west-2')('FailoverGlobalReplicationGroup', {
    GlobalReplicationGroupId: 'ldgnf-sessions',
    PrimaryRegion: west.region,
    PrimaryReplicationGroupId: west.id,
  });
  await eventually(() => next.set('new', 'yes', 'EX', 600));
  expect(await redis.replication('sessions-use1-001', 'role')).toBe('master');

  network.heal('us-east-1');
  for (const host of ['127.0.1.1', '127.0.1.2', '127.0.2.2']) {
    const copy = client(host);
    await eventually(async () => (await copy.get('new')) === 'yes');
    expect(await copy.get('tail')).toBeNull();
    expect(await copy.ttl('kept')).toBeGreaterThan(540);
  }
  await expect(old.set('late', 'no')).rejects.toThrow('READONLY');
  expect(history.entries.filter(({ name }) => name === 'elasticache:demoted')).toHaveLength(1);
});

let folder = '';

beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'test-'));
});

afterEach(() => rmSync(folder, { recursive: true, force: true }));
const source = (name: string): string => JSON.stringify(new URL(`../../sandbox/${name}`, import.meta.url).href);

/** A separate program that starts the servers and then runs `then`. */
const program = (then: string, options = ''): string => `
  import { startRedis } from ${source('redis.ts')};
  import { Network } from ${source('network.ts')};
  import { History } from ${source('history.ts')};
  import { realClock } from ${source('clock.ts')};
  const network = new Network(['us-east-1', 'us-west-2'], new History(realClock));
  const primary = { region: 'us-east-1', id: 'sessions-use1' };
  const clusters = [primary, { region: 'us-west-2', id: 'sessions-usw2' }];
  try {
    const redis = await startRedis({ network, port: Number(process.env.PORT), clusters, primary, ${options} });
    console.log(JSON.stringify(redis.pids()));
    ${then}
  } catch (error) {
    console.log(error.name + ': ' + error.message);
    process.exitCode = error.exitStatus;
  }
`;

const start = (code: string, port: number) =>
  spawn(process.execPath, ['--input-type=module', '-e', code], {
    stdio: ['ignore', 'pipe', 'inherit'],
    env: { ...process.env, TMPDIR: folder, PORT: String(port) },
  });

const run = async (code: string, port: number): Promise<{ status: unknown; output: string }> => {
  const child = start(code, port);
  let output = '';
  child.stdout.on('data', (chunk) => {
    output += chunk;
  });
  const [status] = await once(child, 'close');
  return { status, output: output.trim() };
};

/** Whether a process is running. A zombie does not count. */
const isRunning = (pid: number): boolean => {
  try {
    process.kill(pid, 0);
  } catch {
    return false;
  }
  try {
    return !/\) Z /.test(readFileSync(`/proc/${pid}/stat`, 'utf8'));
  } catch {
    return (
      spawnSync('ps', ['-o', 'stat=', '-p', String(pid)])
        .stdout.toString()
        .trim()
        .startsWith('Z') === false
    );
  }
};

test.each([
  ['stops', 'await redis.stop();'],
  ['exits without stopping', 'process.exit(0);'],
  [
    'throws',
    'setTimeout(() => { throw new Error("expected by the test") }); process.on("uncaughtException", () => process.exit(1));',
  ],
  ['is killed', 'process.kill(process.pid, "SIGKILL");'],
])('no servers or files are left behind if the program %s', async (_, then) => {
  const { output } = await run(program(then), await freePort());

  const pids = JSON.parse(output);
  expect(pids).toHaveLength(4);
  await eventually(() => pids.every((pid: number) => !isRunning(pid)));
  await eventually(() => readdirSync(folder).length === 0);
});
