import { execFile, execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { appendFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import type { Redis } from 'ioredis';
import { findLocalFile, readKeys } from '../cli/operate/load/files.ts';
import { createRestoreEncoder } from '../cli/operate/load/target/resp.ts';
import { formatSize } from '../cli/output/text.ts';
import { findRedisServer } from '../sandbox/redis/server.ts';
import { createServers, readInfo, type Server } from '../test/cli/load/servers.ts';
import { median, printTable, type Row } from './table.ts';

const root = path.join(import.meta.dirname, '..');

/** Writes the key with this index. Random text keeps the file from being compressed. */
type WriteKey = (client: Redis, index: number) => Promise<unknown>;

const noise = randomBytes(3_000_000).toString('base64url');
const text = (length: number): string => {
  const start = Math.floor(Math.random() * (noise.length - length));
  return noise.slice(start, start + length);
};
const texts = (count: number, length: number): string[] => Array.from({ length: count }, () => text(length));

const small: WriteKey = (client, index) => client.set(`sess:${index}`, text(36), 'EX', 86_400);

/** Each name has a prefix of its own, which is the most work for the plan's groups. */
const unrelated: WriteKey = (client, index) => {
  const word = String(index).replace(/\d/g, (digit) => 'abcdefghij'.charAt(Number(digit)));
  return client.set(`${word}:${word}:1`, text(36), 'EX', 86_400);
};

const mixed: WriteKey = (client, index) => {
  const kind = index % 100;
  if (kind < 60) return client.set(`sess:${index}`, text(400), 'EX', 86_400);
  if (kind < 85) return client.hset(`user:${index}`, ...texts(20, 20));
  if (kind < 90) return client.set(`page:${index}`, text(25_000));
  if (kind < 95) return client.rpush(`feed:${index}`, ...texts(50, 60));
  if (kind < 99) return client.sadd(`tags:${index}`, ...texts(50, 16));
  return client.zadd(`rank:${index}`, ...texts(200, 16).flatMap((member, score) => [score, member]));
};

const large: WriteKey = async (client, index) => {
  if (index % 2 === 0) await client.set(`blob:${index}`, randomBytes(100_000_000));
  else for (let part = 0; part < 100; part++) await client.hset(`index:${index}`, ...texts(2000, 500));
};

interface Dataset {
  readonly name: string;
  readonly keys: number;
  readonly write: WriteKey;
  readonly rounds: number;
}

const datasets: readonly Dataset[] = [
  { name: 'small', keys: 1_000_000, write: small, rounds: 11 },
  { name: 'with no shared prefix', keys: 1_000_000, write: unrelated, rounds: 5 },
  { name: 'mixed types', keys: 165_000, write: mixed, rounds: 11 },
  { name: 'small', keys: 10_000_000, write: small, rounds: 3 },
  { name: '100 MB each', keys: 4, write: large, rounds: 3 },
];

/** Compares the package's `gdf load` with the least work that adds the same keys: piping ready-made commands. */
export const load = async (): Promise<void> => {
  execFileSync('npm', ['run', '-s', 'build'], { cwd: root });
  const rows: Row[] = [];
  for (const dataset of datasets) {
    const servers = createServers();
    rows.push(await measureDataset(dataset, servers).finally(servers.stop));
  }
  printTable('gdf load, against redis-cli --pipe', rows, [
    'Medians of interleaved rounds, from a local file and without TLS. CPU is that of the program and the server together.',
  ]);
};

const measureDataset = async (dataset: Dataset, servers: ReturnType<typeof createServers>): Promise<Row> => {
  const { name, keys, write, rounds } = dataset;
  const server = await servers.start('--maxmemory', '8gb');
  for (let first = 0; first < keys; first += 1000)
    await Promise.all(
      Array.from({ length: Math.min(1000, keys - first) }, (_, at) => write(server.client, first + at)),
    );
  const file = findLocalFile(await servers.save(server));
  const [commands, encodeRestores] = [servers.writeFile(''), createRestoreEncoder()];
  await readKeys(file, {
    verifiesChecksum: true,
    getMaxKeptBytes: () => file.size,
    onKeys: async (batch) => appendFileSync(commands, Buffer.concat(encodeRestores(batch)(batch))),
    onBytes: () => {},
  });
  const cli = String(findRedisServer()).replace(/server$/, 'cli');
  const pipeLine = `'${cli}' -p ${server.port} --pipe <'${commands}'`;
  const gdfLine = `'${process.execPath}' --import '${reportMemory}' dist/cli/main.mjs load --file '${file.name}' --to ${server.url} --yes`;
  const runs: { idleMs: number; pipe: Run; gdf: Run }[] = [];
  while (runs.length < rounds)
    runs.push({
      idleMs: await measureP99(server, sleep(1000)),
      pipe: await measureRun(server, { line: pipeLine, keys }),
      gdf: await measureRun(server, { line: gdfLine, keys }),
    });
  const middle = (read: (run: (typeof runs)[number]) => number, digits = 1): number =>
    Number(median(runs.map(read)).toFixed(digits));
  return {
    keys: `${keys} ${name}`,
    file: formatSize(file.size),
    'pipe CPU s': middle(({ pipe }) => pipe.cpuSeconds),
    'gdf CPU s': middle(({ gdf }) => gdf.cpuSeconds),
    ratio: middle(({ gdf, pipe }) => gdf.cpuSeconds / pipe.cpuSeconds, 2),
    'gdf s': middle(({ gdf }) => gdf.seconds),
    'gdf MB': middle(({ gdf }) => Math.round(gdf.memoryMb)),
    'idle p99 ms': middle(({ idleMs }) => idleMs),
    'p99 ms': middle(({ gdf }) => gdf.p99Ms),
  };
};

const reportMemory = 'data:text/javascript,process.on("exit",()=>console.log("KiB",process.resourceUsage().maxRSS))';

type Run = Readonly<Record<'cpuSeconds' | 'seconds' | 'memoryMb' | 'p99Ms', number>>;

const measureRun = async (server: Server, { line, keys }: { line: string; keys: number }): Promise<Run> => {
  const readServerCpu = async (): Promise<number> =>
    (await readInfo(server, 'used_cpu_user')) + (await readInfo(server, 'used_cpu_sys'));
  await server.client.flushall('SYNC');
  await server.client.set('live', 0);
  const [cpuBefore, startedAt] = [await readServerCpu(), performance.now()];
  const run = promisify(execFile)('sh', ['-c', `${line} && times`], { cwd: root });
  const p99Ms = await measureP99(server, run);
  const seconds = (performance.now() - startedAt) / 1000;
  const { stdout } = await run;
  if ((await server.client.dbsize()) !== keys + 1) throw new Error(`keys are missing after ${line}`);
  const ownCpu = [...stdout.matchAll(/(\d+)m([\d.]+)s/g)].reduce(
    (sum, [, m, s]) => sum + 60 * Number(m) + Number(s),
    0,
  );
  const memoryMb = (Number(/KiB (\d+)/.exec(stdout)?.[1]) * 1024) / 1e6;
  return { cpuSeconds: ownCpu + (await readServerCpu()) - cpuBefore, seconds, memoryMb, p99Ms };
};

/** The client does not wait for a reply before it sends again, so a stall counts for every write that it delays. */
const measureP99 = async ({ client }: Server, during: Promise<unknown>): Promise<number> => {
  const latencies: Promise<number>[] = [];
  const timer = setInterval(() => {
    const sentAt = performance.now();
    latencies.push(client.incr('live').then(() => performance.now() - sentAt));
  }, 4);
  await during.finally(() => clearInterval(timer));
  return (await Promise.all(latencies)).sort((a, b) => a - b)[Math.floor(0.99 * latencies.length)] ?? Number.NaN;
};
