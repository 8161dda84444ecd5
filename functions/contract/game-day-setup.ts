import type { Datastore } from './config.ts';
import type { Region } from './region.ts';

/* These stand apart from `game-day.ts`, whose schemas `Reconcile` would otherwise load. */

/**
 * The Region that takes over on game days: the first Region of the preference that is not home. Undefined without game
 * days.
 */
export const awayOf = ({ gameDays, preference }: Pick<Datastore, 'gameDays' | 'preference'>): Region | undefined =>
  gameDays && preference.find((region) => region !== gameDays.home);

/**
 * The journal keys under which a game day notes when a rehearsal succeeded. The finding `RehearsalOverdue` is based on
 * them.
 */
export const rehearsed = {
  gameDay: 'rehearsed game-day',
  alarm: 'rehearsed alarm',
  promotion: 'rehearsed promotion',
} as const;
