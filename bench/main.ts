import { parseArgs } from 'node:util';
import { RedisServerUnusable } from '../sandbox/redis.ts';
import { SandboxError } from '../sandbox/world.ts';

type Measure = (
  rows?: readonly string[],
  seeded?: { readonly seed: number | undefined; readonly minutes: number | undefined },
) => Promise<void>;

/**
 * Each measurement prints its own tables. `npm run bench` runs all of them, and `npm run bench -- bundles cost` runs
 * two. For `detection`, `cost`, `clients`, `proxy`, `seven-caches` and `wakes`, `--rows fast,cache` selects a subset of
 * the rows. The seeded `proxy` runs also accept `--seed` and `--minutes`.
 */
const measurements: Readonly<Record<string, () => Promise<Measure>>> = {
  bundles: async () => (await import('./bundles.ts')).bundles,
  footprint: async () => (await import('./footprint.ts')).footprint,
  orchestrator: async () => (await import('./orchestrator.ts')).orchestrator,
  detection: async () => (await import('./detection.ts')).detection,
  'lost-region': async () => (await import('./whole-region.ts')).lostRegion('auto'),
  'approve-all': async () => (await import('./whole-region.ts')).lostRegion('approve'),
  'seven-caches': async () => (await import('./seven-caches.ts')).sevenCaches,
  status: async () => (await import('./status.ts')).status,
  'planned-move': async () => (await import('./whole-region.ts')).plannedMove,
  moves: async () => (await import('./moves.ts')).moves,
  restore: async () => (await import('./restore.ts')).restore,
  load: async () => (await import('./load.ts')).load,
  expiry: async () => (await import('./expiry.ts')).expiry,
  restart: async () => (await import('./restart.ts')).restart,
  init: async () => (await import('./init.ts')).init,
  'first-deployment': async () => (await import('./first-deployment.ts')).firstDeployment,
  fencing: async () => (await import('./fencing.ts')).fencing,
  'old-cluster': async () => (await import('./old-cluster.ts')).oldCluster,
  wakes: async () => (await import('./wakes.ts')).wakes,
  cost: async () => (await import('./cost.ts')).cost,
  switchovers: async () => (await import('./switchovers.ts')).switchovers,
  shards: async () => (await import('./shards.ts')).shards,
  production: async () => (await import('./production.ts')).production,
  drill: async () => (await import('./drill.ts')).drill,
  clients: async () => (await import('./clients.ts')).clients,
  'client-settings': async () => (await import('./client-settings.ts')).clientSettings,
  proxy: async () => (await import('./proxy.ts')).proxy,
};

const exitWithUsageError = (line: string): never => {
  console.error(line);
  process.exit(2);
};

const text = { type: 'string' } as const;
const { positionals: requested, values } = parseArgs({
  strict: false,
  options: { rows: text, seed: text, minutes: text },
});
const { rows, seed, minutes, ...others } = values;
const hasRows =
  requested.length === 1 &&
  requested.every((name) => ['detection', 'cost', 'clients', 'load', 'proxy', 'seven-caches', 'wakes'].includes(name));
if (Object.keys(others).length > 0) exitWithUsageError('bench: the only options are --rows, --seed and --minutes');
if (rows !== undefined && (typeof rows !== 'string' || !hasRows))
  exitWithUsageError(
    'bench: --rows only applies to detection, cost, clients, load, proxy, seven-caches or wakes: npm run bench -- cost --rows fast,cache',
  );
if ((seed ?? minutes) !== undefined && !/(^|,)soak/.test(String(rows)))
  exitWithUsageError(
    'bench: --seed and --minutes only apply to a seeded run: npm run bench -- proxy --rows soak --seed 2 --minutes 15',
  );
const parseNumber = (flag: string, value: string | boolean | undefined): number | undefined => {
  if (value === undefined) return undefined;
  return /^[1-9]\d{0,8}$/.test(String(value))
    ? Number(value)
    : exitWithUsageError(`bench: ${flag} expects a positive whole number`);
};
const seeded = { seed: parseNumber('--seed', seed), minutes: parseNumber('--minutes', minutes) };
const available = Object.keys(measurements);
const unknown = requested.filter((name) => !available.includes(name));
if (unknown.length > 0)
  exitWithUsageError(`bench: there is no measurement called ${unknown.join(', ')}; there are ${available.join(', ')}`);

for (const [name, load] of Object.entries(measurements)) {
  if (requested.length > 0 && !requested.includes(name)) continue;
  try {
    const measure = await load();
    await measure(rows === undefined ? undefined : String(rows).split(','), seeded);
  } catch (error) {
    if (!(error instanceof SandboxError || error instanceof RedisServerUnusable)) throw error;
    exitWithUsageError(`bench ${name}: ${error.message}`);
  }
}
