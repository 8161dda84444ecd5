import { formatEpoch } from '../../../functions/shared/epoch.ts';
import { isA } from '../events.ts';
import {
  type Finding,
  type Follower,
  formatStoryTime,
  isHindered,
  MINUTE_MS,
  type Snapshot,
  type Story,
} from '../story.ts';

const WITHIN_MS = 3 * MINUTE_MS;

/** A client's highest epoch points to the writer within three minutes of when its Region could have detected it. */
export const clientsFollow = (story: Story): readonly Finding[] => {
  const findings = new Map<string, Finding>();
  let since = new Map<string, number>();
  for (const look of story.looks) {
    const { at, writer, astray, isPartitioned } = look;
    const before = since;
    since = new Map();
    for (const client of astray.filter((each) => !isExcused(story, each, look))) {
      const { of, region, restarts, epoch } = client;
      // A repair may have to wait for the network, so the timer restarts when the partition ends.
      const id = [of, region, restarts, writer, isPartitioned].join();
      const from = before.get(id) ?? at;
      since.set(id, from);
      const kind = `not those of the ${of}${isPartitioned ? ', while a link is cut' : ''}`;
      if (at - from <= WITHIN_MS || findings.has(kind)) continue;
      const held = epoch ? `"${formatEpoch(epoch)}"` : 'no epoch';
      const text = `${region} could know of ${writer} from ${formatStoryTime(story, from)} on, and a client there has ${held} at ${formatStoryTime(story, at)}`;
      findings.set(kind, { kind, at, text });
    }
  }
  return [...findings.values()];
};

/**
 * Nothing is repaired while an automation switch is off (N9) or a service is down. However, a cutover must never need
 * its epoch repaired.
 */
const isExcused = (story: Story, { of, epoch }: Follower, { at, isPartitioned, informed }: Snapshot): boolean => {
  const past = story.events.filter((event) => event.at <= at);
  const isOff = at < story.healedAt && past.some((event) => isA(event, 'switchedOff') && !event.isInVain);
  const needsRepair = of === 'key' && (isPartitioned || !epoch || past.some((event) => isA(event, 'keyEdited')));
  // An exception to N31: clients keep the epoch of a reverted promotion until the Regions can reach each other.
  const promoted = story.promotions.findLast(({ until }) => until <= at)?.to;
  if (promoted !== undefined && promoted === epoch?.region && (isPartitioned || !informed.includes(promoted)))
    return true;
  return isHindered(story, at) || (isOff && needsRepair);
};
