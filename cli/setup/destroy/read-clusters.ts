import { clusters } from '../../../functions/aws/clusters.ts';
import { isSameCluster } from '../../../functions/backups/clusters.ts';
import { buildDeleteCommand, listDeletionSteps } from '../../../functions/backups/deletion.ts';
import { advice } from '../../../functions/contract/advice.ts';
import { type Cluster, getTestClusterId, listCacheClusters } from '../../../functions/contract/backup-clusters.ts';
import type { BackedUpCache } from '../../../functions/contract/backups.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { buildCleanupCommand } from '../../../functions/paging/pages/cluster-commands.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { getPublishedCluster } from '../../../functions/state/published-cluster.ts';
import { findHighestEpochValue } from '../../../functions/state/published-parameter.ts';
import { mapWithConcurrency } from '../../aws/concurrency.ts';
import { callWithTimeout } from '../../aws/connect-to-aws.ts';
import type { Session } from '../../aws/session.ts';
import { readParameters } from '../../inspect/cache/read-cache.ts';
import { explainFailure } from '../../output/failure.ts';
import { formatForTerminal } from '../../output/format-advice.ts';
import type { Leftover } from './leftovers.ts';

interface RestoredClusters {
  /** The clusters that are in use, or may be. They never get a delete command. Also what to check about the others. */
  readonly warnings: string[];
  readonly leftovers: Leftover[];
}

/** Finds the clusters that restores and restore tests created in these Regions. Never rejects. */
export const readRestoredClusters = async (session: Session, regions: readonly Region[]): Promise<RestoredClusters> => {
  const caches = Object.entries(session.config.backups ?? {});
  const results = await mapWithConcurrency(5, caches, (entry) => readCacheClusters(session, { entry, regions }));
  return {
    warnings: [...new Set(results.flatMap(({ warnings }) => warnings))],
    leftovers: results.flatMap(({ leftovers }) => leftovers),
  };
};

const readCacheClusters = async (
  session: Session,
  { entry, regions }: { readonly entry: readonly [string, BackedUpCache]; readonly regions: readonly Region[] },
): Promise<RestoredClusters> => {
  const [name, cache] = entry;
  const parameters = await readParameters(session, entry);
  const endpoint = findHighestEpochValue(parameters.map(({ published }) => valueOrUndefined(published)));
  const isKnown = parameters.every(({ published }) => published.outcome === 'answered');
  const inUse = endpoint && isKnown ? getPublishedCluster(cache, endpoint) : undefined;
  const testId = getTestClusterId(session.config, name);
  const candidates = [
    ...listCacheClusters(cache),
    ...Object.keys(cache.restore).map((region) => ({ region, id: testId })),
  ];
  const { warnings, leftovers }: RestoredClusters = { warnings: [], leftovers: [] };
  for (const { region, id } of candidates.filter((candidate) => regions.includes(candidate.region))) {
    const world = session.world(region);
    const read = await callWithTimeout(session, region, () => clusters(world).read(id));
    if (read.outcome !== 'answered')
      warnings.push(
        `Unknown whether ${region} has restored clusters: ${explainFailure(read.detail, session.target(region))}`,
      );
    const view = valueOrUndefined(read);
    if (!view || !(view.backup ?? view.testedBy) || view.status === 'deleting') continue;
    const cluster = { ...view, region, id };
    const resource = `the restored cluster ${id} in ${region}`;
    if (view.globalReplicationGroupId || (id !== testId && (!inUse || isSameCluster(inUse, cluster)))) {
      const verb = isSameCluster(inUse, cluster) ? 'use' : 'may use';
      warnings.push(`Clients of ${name} ${verb} ${resource}. Keep it, its network and its password.`);
      continue;
    }
    const commands =
      id === testId
        ? [buildDeleteCommand(cluster)]
        : listDeletionSteps(cluster, world.clock.now()).map(([, command]) => command);
    leftovers.push({
      resource,
      cost: 'billed like any cache',
      removal: commands.map((command) => formatForTerminal(session, command)),
    });
    if (id !== testId) warnings.push(recommendCleanup(session, cluster));
  }
  return { warnings, leftovers };
};

/** `gdf cleanup` checks the DNS record, the ECS tasks and the traffic, but it needs the stacks. */
const recommendCleanup = (session: Session, cluster: Cluster): string =>
  formatForTerminal(
    session,
    advice`The commands for ${cluster.id} do not check whether clients still use it, and you must repeat the second one until the snapshot is available. While the stacks exist, delete it with this instead: ${buildCleanupCommand(session.config, [cluster])}`,
  );
