import type { Region } from '../../contract/region.ts';
import type { CachePublished, ClusterInUse, OpenedRestore } from '../../contract/restore.ts';
import type { CallResult, MemberView } from '../../ports.ts';
import { isEndpointOf } from '../../shared/host.ts';
import { getTargetHost } from '../../state/published-parameter.ts';
import { isGone, stillHasData } from '../advice/condition.ts';
import { formatClusterLocation, isSiblingInUse } from '../clusters.ts';
import type { SuspectParameter } from '../parameter/trust.ts';
import { describeSuspectParameter, isAbsent } from '../parameter/trust.ts';

/** What a restore reads about the clients, both when it starts and before it moves them. */
export interface ClientsRead {
  /** The cache's other Region, and whether its Parameter Store is unreachable. */
  readonly there: Region;
  readonly isUnreachable: boolean;
  /** The result of a test write to the trusted parameter's endpoint. */
  readonly written: ClusterInUse | undefined;
  /** An incorrect parameter that some clients are using. */
  readonly misleading: SuspectParameter | undefined;
  /** The DNS epoch record has a higher epoch than the trusted parameter, and points to the other Region. */
  readonly isReplaced: boolean;
  /** A cluster in the other Region. Read only if no parameter is found. */
  readonly member: CallResult<MemberView> | undefined;
}

/**
 * Determines the cluster that a run would move clients away from. Without a parameter, they may be using the other
 * Region's cluster.
 */
export const clusterInUse = ({
  there,
  isUnreachable,
  written,
  misleading,
  isReplaced,
  member,
}: ClientsRead): ClusterInUse => {
  if (isReplaced)
    return {
      region: there,
      condition: 'unseen',
      detail: `DNS shows that ${there} has taken over, but it is not responding`,
    };
  // Caches keep serving while the ElastiCache API is failing or slow. A Region counts as down only if nothing in it
  // responds.
  if (written?.condition === 'unseen' && !isUnreachable)
    return { ...written, condition: 'unknown', detail: `${written.detail}, but its Parameter Store is reachable` };
  if (written) return written;
  if (misleading) return { region: there, condition: 'unknown', detail: describeSuspectParameter(misleading) };
  if (isUnreachable) return { region: there, condition: 'unseen', detail: `${there} is not responding` };
  return member && isAbsent(member)
    ? { region: there, condition: 'dead', detail: `ElastiCache in ${there} reports that the cluster does not exist` }
    : {
        region: there,
        condition: 'unknown',
        detail: `no parameter was found, so they may be using the cluster in ${there}`,
      };
};

type Run = Pick<OpenedRestore, 'region' | 'replicationGroupId' | 'inUse' | 'servedBy' | 'keepClients'>;

/** Returns the reason that a restore leaves clients on their current cluster, or undefined if it moves them. */
export const findReasonToStay = (
  run: Run,
  now: ClusterInUse,
): Pick<CachePublished, 'held' | 'isDown' | 'refusal'> | undefined => {
  const { region, condition, detail } = now;
  if (region === run.region && !isSiblingInUse({ region, id: run.replicationGroupId }, now)) return undefined;
  const there = formatClusterLocation(now);
  if (run.keepClients)
    return { held: `the request keeps them ${now.id ? 'on' : 'in'} ${there}`, isDown: condition === 'dead' };
  if (condition === 'served') return { held: now.id ? `${there} is accepting writes` : detail };
  if (condition === 'refusing') return { held: detail, isDown: true, refusal: now.refusal };
  if (!isGone(condition)) return { held: detail, isDown: true };
  // One failed write is not an outage. A failover within that Region takes a few seconds, and a network partition may
  // have just begun.
  if (run.servedBy === region)
    return { held: `${detail}, but ${there} accepted writes when the run began`, isDown: true };
  return run.inUse?.region === region && stillHasData(run.inUse.condition)
    ? { held: `${detail}, but ${there} responded when the run began`, isDown: true }
    : undefined;
};

/**
 * Whether the parameter points to an earlier cluster with the same ID as the restored one. A standalone node and the
 * replication group that replaces it have different hosts. In that case, ElastiCache contradicts the parameter, and its
 * endpoint no longer exists.
 */
export const pointsToPredecessor = (run: Run, misleading: SuspectParameter | undefined): boolean => {
  const { region, replicationGroupId: id, inUse } = run;
  const wasGone = inUse?.region === region && inUse.condition === 'dead' && !isSiblingInUse({ region, id }, inUse);
  return (
    wasGone && misleading?.parameter.primaryRegion === region && isEndpointOf(id, getTargetHost(misleading.parameter))
  );
};
