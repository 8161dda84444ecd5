import type { Epoch } from '../../contract/epoch.ts';
import { hasWritableNode } from '../../decision/replication.ts';
import { findings } from '../../problems/catalogue.ts';
import type { Problem } from '../../problems/problem.ts';
import { detectFalseEpoch, findAnnouncementProblem, isAheadOfClock } from '../../publication/announcement.ts';
import { announce } from '../../publication/io/announce.ts';
import { valueOrUndefined } from '../../shared/call-result.ts';
import { touchCaches } from '../../state/io/touch-caches.ts';
import { acceptsWrites, getAnnouncement } from '../../state/local-region.ts';
import { isPublishedByOrigin } from '../../state/successor.ts';
import { getObservedPause } from '../../state/write-pause.ts';
import type { PlannedPass, ReconcilePorts } from '../pass.ts';
import { getFencingEpoch } from '../replaced.ts';
import { findKeyToSeparatedCluster, mayOverwriteKey } from '../wrong-key.ts';

/**
 * Writes the successor's epoch to the key in a replaced primary that still accepts writes, so that clients that can
 * reach only this cache stop writing to it. Returns the key's resulting epoch, if it was read. Never rejects.
 */
export const announceSuccessor = async (ports: ReconcilePorts, pass: PlannedPass): Promise<Epoch | undefined> => {
  const { observation } = pass;
  const { localRegion, name, datastore, localParameter, probe } = observation;
  const published = getFencingEpoch(pass);
  if (!published || getObservedPause(observation)) return getAnnouncement(observation.touchResult)?.epoch;
  const member = valueOrUndefined(observation.member);
  // A Region's cache may recover before its ElastiCache API. In that case, only the parameter has the cache's address.
  const isMemberUnreadable = !member && localParameter?.primaryRegion === localRegion;
  const cache = isMemberUnreadable ? { localParameter } : { member };
  const touchResult = isMemberUnreadable
    ? await touchCaches(ports, { localRegion, name, datastore, ...cache })
    : observation.touchResult;
  const current = getAnnouncement(touchResult);
  if (!current || !hasWritableNode({ touchResult, probe })) return current?.epoch;
  // When an operator sends clients back to this Region, the new epoch is derived from the clock. It could never outrank
  // a false epoch, which would keep clients here forever.
  const isCertain = current.epoch?.region === localRegion && isAheadOfClock(current.epoch, observation.readAt);
  const { announcement } = await announce(ports, observation, { cache, current, published, isCertain });
  return announcement.epoch;
};

/**
 * Keeps the key in this Region's cache in sync with the parameter, and returns any remaining problem. A cache that
 * still accepts writes after a separation also gets the key, which keeps new clients away from it. Never rejects.
 */
export const syncAnnouncement = async (ports: ReconcilePorts, pass: PlannedPass): Promise<Problem | undefined> => {
  const { action, observation } = pass;
  const current = getAnnouncement(observation.touchResult);
  if (!current || !acceptsWrites(observation)) return undefined;
  if (action.kind === 'hold' && action.reason === 'NotAMember') return findKeyToSeparatedCluster(observation, current);
  if (action.kind !== 'settled' || !action.parameter) return undefined;
  const published = action.parameter.epoch;
  if (published.region !== observation.localRegion && !isPublishedByOrigin(observation, published)) return undefined;
  const { announcement, blockingRegions } = await announce(ports, observation, {
    cache: { member: valueOrUndefined(observation.member) },
    current,
    published,
    isCertain: mayOverwriteKey(pass),
  });
  const detail = findAnnouncementProblem(announcement, published);
  if (detail === undefined)
    return published.region === observation.localRegion
      ? detectFalseEpoch(announcement, { published, now: observation.readAt })
      : undefined;
  if (blockingRegions.length === 0)
    return findKeyToSeparatedCluster(observation, announcement) ?? { reason: 'PrimaryNotAnnounced', detail };
  return {
    reason: 'PrimaryNotAnnounced',
    detail: `${detail}, because the deployment in ${blockingRegions.join(' and ')} does not have announcePrimary enabled`,
    action: findings.DeploymentsDiffer.action,
    afterMs: findings.DeploymentsDiffer.afterMs,
  };
};
