import type { Region } from '../contract/region.ts';
import { highestRecord } from './own-role.ts';
import { type Observation, valueIfAnswered } from './readings.ts';
import { onlyPrimary } from './weigh-roles.ts';

/**
 * Says that clients are directed to a Region that is not the primary. Undefined if they are directed to the primary.
 */
export const leadsElsewhere = (primary: Region | undefined, published: Region | undefined): string | undefined =>
  primary === published ? undefined : `the primary is ${primary}, and clients are led to ${published ?? 'nowhere'}`;

/**
 * Like `leadsElsewhere`, but only if every Region that answers sees `primary` as the primary, and the Region to which
 * clients are directed is among them. Then that Region's record is only older than the promotion. This is certain
 * enough to inform people, but not to promote a Region, because views may be stale.
 */
export const agreedElsewhere = (observation: Observation, primary: Region): string | undefined => {
  const { groups } = observation;
  const published = highestRecord(observation)?.primaryRegion;
  if (published === undefined || valueIfAnswered(groups.get(published)) === undefined) return undefined;
  const views = [...groups.values()].flatMap((look) => valueIfAnswered(look) ?? []);
  return views.every((view) => onlyPrimary(view) === primary) ? leadsElsewhere(primary, published) : undefined;
};
