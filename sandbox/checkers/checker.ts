import type { Config } from '../../functions/contract/config.ts';
import type { Entry } from '../history.ts';

/**
 * Identifies a guarantee in docs/safety.md. N guarantees must never be violated, and L guarantees must always be met
 * eventually.
 */
export type GuaranteeId = `N${number}` | `L${number}`;

/** A violation of a guarantee. */
export interface Violation {
  readonly id: GuaranteeId;
  /** The time of the violation on the run's clock, in milliseconds. */
  readonly at: number;
  /** A one-sentence description, including the relevant values. */
  readonly message: string;
  /** The history entries that show the violation. Absent if the violation is that an entry is missing. */
  readonly entries?: readonly Entry[];
}

/** Checks one guarantee against the record of a run. */
export interface Checker {
  readonly id: GuaranteeId;
  readonly guarantee: string;
  /** Pure. Returns every violation. The list is empty if the guarantee was met or the record is inconclusive. */
  readonly check: (record: RunRecord) => readonly Violation[];
}

/**
 * A run as observed by the sandbox. The sandbox writes the entries, not the code under test. The exceptions are the
 * `log`, `page` and `decision` entries, which contain that code's output. `sandbox/history.ts` documents the fields of
 * each kind.
 */
export interface RunRecord {
  readonly entries: readonly Entry[];
  readonly config: Config;
  readonly groundTruth: GroundTruth;
}

/** Ground truth about a run that is not in any entry. */
export interface GroundTruth {
  readonly startedAt: number;
  /** When the last fault ended. Absent if a fault never ended. */
  readonly healedAt?: number;
  readonly endedAt: number;
  /** The Region of each datastore's primary at the start. */
  readonly primaries: Readonly<Record<string, string>>;
  /** The members' endpoints as ElastiCache returns them, by datastore and Region. */
  readonly hosts: Readonly<Record<string, Readonly<Record<string, MemberHosts>>>>;
  /** The endpoints of the spare clusters of backed-up caches. */
  readonly spares?: GroundTruth['hosts'];
  /** The port of each cache's clusters. A restored cluster keeps the port of its source. @default 6379 */
  readonly ports?: Readonly<Record<string, number>>;
  /** The number of shards of each datastore. @default 1 */
  readonly shards?: Readonly<Record<string, number>>;
  /** The applications' writes, oldest first. Absent if they were not recorded. */
  readonly writes?: readonly AcknowledgedWrite[];
  /** Passwords and tokens that must not appear anywhere. Compared as text. */
  readonly secrets?: readonly string[];
  /** The values that hostile inputs contained instead of an identifier. Compared as text. */
  readonly hostile?: readonly string[];
  /**
   * Whether the run continued until every function and workflow was idle. If so, anything unfinished will never finish.
   */
  readonly settled?: boolean;
  /** Whether alarms were only evaluated on demand, in which case an alarm that did not fire proves nothing. */
  readonly alarmsOnDemand?: boolean;
  /** Promotions that the scenario requires, each with its published endpoint and a deadline (L1). */
  readonly requiredPromotions?: readonly { readonly datastore: string; readonly to: string; readonly by: number }[];
}

/** An application write that a cluster acknowledged. */
export interface AcknowledgedWrite {
  readonly datastore: string;
  readonly at: number;
  /** The Region of the application. */
  readonly from: string;
  /** The Region of the cluster. */
  readonly acceptedBy: string;
  /** The zero-based index of the acknowledging shard. Undefined if the servers do not report it. */
  readonly shard?: number | undefined;
  /** Whether the write is present on the final primary. */
  readonly isPreserved: boolean;
}

export interface MemberHosts {
  readonly primary?: string | undefined;
  readonly reader?: string | undefined;
  readonly configuration?: string | undefined;
}
