import type { Region } from '../../contract/region.ts';
import { attemptOrUnknown } from '../../shared/call-result.ts';
import type { Observation } from '../observation.ts';
import { otherMemberRegions } from '../published-parameter.ts';
import { isReleaseDue, type Releases } from '../releases.ts';

interface ReleaseQuery extends Pick<Observation, 'here' | 'published'> {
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
  { here, published, known, now }: ReleaseQuery,
): Promise<Releases> => {
  const lastConfirmedAt = async (region: Region): Promise<number | undefined> => {
    const before = known?.datingSeenAt?.[region];
    if (published.get(region)?.outcome === 'dark' || !isReleaseDue(before, now)) return before;
    const result = await attemptOrUnknown(() => usesClockEpochsIn(region));
    if (result.outcome !== 'answered') return before;
    return result.value ? now : undefined;
  };
  const all = await Promise.all(
    otherMemberRegions({ here, published }).map(async (region) => ({ region, at: await lastConfirmedAt(region) })),
  );
  const confirmed = all.flatMap(({ region, at }) => (at === undefined ? [] : [[region, at] as const]));
  return confirmed.length === 0 ? {} : { datingSeenAt: Object.fromEntries(confirmed) };
};
