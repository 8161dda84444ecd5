import { type Epoch, highestCounter } from '../../functions/contract/epoch.ts';
import { isAheadOfClock } from '../../functions/publication/announcement.ts';
import { formatEpoch, highestEpoch, parseEpoch } from '../../functions/shared/epoch.ts';
import type { Stage } from '../stage/stage.ts';
import { isA } from './events.ts';
import { reports } from './readings/pages.ts';
import { warnsOfStrayWrites } from './readings/statements.ts';
import type { Story } from './story.ts';

export const isOfKey = reports('PrimaryNotAnnounced');

/** Whether the key lost the last epoch that somebody had written, before a time. Then only its clients know that epoch. */
export const wasFalseEpochLost = ({ events }: Story, before: number): boolean => {
  const writtenAt = events.findLast((event) => event.at < before && isA(event, 'keyRaised'))?.at ?? before;
  return events.some((event) => event.at >= writtenAt && event.at < before && isA(event, 'keyLost'));
};

/** A client that keeps the highest epoch of the key until it restarts. */
interface Remembering {
  readonly restartIf: (holds: (epoch: Epoch | undefined) => boolean) => void;
}

/**
 * People follow the page about a false epoch, or about the key of a separated cluster. They restart at once the clients
 * that the last counter keeps from the primary, and follow the runbook once all is healed. Without a page, they act only
 * on the stated limit.
 */
export const mendFalseEpoch = (stage: Stage, story: Story, clients: readonly Remembering[]): void => {
  const { regions, see, caches, now } = stage;
  if (!story.pages.some(isOfKey) && !wasFalseEpochLost(story, story.healedAt)) return;
  const region = highestEpoch(regions.map((each) => see.published(each)?.epoch))?.region;
  if (region === undefined) return;
  for (const each of clients) each.restartIf((epoch) => epoch?.counter === highestCounter && epoch.region !== region);
  if (story.healedAt === story.beganAt) return;
  const isFalse = (epoch: Epoch | undefined): boolean => epoch !== undefined && isAheadOfClock(epoch, now());
  const counter = Math.floor((now() - Date.parse('2026-01-01')) / 1000);
  const keyIn = (each: string): Epoch | undefined => parseEpoch(see.announced(each) ?? '');
  const isStray = (each: string): boolean =>
    each !== region &&
    keyIn(each)?.region === each &&
    story.pages.some((page) => page.region === each && isOfKey(page) && warnsOfStrayWrites(page)) &&
    story.events.some((event) => isA(event, 'separatedByHand', each));
  const wrong = regions.filter((each) => isFalse(keyIn(each)) || isStray(each));
  for (const each of wrong.filter(see.takesWrites)) caches.overwriteKey(each, formatEpoch({ counter, region }));
  if (wrong.length === 0) for (const each of clients) each.restartIf(isFalse);
};
