import type { BackedUpCache } from '../../contract/backups.ts';
import type { Disconnection } from '../../contract/disconnection.ts';
import { getKindTraits } from '../../contract/kinds.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { Region } from '../../contract/region.ts';
import { hasDeclaredPath } from '../../placement/network-path.ts';
import { valueOrUndefined } from '../../shared/call-result.ts';
import { normalizeHost } from '../../shared/host.ts';
import { dayMs } from '../../shared/time.ts';
import { getPublishedCluster } from '../../state/published-cluster.ts';
import { getTargetHost } from '../../state/published-parameter.ts';
import { isSameCluster, isUsableStatus } from '../clusters.ts';
import type { CacheAvailability, ClusterReading } from '../watch/observation.ts';

/**
 * A pool keeps its connections to a cluster that a cutover has replaced, and looks the DNS record up again only if they
 * are closed. This decides when that is safe.
 *
 * Invariant: connections are closed at most once for a cutover, and only if a new one reaches a working cluster. A client
 * with a fixed host just reconnects, but may repeat the commands that were in flight.
 */

interface Route {
  /** The Regions of the old cluster and of the new one. */
  readonly from: Region;
  readonly to: Region;
}

/** Whether a cutover is followed by closing the connections to the old cluster. A serverless cache has no `CLIENT KILL`. */
export const closesConnections = (cache: BackedUpCache, route: Route): boolean =>
  cache.dns !== 'none' && getKindTraits(cache).hasNodes && hasDeclaredPath(cache, route);

/** For the confirmation of such a cutover. */
export const disconnectionNotice =
  "Once DNS returns a new cluster, the old cluster's connections will be closed once, if CLIENT KILL is allowed.";

/** Operators expect this soon after the cutover that they have confirmed, and not after an upgrade weeks later. */
const maxCutoverAgeMs = dayMs;

export interface CutoverPass {
  readonly localRegion: Region;
  readonly cache: BackedUpCache;
  readonly parameter: PublishedEndpoint;
  /** This Region's clusters. */
  readonly clusters: readonly ClusterReading[];
  readonly now: Date;
}

/** Lists this Region's clusters that a recent cutover may have left connections on. */
export const listReplacedClusters = ({
  localRegion,
  cache,
  parameter,
  clusters,
  now,
}: CutoverPass): readonly ClusterReading[] => {
  const movedAt = Date.parse(parameter.promotedAt ?? '');
  const isRecent = now.getTime() - movedAt <= maxCutoverAgeMs;
  if (!isRecent || !closesConnections(cache, { from: localRegion, to: parameter.primaryRegion })) return [];
  return clusters.filter((cluster) => {
    const { status, createdAt = '' } = { ...valueOrUndefined(cluster.member) };
    // A cluster that was created later only has the same ID, and may have another purpose.
    const isOlder = Date.parse(createdAt) < movedAt;
    return isOlder && isUsableStatus(status) && !isSameCluster(getPublishedCluster(cache, parameter), cluster);
  });
};

export interface DisconnectionCheck extends Pick<CutoverPass, 'parameter' | 'now'> {
  /** The pass's test write and DNS lookup, from the old cluster's network. */
  readonly availability: Pick<CacheAvailability, 'state' | 'name'>;
}

/**
 * Returns the record after a pass. It is kept by the time of the cutover, because a Region may publish the same cluster
 * again under a new epoch.
 */
export const trackDisconnection = (
  stored: Disconnection | undefined,
  { parameter, availability: { name: lookup }, now }: DisconnectionCheck,
): Disconnection => {
  const movedAt = String(parameter.promotedAt);
  const record = stored?.movedAt === movedAt ? stored : { movedAt };
  if (record.closedAt !== undefined || !lookup || lookup.outcome === 'unknown') return record;
  return lookup.cname === normalizeHost(getTargetHost(parameter))
    ? { resolvedAt: now.toISOString(), ...record }
    : { movedAt };
};

/** Returns for how long the record has resolved to a working new cluster. Undefined if it does not, or the step is done. */
export const getResolvedMs = (
  { resolvedAt, closedAt }: Disconnection,
  { availability: { state, name: lookup }, now }: DisconnectionCheck,
): number | undefined =>
  resolvedAt !== undefined && closedAt === undefined && state === 'served' && lookup?.outcome === 'found'
    ? now.getTime() - Date.parse(resolvedAt)
    : undefined;
