import type { WatchPorts } from '../../backup-ports.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { Availability } from '../../health/availability.ts';
import { emptiedPage } from '../../paging/pages/outage.ts';
import type { Journal } from '../../ports.ts';
import { valueIfAnswered } from '../../shared/call-result.ts';
import { readClusterRecord, updateClusterRecord } from '../../state/io/cluster-record.ts';
import { touchCaches } from '../../state/io/touch-caches.ts';
import type { LocalCache } from '../catalog.ts';
import { isAbsent } from '../parameter/trust.ts';
import { applyContentsCheck, applyReplacement, hasHadClients } from '../watch/cluster-record.ts';
import type { CacheObservation } from '../watch/observation.ts';
import { getMovedAt } from './lineage.ts';
import { toClusterHolder } from './records.ts';
import { withClusterCredentials } from './touch-cluster.ts';

interface OwnClusters extends Pick<CacheObservation, 'clusters' | 'own'> {
  readonly availability: Availability;
  readonly parameter?: PublishedEndpoint | undefined;
  /** This Region's parameter points to the `own` cluster. */
  readonly isInUse: boolean;
  /** That parameter is confirmed, and the cluster accepts writes. */
  readonly isServing: boolean;
}

/** Tracks the contents of this Region's clusters. */
export const watchContents = async (ports: WatchPorts, watched: LocalCache, seen: OwnClusters): Promise<void> => {
  if (seen.isServing) await pageEmptied(ports, watched, seen);
  for (const { id, member } of seen.clusters) {
    const status = valueIfAnswered(member)?.status;
    const replacing = { isInUse: seen.isInUse && id === seen.own.id, isDeleting: status === 'deleting' };
    if (replacing.isDeleting || isAbsent(member) || status === 'creating')
      await updateClusterRecord(ports.journal, toClusterHolder(watched, id), (held) =>
        applyReplacement(held, replacing),
      );
  }
};

/** Pages a key loss, which failed writes would not reveal. Runs in the Region whose cluster serves the clients. */
const pageEmptied = async (ports: WatchPorts, watched: LocalCache, seen: OwnClusters): Promise<void> => {
  const { here, name, cache } = watched;
  const { availability, own, parameter } = seen;
  const member = valueIfAnswered(own.member);
  if (!member) return;
  const request = { here, name, datastore: cache, member, count: true };
  const read = valueIfAnswered(await touchCaches(withClusterCredentials(ports, own), request))?.local?.shards ?? [];
  const now = ports.clock.now();
  const facts = { datastore: name, region: here, availability, at: now.getTime(), of: read.length };
  const backups = { name, cache, maker: here };
  await updateClusterRecord(ports.journal, toClusterHolder(watched, own.id), async (recorded) => {
    const { held, lost } = applyContentsCheck(recorded, {
      read,
      cache,
      now,
      createdAt: member.createdAt,
      movedAt: getMovedAt(watched, parameter),
    });
    if (lost) await ports.pager.page(emptiedPage({ ...facts, ...lost, backups }));
    return held;
  });
};

/** Whether clients have used the cluster that currently has this ID. */
export const wasUsed = async (journal: Journal, subject: LocalCache, id: string): Promise<boolean> =>
  hasHadClients(await readClusterRecord(journal, toClusterHolder(subject, id)));
