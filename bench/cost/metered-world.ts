import type { Config } from '../../functions/contract/config.ts';
import { sleep } from '../../sandbox/clock.ts';
import { deployAssembly } from '../../sandbox/cloudformation.ts';
import { synthesise } from '../../test/simulation/assembly/synthesise.ts';
import { simulatedHandlers } from '../../test/simulation/blueprint.ts';
import { diceFor } from '../../test/simulation/dice.ts';
import { installVirtualTime } from '../../test/simulation/virtual-time.ts';
import { buildWorld, type SimulatedWorld } from '../../test/simulation/world.ts';
import type { Usage } from '../prices.ts';
import { assumed, usedIn } from '../usage.ts';

/** A simulated deployment with running schedules and no clients. */
export interface MeteredWorld {
  readonly world: SimulatedWorld;
  /** Advances the clock by this many minutes and returns the usage during that time. */
  readonly usedIn: (minutes: number) => Promise<Usage>;
}

const start = Date.parse('2026-11-23T08:00:00Z');
const limits = { untilMs: start + 86_400_000 };

/** After this time, every Region has published its endpoints and the queue is triggering the health checks. */
const settlingMinutes = 5;

/** Deploys a configuration into the simulation, lets it settle, and passes it to `use`. The result is deterministic. */
export const withMeteredWorld = async <T>(config: Config, use: (metered: MeteredWorld) => Promise<T>): Promise<T> => {
  const [directory, handlers] = [await synthesise(config), await simulatedHandlers()];
  const { clock, quiet, drive, uninstall } = installVirtualTime({ start, random: diceFor(1, 'Math.random') });
  const simulate = async (): Promise<T> => {
    const world = await buildWorld({
      seed: 1,
      config,
      layout: {},
      handlers,
      clock,
      quiet,
      latencyMs: assumed.latencyMs,
      bypassesSdk: () => true,
      deploy: (targets) => deployAssembly(directory, targets),
    });
    const metered = async (minutes: number): Promise<Usage> => {
      const from = world.history.entries.length;
      await sleep(clock, minutes * 60_000);
      return usedIn(world.history.entries.slice(from), world);
    };
    try {
      world.start();
      await sleep(clock, settlingMinutes * 60_000);
      return await use({ world, usedIn: metered });
    } finally {
      world.stop();
    }
  };
  try {
    return await drive(simulate(), limits);
  } finally {
    uninstall();
  }
};
