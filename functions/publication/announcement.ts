import { type Epoch, maxEpochCounter } from '../contract/epoch.ts';
import { redisKeys } from '../contract/names.ts';
import type { Announcement } from '../contract/touch.ts';
import type { Problem } from '../problems/problem.ts';
import { compareEpochs, findEpochAbove, formatEpoch, getEpochTime } from '../shared/epoch.ts';
import { hourMs } from '../shared/time.ts';

/**
 * Returns the epoch to write to the key, if any. Clients follow the highest epoch that they have seen, so the key is
 * never lowered. A key that was restored from a backup or written in error may point to another Region with a higher
 * epoch than the published one. Only an even higher epoch brings its clients back, and only a caller that is certain of
 * the primary may write it. If the counter is exhausted, the key keeps the maximum counter and only its Region changes.
 * Clients then follow after a restart.
 */
export const getNextAnnouncement = (
  { epoch: currentEpoch }: Announcement,
  { published, isCertain }: { readonly published: Epoch; readonly isCertain: boolean },
): Epoch | undefined => {
  if (currentEpoch === undefined || compareEpochs(currentEpoch, published) < 0) return published;
  const { region } = published;
  if (!isCertain || currentEpoch.region === region) return undefined;
  return findEpochAbove(currentEpoch, region) ?? { counter: maxEpochCounter, region };
};

/**
 * Whether an epoch is too far ahead to have come from a clock, so that cutovers will not outrank it. Clock skew between
 * Regions is far smaller.
 */
export const isAheadOfClock = (epoch: Epoch, now: number): boolean => getEpochTime(epoch) > now + hourMs;

/**
 * Reports a key that points to the primary with a fabricated epoch. Clients can write, but some may miss the next
 * cutover. Only an operator can fix this, because every client must discard the epoch that it has cached.
 */
export const detectFalseEpoch = (
  { epoch }: Announcement,
  { published, now }: { readonly published: Epoch; readonly now: number },
): Problem | undefined => {
  if (epoch?.region !== published.region || compareEpochs(epoch, published) <= 0 || !isAheadOfClock(epoch, now))
    return undefined;
  const isMaxCounter = epoch.counter === maxEpochCounter;
  return {
    reason: 'PrimaryNotAnnounced',
    of: 'false epoch',
    detail: `the key ${redisKeys.primary} contains "${formatEpoch(epoch)}" instead of "${formatEpoch(published)}", because someone wrote a false epoch`,
    action:
      'Once all Regions are responding, set the key as described in the runbook. Then restart the clients that follow it, and restart each proxy without its epoch file.',
    facts: isMaxCounter
      ? ['No higher epoch is available. If clients that follow the key cannot write, restart them now.']
      : [],
    isDaily: true,
    afterMs: 0,
  };
};

/** Returns the reason why the key does not point clients to the published primary. Undefined if it does. */
export const findAnnouncementProblem = ({ epoch, refusal }: Announcement, published: Epoch): string | undefined => {
  if (epoch?.region === published.region && compareEpochs(epoch, published) >= 0) return undefined;
  const comparison = epoch && compareEpochs(epoch, published) > 0 ? 'higher' : 'lower';
  const contents = epoch ? `contains the ${comparison} epoch "${formatEpoch(epoch)}"` : 'contains no epoch';
  const errorSuffix = refusal === undefined ? '' : ` (the cache responds with ${refusal})`;
  return `the key ${redisKeys.primary} ${contents} instead of "${formatEpoch(published)}"${errorSuffix}`;
};
