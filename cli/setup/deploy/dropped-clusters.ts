import { ElastiCacheClient } from '@aws-sdk/client-elasticache';
import { readNode } from '../../../functions/aws/kinds/node.ts';
import { readServerless } from '../../../functions/aws/kinds/serverless.ts';
import { parameters } from '../../../functions/aws/parameters.ts';
import type { PublishedEndpoint } from '../../../functions/contract/published-endpoint.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { isNoSuchCluster } from '../../../functions/shared/errors.ts';
import { isServerlessHost, parseClusterIdFromHost } from '../../../functions/shared/host.ts';
import { readRegionParameter } from '../../../functions/state/io/read-published.ts';
import type { PublishedResult } from '../../../functions/state/observation.ts';
import { getTargetHost } from '../../../functions/state/published-parameter.ts';
import { mapWithConcurrency } from '../../aws/concurrency.ts';
import { callWithTimeout } from '../../aws/connect-to-aws.ts';
import type { Session } from '../../aws/session.ts';
import { getAdapter } from '../../aws/shared.ts';
import { listCachesWithClients } from '../export/terraform/caches.ts';
import {
  excludeClusters,
  includesCluster,
  listConfiguredClusters,
  type OwnedCluster,
} from '../stacks/owned-clusters.ts';
import { listDroppedClaims, type StackState } from './stack-state.ts';

/** A cluster that would lose its cache name, although clients may use it. */
export interface DroppedCluster extends OwnedCluster {
  /** The cache whose parameter points to the cluster. Absent if the parameter could not be read. */
  readonly publishedAs?: string;
}

/**
 * Finds the published clusters whose cache name the file gives to other clusters. A cluster that is not known to be
 * unpublished or deleted is included. Never rejects.
 */
export const readDroppedClusters = async (
  session: Session,
  states: readonly StackState[],
): Promise<readonly DroppedCluster[]> => {
  const results = await mapWithConcurrency(5, listCachesWithClients(session.config), async ([name]) => {
    const dropped = await readCandidates(session, { name, states });
    const deleted = await Promise.all(dropped.map((cluster) => isDeleted(session, cluster)));
    return dropped.filter((_, position) => !deleted[position]);
  });
  return results.flat().filter((cluster, position, all) => !includesCluster(all.slice(0, position), cluster));
};

const readCandidates = async (
  session: Session,
  { name, states }: { readonly name: string; readonly states: readonly StackState[] },
): Promise<readonly DroppedCluster[]> => {
  const configured = listConfiguredClusters(session.config, name);
  const deployed = states.flatMap(({ deployedConfig }) =>
    deployedConfig ? listConfiguredClusters(deployedConfig, name) : [],
  );
  const unreadable = states.filter(({ configError }) => configError !== undefined);
  const dropped = excludeClusters(deployed, configured);
  // Parameters outlive their stacks, so even a name that is not deployed may be published.
  if (deployed.length > 0 && unreadable.length === 0 && dropped.length === 0) return [];

  const reads = await readParameters(session, { name, states });
  const published = reads.flatMap((read) => valueOrUndefined(read) ?? []).flatMap(toCluster);
  const isKnown = published.length > 0 || (reads.length > 0 && reads.every(({ outcome }) => outcome === 'answered'));
  return isKnown
    ? excludeClusters(published, configured).map((cluster) => ({ ...cluster, publishedAs: name }))
    : [...dropped, ...unreadable.flatMap(listDroppedClaims)];
};

/** Reads only the Regions that are being deployed, because another may be down. */
const readParameters = (
  session: Session,
  { name, states }: { readonly name: string; readonly states: readonly StackState[] },
): Promise<readonly PublishedResult[]> =>
  Promise.all(
    session.config.regions
      .filter((region) => states.some((state) => state.region === region))
      .map((region) => {
        const ports = { parameters: getAdapter(session, parameters, region) };
        return session.withTimeout(region, readRegionParameter(ports, { region, name }));
      }),
  );

const toCluster = (endpoint: PublishedEndpoint): readonly OwnedCluster[] => {
  const host = getTargetHost(endpoint);
  const id = parseClusterIdFromHost(host);
  return id === undefined ? [] : [{ region: endpoint.primaryRegion, id, isServerless: isServerlessHost(host) }];
};

/** The file no longer says what kind of cluster this is. `readNode` also finds a replication group. */
const isDeleted = async (session: Session, { region, id, isServerless }: OwnedCluster): Promise<boolean> => {
  const client = session.connect(ElastiCacheClient, region);
  const read = await callWithTimeout(session, region, () => (isServerless ? readServerless : readNode)(client, id));
  return read.outcome === 'answered' ? read.value.status === 'deleting' : isNoSuchCluster(read.code);
};
