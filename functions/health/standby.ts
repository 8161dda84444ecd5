import { valueIfAnswered } from '../shared/call-result.ts';
import { isLoginRefusal } from '../shared/redis-errors.ts';
import type { Observation } from '../state/observation.ts';
import { highestRecord } from '../state/published-record.ts';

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

/** Why the cache of this secondary Region cannot be read. Undefined if it can, or if no read was tried. */
export const standbyDown = ({ here, touch }: Pick<Observation, 'here' | 'touch'>): string | undefined => {
  const local = valueIfAnswered(touch)?.local;
  if (local === undefined) return undefined;
  if (local.reach === 'unreachable') return `the cache in ${here} does not answer: ${local.detail ?? local.reach}`;
  const refusal = [local, ...local.shards].find((part) => isLoginRefusal(part.refusal))?.refusal;
  return refusal && `the cache in ${here} refuses the login of TouchCache: ${refusal}`;
};
