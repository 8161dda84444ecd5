import type { ClusterView } from '../../backup-ports.ts';
import type { RestoreRequest } from '../../contract/restore.ts';
import type { CurrentCluster } from '../../contract/restore-checks.ts';
import type { StoredBackup } from '../choose-backup.ts';
import type { SuspectParameter } from '../parameter/trust.ts';
import type { SlotChoice } from '../situation/choose-slot.ts';
import type { Situation } from '../situation/situation.ts';

/** The facts that a restore plan is based on. */
export interface RestoreContext {
  /** Only the run's own Region has been read. */
  readonly situation: Situation;
  readonly request: RestoreRequest;
  /** The time of an earlier empty restore, if that is the only reason that the request has `empty`. */
  readonly emptySince?: string | undefined;
  /** The cluster ID that the run works on. A test has an ID of its own. */
  readonly slot: SlotChoice;
  readonly backups: readonly StoredBackup[];
  /** The known state of the cluster that clients use. */
  readonly present?: CurrentCluster | undefined;
  /** The ID belongs to a standalone node in the configuration. */
  readonly isStandaloneNodeId?: boolean;
  /** Present for a test. */
  readonly test?: { readonly id: string; readonly cluster: ClusterView | undefined } | undefined;
  /** An incorrect parameter that some clients are using. */
  readonly staleParameter?: SuspectParameter | undefined;
}
