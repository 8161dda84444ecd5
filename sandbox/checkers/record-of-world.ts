import type { Config, Datastore } from '../../functions/contract/config.ts';
import { endpointNames } from '../aws/services/elasticache.ts';
import { type Layout, layoutAt, layoutOf, layoutOfCache } from '../world/layouts.ts';
import { cachePassword } from '../world/logins.ts';
import type { World } from '../world.ts';
import type { MemberHosts, RunRecord, Truth } from './checker.ts';
import { sparesOf } from './reading/hosts.ts';
import { intervalsOf } from './reading/true-state.ts';

/** The parts of a world with real servers that its record is built from. */
type Recorded = Pick<World, 'history' | 'datastores' | 'clock' | 'config' | 'regions'>;

/**
 * Builds the record so far for a world with real servers. `truth` adds what only the scenario can know: secrets,
 * hostile inputs, and whether it waited until everything was idle.
 */
export const recordOf = (world: Recorded, truth: Partial<Truth> = {}): RunRecord => {
  const { config } = world;
  const entries = [...world.history.entries];
  const plain: Truth = {
    startedAt: entries[0]?.at ?? world.clock.now(),
    endedAt: world.clock.now(),
    primaries: Object.fromEntries(world.datastores.map(({ name, primary }) => [name, primary.region])),
    hosts: Object.fromEntries([
      ...Object.entries(config.datastores).map(([name, each]) => [name, hostsOf(config, each, layoutOf(each))]),
      ...Object.entries(config.backups ?? {}).map(([name, each]) => [
        name,
        hostsOf(config, each, layoutOfCache(config, each)),
      ]),
    ]),
    spares: sparesOf(config),
    secrets: [cachePassword],
    ...truth,
  };
  const healedAt = truth.healedAt ?? healedIn({ entries, config, truth: plain }, world.regions);
  return { entries, config, truth: { ...plain, ...(healedAt !== undefined && { healedAt }) } };
};

const hostsOf = (
  config: Config,
  { replicationGroups, access: { tls } }: Pick<Datastore, 'access' | 'replicationGroups'>,
  layout: Layout,
): Record<string, MemberHosts> =>
  Object.fromEntries(
    Object.entries(replicationGroups).map(([region, id]) => {
      const { nodes: _, ...hosts } = endpointNames({ region, id, tls, ...layoutAt(config, { region, id }, layout) });
      return [region, hosts];
    }),
  );

/** Returns the time when the last network fault ended, or undefined if one is still active. */
const healedIn = (record: RunRecord, regions: readonly string[]): number | undefined => {
  const whole = intervalsOf(record, (trueState) =>
    regions.every((from) =>
      regions.every((to) => trueState.reaches(from, to, 'api') && trueState.reaches(from, to, 'replication')),
    ),
  );
  const last = whole.at(-1);
  return last && last.to >= record.truth.endedAt ? last.from : undefined;
};
