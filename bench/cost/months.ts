import type { BackedUpCache } from '../../functions/contract/backups.ts';
import type { Config, Datastore } from '../../functions/contract/config.ts';
import { listBackupEntries } from '../../functions/contract/default-backups.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { names } from '../../functions/contract/names.ts';
import type { Profile } from '../../functions/contract/policy.ts';
import { readAssembly } from '../../sandbox/cloudformation.ts';
import { callAsAdministrator } from '../../sandbox/world/administrator.ts';
import { configOf, secretsOf, webService } from '../../test/simulation/assembly/shapes.ts';
import { synthesise } from '../../test/simulation/assembly/synthesise.ts';
import { sum, times, type Usage } from '../prices.ts';
import { fixedMonthlyUsage, managementEvents, minutesPerMonth, publishedMetrics } from '../usage.ts';
import { type MeteredWorld, withMeteredWorld } from './metered-world.ts';

/** The value of `keep` that `gdf init` writes. */
export const backupsKept = 7;
const daysPerMonth = 30;
const home = 'us-east-1';

/**
 * The usage in a month without incidents. The datastores are configured as by `gdf init`, but with this profile, a
 * password and a pager.
 */
export const idleDatastores = async (profile: Profile, count: number): Promise<Usage> => {
  const backup = await withMeteredWorld(buildDatastoresConfig(profile, 1), measureBackups);
  // One hour covers all periodic work. With many datastores, a shorter sample is accurate enough.
  const idle = await withMeteredWorld(buildDatastoresConfig(profile, count), (metered) =>
    idleMonth(metered, count === 1 ? 60 : 10),
  );
  return sum(idle, times(backup, count * daysPerMonth));
};

/** The monthly usage that a datastore's entry under `backups`, as `gdf init` writes it, adds to its default backups. */
export const idleDatastoreEntry = async (): Promise<Usage> => {
  const config = buildDatastoresConfig('economy', 1);
  const entries = listBackupEntries(config).map(([name, { replicationGroups, ...entry }]) => [
    name,
    {
      ...entry,
      replicationGroups: { ...replicationGroups, 'us-west-2': `${name}-usw2` },
      restore: { 'us-west-2': { subnetGroup: 'caches', securityGroups: entry.network['us-west-2']?.securityGroups } },
    },
  ]);
  const withEntry = defineConfig({ ...config, backups: Object.fromEntries(entries) });
  return sum(
    await withMeteredWorld(withEntry, monthWithBackups),
    times(await withMeteredWorld(config, monthWithBackups), -1),
  );
};

/** The number of CloudTrail management events that one datastore generates in an idle month. */
export const idleEvents = (profile: Profile): Promise<number> =>
  withMeteredWorld(buildDatastoresConfig(profile, 1), async ({ world: { history }, usedIn }) => {
    const from = history.entries.length;
    await usedIn(60);
    return (managementEvents(history.entries.slice(from)) * minutesPerMonth) / 60;
  });

/**
 * The monthly usage added by one password-protected cache under `backups`, which is checked every minute and backed up
 * daily.
 */
export const idleCache = async (): Promise<Usage> => {
  const open = configOf('backups', { profile: 'economy' });
  const caches = Object.entries(open.backups ?? {}).map(([name, cache]) => [name, withPassword(name, cache)]);
  const config = defineConfig({ ...open, backups: Object.fromEntries(caches) });
  const without = await withMeteredWorld({ ...config, backups: undefined }, monthWithBackups);
  return sum(await withMeteredWorld(config, monthWithBackups), times(without, -1));
};

/**
 * The monthly usage of a deployment with a pager, no datastores, and this many caches as `gdf init` configures them.
 */
export const idleOnlyCaches = (count: number): Promise<Usage> => {
  const { account, regions, backups = {} } = configOf('backups');
  const copies = Object.values(backups).flatMap((cache) =>
    Array.from({ length: count }, (_, index) => cloneCache(cache, `c${index}`)),
  );
  const config = { account, regions, pager: true, datastores: {} };
  return withMeteredWorld(defineConfig({ ...config, backups: Object.fromEntries(copies) }), monthWithBackups);
};

/** The usage of one backup of everything that is backed up. */
const measureBackups = async (metered: MeteredWorld): Promise<Usage> => {
  for (const [cache] of listBackupEntries(metered.world.config)) await startBackup(metered, cache);
  const withBackup = await metered.usedIn(60);
  return sum(withBackup, times(await metered.usedIn(60), -1));
};

