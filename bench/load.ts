import { execFile, execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { appendFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import type { Redis } from 'ioredis';
import { findLocalFile, type RdbFile, readKeys } from '../cli/operate/load/files.ts';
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
  /** How many keys are damaged and then repaired. Only for the keys of `small`. */
  readonly damaged?: number;
}

const datasets: readonly Dataset[] = [
  { name: 'small', keys: 2500, write: small, rounds: 11, damaged: 1700 },
  { name: 'small', keys: 1_000_000, write: small, rounds: 7, damaged: 10_000 },
  { name: 'with no shared prefix', keys: 1_000_000, write: unrelated, rounds: 5 },
  { name: 'mixed types', keys: 165_000, write: mixed, rounds: 11 },
  { name: 'small', keys: 10_000_000, write: small, rounds: 3, damaged: 100_000 },
  { name: '100 MB each', keys: 4, write: large, rounds: 3 },
];

/**
 * Compares the package's `gdf load` with the least work that adds the same keys, which is piping ready-made commands, and
 * a repair with that load. `--rows` chooses datasets by their number of keys. `RDB_CLI` is the path of librdb's
 * `rdb-cli` (https://github.com/redis/librdb), which is then timed too.
 */
export const load = async (rows?: readonly string[]): Promise<void> => {
  execFileSync('npm', ['run', '-s', 'build'], { cwd: root });
  const results: Result[] = [];
  for (const dataset of datasets.filter(({ keys }) => rows?.includes(String(keys)) ?? true)) {
    const servers = createServers();
    results.push({ ...dataset, ...(await measureDataset(dataset, servers).finally(servers.stop)) });
  }
  printTable('gdf load, against redis-cli --pipe', results.map(toLoadRow));
  printTable('gdf load --overwrite, against a load', results.filter(({ damaged }) => damaged).map(toRepairRow), [
    'Medians of interleaved rounds, from a local file and without TLS. CPU is that of the program and the server together.',
  ]);
};

interface Round {
  readonly idleMs: number;
  readonly pipe: Run;
  readonly rdbCli: Run | undefined;
  readonly gdf: Run;
  readonly repair: Run | undefined;
}

interface Result extends Dataset {
  readonly fileBytes: number;
  readonly runs: readonly Round[];
}

const createMedian =
  (runs: readonly Round[]) =>
  (read: (round: Round) => number | undefined, digits = 1): number =>
    Number(median(runs.map((round) => read(round) ?? Number.NaN)).toFixed(digits));

const toLoadRow = ({ name, keys, fileBytes, runs }: Result): Row => {
  const middle = createMedian(runs);
  return {
    keys: `${keys} ${name}`,
    file: formatSize(fileBytes),
    'pipe CPU s': middle(({ pipe }) => pipe.cpuSeconds),
    'gdf CPU s': middle(({ gdf }) => gdf.cpuSeconds),
    ratio: middle(({ gdf, pipe }) => gdf.cpuSeconds / pipe.cpuSeconds, 2),
    'gdf s': middle(({ gdf }) => gdf.seconds),
    ...(process.env.RDB_CLI && {
      'times rdb-cli': middle(({ gdf, rdbCli }) => rdbCli && gdf.seconds / rdbCli.seconds, 2),
    }),
    'gdf MB': middle(({ gdf }) => gdf.memoryMb, 0),
    'idle p99 ms': middle(({ idleMs }) => idleMs),
    'p99 ms': middle(({ gdf }) => gdf.p99Ms),
  };
};

const toRepairRow = ({ keys, damaged = 0, runs }: Result): Row => {
  const middle = createMedian(runs);
  return {
    keys,
    damaged,
    rewritten: middle(({ repair }) => repair?.restores, 0),
    'CPU s': middle(({ repair }) => repair?.cpuSeconds),
    ratio: middle(({ repair, gdf }) => repair && repair.cpuSeconds / gdf.cpuSeconds, 2),
    s: middle(({ repair }) => repair?.seconds),
    MB: middle(({ repair }) => repair?.memoryMb, 0),
    'idle p99 ms': middle(({ idleMs }) => idleMs),
    'p99 ms': middle(({ repair }) => repair?.p99Ms),
  };
};

type Servers = ReturnType<typeof createServers>;

const measureDataset = async (dataset: Dataset, servers: Servers): Promise<Pick<Result, 'fileBytes' | 'runs'>> => {
  const { keys, write, rounds, damaged } = dataset;
  const server = await servers.start('--maxmemory', '8gb');
  await forEachIndex(keys, (index) => write(server.client, index));
  const file = findLocalFile(await servers.save(server));
  const cli = String(findRedisServer()).replace(/server$/, 'cli');
  const pipeLine = `'${cli}' -p ${server.port} --pipe <'${await writeCommands(file, servers)}'`;
  const gdfLine = `XDG_STATE_HOME='${servers.folder}' '${process.execPath}' --import '${reportMemory}' dist/cli/main.mjs load --file '${file.name}' --to ${server.url} --yes`;
  const [, version] = /redis_version:(\S+)/.exec(await server.client.info('server')) ?? [];
  const rdbCliLine = `"$RDB_CLI" '${file.name}' -l /dev/null redis --support-restore -t ${version} -l 1000 -p ${server.port}`;
  const measureLoad = async (line: string): Promise<Run> => {
    await server.client.flushall('SYNC');
    return measureRun(server, { line, keys });
  };
  const measureRepair = async (count: number): Promise<Run> => {
    await forEachIndex(count, (index) => server.client.set(`sess:${Math.floor((index * keys) / count)}`, 'damaged'));
    return measureRun(server, { line: `${gdfLine} --overwrite --match 'sess:*'`, keys });
  };
  const runs: Round[] = [];
  while (runs.length < rounds)
    runs.push({
      idleMs: await measureP99(server, sleep(1000)),
      pipe: await measureLoad(pipeLine),
      rdbCli: process.env.RDB_CLI ? await measureLoad(rdbCliLine) : undefined,
      gdf: await measureLoad(gdfLine),
      repair: damaged ? await measureRepair(damaged) : undefined,
    });
  return { fileBytes: file.size, runs };
};

const forEachIndex = async (count: number, write: (index: number) => Promise<unknown>): Promise<void> => {
  for (let first = 0; first < count; first += 1000)
    await Promise.all(Array.from({ length: Math.min(1000, count - first) }, (_, at) => write(first + at)));
};

/** Returns a file with the commands that a load would send. */
const writeCommands = async (file: RdbFile, servers: Servers): Promise<string> => {
  const [commands, encodeRestores] = [servers.writeFile(''), createRestoreEncoder()];
  await readKeys(file, {
    verifiesChecksum: true,
    getMaxKeptBytes: () => file.size,
    onKeys: async (batch) => appendFileSync(commands, Buffer.concat(encodeRestores(batch)(batch))),
    onBytes: () => {},
  });
  return commands;
};

const reportMemory = 'data:text/javascript,process.on("exit",()=>console.log("KiB",process.resourceUsage().maxRSS))';

type Run = Readonly<Record<'cpuSeconds' | 'seconds' | 'memoryMb' | 'p99Ms' | 'restores', number>>;

const measureRun = async (server: Server, { line, keys }: { line: string; keys: number }): Promise<Run> => {
  const readServerCpu = async (): Promise<number> =>
    (await readInfo(server, 'used_cpu_user')) + (await readInfo(server, 'used_cpu_sys'));
  await server.client.set('live', 0);
  await server.client.config('RESETSTAT');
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
  const [, calls, failed] =
    /cmdstat_restore:calls=(\d+).*failed_calls=(\d+)/.exec(await server.client.info('commandstats')) ?? [];
  const restores = Number(calls) - Number(failed);
  return { cpuSeconds: ownCpu + (await readServerCpu()) - cpuBefore, seconds, memoryMb, p99Ms, restores };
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
