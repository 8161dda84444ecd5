import { type Epoch, maxEpochCounter } from '../../functions/contract/epoch.ts';
import { isAheadOfClock } from '../../functions/publication/announcement.ts';
import { findHighestEpoch, formatEpoch, parseEpoch } from '../../functions/shared/epoch.ts';
import type { Stage } from '../stage/stage.ts';
import { isA } from './events.ts';
import { endsProblem, reports } from './readings/pages.ts';
import { advisesRestart, warnsOfStrayWrites } from './readings/statements.ts';
import { MINUTE_MS, type Story } from './story.ts';

/** The counter that the runbook's commands derive from the clock. */
export const getClockCounter = (now: number): number => Math.floor((now - Date.parse('2026-01-01')) / 1000);

export const isAboutKey = reports('PrimaryNotAnnounced');
const isKeyResolved = endsProblem('PrimaryNotAnnounced');

/**
 * Whether the last manually written epoch disappeared from the key before the given time. Only the clients then
 * remember that epoch.
 */
export const wasFalseEpochLost = ({ events }: Story, before: number): boolean => {
  const writtenAt = events.findLast((event) => event.at < before && isA(event, 'keyRaised'))?.at ?? before;
  return events.some((event) => event.at >= writtenAt && event.at < before && isA(event, 'keyLost'));
};

/** A client that keeps the highest epoch of the key until it restarts. */
interface EpochKeepingClient {
  readonly restartIf: (holds: (epoch: Epoch | undefined) => boolean) => void;
}

/**
 * The operator follows a page about a false epoch or a separated cluster's key. Clients that the maximum counter keeps
 * away from the primary are restarted immediately, and the runbook is followed once all faults have ended. Without a
 * page, the operator acts only on the documented limit.
 */
export const repairFalseEpoch = (stage: Stage, story: Story, clients: readonly EpochKeepingClient[]): void => {
  const { regions, see, caches, now } = stage;
  if (!story.pages.some(isAboutKey) && !wasFalseEpochLost(story, story.healedAt)) return;
  const region = findHighestEpoch(regions.map((each) => see.published(each)?.epoch))?.region;
  if (region === undefined) return;
  for (const each of clients) each.restartIf((epoch) => epoch?.counter === maxEpochCounter && epoch.region !== region);
  const isAstray = (epoch: Epoch | undefined): boolean => epoch !== undefined && epoch.region !== region;
  const isJustResolved = story.pages.some(
    (page) => page.at > now() - MINUTE_MS && isKeyResolved(page) && advisesRestart(page),
  );
  const isHealed = story.healedAt !== story.beganAt;
  if (isJustResolved || (isHealed && wasFalseEpochLost(story, story.healedAt)))
    for (const each of clients) each.restartIf(isAstray);
  if (!isHealed) return;
  const isFalse = (epoch: Epoch | undefined): boolean => epoch !== undefined && isAheadOfClock(epoch, now());
  const counter = getClockCounter(now());
  const keyIn = (each: string): Epoch | undefined => parseEpoch(see.announced(each) ?? '');
  const isStray = (each: string): boolean =>
    each !== region &&
    keyIn(each)?.region === each &&
    story.pages.some((page) => page.region === each && isAboutKey(page) && warnsOfStrayWrites(page)) &&
    story.events.some((event) => isA(event, 'separatedByHand', each));
  const wrong = regions.filter((each) => isFalse(keyIn(each)) || isStray(each));
  for (const each of wrong.filter(see.acceptsWrites)) caches.overwriteKey(each, formatEpoch({ counter, region }));
  if (wrong.length === 0) for (const each of clients) each.restartIf(isFalse);
};
