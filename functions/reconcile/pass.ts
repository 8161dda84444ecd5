import type { Datastore } from '../contract/config.ts';
import type { Incident, ReconcileMemory } from '../contract/journal.ts';
import type { Policy } from '../contract/policy.ts';
import type { Region } from '../contract/region.ts';
import type { Settings } from '../contract/settings.ts';
import type { Assessed } from '../health/assess.ts';
import type { Topic } from '../paging/outage-log.ts';
import type { Page } from '../paging/pages/page.ts';
import type { Ports } from '../ports.ts';
import { minuteMs } from '../shared/time.ts';
import type { Observation } from '../state/observation.ts';

/** The ports that `Reconcile` needs. */
export type ReconcilePorts = Omit<Ports, 'bus' | 'rehearsal' | 'separation'>;

/** The work of one invocation of `Reconcile` on one datastore. */
export interface Pass {
  readonly settings: Settings;
  readonly name: string;
  readonly datastore: Datastore;
  /** Unique per invocation. The owner of the claim is named after it. */
  readonly requestId: string;
  /** This turn was started by one that had waited for a promotion, and does not wait itself. */
  readonly follows?: boolean | undefined;
  /** The failures of the turns before this one, if they failed. */
  readonly failing?: Failing | undefined;
}

/** What `Reconcile` found but could not settle, and what people should know about it. */
export interface Difference extends Pick<Page, 'requests' | 'commands'> {
  readonly reason: string;
  readonly detail: string;
  /** Further lines for the page. */
  readonly facts?: readonly string[];
  /** How long the difference may last before it is paged, because it may pass by itself. */
  readonly pageAfterMs: number;
  /** People know it already, so it is paged only once a day. */
  readonly isReminder?: boolean;
}

/** What a turn of `Reconcile` knows when it decides whether people need a page about an outage. */
export interface Seen {
  readonly observation: Observation;
  readonly assessed: Assessed;
  /** A run is at work, and does not only wait. Such a run tells people itself. */
  readonly runsNow: boolean;
  /** This turn started a run, for the first time in some minutes. Such a run tells people itself. */
  readonly isStarting: boolean;
  /** This turn published this Region as the primary, so its readings of the outage are stale. */
  readonly hasPublished: boolean;
  /** A difference of this turn already tells people about the outage. */
  readonly isTold: boolean;
  /** The differences of earlier turns, and when they were paged. */
  readonly standing: ReconcileMemory['standing'];
  /** The difference that people are told of at once, if this turn found one. */
  readonly remains: string | undefined;
  /** What is published agrees with reality. */
  readonly isSettled: boolean;
}

/** A page that people need now. */
export interface News {
  readonly topic: Topic;
  readonly page: Page;
  readonly replaced?: Region;
}

/**
 * How long after the persistence the runs have time to tell people first: in the Region that takes over, and in the
 * other Regions.
 */
export const firstWordMs = 2 * minuteMs;
export const otherWordMs = 4 * minuteMs;

/**
 * Whether a run at work is left to tell people itself. `Reconcile` tells them if the run says nothing for longer than
 * its promotion may take.
 */
export const runWillPage = (
  runsNow: boolean,
  { claim, intent, outage }: Incident,
  { policy, now }: { policy: Policy; now: number },
): boolean => {
  const since = claim?.since ?? '';
  // If a run waited for people, its work begins with its call.
  const called = intent?.owner === claim?.owner ? intent?.calledAt : undefined;
  const last = Math.max(...[since, called ?? since, outage?.told.at(-1)?.at ?? since].map(Date.parse));
  return runsNow && now - last < policy.promotion * 1000 + otherWordMs;
};

/**
 * What a warm function remembers of turns that failed. The journal cannot hold this, because the journal may be what
 * fails.
 */
export interface Failing {
  readonly reason: string;
  readonly detail: string;
  readonly since: number;
  readonly lastAt: number;
  /** How many turns have failed in a row. */
  readonly turns: number;
  readonly toldAt?: number;
}
