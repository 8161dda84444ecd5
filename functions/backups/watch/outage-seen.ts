import type { ClusterView, RestoreExecution } from '../../backup-ports.ts';
import type { Cluster } from '../../contract/backup-clusters.ts';
import type { Manifest } from '../../contract/manifest.ts';
import type { RestoreFinding } from '../../contract/restore-checks.ts';
import type { CallResult } from '../../ports.ts';
import type { CacheOutage } from '../advice/next-step.ts';
import type { CacheHere } from '../catalog.ts';
import type { Counted } from '../restore/compare-clusters.ts';
import type { CacheAvailability } from './observation.ts';

/** What a page knows of the ways out of an outage. */
export interface WaysOut {
  readonly used?: CacheOutage['used'];
  /** The cluster that a restore would create. Default: the first one of the Region that clients do not use. */
  readonly refuge?: Cluster;
  /** The cluster that has its id, if there is one. */
  readonly unused?: ClusterView | undefined;
  /** What that cluster holds, if it is available. */
  readonly held?: Counted | undefined;
  /** The Region of that cluster does not answer. */
  readonly isRefugeSilent?: boolean;
  /** `refuge` is in the Region of the clients, and the other Region has a free id too. */
  readonly isFreeAbroad?: boolean;
  /** The last good backup in the Region that pages. */
  readonly backup?: CallResult<Manifest | undefined> | undefined;
  /** What the last check found against a restore. */
  readonly obstacles?: readonly RestoreFinding[] | undefined;
  /** The restore that runs, or else one that somebody has just stopped. */
  readonly run?: RestoreExecution | undefined;
  readonly stopped?: RestoreExecution | undefined;
}

export interface CacheOutageSeen extends CacheHere, WaysOut {
  /** The cluster to which clients are directed. */
  readonly inUse: Cluster;
  readonly availability: CacheAvailability;
  /** Some clients may follow a parameter that is not confirmed. */
  readonly hasDoubt?: boolean;
  readonly outage: string | undefined;
  readonly now: Date;
}
