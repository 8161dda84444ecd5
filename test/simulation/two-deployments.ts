import type { Config } from '../../functions/contract/config.ts';
import { type DeployedStack, deployAssembly, type Targets } from '../../sandbox/cloudformation.ts';
import { createClients } from '../stage/actors/clients.ts';
import { createStage } from '../stage/create-stage.ts';
import type { Stage } from '../stage/stage.ts';
import { copyFor } from '../support/deployments.ts';
import { configOf } from './assembly/shapes.ts';
import { synthesise } from './assembly/synthesise.ts';
import { simulatedHandlers } from './blueprint.ts';
import { diceFor } from './dice.ts';
import { installVirtualTime } from './virtual-time.ts';
import { buildWorld, type SimulatedWorld } from './world.ts';

const start = Date.parse('2026-11-23T08:00:00Z');

export const productionConfig = configOf('default');
const configs = [productionConfig, copyFor('staging', productionConfig)] as const;

export interface Team {
  readonly stage: Stage;
  readonly stacks: readonly DeployedStack[];
}

export interface Account {
  readonly world: SimulatedWorld;
  readonly targets: Targets;
  readonly production: Team;
  readonly staging: Team;
}

/** Simulates one account with the unnamed deployment and `staging` in the same Regions. Both have settled. */
export const withTwoDeployments = async (play: (account: Account) => Promise<void>): Promise<void> => {
  const handlers = await simulatedHandlers();
  const directories = [await synthesise(configs[0]), await synthesise(configs[1])];
  const stacks: (readonly DeployedStack[])[] = [];
  let targets: Targets | undefined;
  const deploy = async (given: Targets) => {
    targets = given;
    for (const directory of directories) stacks.push(await deployAssembly(directory, given, stacks.flat()));
    return stacks.flat();
  };
  const ownerOf = (name: string): Config =>
    configs[stacks[0]?.some(({ resources }) => resources.some(({ ref }) => ref === name)) ? 0 : 1];
  // The world creates the caches of this configuration. No function runs with it.
  const config = { ...productionConfig, datastores: { ...configs[0].datastores, ...configs[1].datastores } };

  const { clock, quiet, drive, uninstall } = installVirtualTime({ start, random: diceFor(1, 'Math.random') });
  try {
    const options = { seed: 1, layout: {}, latencyMs: 20, bypassesSdk: () => true };
    const world = await buildWorld({ ...options, config, ownerOf, handlers, deploy, clock, quiet });
    const failed = Promise.withResolvers<never>();
    const teamOf = (index: 0 | 1): Team => {
      const own = { ...world, config: configs[index], stacks: stacks[index] ?? [] };
      const clients = Object.keys(own.config.datastores).map((name) => createClients(own, name));
      const stage = createStage({ world: own, clients, random: diceFor(1, 'scenario'), onFailure: failed.reject });
      return { stage, stacks: own.stacks };
    };
    const account = { world, targets: targets as Targets, production: teamOf(0), staging: teamOf(1) };
    world.start();
    const played = account.production.stage.advance(300_000).then(() => play(account));
    await drive(Promise.race([played, failed.promise]), { untilMs: start + 86_400_000 }).finally(world.stop);
  } finally {
    uninstall();
  }
};
