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

/** The intent in this Region's journal, if it is for this Region and no higher epoch can be read. */
export const ownIntent = (observation: Observation): Intent | undefined => {
  const { intent } = observation.incident;
  const highest = highestReadEpoch(observation);
  const isNewest = intent && (!highest || compareEpochs(intent.epoch, highest) >= 0);
  return isNewest && intent.to === observation.here && isPossible(intent, observation) ? intent : undefined;
};

/** Clocks within one Region differ by less than this. */
const skewWithinRegionMs = minuteMs;

/**
 * Whether our own code can have written this intent: its time is not in the future, and only a run notes a promotion.
 * Any other intent was written by somebody else, and is no reason to publish this Region.
 */
const isPossible = (intent: Intent, { readAt }: Observation): boolean =>
  Date.parse(intent.calledAt) <= readAt + skewWithinRegionMs && !(isPromotion(intent) && isReconcile(intent.owner));

/**
 * Whether the API of the Region that a parameter names confirms it: that Region is the only PRIMARY, or the parameter
 * says `separated` and its cluster belongs to no Global Datastore.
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

/** What `TouchCache` read of this Region's shards. Empty if it gave no result. */
export const localShards = (touch: Observation['touch']): readonly ShardReading[] =>
  valueIfAnswered(touch)?.local?.shards ?? [];

/** What the key that names the primary holds in this Region's cache. Undefined if its shard was not asked, or not read. */
export const announcementIn = (touch: Observation['touch']): Announcement | undefined =>
  localShards(touch).find(({ announcement }) => announcement !== undefined)?.announcement;

/** How this Region's cache refuses our login or one of our commands, to follow its name. Undefined if it does not. */
export const ownLoginRefusal = (touch: Observation['touch']): string | undefined => {
  const { refusal: atEntry, shards = [], detail } = valueIfAnswered(touch)?.local ?? {};
  return describeLoginRefusal({
    refusal: [atEntry, ...shards.map(({ refusal }) => refusal)].find(isLoginRefusal),
    detail,
  });
};

/** Why it is unknown whether this Region's shards take writes. Undefined if it is known. */
export const untriedWrites = ({ touch, member }: Pick<Observation, 'touch' | 'member'>): string | undefined => {
  if (touch.outcome !== 'answered') return `TouchCache: ${touch.detail}`;
  const { shards = [], cutShort, detail } = touch.value.local ?? {};
  const refusesUs = ownLoginRefusal(touch);
  if (refusesUs) return `the cache ${refusesUs}`;
  if (cutShort === 'working' && shards.every((shard) => shard.refusal === undefined)) return `TouchCache: ${detail}`;
  return member.outcome === 'answered' ? undefined : `the cluster cannot be read: ${member.detail}`;
};

/** Why this Region, as a primary, is not shown to take writes. */
export const noWrites = (observation: Observation): string => {
  const { here, member } = observation;
  const what = standsAlone({ member }) ? 'on its own' : 'PRIMARY';
  const untried = untriedWrites(observation);
  if (untried !== undefined) return `${here} is ${what}, and no write was tried: ${untried}`;
  const [refusal, detail] = [ownRefusal(observation), valueIfAnswered(observation.touch)?.local?.detail];
  return `${here} is ${what} but ${refusal ? `answers ${describeRefusal({ refusal, detail })}` : 'not every shard takes writes'}`;
};

/** The error code with which a shard of this Region refused a command. */
export const ownRefusal = ({ touch }: Pick<Observation, 'touch'>): string | undefined =>
  refusalIn(valueIfAnswered(touch)?.local);

/** A cache may refuse even the list of its shards. */
export const refusalIn = (local: TouchAnswer['local']): string | undefined =>
  local?.refusal ?? local?.shards.find(({ refusal }) => refusal !== undefined)?.refusal;
