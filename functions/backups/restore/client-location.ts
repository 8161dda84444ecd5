import { describeIsolation } from '../../contract/isolation.ts';
import type { Region } from '../../contract/region.ts';
import type { CachePublishResult, ClusterInUse, StartedRestore } from '../../contract/restore.ts';
import { isEndpointOf } from '../../shared/host.ts';
import { getTargetHost } from '../../state/published-parameter.ts';
import type { CallResult, MemberView } from '../../views.ts';
import { describeClientWrites } from '../advice/client-writes.ts';
import { isClusterDown, stillHasData } from '../advice/condition.ts';
import { formatClusterLocation, isSiblingInUse } from '../clusters.ts';
import type { SuspectParameter } from '../parameter/trust.ts';
import { describeSuspectParameter, isClusterAbsent } from '../parameter/trust.ts';

/** What a restore reads about the clients, both when it starts and before it moves them. */
export interface ClientObservation {
  /** The cache's other Region, and whether its Parameter Store is unreachable. */
  readonly remoteRegion: Region;
  readonly isUnreachable: boolean;
  /** The result of a test write to the trusted parameter's endpoint. */
  readonly testWrite: ClusterInUse | undefined;
  /** An incorrect parameter that some clients are using. */
  readonly staleParameter: SuspectParameter | undefined;
  /** The DNS epoch record has a higher epoch than the trusted parameter, and points to the other Region. */
  readonly isReplaced: boolean;
  /** A cluster in the other Region. Read only if no parameter is found. */
  readonly member: CallResult<MemberView> | undefined;
}

/**
 * Determines the cluster that a run would move clients away from. Without a parameter, they may be using the other
 * Region's cluster.
 */
export const findClusterInUse = ({
  remoteRegion,
  isUnreachable,
  testWrite: writeResult,
  staleParameter,
  isReplaced,
  member,
}: ClientObservation): ClusterInUse => {
  if (isReplaced)
    return {
      region: remoteRegion,
      condition: 'unseen',
      detail: `DNS shows that ${remoteRegion} has taken over, but it is not responding`,
    };
  // Caches keep serving while the ElastiCache API is failing or slow. A Region counts as down only if nothing in it
  // responds.
  if (writeResult?.condition === 'unseen' && !isUnreachable)
    return {
      ...writeResult,
      condition: 'unknown',
      detail: `${writeResult.detail}, but its Parameter Store is reachable`,
    };
  if (writeResult) return writeResult;
  if (staleParameter)
    return { region: remoteRegion, condition: 'unknown', detail: describeSuspectParameter(staleParameter) };
  if (isUnreachable) return { region: remoteRegion, condition: 'unseen', detail: `${remoteRegion} is not responding` };
  return member && isClusterAbsent(member)
    ? {
        region: remoteRegion,
        condition: 'dead',
        detail: `ElastiCache in ${remoteRegion} reports that the cluster does not exist`,
      }
    : {
        region: remoteRegion,
        condition: 'unknown',
        detail: `no parameter was found, so they may be using the cluster in ${remoteRegion}`,
      };
};

type Run = Pick<
  StartedRestore,
  'region' | 'replicationGroupId' | 'inUse' | 'servedBy' | 'keepClients' | 'isIsolated'
> & {
  /** CloudWatch showed the application's writes to the clients' cluster when the run began. */
  readonly hadClientWrites?: boolean;
};

/** Returns the reason that a restore leaves clients on their current cluster, or undefined if it moves them. */
export const findReasonToSkipCutover = (
  run: Run,
  current: ClusterInUse & { readonly hasClientWrites?: boolean | undefined },
): Pick<CachePublishResult, 'held' | 'isDown' | 'isIsolated' | 'refusal'> | undefined => {
  const { region, condition, detail, hasClientWrites = false } = current;
  if (region === run.region && !isSiblingInUse({ region, id: run.replicationGroupId }, current)) return undefined;
  const otherLocation = formatClusterLocation(current);
  if (run.isIsolated)
    return {
      held: describeIsolation(run.region),
      isIsolated: true,
      isDown: run.keepClients ? condition === 'dead' : condition !== 'served',
      refusal: current.refusal,
    };
  if (run.keepClients)
    return {
      held: `the request keeps them ${current.id ? 'on' : 'in'} ${otherLocation}`,
      isDown: condition === 'dead' && !hasClientWrites,
    };
  if (condition === 'served') return { held: current.id ? `${otherLocation} is accepting writes` : detail };
  if (condition === 'refusing') return { held: detail, isDown: true, refusal: current.refusal };
  if (!isClusterDown(condition)) return { held: detail, isDown: true };
  // One failed write is not an outage. A failover within that Region takes a few seconds, and a network partition may
  // have just begun.
  if (run.servedBy === region)
    return { held: `${detail}, but ${otherLocation} accepted writes when the run began`, isDown: true };
  const isSameRegion = run.inUse?.region === region;
  if (isSameRegion && stillHasData(run.inUse?.condition))
    return { held: `${detail}, but ${otherLocation} responded when the run began`, isDown: true };
  const cluster = current.id ?? `the cluster in ${region}`;
  if (hasClientWrites)
    return { held: `the health checks time out, but ${describeClientWrites(cluster)}`, isDown: false };
  return isSameRegion && run.hadClientWrites
    ? { held: `${detail}, but ${cluster} was receiving writes when the run began`, isDown: true }
    : undefined;
};

/**
 * Whether a run has left clients on a cluster that only they can reach. A Region on 0.9.0 rejects any new member of the
 * step's output, so this is derived from `isDown`, which is absent if a test write succeeded.
 */
export const isHeldByClientWrites = (
  published: CachePublishResult | undefined,
  { inUse, keepClients, hadClientWrites }: Pick<Run, 'inUse' | 'keepClients' | 'hadClientWrites'>,
): boolean =>
  published?.isDown === false &&
  !published.isIsolated &&
  (keepClients ? hadClientWrites === true : inUse !== undefined && !stillHasData(inUse.condition));

/**
 * Whether the parameter points to an earlier cluster with the same ID as the restored one. A standalone node and the
 * replication group that replaces it have different hosts. In that case, ElastiCache contradicts the parameter, and its
 * endpoint no longer exists.
 */
export const pointsToPreviousCluster = (run: Run, staleParameter: SuspectParameter | undefined): boolean => {
  const { region, replicationGroupId: id, inUse } = run;
  const wasClusterDown =
    inUse?.region === region && inUse.condition === 'dead' && !isSiblingInUse({ region, id }, inUse);
  return (
    wasClusterDown &&
    staleParameter?.parameter.primaryRegion === region &&
    isEndpointOf(id, getTargetHost(staleParameter.parameter))
  );
};
