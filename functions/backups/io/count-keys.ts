import type { Cluster } from '../../contract/backup-clusters.ts';
import type { Ports } from '../../ports.ts';
import { attempt } from '../../shared/call-result.ts';
import { describeCommandFailure } from '../../shared/redis-errors.ts';
import { localTarget } from '../../state/targets.ts';
import type { LocalCache } from '../catalog.ts';
import { isAbsent } from '../parameter/trust.ts';
import type { CountedCluster, Move } from '../restore/compare-clusters.ts';

interface CountInput extends LocalCache {
  /**
   * Also attempt a write. Clients may be moved to this cluster, and they may have left it earlier because it was full.
   */
  readonly canary?: boolean;
}

/**
 * Counts a cluster's keys through `TouchCache` in the cluster's Region, using this Region's credentials. If the cluster
 * rejects the request, the result contains its error code. Does not change any data, and never rejects.
 */
export const countKeys = async (
  { functions, secrets, topology }: Pick<Ports, 'functions' | 'secrets' | 'topology'>,
  { here, name, cache, canary = false }: CountInput,
  { region, id }: Cluster,
): Promise<CountedCluster> => {
  const uncounted = (detail: string): CountedCluster => ({ region, id, count: { outcome: 'unknown', detail } });
  const unresponsive = uncounted(`${region} is not responding`);
  const member = await topology.readMember(region, id);
  if (member.outcome === 'dark') return unresponsive;
  if (member.outcome !== 'answered') return uncounted(isAbsent(member) ? 'the cluster does not exist' : member.detail);
  const touched = await attempt(async () => {
    const target = localTarget(member.value, {
      access: cache.access,
      credentials: await secrets.credentials(name, region, id),
    });
    const request = { datastore: name, ...(target && { local: { target, beat: false, canary } }) };
    return functions.touch(name, request, region === here ? undefined : region);
  });
  if (touched.outcome !== 'answered') return touched.outcome === 'dark' ? unresponsive : uncounted(touched.detail);
  const { shards = [], refusal, detail } = { ...touched.value.local };
  const counts = shards.flatMap(({ keys }) => keys ?? []);
  if (counts.length > 0 && counts.length === shards.length) {
    const keys = counts.reduce((sum, each) => sum + each, 0);
    const count = { outcome: 'answered', value: { keys, shards: shards.length } } as const;
    return { region, id, count, refusal: shards.find(({ wrote }) => wrote === false)?.refusal };
  }
  const code = refusal ?? shards.find((shard) => shard.refusal)?.refusal;
  return code === undefined
    ? uncounted(counts.length > 0 ? 'some shards are not responding' : 'the cluster is not responding')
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

/** Counts the keys in both clusters of a cutover. */
export const countBoth = async (
  ports: Parameters<typeof countKeys>[0],
  subject: LocalCache,
  move: Readonly<Record<'from' | 'to', Cluster>>,
): Promise<Pick<Move, 'from' | 'to'>> => {
  const [to, from] = await Promise.all([
    countKeys(ports, { ...subject, canary: true }, move.to),
    countKeys(ports, subject, move.from),
  ]);
  return { from, to };
};
