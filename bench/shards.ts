import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { build } from 'esbuild';
import { fullCoreMemoryMb } from '../functions/contract/cache-access.ts';
import { getEffectiveMemory, getRequiredFunctionMemory } from '../functions/readiness/function-memory.ts';
import { requireForDependencies } from '../infra/bundle-functions.ts';
import { freePort } from '../sandbox/world/datastores.ts';
import { functionCredentials, Servers } from './production/servers.ts';
import type { Costs, ReaderRequest } from './shards/reader.ts';
import { median, printTable, type Row } from './table.ts';

const sizes = [3, 30, 90, 500];
const rounds = 5;
const host = 'cache.example';

/** Measures the cost of a `TouchCache` read and a `FenceCache` fence, by number of shards. */
export const shards = async (): Promise<void> => {
  const servers = new Servers([host]);
  const folder = mkdtempSync(path.join(tmpdir(), 'failover-bench-'));
  try {
    const reader = await bundleReader(folder);
    const rows: Row[] = [];
    for (const tls of [true, false]) {
      const { port } = await servers.start({ ip: '127.0.0.1', port: await freePort(), tls });
      const target = { host, port, tls, ca: servers.certificate.ca, cluster: true, credentials: functionCredentials };
      for (const shards of sizes) {
        const memory = getEffectiveMemory({ access: { tls }, functionMemory: getRequiredFunctionMemory(shards) });
        const request: ReaderRequest = { target, shards, rounds, share: memory / fullCoreMemoryMb };
        const { stdout } = await promisify(execFile)(process.execPath, [reader, JSON.stringify(request)]);
        rows.push(buildRow(request, JSON.parse(stdout)));
      }
    }
    printTable('One read of both caches and one fence, by number of shards', rows, [
      `CPU time and peak memory are measured: the median of ${rounds} reads against one real server that stands in for all shards.`,
      `"In Lambda" is an estimate: the CPU time divided by the fraction of a core that functionMemory provides (${fullCoreMemoryMb} MB is one core). Network and DNS time is not included.`,
    ]);
  } finally {
    rmSync(folder, { recursive: true });
    await servers.stop();
  }
};

/** Bundled like the functions, because Node uses extra memory to load TypeScript. */
const bundleReader = async (folder: string): Promise<string> => {
  const outfile = path.join(folder, 'reader.mjs');
  const entryPoints = [path.join(import.meta.dirname, 'shards/reader.ts')];
  const banner = { js: requireForDependencies };
  await build({ entryPoints, outfile, banner, bundle: true, minify: true, platform: 'node', format: 'esm' });
  return outfile;
};

const buildRow = ({ target: { tls }, shards, share }: ReaderRequest, { looks, fence, peakMb }: Costs): Row => {
  const inLambda = (cpuMs: number): number => Math.round(cpuMs / share);
  const cpuMs = median(looks.map(({ cpuMs }) => cpuMs));
  return {
    TLS: tls ? 'yes' : 'no',
    shards,
    functionMemory: Math.round(share * fullCoreMemoryMb),
    'read CPU ms': Math.round(cpuMs),
    'in Lambda ms': inLambda(cpuMs),
    'first in Lambda ms': inLambda(looks[0]?.cpuMs ?? 0),
    'fence in Lambda ms': inLambda(fence.cpuMs),
    'peak MB': Math.round(peakMb),
    'reached every shard': `${[...looks, fence].filter(({ isWhole }) => isWhole).length} of ${looks.length + 1}`,
  };
};
