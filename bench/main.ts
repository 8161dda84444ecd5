import { RedisServerUnusable } from '../sandbox/redis.ts';
import { SandboxError } from '../sandbox/world.ts';

/** Each measurement prints its tables. `npm run bench` runs all, `npm run bench -- bundles cost` runs two. */
const measurements: Readonly<Record<string, () => Promise<() => Promise<void>>>> = {
  bundles: async () => (await import('./bundles.ts')).bundles,
  orchestrator: async () => (await import('./orchestrator.ts')).orchestrator,
  detection: async () => (await import('./detection.ts')).detection,
  cost: async () => (await import('./cost.ts')).cost,
  switchovers: async () => (await import('./switchovers.ts')).switchovers,
  shards: async () => (await import('./shards.ts')).shards,
  production: async () => (await import('./production.ts')).production,
  drill: async () => (await import('./drill.ts')).drill,
};

const wanted = process.argv.slice(2);
const known = Object.keys(measurements);
const unknown = wanted.filter((name) => !known.includes(name));
if (unknown.length > 0) {
  console.error(`bench: there is no measurement called ${unknown.join(', ')}; there are ${known.join(', ')}`);
  process.exit(2);
}

for (const [name, load] of Object.entries(measurements)) {
  if (wanted.length > 0 && !wanted.includes(name)) continue;
  try {
    const measure = await load();
    await measure();
  } catch (error) {
    if (!(error instanceof SandboxError || error instanceof RedisServerUnusable)) throw error;
    console.error(`bench ${name}: ${error.message}`);
    process.exit(2);
  }
}
