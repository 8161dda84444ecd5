import { setTimeout as wait } from 'node:timers/promises';
import { names } from '../../functions/contract/names.ts';
import type { Entry } from '../history.ts';
import type { World } from './world.ts';

/**
 * Runs `WatchCaches` ahead of its schedule. The home Region publishes in the first round, and each Region detects the
 * other in the second. Users can then kill a cache and restore it under its spare id immediately.
 */
export const runFirstCacheWatch = async ({ config, invoke }: World): Promise<void> => {
  const regions = getCacheRegions(config);
  for (const region of [...regions, ...regions]) await invoke(region, 'WatchCaches');
};

/**
 * Runs `MeasureBackups` again after startup. Its first run competes with every other cold start, so on a busy machine
 * its calls time out, and it would report `NotChecked` for the next five minutes.
 */
export const repeatRestoreChecks = async ({ config, invoke }: World): Promise<void> => {
  for (const region of getCacheRegions(config)) await invoke(region, 'MeasureBackups');
};

const getCacheRegions = ({ backups = {} }: World['config']): ReadonlySet<string> =>
  new Set(Object.values(backups).flatMap(({ home, replicationGroups }) => [home, ...Object.keys(replicationGroups)]));

/**
 * If the endpoints are not published and replicating after this many rounds, the sandbox starts anyway and its pages
 * explain why.
 */
const maxRounds = 20;

/**
 * Runs `Reconcile` and `Probe` ahead of their schedules, until every endpoint is published and every secondary has
 * received data. An earlier outage would hit a deployment that has never worked.
 */
export const runFirstChecks = async (world: World): Promise<void> => {
  const { datastores, history, ssm } = world;
  const members = datastores.flatMap(({ name: datastore, primary, secondaries }) =>
    [primary, ...secondaries].map(({ region }) => ({ datastore, region, isPrimary: region === primary.region })),
  );
  for (let round = 0; round < maxRounds; round++) {
    const unpublishedMembers = members.filter(
      ({ datastore, region }) => !ssm.value(region, names.endpointParameter(datastore)),
    );
    if (
      unpublishedMembers.length === 0 &&
      members.every((member) => member.isPrimary || hasSeenHeartbeat(history.entries, member))
    )
      return;
    await wait(500);
    for (const region of getUniqueRegions(unpublishedMembers)) await world.invoke(region, 'Reconcile');
    for (const region of getUniqueRegions(members)) await world.invoke(region, 'Probe', { looks: 1 });
  }
};

interface Member {
  readonly datastore: string;
  readonly region: string;
}

const getUniqueRegions = (members: readonly Member[]): ReadonlySet<string> =>
  new Set(members.map(({ region }) => region));

/**
 * Whether `Probe` has seen the heartbeat advance on every shard. Until then, it cannot detect that replication has
 * stopped.
 */
export const hasSeenHeartbeat = (entries: readonly Entry[], { datastore, region }: Member): boolean => {
  const lastWrite = entries.findLast(
    (entry) => entry.region === region && getProbeShards(entry, datastore) !== undefined,
  );
  const shards = lastWrite && getProbeShards(lastWrite, datastore);
  return shards !== undefined && shards.length > 0 && shards.every((shard) => 'heartbeatMovedAt' in Object(shard));
};

/** Returns the shards in `Probe`'s stored state for a datastore, if the entry is a journal write of that state. */
const getProbeShards = ({ name, detail }: Entry, datastore: string): readonly unknown[] | undefined => {
  const item = Object(detail?.after);
  const isProbeState = name === 'dynamodb:PutItem' && item.item === 'probe' && item.datastore === datastore;
  return isProbeState && Array.isArray(item.shards) ? item.shards : undefined;
};
