import type { Config } from '../../functions/contract/config.ts';
import { sleep } from '../../sandbox/clock.ts';
import { deployAssembly, type Targets } from '../../sandbox/cloudformation.ts';
import { cachePassword } from '../../sandbox/world/credentials.ts';
import { listPlannedCaches } from '../../sandbox/world/datastores.ts';
import { synthesise } from '../simulation/assembly/synthesise.ts';
import { simulatedHandlers } from '../simulation/blueprint.ts';
import { diceFor } from '../simulation/dice.ts';
import { installVirtualTime } from '../simulation/virtual-time.ts';
import { buildWorld, type SimulatedWorld } from '../simulation/world.ts';
import { type Gdf, openGdf } from '../stage/actors/gdf.ts';
import { sessionIn } from '../stage/actors/session.ts';
import { fireBackupSchedules } from './first-backups.ts';
import type { EmulatedAccount } from './mirror-account.ts';

const start = Date.parse('2026-11-23T08:00:00Z');

/** Deploys a configuration into a simulated account that has these networks and secrets, and no T2 nodes. */
export const simulateAccount = async <T>(
  { config, vpcs, secrets, nodeType = 'cache.r7g.large' }: EmulatedAccount & { config: Config; nodeType?: string },
  play: (gdf: Gdf['run'], world: SimulatedWorld) => Promise<T>,
): Promise<T> => {
  const [handlers, directory] = [await simulatedHandlers(), await synthesise(config)];
  const deploy = (targets: Targets) => deployAssembly(directory, targets);
  const { clock, quiet, drive, uninstall } = installVirtualTime({ start, random: diceFor(1, 'Math.random') });
  try {
    const options = { seed: 1, layout: {}, latencyMs: 20, bypassesSdk: () => true };
    const world = await buildWorld({ ...options, config, handlers, deploy, clock, quiet });
    const { elasticache, secretsmanager } = world.services;
    Object.assign(elasticache.behaviour, { vpcs, soldOut: ['cache.t2.small'] });
    for (const { primary } of listPlannedCaches(config)) elasticache.changeReplicationGroup(primary, { nodeType });
    const [password = cachePassword] = world.passwords.values();
    for (const { region, arn, value } of secrets)
      secretsmanager.putSecret(region, arn, value.replace(cachePassword, password));
    const gdf = openGdf({ session: sessionIn(world), advance: (ms) => sleep(clock, ms) });
    world.start();
    const played = fireBackupSchedules(world.services.schedules).then(() => play(gdf.run, world));
    return await drive(played.finally(gdf.close), { untilMs: start + 86_400_000 }).finally(world.stop);
  } finally {
    uninstall();
  }
};
