import { type Observation, valueIfAnswered } from './readings.ts';
import { isLoginRefusal } from './redis-errors.ts';

/** Why the cache of this secondary Region cannot be read. Undefined if it can, or if no read was tried. */
export const standbyDown = ({ here, touch }: Pick<Observation, 'here' | 'touch'>): string | undefined => {
  const local = valueIfAnswered(touch)?.local;
  if (local === undefined) return undefined;
  if (local.reach === 'unreachable') return `the cache in ${here} does not answer: ${local.detail ?? local.reach}`;
  const refusal = [local, ...local.shards].find((look) => isLoginRefusal(look.refusal))?.refusal;
  return refusal && `the cache in ${here} refuses the login of TouchCache: ${refusal}`;
};
