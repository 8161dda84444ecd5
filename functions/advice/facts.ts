import type { Region } from '../contract/region.ts';
import type { Availability } from '../health/availability.ts';

/**
 * The facts about a datastore that determine the next step. Pages and runs derive them from their evidence, and gdf
 * derives them from the state stored in each Region.
 *
 * Invariant: a field is only set for something that was actually read. `undefined`, `false` and an empty list mean "not
 * observed", never "not the case". A required field lets the compiler catch a source that omits a fact.
 */
export interface Facts {
  /** Whether clients can write. */
  readonly availability: Availability;

  /** ElastiCache cannot find the Global Datastore, or any cluster that the observer has read. */
  readonly isDeleted: boolean;
  /** The primary Region, according to ElastiCache. */
  readonly primary: Region | undefined;
  /** A member Region has detected that the primary has stopped sending data or is not responding. */
  readonly isPrimaryUnresponsive: boolean;
  /** The primary rejects the health checks' credentials, or one of their commands. */
  readonly isAuthRejected: boolean;
  /** The secondary that would take over. The secondary's Region has confirmed its role. */
  readonly standby: Standby | undefined;
  /**
   * Set in the primary Region if the Global Datastore has no secondary (`none`) or no other Region responds (`silent`).
   */
  readonly otherRegions: 'none' | 'silent' | undefined;
  /** The observer's Region, if it cannot read its own role. */
  readonly regionWithUnknownRole: Region | undefined;

  /** The Region that clients are pointed to, if its cluster has left the Global Datastore. */
  readonly separated: Region | undefined;
  /**
   * The Region that would take over, if an operator is removing its cluster from the Global Datastore and clients use a
   * different cluster.
   */
  readonly detachingRegion: Region | undefined;
  /** The Region that has replaced, or may have replaced, the published primary. */
  readonly successor: Region | undefined;
  /** The observer has read both Regions, and their roles and parameters prove that `successor` has taken over. */
  readonly isSuccessorConfirmed?: boolean;
  /** The Regions report different primaries. */
  readonly isContested: boolean;
  /** The primary Region, if it is responding but the parameters still point to a secondary's endpoint. */
  readonly unpublished: Region | undefined;

  /** The Regions in which a run is waiting for approval. */
  readonly regionsAwaitingApproval: readonly Region[];
  /** The Region to which an operator has declined to fail over during this outage. */
  readonly declinedTarget: Region | undefined;
  readonly activity: Activity | undefined;

  /** The most important open problem. */
  readonly problem: RegionalIssue | undefined;
  /** A Region whose automation switch restricts automation. */
  readonly paused: Region | undefined;
  /** Anything else that prevents an all-clear although clients can write. */
  readonly caveat: StatusCaveat | undefined;

  /**
   * Set by gdf. `nothing`: the datastore is not deployed in any Region. `unpublished`: no Region has published its
   * endpoint yet.
   */
  readonly deploymentState: 'nothing' | 'unpublished' | undefined;
  /** Set by gdf: the Regions and services that it could not read. */
  readonly unreadable: readonly string[];

  /** Set when building the response to a run that changed nothing. */
  readonly stopped: StoppedRun | undefined;
}

export interface Standby {
  readonly region: Region;
  /** The standby's cache is not responding, or rejects the failover functions. */
  readonly isDown: boolean;
  /** The Region that takes precedence over this standby. */
  readonly precededBy: Region | undefined;
}

/** `takeover`: another Region is being promoted. `checks`: a new primary is waiting for its first health checks. */
export type Activity =
  | { readonly kind: 'run' | 'checks'; readonly region: Region }
  | { readonly kind: 'promotion'; readonly region: Region; readonly calledAt: number; readonly ageMs: number }
  | { readonly kind: 'change'; readonly ageMs: number }
  | { readonly kind: 'takeover' | 'gameDay' };

/** A problem from the catalogue, or an alarm, with the Region in which it occurs. */
export interface RegionalIssue {
  readonly reason: string;
  readonly region: Region;
}

export type StatusCaveat =
  | ({ readonly code: 'CheckClients' | 'ReadAlarm' | 'WatchObstacle' | 'AwaitEnd' } & RegionalIssue)
  | {
      readonly code:
        | 'CheckLink'
        | 'AwaitOutageEnd'
        | 'AwaitRegion'
        | 'CheckReconcile'
        | 'AwaitReadiness'
        | 'AwaitRecheck';
      readonly region: Region;
    }
  | { readonly code: 'EndCooldown'; readonly until: number };

export interface StoppedRun {
  readonly region: Region;
  /** Who started the run: automation, or an operator who requested a failover or a switchover. */
  readonly request: 'automatic' | 'failover' | 'switchover';
  /**
   * `overtaken`: the situation changed after the run's check. `slow`: the run's evidence became too old. `people`: the
   * approval request was declined or not answered.
   */
  readonly cause: 'otherRun' | 'overtaken' | 'slow' | 'people' | 'alreadyPrimary' | 'change' | 'arrivingData' | 'guard';
}
