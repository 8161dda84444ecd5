import type { ClusterView, RestoreExecution } from '../../backup-ports.ts';
import type { Cluster } from '../../contract/backup-clusters.ts';
import type { Manifest } from '../../contract/manifest.ts';
import type { AlertKey } from '../../contract/page.ts';
import type { RestoreFinding } from '../../contract/restore-checks.ts';
import type { CallResult } from '../../views.ts';
import type { CacheOutage } from '../advice/next-step.ts';
import type { LocalCache } from '../cache-entry.ts';
import type { CountedCluster } from '../restore/compare-clusters.ts';
import type { CacheAvailability } from './observation.ts';

/** The recovery options that are known when an outage page is sent. */
export interface RecoveryOptions {
  readonly used?: CacheOutage['used'];
  /**
   * The restore target: the cluster that a restore would create. Defaults to the first cluster in the Region that
   * clients do not use.
   */
  readonly restoreTarget?: Cluster;
  /** The existing cluster with that ID, if any. */
  readonly unused?: ClusterView | undefined;
  /** That cluster's key count, if it is available. */
  readonly countedCluster?: CountedCluster | undefined;
  /** That cluster's Region is not responding. */
  readonly isTargetUnreachable?: boolean;
  /** `restoreTarget` is in the clients' Region, and the other Region also has a free ID. */
  readonly hasFreeIdInOtherRegion?: boolean;
  /** The last good backup in the Region that sends the page. */
  readonly backup?: CallResult<Manifest | undefined> | undefined;
  /** The restore blockers that the last check found. */
  readonly blockers?: readonly RestoreFinding[] | undefined;
  /** The running restore or, if there is none, one that was just stopped. */
  readonly run?: RestoreExecution | undefined;
  readonly stopped?: RestoreExecution | undefined;
}

export interface ObservedCacheOutage extends LocalCache, RecoveryOptions {
  /** The cluster that clients are pointed to. */
  readonly inUse: Cluster;
  readonly availability: CacheAvailability;
  /** Some clients may be following an unconfirmed parameter. */
  readonly hasUnconfirmed?: boolean;
  /** The dedup key for a page that expects a key loss, if the loss may continue its incident. */
  readonly expectedLossKey?: AlertKey | undefined;
  /** The severity to which the outage has risen since its last page. */
  readonly escalation?: number | undefined;
  readonly outage: string | undefined;
  readonly now: Date;
}

/** Whether the clients' Region does not respond to the observing Region, which may be a network partition. */
export const isClientRegionUnreachable = ({
  localRegion,
  inUse,
  availability,
}: Pick<ObservedCacheOutage, 'localRegion' | 'inUse' | 'availability'>): boolean =>
  inUse.region !== localRegion && availability.isRegionUnresponsive;

/** Whether the Region that sends the page has read its backups, and found no good one. */
export const lacksGoodBackup = ({ backup }: Pick<RecoveryOptions, 'backup'>): boolean =>
  backup?.outcome === 'answered' && !backup.value;
