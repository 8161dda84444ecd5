import type { Datastore } from './config.ts';
import type { Region } from './region.ts';

/* These definitions are separate from `game-day.ts`, so that `Reconcile` does not load that file's schemas. */

/**
 * Returns the Region that takes over during game days: the first Region in `preference` other than `home`. Undefined if
 * game days are not configured.
 */
export const getGameDayTarget = ({
  gameDays,
  preference,
}: Pick<Datastore, 'gameDays' | 'preference'>): Region | undefined =>
  gameDays && preference.find((region) => region !== gameDays.home);

/**
 * The journal keys under which a game day records when each rehearsal last succeeded. The `RehearsalOverdue` finding is
 * based on them.
 */
export const rehearsalKeys = {
  gameDay: 'rehearsed game-day',
  alarm: 'rehearsed alarm',
  promotion: 'rehearsed promotion',
} as const;
