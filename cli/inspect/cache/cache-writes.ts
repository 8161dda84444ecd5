import { parameters } from '../../../functions/aws/parameters.ts';
import { singleAttemptTopology } from '../../../functions/aws/topology.ts';
import { writeHistory } from '../../../functions/aws/write-metrics.ts';
import { hasNetworkPath, ownWritesPerMinute } from '../../../functions/backups/advice/client-writes.ts';
import { isSameCluster } from '../../../functions/backups/clusters.ts';
import { readOutageWrites } from '../../../functions/backups/io/client-writes.ts';
import { readOldCluster } from '../../../functions/backups/io/old-clusters.ts';
import { isOldCluster } from '../../../functions/backups/old-clusters/writes.ts';
import type { OldCluster } from '../../../functions/backups/situation/old-cluster.ts';
import { isInactive } from '../../../functions/backups/situation/slots.ts';
import { isPartialOutage } from '../../../functions/backups/watch/severity.ts';
import type { Cluster } from '../../../functions/contract/backup-clusters.ts';
import { attempt, valueOrUndefined } from '../../../functions/shared/call-result.ts';
import type { Session } from '../../aws/session.ts';
import { getAdapter } from '../../aws/shared.ts';
import { describeRecentWrites, isStillWriting, type WritesNote } from '../status/recent-writes.ts';
import { findCacheOutage } from './cache-clients.ts';
import { findClusterView, findCurrentCluster } from './cache-clusters.ts';
import { toSituation } from './cache-situation.ts';
import { describeOngoingWrites } from './old-clusters.ts';
import type { CacheState } from './read-cache.ts';

/** Adds the writes that the health checks cannot see. Never rejects. */
export const withRecentWrites = async (session: Session, cacheState: CacheState): Promise<CacheState> => {
  const current = findCurrentCluster(cacheState);
  if (!current) return cacheState;
  const [recentWrites, oldClusters] = await Promise.all([
    readWritesDuringOutage(session, cacheState, current),
    Promise.all(listOldClusters(cacheState, current).map((cluster) => readUsage(session, cacheState, cluster))),
  ]);
  return { ...cacheState, recentWrites, oldClusters };
};

/** Describes the writes that a restore would leave behind. Pure. */
export const listWritesNotes = (cacheState: CacheState): readonly WritesNote[] =>
  [cacheState.recentWrites, describeOngoingWrites(cacheState)].filter((note) => note !== undefined);

const readWritesDuringOutage = async (
  session: Session,
  cacheState: CacheState,
  current: Cluster,
): Promise<WritesNote | undefined> => {
  const outage = findCacheOutage(cacheState);
  if (!outage) return undefined;
  const { cause, since, downSince = since, timeout } = outage;
  // A cluster that returns errors is known to have its data.
  if (cause?.refusal || !findClusterView(cacheState, current)) return undefined;
  const { region } = current;
  const cluster = {
    ...current,
    since: downSince,
    timeout,
    hasNetworkPath: hasNetworkPath(cacheState.cache),
    ownWritesPerMinute,
  };
  const ports = {
    clock: session.world(region).clock,
    topology: getAdapter(session, singleAttemptTopology, region),
    writeHistory: getAdapter(session, writeHistory, region),
  };
  const points = await session.withTimeout(
    region,
    attempt(() => readOutageWrites(ports, cluster)),
    () => false,
  );
  const note = describeRecentWrites(cluster, valueOrUndefined(points) ?? []);
  return note && { ...note, holdsCutover: isStillWriting(note) && timeout !== undefined && !isPartialOutage(outage) };
};

/** A Region that has not copied the parameter yet still checks its own cluster, and the verdict says so. */
const listOldClusters = (cacheState: CacheState, current: Cluster): readonly Cluster[] => {
  const { cache, regions } = cacheState;
  const hasFollowed = ({ region }: Cluster): boolean =>
    isSameCluster(findCurrentCluster({ cache, regions: regions.filter((each) => each.region === region) }), current);
  return toSituation(cacheState).slots.filter(
    (slot) => hasFollowed(slot) && isInactive(slot) && isOldCluster(cache, slot, slot.history),
  );
};

/** Does not give a slow Region extra time. */
const readUsage = async (session: Session, cacheState: CacheState, { region, id }: Cluster): Promise<OldCluster> => {
  const ports = {
    clock: session.world(region).clock,
    parameters: getAdapter(session, parameters, region),
    writeHistory: getAdapter(session, writeHistory, region),
  };
  const read = async (): Promise<OldCluster> => {
    const member = await getAdapter(session, singleAttemptTopology, region).readMember(region, id);
    const services = cacheState.serviceListings ?? [];
    return readOldCluster(ports, { ...cacheState, services }, { region, id, member });
  };
  const result = await session.withTimeout(region, attempt(read), () => false);
  return valueOrUndefined(result) ?? { region, id, host: undefined, usage: undefined };
};
