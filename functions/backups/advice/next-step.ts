import type { ClusterView, RestoreExecution } from '../../backup-ports.ts';
import type { CallResult } from '../../ports.ts';
import { valueIfAnswered } from '../../shared/call-result.ts';
import { isUsable } from '../catalog.ts';
import type { Condition } from './condition.ts';

/**
 * What is known of a cache that takes no writes. The refuge is the Region that clients do not use. No member is
 * optional, so the compiler finds a source that forgets a fact.
 */
export interface CacheOutage {
  readonly condition: Condition;
  /** A restore of the cache is under way, in either Region. */
  readonly isRestoring: boolean;
  /** Somebody has just stopped a restore that can end the outage. */
  readonly isStopped: boolean;
  /** The cluster in use, and whether its own Region has settings for a restore. */
  readonly used: CallResult<ClusterView | undefined> | undefined;
  readonly isReplaceable: boolean;
  /** Undefined if the refuge could not be read. */
  readonly refuge: Refuge | undefined;
}

interface Refuge {
  /** The status of the cache's cluster there, if it exists. */
  readonly status: string | undefined;
  readonly isConfigured: boolean;
  /** A check has found that a restore there would fail. */
  readonly isHindered: boolean;
}

export type CacheStep =
  | 'EndRefusal'
  | 'AwaitRun'
  | 'AwaitCluster'
  | 'ChooseBackup'
  | 'ReadRefuge'
  | 'ResumeRestore'
  | 'CompareClusters'
  | 'ConfigureRestore'
  | 'ClearRefuge'
  | 'CorrectFindings'
  | 'Restore';

/** The one next step in an outage, for pages and gdf. A restore loses writes, so it comes last. */
export const nextCacheStep = ({
  condition,
  isRestoring,
  isStopped,
  used,
  isReplaceable,
  refuge,
}: CacheOutage): CacheStep => {
  // No run moves these clients, so waiting for one would not help.
  if (condition === 'refusing') return 'EndRefusal';
  if (isRestoring) return 'AwaitRun';
  if (isStopped) return 'ResumeRestore';
  // That cluster gets the clients, with or without a run.
  if (valueIfAnswered(used)?.status === 'creating') return 'AwaitCluster';
  // A rollback begins with a deletion.
  if (isDeleted(used) && isReplaceable && refuge?.status === undefined) return 'ChooseBackup';
  if (!refuge) return 'ReadRefuge';
  if (refuge.status === 'creating') return 'ResumeRestore';
  if (isUsable(refuge.status)) return 'CompareClusters';
  if (!refuge.isConfigured) return 'ConfigureRestore';
  if (refuge.status !== undefined) return 'ClearRefuge';
  return refuge.isHindered ? 'CorrectFindings' : 'Restore';
};

/** ElastiCache says that it is deleting the cluster, or has none with that id. */
export const isDeleted = (cluster: CacheOutage['used']): boolean =>
  cluster?.outcome === 'answered' && (cluster.value?.status ?? 'deleting') === 'deleting';

/**
 * No run continues with a cluster that has failed or is being deleted. A move within the Region of the clients needs a
 * second cluster there. Otherwise it leads to the one that has failed.
 */
export const isWorthResuming = (
  stopped: RestoreExecution | undefined,
  {
    published,
    refuge,
  }: { readonly published: string; readonly refuge: { region: string; status: string | undefined } },
): boolean =>
  stopped !== undefined &&
  !(refuge.region === stopped.region && isDoomed(refuge.status)) &&
  (!stopped.asked.existing || stopped.region !== published || (refuge.region === published && isUsable(refuge.status)));

/** A stopped restore has nothing left to do if clients have moved since it began, by that run or by a later one. */
export const unlessSuperseded = (
  stopped: RestoreExecution | undefined,
  movedAt: string | undefined,
): RestoreExecution | undefined => (stopped && movedAt && movedAt > stopped.startedAt ? undefined : stopped);

const isDoomed = (status = ''): boolean => status === 'deleting' || status.endsWith('failed');
