import type { RestoreExecution } from '../../backup-ports.ts';
import type { Outage } from '../../contract/journal.ts';
import type { Region } from '../../contract/region.ts';
import type { InUse } from '../../contract/restore.ts';
import { followOutage, pagesSinceEnd, wasEndPaged } from '../../paging/outage-log.ts';
import { isPageDue } from '../../paging/repeat.ts';
import { ageOf, minuteMs } from '../../shared/time.ts';
import { inUseOf } from '../advice/condition.ts';
import type { CacheAvailability } from './observation.ts';

/** A cluster that heals itself does so within this time, so nobody is paged earlier. */
const unavailableForMs = 3 * minuteMs;

interface OutageCheck {
  readonly here: Region;
  /** The Region of the cluster that was checked. */
  readonly published: Region;
  readonly availability: CacheAvailability;
  /** A restore that somebody has stopped, if no other one runs. */
  readonly stopped?: RestoreExecution | undefined;
  /** When the pass began to read. It takes many seconds while a Region does not answer. */
  readonly beganAt?: number;
  readonly now: number;
}

export interface OutagePlan {
  /** The journal's outage after this check. */
  readonly to: Outage | undefined;
  readonly page?: { readonly topic: 'began' | 'over'; readonly since?: number; readonly wakesAgain?: boolean };
}

/** People are paged every hour while clients are not served, and once when they are served again. */
export const planOutage = (
  from: Outage | undefined,
  { here, published, availability, stopped, now, beganAt = now }: OutageCheck,
): OutagePlan => {
  const { state, isLoginRefused, isRegionSilent } = availability;
  // A cluster that refuses our login answers again. An outage that stayed open would hide the next one.
  const isServed = state === 'served' || isLoginRefused;
  // The Region that clients use pages about itself. Another Region pages only if that Region cannot.
  const isDown = published === here ? state === 'unserved' : isRegionSilent;
  if (!isServed && !isDown) return { to: from };
  // A restore has ended the outage during this pass, which has checked the cluster that clients have left.
  if (isDown && from?.servedSince && ageOf(from.servedSince, now) < now - beganAt) return { to: from };
  const to = followOutage(isServed ? from : withoutMove(from, now), { isServed, since: now, now });
  if (!to) return { to };
  if (isServed) return wasEndPaged(to) ? { to } : { to, page: { topic: 'over' } };
  return planDown(withCause(to, { refusal: inUseOf(published, availability).refusal, now }), { stopped, now });
};

/** Whether a page was due, and none is recorded. A pass may have crashed after it sent that page. */
export const mayBePaged = (outage: Outage, now: number): boolean =>
  outage.downSince !== undefined &&
  ageOf(outage.downSince, now) >= unavailableForMs &&
  pagesSinceEnd(outage).length === 0;

/** The note of a move is no outage. So a failure soon after it is no relapse, and has its own time. */
const withoutMove = (noted: Outage | undefined, now: number): Outage | undefined =>
  noted?.told[0]?.topic === 'follows' && noted.told.length === 1
    ? { since: new Date(now).toISOString(), told: [], revision: noted.revision }
    : noted;

/** gdf makes no test write, so it needs the refusal from the journal. */
const withCause = (outage: Outage, { refusal, now }: Pick<InUse, 'refusal'> & { readonly now: number }): Outage =>
  outage.cause?.refusal === refusal
    ? outage
    : {
        ...outage,
        cause: { ...(refusal && { refusal }), since: new Date(now).toISOString() },
        revision: outage.revision + 1,
      };

const planDown = (to: Outage, { stopped, now }: Pick<OutageCheck, 'stopped' | 'now'>): OutagePlan => {
  const { cause, told, downSince } = to;
  // `followOutage` dates each check that fails.
  const since = Date.parse(String(downSince));
  // People believe that the cache has its data, or wait for a restore. A stopped execution sends no page itself.
  const changes = cause?.refusal === undefined ? [cause?.since, stopped?.stoppedAt] : [];
  const news = changes.filter((time) => time !== undefined).filter((time) => told.every(({ at }) => at < time));
  const wakesAgain = news.some((time) => now - Date.parse(time) >= unavailableForMs);
  // The hourly page would bring the news before it has lasted, and would wake nobody.
  const awaitsNews = news.length > 0 && pagesSinceEnd(to).some(({ topic }) => topic === 'began');
  const isDue = now - since >= unavailableForMs && (wakesAgain || (!awaitsNews && isPageDue(to, 'began', now)));
  return isDue ? { to, page: { topic: 'began', since, wakesAgain } } : { to };
};
