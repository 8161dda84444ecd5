import { clusters } from '../../../functions/aws/clusters.ts';
import { isSameCluster } from '../../../functions/backups/clusters.ts';
import { buildDeleteCommand, buildDeleteWithSnapshot } from '../../../functions/backups/deletion.ts';
import { advice } from '../../../functions/contract/advice.ts';
import { getTestClusterId, listCacheClusters } from '../../../functions/contract/backup-clusters.ts';
import type { BackedUpCache } from '../../../functions/contract/backups.ts';
import type { Region } from '../../../functions/contract/region.ts';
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
  /** The clusters that are in use, or may be. They never get a delete command. */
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
    const cluster = { region, id, kind: view.kind };
    const resource = `the restored cluster ${id} in ${region}`;
    if (view.globalReplicationGroupId || (id !== testId && (!inUse || isSameCluster(inUse, cluster)))) {
      const verb = isSameCluster(inUse, cluster) ? 'use' : 'may use';
      warnings.push(`Clients of ${name} ${verb} ${resource}. Keep it, its network and its password.`);
      continue;
    }
    const command = id === testId ? buildDeleteCommand(cluster) : buildDeleteWithSnapshot(cluster, world.clock.now());
    leftovers.push({
      resource,
      cost: 'billed like any cache',
      removal: [formatForTerminal(session, advice`${command}`)],
    });
  }
  return { warnings, leftovers };
};
