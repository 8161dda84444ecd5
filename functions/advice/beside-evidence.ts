import type { Region } from '../contract/region.ts';
import type { Assessed } from '../health/assessed.ts';
import { isAlone } from '../health/standby.ts';
import type { Observation } from '../state/observation.ts';
import { ownLoginRefusal, untriedWrites } from '../state/own-region.ts';

/** Observations by `Reconcile` that are not part of the evidence. */
export interface Beside {
  /** No other Region responds. Either they are down, or this Region is isolated and another Region may take over. */
  readonly isAlone: boolean;
  /** The preferred standby Region is unreachable from this Region. Advice does not need a witness to confirm that. */
  readonly isPreferredDark: boolean;
  /** This Region is the primary, and its cache rejects our credentials. */
  readonly isLoginRefused: boolean;
  /** The reason why this secondary's cache could not be read, such as rejected credentials. */
  readonly unread: string | undefined;
  /** The primary Region, if it is responding but clients are pointed to another Region. */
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
