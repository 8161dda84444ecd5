import type { Intent } from '../contract/journal.ts';
import { isPromotion } from '../contract/journal.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import type { Announcement, ShardReading, TouchAnswer } from '../contract/touch.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { compareEpochs } from '../shared/epoch.ts';
import { describeLoginRefusal, describeRefusal, isLoginRefusal } from '../shared/redis-errors.ts';
import { minuteMs } from '../shared/time.ts';
import { isReconcile } from './claim.ts';
import { highestReadEpoch } from './journal-behind.ts';
import type { Observation } from './observation.ts';
import { isStandalone, primaryIn, standsAlone } from './roles.ts';

/** Returns the intent in this Region's journal, if it is for this Region and no higher epoch can be read. */
export const ownIntent = (observation: Observation): Intent | undefined => {
  const { intent } = observation.incident;
  const highest = highestReadEpoch(observation);
  const isNewest = intent && (!highest || compareEpochs(intent.epoch, highest) >= 0);
  return isNewest && intent.to === observation.here && isPossible(intent, observation) ? intent : undefined;
};

/** The maximum clock skew within one Region. */
const skewWithinRegionMs = minuteMs;

/**
 * Whether our own code could have written this intent: its time is not in the future, and only a run records a
 * promotion. Any other intent was written by someone else, and is not a reason to publish this Region.
 */
const isPossible = (intent: Intent, { readAt }: Observation): boolean =>
  Date.parse(intent.calledAt) <= readAt + skewWithinRegionMs && !(isPromotion(intent) && isReconcile(intent.owner));

/**
 * Whether a parameter is confirmed by the API in the Region that it points to. Either that Region is the only PRIMARY,
 * or the parameter is marked `separated` and its cluster does not belong to a Global Datastore.
 */
export const isConfirmed = (observation: Observation, { primaryRegion, separated }: PublishedEndpoint): boolean => {
  const { here, groups, member, separatedMembers } = observation;
  if (primaryIn(groups.get(primaryRegion)) === primaryRegion) return true;
  const alone = primaryRegion === here ? member : separatedMembers?.get(primaryRegion);
  return separated === true && alone?.outcome === 'answered' && isStandalone(alone.value);
};

/** Whether a test write was written and read back on every shard of this Region's cluster. */
export const takesWrites = ({ member, touch }: Pick<Observation, 'member' | 'touch'>): boolean => {
  const own = valueIfAnswered(member);
  const shards = valueIfAnswered(touch)?.local?.shards;
  if (!own || !shards) return false;
  return shards.length >= Math.max(1, own.shards.length) && shards.every(({ wrote }) => wrote === true);
};

/** Returns the readings of this Region's shards from `TouchCache`. Empty if it did not return a result. */
export const localShards = (touch: Observation['touch']): readonly ShardReading[] =>
  valueIfAnswered(touch)?.local?.shards ?? [];

/**
 * Returns the value of the key that identifies the primary in this Region's cache. Undefined if it was not requested or
 * its shard could not be read.
 */
export const announcementIn = (touch: Observation['touch']): Announcement | undefined =>
  localShards(touch).find(({ announcement }) => announcement !== undefined)?.announcement;

/**
 * Describes how this Region's cache rejects our credentials or one of our commands. The text follows the cache's name.
 * Undefined if it does not reject them.
 */
export const ownLoginRefusal = (touch: Observation['touch']): string | undefined => {
  const { refusal: atEntry, shards = [], detail } = valueIfAnswered(touch)?.local ?? {};
  return describeLoginRefusal({
    refusal: [atEntry, ...shards.map(({ refusal }) => refusal)].find(isLoginRefusal),
    detail,
  });
};

/** Returns the reason why it is unknown whether this Region's shards accept writes. Undefined if it is known. */
export const untriedWrites = ({ touch, member }: Pick<Observation, 'touch' | 'member'>): string | undefined => {
  if (touch.outcome !== 'answered') return `TouchCache: ${touch.detail}`;
  const { shards = [], cutShort, detail } = touch.value.local ?? {};
  const refusesUs = ownLoginRefusal(touch);
  if (refusesUs) return `the cache ${refusesUs}`;
  if (cutShort === 'working' && shards.every((shard) => shard.refusal === undefined)) return `TouchCache: ${detail}`;
  return member.outcome === 'answered' ? undefined : `the cluster cannot be read: ${member.detail}`;
};

/** Describes why this Region, as a primary, has not been shown to accept writes. */
export const noWrites = (observation: Observation): string => {
  const { here, member } = observation;
  const what = standsAlone({ member }) ? 'standalone' : 'PRIMARY';
  const untried = untriedWrites(observation);
  if (untried !== undefined) return `${here} is ${what}, and no write was attempted: ${untried}`;
  const [refusal, detail] = [ownRefusal(observation), valueIfAnswered(observation.touch)?.local?.detail];
  return `${here} is ${what} but ${refusal ? `responds with ${describeRefusal({ refusal, detail })}` : 'not every shard accepts writes'}`;
};

/** Returns the error code with which a local shard rejected a command. */
export const ownRefusal = ({ touch }: Pick<Observation, 'touch'>): string | undefined =>
  refusalIn(valueIfAnswered(touch)?.local);

/** A cache may even reject the request to list its shards. */
export const refusalIn = (local: TouchAnswer['local']): string | undefined =>
  local?.refusal ?? local?.shards.find(({ refusal }) => refusal !== undefined)?.refusal;
