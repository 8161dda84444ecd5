import type { ClusterView, RestoreExecution } from '../../backup-ports.ts';
import type { Deployment } from '../../contract/deployment.ts';
import type { RestoreRequest } from '../../contract/restore.ts';
import type { Present } from '../../contract/restore-checks.ts';
import type { FoundBackup } from '../choose-backup.ts';
import type { Doubted } from '../parameter/trust.ts';
import type { Candidate } from './choose-cluster.ts';
import type { Move } from './compare-clusters.ts';

/** The facts on which the plan of a restore is based. */
export interface RestoreFacts {
  readonly deployment: Deployment;
  readonly request: RestoreRequest;
  /** Set if the request has `empty` only because of an earlier empty restore, at this time. */
  readonly emptySince?: string | undefined;
  readonly region: string;
  readonly replicationGroupId: string;
  readonly found: readonly FoundBackup[];
  /** The cluster `replicationGroupId`, if it exists. */
  readonly cluster: ClusterView | undefined;
  /** Clients have written to that cluster, so it no longer holds what its backup does. */
  readonly isUsed?: boolean | undefined;
  /** The parameter leads clients to that cluster, whether or not it serves them. */
  readonly isPublished?: boolean;
  /** Clients use the other cluster of this Region. */
  readonly isBeside?: boolean;
  /** Both ids of a Region with a spare. */
  readonly candidates?: readonly Candidate[];
  /** The request must say to which of them clients move. */
  readonly isAmbiguous?: true | undefined;
  /** The cluster that clients use, as far as it is known. */
  readonly present?: Present | undefined;
  /** The id is that of a lone node in the configuration. */
  readonly isIdOfNode?: boolean;
  /** Since when clients use another cluster than `replicationGroupId`. */
  readonly promotedAt?: string | undefined;
  /** The Global Datastore of which that cluster is a member. */
  readonly memberOf?: string | undefined;
  /** The datastore of which the cache is a copy. */
  readonly copyOf?: string | undefined;
  /** The DNS record, or this Region's parameter, has not followed the cluster in use. */
  readonly mayHaveClients?: boolean;
  /** Another restore of the cache, which began earlier. */
  readonly run?: RestoreExecution | undefined;
  /** The cache needs a proof, and none is seen. */
  readonly isUnproven?: boolean;
  /** Present for a test. */
  readonly test?: TestFacts | undefined;
  /** The Region that serves clients now, if any. */
  readonly servedBy: string | undefined;
  /** A wrong parameter that some clients follow. */
  readonly misleading?: Doubted | undefined;
  /** For a request with `existing`: what the clusters hold. Absent if clients are led to that cluster already. */
  readonly sides?: Pick<Move, 'from' | 'to'> | undefined;
  readonly now: Date;
}

/** Whether the cluster `replicationGroupId` serves the clients. */
export const isServing = ({ servedBy, region, isBeside }: RestoreFacts): boolean => servedBy === region && !isBeside;

export interface TestFacts {
  readonly id: string;
  /** The cluster `id`, if it exists. */
  readonly cluster: ClusterView | undefined;
  /** Clients cannot write, or nobody knows where they are. A real restore may follow. */
  readonly isOutage: boolean;
}
