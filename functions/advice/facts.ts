import type { Region } from '../contract/region.ts';
import type { Availability } from '../health/availability.ts';

/**
 * What is known of a datastore, as far as the next step depends on it. Pages and runs take the facts from their
 * evidence, and gdf from what the Regions have stored.
 *
 * Invariant: a member is set only for something that was read. `undefined`, `false` and an empty list mean "not seen",
 * and never "not so". No member is optional, so the compiler finds a source that forgets a fact.
 */
export interface Facts {
  /** The verdict: who can write. */
  readonly availability: Availability;

  /** The primary, by ElastiCache. */
  readonly primary: Region | undefined;
  /** A member Region has found that the primary sends no data, or does not answer. */
  readonly isPrimarySilent: boolean;
  /** The primary refuses the login of the health checks, or one of their commands. */
  readonly isLoginRefused: boolean;
  /** The secondary that would take over. Its own Region has confirmed that role. */
  readonly standby: Standby | undefined;
  /** Set in the primary's Region: the Global Datastore has no secondary, or no other Region answers there. */
  readonly others: 'none' | 'silent' | undefined;
  /** The observer's Region, if it cannot read its own role. */
  readonly blind: Region | undefined;

  /** The Region that clients are led to, if its cluster has left the Global Datastore. */
  readonly separated: Region | undefined;
  /** The Region that would take over, if people take its cluster out of the Global Datastore, and clients use another one. */
  readonly leaving: Region | undefined;
  /** The Region that has replaced the published primary, or may have. */
  readonly successor: Region | undefined;
  /** The Regions name different primaries. */
  readonly isContested: boolean;
  /** The primary, if it answers and the parameters still lead to a secondary. */
  readonly unpublished: Region | undefined;

  /** The Regions in which a run waits for approval. */
  readonly asking: readonly Region[];
  readonly underWay: UnderWay | undefined;

  /** The open problem that matters most. */
  readonly problem: Located | undefined;
  /** A Region whose switch restricts automation. */
  readonly paused: Region | undefined;
  /** What else stands between served clients and an all-clear. */
  readonly remark: Remark | undefined;

  /** Set by gdf. `nothing`: no Region has the datastore. `unpublished`: none has published it yet. */
  readonly deployed: 'nothing' | 'unpublished' | undefined;
  /** Set by gdf: the Regions and services that it could not read. */
  readonly unread: readonly string[];

  /** Set for the answer to a run that changed nothing. */
  readonly stopped: Stopped | undefined;
}

export interface Standby {
  readonly region: Region;
  /** Its cache does not answer, or refuses the failover functions. */
  readonly isDown: boolean;
  /** The Region that should take over before this one. */
  readonly after: Region | undefined;
}

/** `takeover`: another Region is being promoted. `checks`: a new primary waits for its first health checks. */
export type UnderWay =
  | { readonly kind: 'run' | 'checks'; readonly region: Region }
  | { readonly kind: 'promotion'; readonly region: Region; readonly calledAt: number; readonly ageMs: number }
  | { readonly kind: 'change'; readonly ageMs: number }
  | { readonly kind: 'takeover' | 'gameDay' };

/** A row of the catalogue of problems, or an alarm. */
export interface Located {
  readonly reason: string;
  readonly region: Region;
}

export type Remark =
  | ({ readonly code: 'CheckClients' | 'ReadAlarm' | 'WatchObstacle' | 'AwaitEnd' } & Located)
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

export interface Stopped {
  readonly region: Region;
  /** Who wanted the run: automation, or a person who asked for a failover or a switchover. */
  readonly request: 'automatic' | 'failover' | 'switchover';
  /** `overtaken`: something has changed since the run's check. `slow`: its evidence became too old. */
  readonly by: 'otherRun' | 'overtaken' | 'slow' | 'people' | 'alreadyPrimary' | 'change' | 'arrivingData' | 'guard';
}
