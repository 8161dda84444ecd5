import type { Config, Datastore } from '../contract/config.ts';
import type { GameDayPause, Inability, Obstacle, Outage, ReconcileMemory } from '../contract/journal.ts';
import type { Region } from '../contract/region.ts';
import type { Settings } from '../contract/settings.ts';
import type { Topic } from '../paging/outage-log.ts';
import type { Page } from '../paging/pages/page.ts';
import type { Ports } from '../ports.ts';
import type { Problem } from '../problems/problem.ts';
import type { Copies } from '../publication/plain-copies.ts';
import type { Releases } from '../state/releases.ts';
import type { PlanInput, ReconcileAction } from './action.ts';

export type ReconcilePorts = Omit<Ports, 'bus' | 'queue' | 'rehearsal' | 'separation'>;

/** The work of one invocation of `Reconcile` on one datastore. */
export interface Pass {
  readonly settings: Settings;
  readonly name: string;
  readonly datastore: Datastore;
  /** Unique per invocation. The owner of the claim is named after it. */
  readonly requestId: string;
  /** This pass was started by one that had waited for a promotion, and does not wait itself. */
  readonly follows?: boolean | undefined;
  /** Set if the passes before this one failed. */
  readonly failing?: Failing | undefined;
}

/** What a pass knows once it has observed. */
export interface Observed extends PlanInput {
  /** What the journal holds. `memory` is the same, plus the failure that only the warm function remembers. */
  readonly stored: ReconcileMemory | undefined;
  /** A run that may be alive holds the claim. */
  readonly isClaimed: boolean;
  readonly readiness: Readiness;
  readonly copies: Copies;
  /** What this pass found against this Region, and against the preferred one. */
  readonly inabilities: readonly Inability[];
}

/** What a pass knows once it has planned. */
export interface Planned extends Observed {
  readonly action: ReconcileAction;
}

/** What a pass knows once it has applied its action. */
export interface Applied extends Planned {
  /** The pass published this Region as the primary, so what it observed of the outage is stale. */
  readonly hasPublished: boolean;
  /** All that is wrong, the most urgent first. */
  readonly problems: readonly Problem[];
  readonly retrigger: Retrigger;
  readonly releases?: Releases;
  readonly causes: Causes;
}

/** What only other Regions know of the troubles that this primary sees. */
export interface Causes {
  /** The pause of a game day, as the Region that holds it has noted it. */
  readonly gameDayPause: GameDayPause | undefined;
  /** The problems of each Region that does not follow this one. */
  readonly obstacles: ReadonlyMap<Region, readonly Obstacle[]>;
}

/** What a pass knows once it has paged all but its differences. */
export type Paged = Applied & Pick<ReconcileMemory, 'emptiedNotedAt' | 'adoptionNotedAt'>;

/** When the outage began, and the runs that were started for it. */
export type Retrigger = Pick<ReconcileMemory, 'downSince' | 'attempts' | 'lastAttemptAt' | 'prospect'>;

/** What would hinder the next failover, and when that was last checked. */
export interface Readiness {
  /** The TTL of the DNS record is too long for a failover, even if the record leads where it should. */
  readonly isTtlTooLong: boolean;
  readonly obstacles: readonly Obstacle[];
  readonly checkedAt: string | undefined;
}

/** The journal's outage in this pass. */
export interface OutageNow extends Pick<Config, 'fewerWakes' | 'approveInConsole'> {
  readonly outage: Outage;
  readonly now: number;
}

/** A page about an outage that people need now. */
export interface DuePage {
  readonly topic: Topic;
  readonly page: Page;
  readonly replaced?: Region;
  /** The outage has become worse since its last page. */
  readonly wakesAgain?: boolean;
}

/** What a warm function remembers of passes that failed. The journal cannot hold it, because it may be what fails. */
export interface Failing {
  readonly reason: string;
  readonly detail: string;
  readonly since: number;
  readonly lastAt: number;
  /** How many passes have failed in a row. */
  readonly passes: number;
  readonly pagedAt?: number;
}
