import type { Cluster } from '../../contract/backup-clusters.ts';
import { getKindTraits } from '../../contract/kinds.ts';
import type { Ports } from '../../ports.ts';
import { attempt } from '../../shared/call-result.ts';
import { describeCommandFailure } from '../../shared/redis-errors.ts';
import { buildLocalTarget } from '../../state/targets.ts';
import type { LocalCache } from '../cache-entry.ts';
import { hasOnlyInternalKeys } from '../contents.ts';
import { isClusterAbsent } from '../parameter/trust.ts';
import type { CountedCluster } from '../restore/compare-clusters.ts';

interface CountInput extends LocalCache {
  /**
   * Also attempt a write. Clients may be moved to this cluster, and they may have left it earlier because it was full.
   */
  readonly canary?: boolean;
  /** Do not restart the idle period that `gdf cleanup` waits for. Internal keys then count as data. */
  readonly passive?: boolean | undefined;
}

/**
 * Counts a cluster's keys through `TouchCache` in the cluster's Region, using this Region's credentials. If the cluster
 * rejects the request, the result contains its error code. Does not change any data, and never rejects.
 */
export const countKeys = async (
  { functions, secrets, topology }: Pick<Ports, 'functions' | 'secrets' | 'topology'>,
  { localRegion, name, cache, canary = false, passive }: CountInput,
  { region, id }: Cluster,
): Promise<CountedCluster> => {
  const toUnknownCount = (detail: string): CountedCluster => ({ region, id, count: { outcome: 'unknown', detail } });
  const unresponsiveResult = toUnknownCount(`${region} is not responding`);
  const member = await topology.readMember(region, id);
  if (member.outcome === 'dark') return unresponsiveResult;
  if (member.outcome !== 'answered')
    return toUnknownCount(isClusterAbsent(member) ? 'the cluster does not exist' : member.detail);
  const touchResult = await attempt(async () => {
    const target = buildLocalTarget(member.value, {
      access: cache.access,
      credentials: await secrets.credentials(name, region, id),
    });
    const request = {
      datastore: name,
      ...(target && { local: { target, beat: false, canary, ...(passive && { passive }) } }),
    };
    return functions.touchCache(name, request, region === localRegion ? undefined : region);
  });
  if (touchResult.outcome !== 'answered')
    return touchResult.outcome === 'dark' ? unresponsiveResult : toUnknownCount(touchResult.detail);
  const { shards = [], refusal, detail } = { ...touchResult.value.local };
  const counts = shards.flatMap(({ keys }) => keys ?? []);
  if (counts.length > 0 && counts.length === shards.length) {
    const keys = counts.reduce((sum, count) => sum + count, 0);
    const count = { outcome: 'answered', value: { keys, isEmpty: hasOnlyInternalKeys(shards, cache) } } as const;
    return { region, id, count, errorCode: shards.find(({ wrote }) => wrote === false)?.refusal };
  }
  const code = refusal ?? shards.find((shard) => shard.refusal)?.refusal;
  return code === undefined
    ? {
        ...toUnknownCount(counts.length > 0 ? 'some shards are not responding' : 'the cluster is not responding'),
        isUnresponsive: true,
      }
    : {
        region,
        id,
        count: {
          outcome: 'refused',
          code,
          detail: `the cluster returns ${describeCommandFailure({ refusal: code, detail })}`,
        },
      };
};

/**
 * Counts the keys of a cluster that `gdf cleanup` may be waiting for. Returns undefined for a serverless cache, which
 * has only DBSIZE. CloudWatch counts that as a client's read.
 */
export const countKeysIfPassive = async (
  ports: Parameters<typeof countKeys>[0],
  cacheEntry: LocalCache,
  cluster: Cluster,
): Promise<CountedCluster['count'] | undefined> =>
  getKindTraits(cacheEntry.cache).hasNodes
    ? (await countKeys(ports, { ...cacheEntry, passive: true }, cluster)).count
    : undefined;

/**
 * Counts the keys exactly, and finds out whether the cluster would reject a write without executing one. Any write to an
 * old cluster is taken for a client's.
 */
export const countKeysWithoutWriting: typeof countKeys = async (ports, { canary, ...cacheEntry }, cluster) => {
  const [counted, probed] = await Promise.all([
    countKeys(ports, cacheEntry, cluster),
    canary ? countKeys(ports, { ...cacheEntry, canary, passive: true }, cluster) : undefined,
  ]);
  return { ...counted, errorCode: probed?.errorCode };
};

/**
 * Counts the keys in both clusters of a cutover, and finds out whether the target would reject a write. `passive` applies
 * to the target, because clients use the source.
 */
export const countSourceAndTargetKeys = async (
  ports: Parameters<typeof countKeys>[0],
  cacheEntry: LocalCache,
  move: Readonly<Record<'from' | 'to', Cluster>> & Pick<CountInput, 'passive'>,
): Promise<Readonly<Record<'from' | 'to', CountedCluster>>> => {
  const [to, from] = await Promise.all([
    (move.passive ? countKeys : countKeysWithoutWriting)(
      ports,
      { ...cacheEntry, canary: true, passive: move.passive },
      move.to,
    ),
    countKeys(ports, cacheEntry, move.from),
  ]);
  return { from, to };
};
