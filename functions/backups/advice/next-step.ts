import type { ClusterView, RestoreExecution } from '../../backup-ports.ts';
import { valueOrUndefined } from '../../shared/call-result.ts';
import type { CallResult } from '../../views.ts';
import { isUsableStatus } from '../clusters.ts';
import type { Condition } from './condition.ts';

/**
 * The known facts about a cache that does not accept writes. `target` is the restore target. No field is optional, so
 * the compiler catches a caller that omits a fact.
 */
export interface CacheOutage {
  readonly condition: Condition;
  /** A restore of the cache is in progress in either Region. */
  readonly isRestoring: boolean;
  /** Someone has just stopped a restore that could end the outage. */
  readonly isStopped: boolean;
  /** The active cluster, and whether it can be replaced in its own Region. */
  readonly used: CallResult<ClusterView | undefined> | undefined;
  readonly isReplaceable: boolean;
  /** The restore target is in an isolated network, and clients are outside it. */
  readonly isTargetIsolated: boolean;
  /** The restore target. Undefined if it could not be read. */
  readonly target: TargetState | undefined;
}

interface TargetState {
  /** The status of the target cluster, if it exists. */
  readonly status: string | undefined;
  readonly isConfigured: boolean;
  /** A check has found that a restore in that Region would fail. */
  readonly hasRestoreBlockers: boolean;
}

export type CacheStep =
  | 'EndRefusal'
  | 'AwaitRun'
  | 'AwaitCluster'
  | 'ChooseBackup'
  | 'RestoreInPlace'
  | 'ReadRefuge'
  | 'ResumeRestore'
  | 'CompareClusters'
  | 'ConfigureRestore'
  | 'ClearRefuge'
  | 'CorrectFindings'
  | 'Restore';

/** Returns the single next step in an outage, for pages and gdf. A restore loses writes, so it is the last option. */
export const getNextCacheStep = ({
  condition,
  isRestoring,
  isStopped,
  used,
  isReplaceable,
  isTargetIsolated,
  target,
}: CacheOutage): CacheStep => {
  // A restore does not move clients away from a cache that still responds, so waiting for one would not help.
  if (condition === 'refusing') return 'EndRefusal';
  if (isRestoring) return 'AwaitRun';
  if (isStopped) return 'ResumeRestore';
  // Clients will use the cluster once it is created, whether or not a restore runs.
  if (valueOrUndefined(used)?.status === 'creating') return 'AwaitCluster';
  if (isTargetIsolated && isReplaceable && condition !== 'unseen')
    return isDeleted(used) ? 'ChooseBackup' : 'RestoreInPlace';
  // A rollback begins by deleting the cluster.
  if (isDeleted(used) && isReplaceable && target?.status === undefined) return 'ChooseBackup';
  if (!target) return 'ReadRefuge';
  if (target.status === 'creating') return 'ResumeRestore';
  if (isUsableStatus(target.status)) return 'CompareClusters';
  if (!target.isConfigured) return 'ConfigureRestore';
  if (target.status !== undefined) return 'ClearRefuge';
  return target.hasRestoreBlockers ? 'CorrectFindings' : 'Restore';
};

/** Whether ElastiCache reports that the cluster is being deleted or does not exist. */
export const isDeleted = (cluster: CacheOutage['used']): boolean =>
  cluster?.outcome === 'answered' && (cluster.value?.status ?? 'deleting') === 'deleting';

/**
 * A run cannot resume with a cluster that has failed or is being deleted. A cutover within the clients' Region also
 * needs a second cluster in that Region. Otherwise, it would point clients to the failed cluster.
 */
export const shouldResumeRestore = (
  stoppedRestore: RestoreExecution | undefined,
  {
    published,
    target,
  }: { readonly published: string; readonly target: { region: string; status: string | undefined } },
): boolean =>
  stoppedRestore !== undefined &&
  !(target.region === stoppedRestore.region && isFailedOrDeleting(target.status)) &&
  (!stoppedRestore.asked.existing ||
    stoppedRestore.region !== published ||
    (target.region === published && isUsableStatus(target.status)));

/** A stopped restore is obsolete if clients have been moved since it began, by that run or a later one. */
export const discardIfSuperseded = (
  stoppedRestore: RestoreExecution | undefined,
  movedAt: string | undefined,
): RestoreExecution | undefined =>
  stoppedRestore && movedAt && movedAt > stoppedRestore.startedAt ? undefined : stoppedRestore;

const isFailedOrDeleting = (status = ''): boolean => status === 'deleting' || status.endsWith('failed');
