import type { Config, Datastore } from '../../functions/contract/config.ts';
import { getEndpointNames } from '../aws/services/elasticache.ts';
import { cachePassword } from '../world/credentials.ts';
import { getBackupCacheLayout, getClusterLayout, getSandboxLayout, type Layout } from '../world/layouts.ts';
import type { World } from '../world.ts';
import type { GroundTruth, MemberHosts, RunRecord } from './checker.ts';
import { getSpareHosts } from './reading/hosts.ts';
import { findIntervals } from './reading/true-state.ts';

/** The parts of a world with real servers that its record is built from. */
type RecordSource = Pick<World, 'history' | 'datastores' | 'clock' | 'config' | 'regions' | 'redis'>;

/**
 * Builds the record so far for a world with real servers. `truth` adds what only the scenario can know: secrets,
 * hostile inputs, and whether it waited until everything was idle.
 */
export const buildRunRecord = (world: RecordSource, truth: Partial<GroundTruth> = {}): RunRecord => {
  const { config } = world;
  const entries = [...world.history.entries];
  const defaults: GroundTruth = {
    startedAt: entries[0]?.at ?? world.clock.now(),
    endedAt: world.clock.now(),
    primaries: Object.fromEntries(world.datastores.map(({ name, primary }) => [name, primary.region])),
    hosts: Object.fromEntries([
      ...Object.entries(config.datastores).map(([name, cache]) => [
        name,
        getMemberHosts(config, cache, getSandboxLayout(cache)),
      ]),
      ...Object.entries(config.backups ?? {}).map(([name, cache]) => [
        name,
        getMemberHosts(config, cache, getBackupCacheLayout(config, cache)),
      ]),
    ]),
    spares: getSpareHosts(config),
    ports: Object.fromEntries([...world.redis].map(([name, { port }]) => [name, port])),
    secrets: [cachePassword],
    ...truth,
  };
  const healedAt = truth.healedAt ?? findHealTime({ entries, config, groundTruth: defaults }, world.regions);
  return { entries, config, groundTruth: { ...defaults, ...(healedAt !== undefined && { healedAt }) } };
};

const getMemberHosts = (
  config: Config,
  { replicationGroups, access: { tls } }: Pick<Datastore, 'access' | 'replicationGroups'>,
  layout: Layout,
): Record<string, MemberHosts> =>
  Object.fromEntries(
    Object.entries(replicationGroups).map(([region, id]) => {
      const { nodes: _, ...hosts } = getEndpointNames({
        region,
        id,
        tls,
        ...getClusterLayout(config, { region, id }, layout),
      });
      return [region, hosts];
    }),
  );

/** Returns the time when the last network fault ended, or undefined if one is still active. */
const findHealTime = (record: RunRecord, regions: readonly string[]): number | undefined => {
  const healthyIntervals = findIntervals(record, (trueState) =>
    regions.every((from) =>
      regions.every((to) => trueState.canReach(from, to, 'api') && trueState.canReach(from, to, 'replication')),
    ),
  );
  const last = healthyIntervals.at(-1);
  return last && last.to >= record.groundTruth.endedAt ? last.from : undefined;
};
