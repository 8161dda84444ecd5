import type { Region } from '../../contract/region.ts';
import { attemptOrUnknown } from '../../shared/call-result.ts';
import type { Observation } from '../observation.ts';
import { rivals } from '../published-parameter.ts';
import { isReleaseDue, type Releases } from '../releases.ts';

interface Asking extends Pick<Observation, 'here' | 'published'> {
  readonly known: Releases | undefined;
  readonly now: number;
}

/**
 * Asks the other Regions whether they derive cutover epochs from the clock, and returns the state to store. The
 * previous answer is kept for a Region that does not respond, and an unreachable Region is not queried. Never rejects.
 */
export const askReleases = async (
  isDatingIn: (region: Region) => Promise<boolean>,
  { here, published, known, now }: Asking,
): Promise<Releases> => {
  const seenAtIn = async (region: Region): Promise<number | undefined> => {
    const before = known?.datingSeenAt?.[region];
    if (published.get(region)?.outcome === 'dark' || !isReleaseDue(before, now)) return before;
    const answer = await attemptOrUnknown(() => isDatingIn(region));
    if (answer.outcome !== 'answered') return before;
    return answer.value ? now : undefined;
  };
  const all = await Promise.all(
    rivals({ here, published }).map(async (region) => ({ region, at: await seenAtIn(region) })),
  );
  const dating = all.flatMap(({ region, at }) => (at === undefined ? [] : [[region, at] as const]));
  return dating.length === 0 ? {} : { datingSeenAt: Object.fromEntries(dating) };
};
