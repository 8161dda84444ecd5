import { findBackedUpDatastore, listCacheClusters } from '../../functions/contract/backup-clusters.ts';
import type { BackedUpCache } from '../../functions/contract/backups.ts';
import { names } from '../../functions/contract/names.ts';
import type { World } from '../world.ts';
import { findActiveCluster, killCache, reviveCache, writeToCache } from './backed-up-caches.ts';
import { UsageError } from './command-line.ts';
import { formatConnectionInfo, getConnectionInfo } from './connection-info.ts';

/** The actions that another terminal can request from a running sandbox. Each one returns the lines to print. */
export const actions = {
  blackout: (world: World, [region = '']: readonly string[]) => {
    world.blackout(requireRegion(world, region));
    return [`${region} is unreachable`];
  },
  heal: (world: World, [region = '']: readonly string[]) => {
    world.heal(requireRegion(world, region));
    return [`${region} has recovered`];
  },
  cut: (world: World, [a = '', b = '']: readonly string[]) => {
    world.cut(requireRegion(world, a), requireRegion(world, b));
    return [`the link between ${a} and ${b} is cut`];
  },
  mend: (world: World, [a = '', b = '']: readonly string[]) => {
    world.mend(requireRegion(world, a), requireRegion(world, b));
    return [`the link between ${a} and ${b} is restored`];
  },
  kill: (world: World, [cache = '']: readonly string[]) => killCache(world, cache),
  revive: (world: World, [cache = '']: readonly string[]) => reviveCache(world, cache),
  write: (world: World, [cache = '']: readonly string[]) => writeToCache(world, cache),
  status: (world: World) => [
    `${world.endpoint}`,
    ...world.regions.map((region) => `  ${region.padEnd(14)} ${describeRegionState(world, region)}`),
    ...world.datastores.flatMap((datastore) => formatDatastoreStatus(world, datastore)),
    ...Object.entries(world.config.backups ?? {}).flatMap((cache) => formatCacheStatus(world, cache)),
  ],
  addresses: (world: World) => formatConnectionInfo(getConnectionInfo(world)),
} as const;
export type ActionName = keyof typeof actions;

const requireRegion = ({ regions }: World, region: string): string => {
  if (regions.includes(region)) return region;
  throw new UsageError(`there is no Region named '${region}'; the sandbox has ${regions.join(', ')}`);
};

const describeRegionState = ({ network, regions }: World, region: string): string => {
  if (network.isUnreachable(region)) return 'unreachable';
  const unreachableRegions = regions.filter(
    (other) => other !== region && !network.isUnreachable(other) && !network.reaches(region, other),
  );
  return unreachableRegions.length > 0 ? `cut off from ${unreachableRegions.join(', ')}` : 'up';
};

const formatDatastoreStatus = (
  world: World,
  { name, globalReplicationGroupId }: World['datastores'][number],
): string[] => {
  const group = world.elasticache.truth(globalReplicationGroupId);
  const members = group?.members.map(({ id, region, role }) => `  ${region.padEnd(14)} ${role.padEnd(10)} ${id}`) ?? [];
  return [
    `${name}: ${globalReplicationGroupId} is ${group?.status ?? 'deleted'}`,
    ...members,
    ...formatPublishedEndpoints(world, name),
  ];
};

const formatCacheStatus = (world: World, [name, cache]: [string, BackedUpCache]): string[] => {
  const activeCluster =
    findBackedUpDatastore(world.config, cache) === undefined ? findActiveCluster(world, name) : undefined;
  const lines = listCacheClusters(cache).map(({ region, id }) => {
    const isDead = world.serversOf({ region, id })?.pids().length === 0;
    const state = isDead ? 'dead' : (world.elasticache.status({ region, id }) ?? 'not found');
    const usageSuffix = activeCluster?.region === region && activeCluster.id === id ? ', in use' : '';
    return `  ${region.padEnd(14)} ${state.padEnd(12)} ${id}${usageSuffix}`;
  });
  return [`${name}: no standby`, ...lines, ...formatPublishedEndpoints(world, name)];
};

const formatPublishedEndpoints = (world: World, name: string): string[] =>
  world.regions.flatMap((region) => {
    const value = world.ssm.value(region, names.endpointParameter(name));
    return value === undefined ? [] : [`  ${region.padEnd(14)} publishes ${value}`];
  });
