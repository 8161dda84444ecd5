import type { Epoch } from '../contract/epoch.ts';
import { redisKeys } from '../contract/names.ts';
import type { Announcement } from '../contract/touch.ts';
import { compareEpochs, epochAbove, formatEpoch } from '../shared/epoch.ts';
import type { Observation } from '../state/observation.ts';
import { localShards } from '../state/own-region.ts';

/** What the key that names the primary holds in this Region's cache. Undefined if its shard was not asked, or not read. */
export const announcementIn = (touch: Observation['touch']): Announcement | undefined =>
  localShards(touch).find(({ announcement }) => announcement !== undefined)?.announcement;

/**
 * The epoch that the key must get, if any. Clients follow the highest epoch that they have seen, so the key never gets a
 * lower one. A key from a backup or from a mistake may name another Region under a higher epoch than the published one.
 * Only a still higher epoch brings its clients back, and only a caller that knows the primary for certain may write it.
 */
export const nextAnnouncement = (
  { epoch: found }: Announcement,
  { published, isCertain }: { readonly published: Epoch; readonly isCertain: boolean },
): Epoch | undefined => {
  if (found === undefined || compareEpochs(found, published) < 0) return published;
  return isCertain && found.region !== published.region ? epochAbove(found, published.region) : undefined;
};

/** Why the key does not lead clients to the published primary. Undefined if it does. */
export const whyUnannounced = ({ epoch, refusal }: Announcement, published: Epoch): string | undefined => {
  if (epoch?.region === published.region && compareEpochs(epoch, published) >= 0) return undefined;
  const holds = epoch ? `holds "${formatEpoch(epoch)}"` : 'holds no epoch';
  const refused = refusal === undefined ? '' : ` (the cache answers ${refusal})`;
  return `the key ${redisKeys.primary} ${holds} instead of "${formatEpoch(published)}"${refused}`;
};
