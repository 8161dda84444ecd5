import type { Region } from '../../functions/contract/region.ts';
import { isThrottled } from '../../functions/shared/call-result.ts';
import { explain, isRejected, type Place } from '../failure.ts';

/** Something that `gdf init` could not read, and the failure. Route 53 has no Region. */
export interface Unread {
  readonly what: string;
  readonly region?: Region;
  readonly detail: string;
}

/** One line for each failure. Regions that fail alike share a line, because a policy may deny dozens of them. Pure. */
export const describeUnread = (all: readonly Unread[], place: Omit<Place, 'region'>): readonly string[] => {
  const alike = Map.groupBy(
    all,
    ({ what, region, detail }) => `${what} ${region ? detail.replaceAll(region, '') : detail}`,
  );
  return [...alike.values()].flatMap((those) =>
    those.slice(0, 1).map(({ what, region, detail }) => {
      const where = region === undefined ? '' : ` in ${those.map((each) => each.region).join(', ')}`;
      const why =
        region !== undefined && isRejected(detail)
          ? 'the credentials are not accepted there, as in a Region that the account has not enabled'
          : explain(detail, { ...place, region: those.length > 1 ? 'these Regions' : (region ?? 'Route 53') });
      return `Could not read ${what}${where}: ${why}`;
    }),
  );
};

/**
 * Repeats a call that is still throttled after the SDK's own attempts and pauses. The quotas are those of the whole
 * account: Route 53 takes five requests a second.
 */
export const despiteThrottling = async <T>(call: () => Promise<T>, repetitions = 3): Promise<T> => {
  try {
    return await call();
  } catch (error) {
    if (repetitions === 0 || !isThrottled(error)) throw error;
    return despiteThrottling(call, repetitions - 1);
  }
};
