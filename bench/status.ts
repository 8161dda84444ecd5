import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer, request } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';
import { SandboxError } from '../sandbox/world.ts';
import { configOf } from '../test/simulation/assembly/shapes.ts';
import { median, printTable, type Row } from './table.ts';

interface Condition {
  readonly name: string;
  readonly runs: number;
  /** The delay of a call with this `Authorization` header, which names its Region and service. */
  readonly getDelayMs?: (authorization: string) => number;
  readonly busyProcesses?: number;
}

const hangMs = 120_000;
const conditions: readonly Condition[] = [
  { name: 'no delay', runs: 15 },
  { name: 'every call takes 2 s', runs: 2, getDelayMs: () => 2000 },
  { name: 'four busy processes', runs: 2, busyProcesses: 4 },
  {
    name: 'DynamoDB hangs in us-east-1',
    runs: 1,
    getDelayMs: (it) => (it.includes('/us-east-1/dynamodb/') ? hangMs : 0),
  },
  { name: 'us-east-1 is silent', runs: 3, getDelayMs: (it) => (it.includes('/us-east-1/') ? hangMs : 0) },
];

const config = configOf('seven', { ecsServices: true });
const names = Object.keys({ ...config.datastores, ...config.backups });

/**
 * Measures the built `gdf status` with seven caches in the sandbox. `BENCH_BASELINE` names another built checkout, whose
 * runs alternate with those of this one.
 */
export const status = async (): Promise<void> => {
  const checkouts = [path.join(import.meta.dirname, '..'), process.env.BENCH_BASELINE ?? []].flat();
  for (const checkout of checkouts)
    if (!existsSync(path.join(checkout, 'dist'))) throw new SandboxError(`run npm run build in ${checkout}`);
  const projects = checkouts.map(createProject);
  const file = path.join(String(projects[0]), 'sandbox.json');
  writeFileSync(file, JSON.stringify(config));
  const up = [path.join(import.meta.dirname, '../sandbox/main.ts'), 'up', '--config', file, '--port', '0', '--json'];
  const sandbox = spawn(process.execPath, up, { stdio: ['ignore', 'pipe', 'inherit'] });
  const closed = once(sandbox, 'close');
  try {
    const { value: addresses } = await createInterface(sandbox.stdout)[Symbol.asyncIterator]().next();
    if (!addresses) throw new SandboxError('the sandbox did not start');
    const { endpoint } = JSON.parse(addresses);
    // The first run fills the compile cache.
    for (const project of projects) await runStatus(project, endpoint);
    const rows = [];
    for (const condition of conditions) rows.push(...(await measure(condition, { projects, endpoint })));
    printTable('gdf status with seven caches', rows, ['Times are medians. Unknown cells are the maximum of all runs.']);
  } finally {
    sandbox.kill();
    await closed;
    for (const project of projects) rmSync(project, { recursive: true });
  }
};

/** A folder with the package installed and a configuration that imports it, as `gdf init` writes it. */
const createProject = (checkout: string): string => {
  const folder = mkdtempSync(path.join(tmpdir(), 'gdf-status-'));
  mkdirSync(path.join(folder, 'node_modules'));
  symlinkSync(path.resolve(checkout), path.join(folder, 'node_modules/global-datastore-failover'));
  writeFileSync(
    path.join(folder, 'failover.config.ts'),
    `import { defineConfig } from 'global-datastore-failover';\nexport default defineConfig(${JSON.stringify(config)});`,
  );
  return folder;
};

const measure = async (
  { name, runs, getDelayMs, busyProcesses = 0 }: Condition,
  { projects, endpoint }: { readonly projects: readonly string[]; readonly endpoint: string },
): Promise<readonly Row[]> => {
  const proxy = createServer(async (incoming, outgoing) => {
    const { url, method, headers } = incoming;
    await setTimeout(getDelayMs?.(headers.authorization ?? '') ?? 0, undefined, { ref: false });
    const upstream = request(`${endpoint}${url}`, { method, headers }, (response) =>
      response.pipe(outgoing.writeHead(response.statusCode ?? 500, response.headers)),
    );
    incoming.pipe(upstream.on('error', () => outgoing.destroy()));
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  const busy = Array.from({ length: busyProcesses }, () => spawn(process.execPath, ['-e', 'for (;;);']));
  const samples = projects.map((): Awaited<ReturnType<typeof runStatus>>[] => []);
  try {
    for (let run = 0; run < runs; run++)
      for (const [index, project] of projects.entries()) samples[index]?.push(await runStatus(project, url));
  } finally {
    for (const child of busy) child.kill();
    proxy.close().closeAllConnections();
  }
  const cpuMs = samples.map((results) => median(results.map((result) => result.cpuMs)));
  return samples.map((results, index) => ({
    condition: name,
    checkout: index === 0 ? 'this' : 'baseline',
    'unknown cells': Math.max(...results.map(({ unknownCells }) => unknownCells)),
    seconds: (median(results.map(({ ms }) => ms)) / 1000).toFixed(1),
    'CPU ms': Math.round(Number(cpuMs[index])),
    'CPU ratio': (Number(cpuMs[index]) / Number(cpuMs.at(-1))).toFixed(2),
  }));
};

const reportCpu = 'data:text/javascript,process.on("exit",()=>console.error(JSON.stringify(process.cpuUsage())))';

const runStatus = async (project: string, endpoint: string) => {
  const start = performance.now();
  const program = 'node_modules/global-datastore-failover/dist/cli/main.mjs';
  const child = spawn(process.execPath, ['--import', reportCpu, program, 'status'], {
    cwd: project,
    env: {
      HOME: project,
      AWS_ENDPOINT_URL: endpoint,
      AWS_ACCESS_KEY_ID: 'sandbox',
      AWS_SECRET_ACCESS_KEY: 'sandbox',
      AWS_EC2_METADATA_DISABLED: 'true',
    },
  });
  const [out, err] = await Promise.all([text(child.stdout), text(child.stderr)]);
  const rows = out.split('\n').filter((line) => names.some((name) => line.startsWith(`${name}  `)));
  if (rows.length !== names.length) throw new Error(`gdf status did not print every cache:\n${out}${err}`);
  const { user, system } = JSON.parse(err.trim().split('\n').at(-1) ?? '');
  const unknownCells = rows.join('\n').match(/unknown|not read/g)?.length ?? 0;
  return { ms: performance.now() - start, cpuMs: (user + system) / 1000, unknownCells };
};
