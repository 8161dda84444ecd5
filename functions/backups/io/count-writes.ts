import { type Cluster, getRecoveryRegion } from '../../contract/backup-clusters.ts';
import { getKindTraits } from '../../contract/kinds.ts';
import type { Region } from '../../contract/region.ts';
import type { BaselineAction, WriteCount } from '../../contract/write-count.ts';
import { hasDeclaredPath } from '../../placement/network-path.ts';
import type { Ports } from '../../ports.ts';
import { getErrorMessage, simplifyErrorMessage } from '../../shared/errors.ts';
import { readParameterHistory } from '../../state/io/parameter-history.ts';
import { getPublishedCluster } from '../../state/published-cluster.ts';
import { buildLocalTarget } from '../../state/targets.ts';
import type { LocalCache } from '../cache-entry.ts';
import { isSameCluster } from '../clusters.ts';
import { type BaselineReading, compareBaselines, countWrites } from '../restore/write-count.ts';

type CountPorts = Pick<Ports, 'functions' | 'secrets' | 'topology'>;

/** A test write that began before a baseline was written has ended after this time. */
const quietMs = 6000;
/** Such a test write can spoil only the first interval. */
const intervals = 2;

/**
 * Starts counting a cluster's writes, once it has received none for a few seconds. With any outcome but `none`, it
 * leaves no baseline. Never rejects.
 */
export const startCounting = async (
  ports: CountPorts & Pick<Ports, 'clock'>,
  cacheEntry: LocalCache,
  source: Cluster,
): Promise<WriteCount> => {
  const write = async (): Promise<WriteCount> =>
    countWrites(source, await touchBaselines(ports, cacheEntry, { cluster: source, action: 'write' }));
  let count = await write();
  for (let interval = 0; interval < intervals && count.outcome !== 'unsupported'; interval += 1) {
    await ports.clock.sleep(quietMs);
    count = await write();
    if (count.outcome === 'none') return count;
  }
  await deleteBaselines(ports, cacheEntry, source);
  return count;
};

/**
 * Counts the writes to a move's source since its baseline. Without `restored`, `none` does not say that any backup has
 * that baseline. Never rejects.
 */
export const countWritesSinceBackup = async (
  ports: CountPorts,
  cacheEntry: LocalCache,
  { source, restored }: { readonly source: Cluster; readonly restored?: Cluster | undefined },
): Promise<WriteCount> => {
  const reading = await readBaselines(ports, cacheEntry, source);
  const count = countWrites(source, reading);
  // The baseline can prove nothing any more, so the test writes may be executed again.
  if (count.outcome === 'written') await deleteBaselines(ports, cacheEntry, source);
  // Reading a key would restart the idle period that `gdf cleanup` waits for, so only a move reads the other cluster.
  if (count.outcome !== 'none' || !restored) return count;
  return compareBaselines(source, { source: reading, restored: await readBaselines(ports, cacheEntry, restored) });
};

/** Says whether the other Region's health checks would be counted as a client's writes. Never rejects. */
export const checkOtherRegion = async (
  ports: CountPorts,
  cacheEntry: LocalCache,
  count: WriteCount,
): Promise<WriteCount> => {
  const { source } = count;
  const through = getRecoveryRegion(cacheEntry.cache, source.region);
  if (through === cacheEntry.localRegion || !hasDeclaredPath(cacheEntry.cache, { from: through, to: source.region }))
    return count;
  const reading = await touchBaselines(ports, cacheEntry, { cluster: source, action: 'read', through });
  return 'outcome' in reading && reading.outcome === 'unsupported' ? { ...reading, source } : count;
};

/** Counts the writes to the cluster that clients used before `active`. Undefined if there is none. Never rejects. */
export const countWritesAfterCutover = async (
  ports: CountPorts & Pick<Ports, 'parameters'>,
  cacheEntry: LocalCache,
  active: Cluster,
): Promise<WriteCount | undefined> => {
  const { localRegion, name, cache } = cacheEntry;
  const source = (await readParameterHistory(ports, localRegion, name))
    .map((parameter) => getPublishedCluster(cache, parameter))
    .find((cluster) => !isSameCluster(active, cluster));
  return source && countWrites(source, await readBaselines(ports, cacheEntry, source));
};

/** Counts an old cluster's writes from now on, because a backup is about to save the earlier ones. Never rejects. */
export const renewBaselines = async (ports: CountPorts, cacheEntry: LocalCache, cluster: Cluster): Promise<void> => {
  await touchBaselines(ports, cacheEntry, { cluster, action: 'write' });
};

/** A baseline expires by itself if this fails. Never rejects. */
export const deleteBaselines = async (ports: CountPorts, cacheEntry: LocalCache, cluster: Cluster): Promise<void> => {
  await touchBaselines(ports, cacheEntry, { cluster, action: 'delete' });
};

/** One slow response must not hold a move whose writers are stopped. */
const readBaselines = async (ports: CountPorts, cacheEntry: LocalCache, cluster: Cluster): Promise<BaselineReading> => {
  const reading = await touchBaselines(ports, cacheEntry, { cluster, action: 'read' });
  return 'shards' in reading ? reading : touchBaselines(ports, cacheEntry, { cluster, action: 'read' });
};

interface BaselineTask {
  readonly cluster: Cluster;
  readonly action: BaselineAction;
  /** The Region whose `TouchCache` connects to the cluster. Defaults to the cluster's Region. */
  readonly through?: Region;
}

const touchBaselines = async (
  { functions, secrets, topology }: CountPorts,
  { localRegion, name, cache }: LocalCache,
  { cluster: { region, id }, action, through = region }: BaselineTask,
): Promise<BaselineReading> => {
  if (!getKindTraits(cache).hasNodes) return { outcome: 'unsupported', reason: 'it is serverless' };
  const toFailure = (detail: string): BaselineReading => ({
    outcome: 'unreadable',
    reason: `${id} could not be read (${detail})`,
  });
  const member = await topology.readMember(region, id);
  if (member.outcome !== 'answered') return toFailure(member.detail);
  try {
    const credentials = await secrets.credentials(name, region, id);
    const target = buildLocalTarget(member.value, { access: cache.access, credentials });
    const request = { datastore: name, ...(target && { baseline: { target, action } }) };
    const response = await functions.touchCache(name, request, through === localRegion ? undefined : through);
    const { shards, failure = 'it has no endpoint' } = { ...response.baseline };
    return shards ? { shards } : toFailure(failure);
  } catch (error) {
    // `TouchCache` rejects a request that it does not know.
    if (Object(error).name === 'InvalidRequest')
      return { outcome: 'unsupported', reason: `${through} has not been upgraded` };
    return toFailure(simplifyErrorMessage(getErrorMessage(error)));
  }
};
