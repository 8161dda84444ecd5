import type { Cluster } from '../../contract/backup-clusters.ts';
import type { ShardReading } from '../../contract/touch.ts';
import type { Ports } from '../../ports.ts';
import { describeCommandFailure } from '../../shared/redis-errors.ts';
import type { TouchOptions } from '../../state/io/touch-caches.ts';
import { touchCaches } from '../../state/io/touch-caches.ts';
import type { CallResult } from '../../views.ts';

/**
 * Returns the ports for checking a specific cluster. An IAM token is valid for only one cluster, and by default it is
 * issued for the Region's first cluster.
 */
export const withClusterCredentials = (
  { functions, secrets }: Pick<Ports, 'functions' | 'secrets'>,
  { region, id }: Cluster,
): Pick<Ports, 'functions' | 'secrets'> => ({
  functions,
  secrets: {
    ...secrets,
    credentials: (name, secretRegion) =>
      secrets.credentials(name, secretRegion, secretRegion === region ? id : undefined),
  },
});

/**
 * Reads the shards of a cluster in this Region, using a cache's credentials. The cluster does not have to be the
 * configured one: it may be a test cluster or a datastore member.
 */
export const touchCluster = async (
  ports: Pick<Ports, 'functions' | 'secrets'>,
  { id, ...request }: TouchOptions & { readonly id: string },
): Promise<CallResult<readonly (ShardReading & { readonly detail: string | undefined })[]>> => {
  const touchResult = await touchCaches(withClusterCredentials(ports, { region: request.localRegion, id }), request);
  if (touchResult.outcome !== 'answered') return touchResult;
  const { shards = [], refusal, detail } = { ...touchResult.value.local };
  if (shards.length > 0) return { outcome: 'answered', value: shards.map((shard) => ({ ...shard, detail })) };
  return { outcome: 'unknown', detail: describeCommandFailure({ refusal, detail }) };
};
