import type { Epoch } from '../contract/epoch.ts';
import { redisKeys } from '../contract/names.ts';
import type { Announcement } from '../contract/touch.ts';
import { compareEpochs, epochAbove, formatEpoch } from '../shared/epoch.ts';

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
  const order = epoch && compareEpochs(epoch, published) > 0 ? 'higher' : 'lower';
  const holds = epoch ? `holds the ${order} epoch "${formatEpoch(epoch)}"` : 'holds no epoch';
  const refused = refusal === undefined ? '' : ` (the cache answers ${refusal})`;
  return `the key ${redisKeys.primary} ${holds} instead of "${formatEpoch(published)}"${refused}`;
};
