import type { WatchPorts } from '../../backup-ports.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { Availability } from '../../health/availability.ts';
import { buildDataLossPage } from '../../paging/pages/outage.ts';
import type { Journal } from '../../ports.ts';
import { valueOrUndefined } from '../../shared/call-result.ts';
import { readClusterRecord, updateClusterRecord } from '../../state/io/cluster-record.ts';
import { touchCaches } from '../../state/io/touch-caches.ts';
import type { LocalCache } from '../catalog.ts';
import { isClusterAbsent } from '../parameter/trust.ts';
import { applyContentsCheck, applyReplacement, hasHadClients } from '../watch/cluster-record.ts';
import type { CacheObservation } from '../watch/observation.ts';
import { getMovedAt } from './lineage.ts';
import { toClusterRecordKey } from './records.ts';
import { withClusterCredentials } from './touch-cluster.ts';

interface LocalClusterState extends Pick<CacheObservation, 'clusters' | 'localCluster'> {
  readonly availability: Availability;
  readonly parameter?: PublishedEndpoint | undefined;
  /** This Region's parameter points to `localCluster`. */
  readonly isInUse: boolean;
  /** That parameter is confirmed, and the cluster accepts writes. */
  readonly isServing: boolean;
}

/** Tracks the contents of this Region's clusters. */
export const watchContents = async (
  ports: WatchPorts,
  cacheEntry: LocalCache,
  observation: LocalClusterState,
): Promise<void> => {
  if (observation.isServing) await pageKeyLoss(ports, cacheEntry, observation);
  for (const { id, member } of observation.clusters) {
    const status = valueOrUndefined(member)?.status;
    const replacement = {
      isInUse: observation.isInUse && id === observation.localCluster.id,
      isDeleting: status === 'deleting',
    };
    if (replacement.isDeleting || isClusterAbsent(member) || status === 'creating')
      await updateClusterRecord(ports.journal, toClusterRecordKey(cacheEntry, id), (record) =>
        applyReplacement(record, replacement),
      );
  }
};

/** Pages a key loss, which failed writes would not reveal. Runs in the Region whose cluster serves the clients. */
const pageKeyLoss = async (
  ports: WatchPorts,
  cacheEntry: LocalCache,
  observation: LocalClusterState,
): Promise<void> => {
  const { localRegion, name, cache } = cacheEntry;
  const { availability, localCluster, parameter } = observation;
  const member = valueOrUndefined(localCluster.member);
  if (!member) return;
  const request = { localRegion, name, datastore: cache, member, count: true };
  const shardReadings =
    valueOrUndefined(await touchCaches(withClusterCredentials(ports, localCluster), request))?.local?.shards ?? [];
  const now = ports.clock.now();
  const facts = {
    datastore: name,
    region: localRegion,
    availability,
    at: now.getTime(),
    shardCount: shardReadings.length,
  };
  const backups = { name, cache, backupRegion: localRegion };
  await updateClusterRecord(ports.journal, toClusterRecordKey(cacheEntry, localCluster.id), async (storedRecord) => {
    const { record, loss } = applyContentsCheck(storedRecord, {
      read: shardReadings,
      cache,
      now,
      createdAt: member.createdAt,
      movedAt: getMovedAt(cacheEntry, parameter),
    });
    if (loss) await ports.pager.page(buildDataLossPage({ ...facts, ...loss, backups }));
    return record;
  });
};

/** Whether clients have used the cluster that currently has this ID. */
export const wasClusterUsed = async (journal: Journal, cacheEntry: LocalCache, id: string): Promise<boolean> =>
  hasHadClients(await readClusterRecord(journal, toClusterRecordKey(cacheEntry, id)));