const monthWithBackups = async (metered: MeteredWorld): Promise<Usage> => {
  const backup = await measureBackups(metered);
  return sum(await idleMonth(metered, 60), times(backup, daysPerMonth));
};

const cloneCache = (cache: BackedUpCache, name: string): readonly [string, BackedUpCache] => {
  const replicationGroups = { 'us-east-1': `${name}-use1`, 'us-west-2': `${name}-usw2` };
  const restore = Object.entries(replicationGroups).map(([region, id]) => [
    region,
    { subnetGroup: 'caches', securityGroups: cache.network[region]?.securityGroups, spare: `${id}-b` },
  ]);
  const dns = { zone: 'Z0SESSIONS0EXAMPLE', record: `${name}.example.internal`, ttl: 5 };
  return [name, { ...withPassword(name, cache), replicationGroups, restore: Object.fromEntries(restore), dns }];
};

/** The monthly usage that `ecsServices` adds to one datastore, with one service in each Region. */
export const idleService = async (): Promise<Usage> => {
  const config = buildDatastoresConfig('economy', 1);
  const ecsServices = Object.fromEntries(config.regions.map((region) => [region, [webService]]));
  const listing = Object.entries(config.datastores).map(([name, datastore]) => [name, { ...datastore, ecsServices }]);
  const withService = defineConfig({ ...config, datastores: Object.fromEntries(listing) });
  return sum(
    await withMeteredWorld(withService, monthWithBackups),
    times(await withMeteredWorld(config, monthWithBackups), -1),
  );
};

/** The usage that `gameDays` adds to a month in which no game day runs. */
export const gameDayAlarms = async (): Promise<Usage> =>
  sum(await getFixedUsage(configOf('game-days')), times(await getFixedUsage(configOf('two')), -1));

/** The usage from the start of a primary Region outage until the failover run completes. */
export const failover = (): Promise<Usage> =>
  withMeteredWorld(configOf('two', { profile: 'fast' }), async ({ world, usedIn }) => {
    const hasEnded = () => world.history.entries.some(({ kind, name }) => kind === 'execution' && name === 'SUCCEEDED');
    world.network.blackout(home);
    const minutes: Usage[] = [];
    while (!hasEnded()) minutes.push(await usedIn(1));
    if (!world.history.entries.some(({ name }) => name === 'elasticache:promotion-accepted'))
      throw new Error('the run did not promote a cluster');
    return sum(...minutes, { trace: 1 });
  });

const idleMonth = async ({ world, usedIn }: MeteredWorld, minutes: number): Promise<Usage> => {
  const from = world.history.entries.length;
  const used = times(await usedIn(minutes), minutesPerMonth / minutes);
  return sum(used, publishedMetrics(world.history.entries.slice(from)), await getFixedUsage(world.config));
};

const getFixedUsage = async (config: Config): Promise<Usage> =>
  fixedMonthlyUsage(readAssembly(await synthesise(config)));

const buildDatastoresConfig = (profile: Profile, count: number): Config => {
  const config = configOf('default', { profile });
  const copies = Object.values(config.datastores).flatMap((datastore) =>
    Array.from({ length: count }, (_, index) => cloneDatastore(datastore, `s${index}`)),
  );
  return defineConfig({ ...config, pager: true, datastores: Object.fromEntries(copies) });
};

const cloneDatastore = (datastore: Datastore, name: string): readonly [string, Datastore] => [
  name,
  {
    ...withPassword(name, datastore),
    globalReplicationGroupId: `ldgnf-${name}`,
    replicationGroups: { 'us-east-1': `${name}-use1`, 'us-west-2': `${name}-usw2` },
    dns: { zone: 'Z0SESSIONS0EXAMPLE', record: `${name}.example.internal`, ttl: 5 },
  },
];

/** ElastiCache requires TLS for password authentication. */
const withPassword = <Cache extends Pick<Datastore, 'replicationGroups'>>(name: string, cache: Cache): Cache => ({
  ...cache,
  access: { tls: true, auth: secretsOf(name, Object.keys(cache.replicationGroups)) },
});

const startBackup = ({ world: { services, config } }: MeteredWorld, cache: string): Promise<unknown> => {
  const { account } = config;
  const stateMachineArn = `arn:aws:states:${home}:${account}:stateMachine:${names.backup}`;
  const input = { stateMachineArn, input: JSON.stringify({ cache }) };
  return callAsAdministrator(services.states.service, 'StartExecution', { input, region: home, account });
};
