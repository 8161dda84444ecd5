import { defineConfig } from '../../functions/contract/define-config.ts';
import { sleep } from '../../sandbox/clock.ts';
import { deployAssembly, type Targets } from '../../sandbox/cloudformation.ts';
import { configOf } from './assembly/shapes.ts';
import { synthesise } from './assembly/synthesise.ts';
import { simulatedHandlers } from './blueprint.ts';
import { diceFor } from './dice.ts';
import { installVirtualTime } from './virtual-time.ts';
import { buildWorld, type SimulatedWorld } from './world.ts';

const start = Date.parse('2026-11-23T08:00:00Z');
const { account, regions, backups } = configOf('backups');

const times = { every: '12h', at: '20:05' };
const config = defineConfig({
  account,
  regions,
  pager: true,
  datastores: {},
  backups: Object.fromEntries(Object.entries(backups ?? {}).map(([name, cache]) => [name, { ...cache, ...times }])),
});

/**
 * Simulates a new deployment that has the cache `catalog` and no datastore, from 08:00 UTC on. A scenario cannot, because
 * its stage acts on a datastore. Nothing runs before `world.start()`.
 */
export const withOnlyBackups = async (
  play: (world: SimulatedWorld, pass: (minutes: number) => Promise<void>) => Promise<void>,
): Promise<void> => {
  const [handlers, directory] = [await simulatedHandlers(), await synthesise(config)];
  const deploy = (targets: Targets) => deployAssembly(directory, targets);
  const { clock, quiet, drive, uninstall } = installVirtualTime({ start, random: diceFor(1, 'Math.random') });
  try {
    const options = { seed: 1, layout: {}, latencyMs: 20, bypassesSdk: () => true };
    const world = await buildWorld({ ...options, config, handlers, deploy, clock, quiet });
    const pass = (minutes: number) => sleep(clock, minutes * 60_000);
    await drive(play(world, pass), { untilMs: start + 86_400_000 }).finally(world.stop);
  } finally {
    uninstall();
  }
};
