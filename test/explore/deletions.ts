import { getTargetHost } from '../../functions/state/published-parameter.ts';
import type { ClusterRef } from '../../sandbox/aws/services/elasticache.ts';
import type { Entry } from '../../sandbox/history.ts';
import { Application } from '../stage/actors/application.ts';
import type { Stage } from '../stage/stage.ts';

/** A cluster that gdf has asked ElastiCache to delete, and the true state at that moment. */
export interface Deletion {
  readonly at: number;
  readonly id: string;
  /** A snapshot that was requested after the last write had become available. */
  readonly hasFinalSnapshot: boolean;
  /** ElastiCache failed to create it, so it has never had data, and cannot have a snapshot. */
  readonly hasFailedCreation?: boolean;
  /** What still pointed to the cluster. */
  readonly namedBy: readonly ('a parameter' | 'the DNS record' | 'a task')[];
  /** When the cluster last acknowledged an application's write. */
  readonly writtenAt: number | undefined;
}

/** Only gdf calls from outside the Regions. The actions of operators in the console are not calls. */
export const isDeletion = ({ kind, name, detail }: Entry): boolean =>
  kind === 'call' &&
  detail?.from === 'outside' &&
  /^elasticache:Delete(ReplicationGroup|CacheCluster|ServerlessCache)$/.test(name);

/** Describes a deletion of one of the stage's clusters. A request counts even if ElastiCache rejects it. */
export const readDeletion = (stage: Stage, entry: Entry): Deletion | undefined => {
  if (!isDeletion(entry)) return undefined;
  const input: Readonly<Record<string, unknown>> = Object(entry.detail?.input);
  const cluster = stage.caches.clusters.find(({ id }) => Object.values(input).includes(id));
  if (!cluster) return undefined;
  const isWrite = ({ name, detail }: Entry): boolean =>
    name === 'redis:Write' && detail?.outcome === 'acknowledged' && detail.cluster === cluster.id;
  const writtenAt = stage.history.entries.findLast(isWrite)?.at;
  const creation = stage.history.entries.findLast(
    ({ name, detail }) => name === 'elasticache:created' && detail?.cluster === cluster.id,
  );
  return {
    at: entry.at,
    id: cluster.id,
    hasFinalSnapshot: hasAvailableSnapshot(stage, { id: cluster.id, since: writtenAt ?? 0 }),
    hasFailedCreation: creation?.detail?.status === 'create-failed',
    namedBy: listReferences(stage, cluster),
    writtenAt,
  };
};

const hasAvailableSnapshot = (
  { history: { entries } }: Stage,
  { id, since }: { id: string; since: number },
): boolean => {
  // A creation ends the search, because earlier snapshots are of another cluster.
  const { status, snapshot } = {
    ...entries.findLast(({ name, detail }) => /^elasticache:(snapshot|created)$/.test(name) && detail?.cluster === id)
      ?.detail,
  };
  const request = entries.find(({ detail }) => Object.values(Object(detail?.input)).includes(snapshot));
  return status === 'available' && String(snapshot).startsWith('final-') && Number(request?.at) >= since;
};

const listReferences = (stage: Stage, cluster: ClusterRef): Deletion['namedBy'] => {
  const { see, regions } = stage;
  const hosts = regions.flatMap((region) => see.published(region) ?? []).map(getTargetHost);
  return [
    ...(hosts.some((host) => see.clusterAt(host) === cluster) ? (['a parameter'] as const) : []),
    ...(see.clusterAt(see.record()) === cluster ? (['the DNS record'] as const) : []),
    ...(new Application(stage).clustersInUse().includes(cluster) ? (['a task'] as const) : []),
  ];
};
