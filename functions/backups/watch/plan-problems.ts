import type { ReconcileMemory } from '../../contract/journal.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { Availability } from '../../health/availability.ts';
import { transientMs } from '../../problems/catalogue.ts';
import { lastPagedAt } from '../../problems/memory.ts';
import type { Problem } from '../../problems/problem.ts';
import { describeEndpointEdit, type Edits, hasForeignHost } from '../../publication/edits.ts';
import { valueIfAnswered } from '../../shared/call-result.ts';
import { describeError } from '../../shared/errors.ts';
import { minuteMs } from '../../shared/time.ts';
import { getTargetHost } from '../../state/published-parameter.ts';
import { isReported } from '../../state/reported-endpoints.ts';
import { getRecoveryRegion } from '../checks/recovery-region.ts';
import { describeSuspectParameter } from '../parameter/trust.ts';
import type { CachePass, DnsSyncResult, PassPlan } from './plan-pass.ts';

/** Everything that a pass has found, planned and done. */
export interface CompletedCachePass extends CachePass, Pick<PassPlan, 'isInUse' | 'isServing'> {
  readonly followed: DnsSyncResult;
}

/** Within this time, the other Region repairs what it can and a failed call is retried. */
const repairMs = 3 * minuteMs;

/** Lists the problems that a pass has found, apart from an outage. */
export const listCacheProblems = (pass: CompletedCachePass): readonly Problem[] => {
  const { here, cache, unconfirmed, unpublished, followed, published, availability, isInUse, isServing } = pass;
  const found: Problem[] = [];
  const removed = getRemovedSpare(pass);
  const doubted = unconfirmed ? describeSuspectParameter(unconfirmed.doubted) : (unpublished ?? followed.replaced);
  const doubt = removed === undefined ? doubted : `clients use ${removed}, which is no longer in the configuration`;
  if (doubt) found.push({ reason: 'Unconfirmed', detail: doubt, afterMs: repairMs });
  if (followed.failure !== undefined)
    found.push({ reason: 'RecordNotChanged', detail: describeError(followed.failure), afterMs: transientMs });
  if (isInUse && availability?.isAuthRejected) {
    const todo =
      'Fix the secret or the command permissions of its user. Until then, an outage of this cache may go undetected.';
    found.push({ reason: 'PrimaryOutOfReach', detail: availability.detail, todo, afterMs: transientMs });
  }
  // An unreachable recovery Region cannot report that it is down, so this Region reports it.
  const of = getRecoveryRegion(cache, here);
  if (isServing && cache.restore[of] && published.get(of)?.outcome === 'dark') {
    const detail = `Parameter Store in ${of} is not responding to ${here}, and a restore in that Region depends on it`;
    const todo = `Check the AWS Health Dashboard for ${of}. Until it recovers, no backup can be restored there.`;
    found.push({ reason: 'StandbyAway', of, detail, todo });
  }
  return found;
};

/** Returns the edits that a pass found in this Region's parameters, whether or not it could repair them. */
export const findParameterEdits = ({ here, name, stored, judged, noted, copies }: CompletedCachePass): Edits => {
  const isRefuted = judged.some(({ region, verdict }) => region === here && verdict === 'refuted');
  const last = valueIfAnswered(noted);
  // The last confirmed value's endpoints were real, although they may have changed since or their cluster may have been
  // deleted.
  const wasConfirmed = (own: PublishedEndpoint): boolean =>
    last !== undefined && isReported(own, [{ ...last, region: last.primaryRegion }]);
  const isWrong = (own: PublishedEndpoint): boolean =>
    (isRefuted && !wasConfirmed(own)) || hasForeignHost(own, last && getTargetHost(last));
  return { endpoint: describeEndpointEdit(name, stored.get(here), isWrong), plain: copies.edit };
};

/** Returns the spare that was removed from the configuration, until a parameter is confirmed again. */
export const getRemovedSpare = ({ removedSpare, confirmed }: CompletedCachePass): string | undefined =>
  confirmed ? undefined : removedSpare;

/**
 * Whether some clients may be following a different parameter. A parameter that was paged as wrong and is now
 * unreadable may still be wrong.
 */
export const hasUnconfirmedParameter = (
  { unconfirmed, followed, published, isServing }: CompletedCachePass,
  memory?: ReconcileMemory,
): boolean => {
  const isUnread = isServing && [...published.values()].some(({ outcome }) => outcome !== 'answered');
  return (
    unconfirmed !== undefined ||
    followed.replaced !== undefined ||
    (isUnread && lastPagedAt(memory, 'Unconfirmed') !== undefined)
  );
};

/** A successful test write says nothing about clients that follow an unconfirmed parameter. */
export const markUnconfirmed = ({ detail }: Availability): Availability => ({
  state: 'unknown',
  detail: `${detail}, but a parameter is not confirmed`,
});
