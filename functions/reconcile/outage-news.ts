import type { Incident, ReconcileMemory } from '../contract/journal.ts';
import type { Policy } from '../contract/policy.ts';
import type { Region } from '../contract/region.ts';
import type { Topic } from '../domain/outage.ts';
import type { Page } from '../domain/pages/page.ts';
import type { Observation } from '../domain/readings.ts';
import type { Assessed } from '../domain/watch.ts';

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

const minuteMs = 60_000;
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
