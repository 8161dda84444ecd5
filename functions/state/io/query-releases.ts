import type { Region } from '../../contract/region.ts';
import { attemptOrUnknown } from '../../shared/call-result.ts';
import type { Observation } from '../observation.ts';
import { listOtherMemberRegions } from '../published-parameter.ts';
import { isReleaseCheckDue, type Releases } from '../releases.ts';

interface ReleaseQuery extends Pick<Observation, 'localRegion' | 'published'> {
  readonly known: Releases | undefined;
  readonly now: number;
}

/**
 * Asks the other Regions whether they derive cutover epochs from the clock, and returns the state to store. The
 * previous response is kept for a Region that does not respond, and an unreachable Region is not queried. Never
 * rejects.
 */
export const queryReleases = async (
  usesClockEpochsIn: (region: Region) => Promise<boolean>,
  { localRegion, published, known: storedReleases, now }: ReleaseQuery,
): Promise<Releases> => {
  const getLastConfirmedAt = async (region: Region): Promise<number | undefined> => {
    const previous = storedReleases?.datingSeenAt?.[region];
    if (published.get(region)?.outcome === 'dark' || !isReleaseCheckDue(previous, now)) return previous;
    const result = await attemptOrUnknown(() => usesClockEpochsIn(region));
    if (result.outcome !== 'answered') return previous;
    return result.value ? now : undefined;
  };
  const results = await Promise.all(
    listOtherMemberRegions({ localRegion, published }).map(async (region) => ({
      region,
      at: await getLastConfirmedAt(region),
    })),
  );
  const confirmedRegions = results.flatMap(({ region, at }) => (at === undefined ? [] : [[region, at] as const]));
  return confirmedRegions.length === 0 ? {} : { datingSeenAt: Object.fromEntries(confirmedRegions) };
};
