import type { Region } from '../contract/region.ts';
import type { Assessed } from '../health/assessed.ts';
import { isAlone } from '../health/standby.ts';
import type { Observation } from '../state/observation.ts';
import { ownLoginRefusal, untriedWrites } from '../state/own-region.ts';

/** What `Reconcile` has observed, and the evidence does not hold. */
export interface Beside {
  /** No other Region answers here. Either they are away, or this one is cut off and another may take over. */
  readonly isAlone: boolean;
  /** The Region that should take over first does not answer here. Advice needs no witness for that. */
  readonly isPreferredDark: boolean;
  /** This Region is the primary, and its own cache refuses our login. */
  readonly isLoginRefused: boolean;
  /** Why the cache of this secondary could not be read, for example because it refuses our login. */
  readonly unread: string | undefined;
  /** The primary, if it answers and clients are led elsewhere. */
  readonly unpublished: Region | undefined;
}

/** Pure. */
export const besideEvidence = (observation: Observation, { evidence, situation }: Assessed): Beside => {
  const { roles, preferred } = evidence;
  const isDark = (region: Region | undefined): boolean =>
    region !== undefined && observation.groups.get(region)?.outcome === 'dark';
  return {
    isAlone: isAlone(observation),
    isPreferredDark: isDark(preferred),
    isLoginRefused: roles.here === 'PRIMARY' && ownLoginRefusal(observation.touch) !== undefined,
    unread: roles.here === 'SECONDARY' ? untriedWrites(observation) : undefined,
    unpublished: situation.name === 'unpublished' && !isDark(roles.primary) ? roles.primary : undefined,
  };
};
