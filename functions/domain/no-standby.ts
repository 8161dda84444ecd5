import { highestRecord } from './own-role.ts';
import type { Observation } from './readings.ts';

/**
 * Why no other Region could take over from this primary; undefined if one could. A Region that was just replaced does
 * not count: people know that it is away, and hear when it is back.
 */
export const noStandby = (observation: Observation): string | undefined => {
  const { here, groups, incident } = observation;
  const others = [...groups].filter(([region]) => region !== here);
  const isPrimary = highestRecord(observation)?.primaryRegion === here;
  if (!isPrimary || others.some(([, { outcome }]) => outcome !== 'dark')) return undefined;
  const unknown = others.flatMap(([region]) => (region === incident.outage?.replaced ? [] : [region]));
  return unknown.length === 0 ? undefined : `ElastiCache in ${unknown.join(' and ')} does not answer ${here}`;
};
