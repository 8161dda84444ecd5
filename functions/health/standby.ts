import type { Region } from '../contract/region.ts';
import { findTimeout, withTimeoutCause } from '../shared/cache-timeout.ts';
import { dayMs } from '../shared/time.ts';
import { describeLocalAuthFailure } from '../state/local-region.ts';
import type { Observation } from '../state/observation.ts';
import { getHighestEpochParameter } from '../state/published-parameter.ts';

/**
 * If this Region is the published primary, lists the Regions that it cannot reach. A Region that was replaced is
 * excluded for a day, because operators know that it is down and are notified when it recovers.
 */
export const listUnreachableStandbys = (observation: Observation): Region[] => {
  const { localRegion, groups, incident, readAt } = observation;
  if (getHighestEpochParameter(observation)?.primaryRegion !== localRegion) return [];
  const { replaced, since = '' } = incident.outage ?? {};
  const recentlyReplaced = readAt - Date.parse(since) < dayMs ? replaced : undefined;
  return [...groups].flatMap(([region, { outcome }]) =>
    outcome === 'dark' && region !== localRegion && region !== recentlyReplaced ? region : [],
  );
};

/** Whether all other Regions are unreachable from this Region. */
export const isIsolated = ({ localRegion, groups }: Observation): boolean =>
  [...groups].every(([region, { outcome }]) => region === localRegion || outcome === 'dark');

/**
 * Returns the reason why no other Region could take over from this primary. Undefined if one could, or if operators
 * already know.
 */
export const findNoStandbyReason = (observation: Observation): string | undefined => {
  const { localRegion } = observation;
  const unreachableRegions = listUnreachableStandbys(observation);
  return isIsolated(observation) && unreachableRegions.length > 0
    ? `${localRegion} cannot reach ElastiCache in ${unreachableRegions.join(' and ')}`
    : undefined;
};

/**
 * Returns the reason why this secondary Region's cache cannot be read. Undefined if it can be read, or if its address
 * is unknown.
 */
export const findStandbyDownReason = ({
  localRegion,
  touchResult,
}: Pick<Observation, 'localRegion' | 'touchResult'>): string | undefined => {
  if (touchResult.outcome !== 'answered')
    return `the cache in ${localRegion} could not be checked: ${touchResult.detail}`;
  const { local } = touchResult.value;
  if (local === undefined) return undefined;
  if (local.reach === 'unreachable')
    return withTimeoutCause(
      `the cache in ${localRegion} is not responding: ${local.detail ?? local.reach}`,
      findTimeout(local),
    );
  const authFailure = describeLocalAuthFailure(touchResult);
  return (
    authFailure &&
    `the cache in ${localRegion} ${authFailure}. Check the secret in ${localRegion}, and the permissions of its user`
  );
};
