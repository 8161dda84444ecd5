import type { ClusterView, RestoreExecution } from '../../backup-ports.ts';
import type { Deployment } from '../../contract/deployment.ts';
import type { RestoreRequest } from '../../contract/restore.ts';
import type { CurrentCluster } from '../../contract/restore-checks.ts';
import type { StoredBackup } from '../choose-backup.ts';
import type { SuspectParameter } from '../parameter/trust.ts';
import type { Candidate } from './choose-cluster.ts';
import type { CountedCluster, CutoverComparison } from './compare-clusters.ts';

/** The facts that a restore plan is based on. */
export interface RestoreContext {
  readonly deployment: Deployment;
  readonly request: RestoreRequest;
  /** The time of an earlier empty restore, if that is the only reason that the request has `empty`. */
  readonly emptySince?: string | undefined;
  readonly region: string;
  readonly replicationGroupId: string;
  readonly backups: readonly StoredBackup[];
  /** The cluster with the ID `replicationGroupId`, if it exists. */
  readonly cluster: ClusterView | undefined;
  /** Clients have written to that cluster, so it no longer matches its backup. */
  readonly isUsed?: boolean | undefined;
  /** Its key count at its last successful health check. */
  readonly lastKeyCount?: number | undefined;
  /** Its current key count. Read only if clients have left it. */
  readonly oldCluster?: CountedCluster | undefined;
  /** The parameter points clients to that cluster, whether or not they can write to it. */
  readonly isPublished?: boolean;
  /** Clients use the other cluster in this Region. */
  readonly isSiblingActive?: boolean;
  /** That cluster is in an isolated network, and clients are outside it. Never set for a test. */
  readonly isIsolated?: boolean;
  /** Both IDs, in a Region with a spare. */
  readonly candidates?: readonly Candidate[];
  /** The request must specify which of the two clusters to move clients to. */
  readonly isAmbiguous?: true | undefined;
  /** The known state of the cluster that clients use. */
  readonly present?: CurrentCluster | undefined;
  /** The ID belongs to a standalone node in the configuration. */
  readonly isStandaloneNodeId?: boolean;
  /** When clients moved to a cluster other than `replicationGroupId`. */
  readonly promotedAt?: string | undefined;
  /** The Global Datastore that the cluster is a member of. */
  readonly globalDatastore?: string | undefined;
  /** The datastore that the cache is a backup copy of. */
  readonly sourceDatastore?: string | undefined;
  /** The DNS record or this Region's parameter does not point to the active cluster yet. */
  readonly mayHaveClients?: boolean;
  /** Another restore of the cache that started earlier. */
  readonly run?: RestoreExecution | undefined;
  /** The cache requires a restore test, and no test or restore has loaded its data. */
  readonly isUnproven?: boolean;
  /** Present for a test. */
  readonly test?: TestFacts | undefined;
  /** The Region that currently serves clients, if any. */
  readonly servingRegion: string | undefined;
  /** An incorrect parameter that some clients are using. */
  readonly staleParameter?: SuspectParameter | undefined;
  /**
   * For a request with `existing`: the contents of both clusters. Undefined if clients already use the target cluster.
   */
  readonly sides?: Pick<CutoverComparison, 'from' | 'to'> | undefined;
  readonly now: Date;
}

/** Whether the cluster `replicationGroupId` serves the clients. */
export const isServing = ({ servingRegion, region, isSiblingActive }: RestoreContext): boolean =>
  servingRegion === region && !isSiblingActive;

export interface TestFacts {
  readonly id: string;
  /** The cluster with the ID `id`, if it exists. */
  readonly cluster: ClusterView | undefined;
  /** Clients cannot write, or their location is unknown, so a real restore may follow. */
  readonly isOutage: boolean;
}
