import type { ReconcileMemory } from '../../contract/journal.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { Availability } from '../../health/availability.ts';
import { transientMs } from '../../problems/catalogue.ts';
import { lastPagedAt } from '../../problems/memory.ts';
import type { Problem } from '../../problems/problem.ts';
import { type Edits, endpointEdit, hasForeignHost } from '../../publication/edits.ts';
import { valueIfAnswered } from '../../shared/call-result.ts';
import { describeError } from '../../shared/errors.ts';
import { minuteMs } from '../../shared/time.ts';
import { targetOf } from '../../state/published-parameter.ts';
import { isReported } from '../../state/reported-endpoints.ts';
import { refugeOf } from '../checks/refuge.ts';
import { doubtOf } from '../parameter/trust.ts';
import type { CachePass, FollowedRecord, PassPlan } from './plan-pass.ts';

/** All that a pass has found, planned and done. */
export interface EndedPass extends CachePass, Pick<PassPlan, 'isInUse' | 'isServing'> {
  readonly followed: FollowedRecord;
}

/** The other Region repairs what it can within this time, and a call that failed is repeated. */
const repairMs = 3 * minuteMs;

/** What a pass has found, besides an outage. */
export const problemsIn = (pass: EndedPass): readonly Problem[] => {
  const { here, cache, unconfirmed, unpublished, followed, published, availability, isInUse, isServing } = pass;
  const found: Problem[] = [];
  const removed = removedSpareOf(pass);
  const doubted = unconfirmed ? doubtOf(unconfirmed.doubted) : (unpublished ?? followed.replaced);
  const doubt = removed === undefined ? doubted : `clients use ${removed}, which the configuration no longer has`;
  if (doubt) found.push({ reason: 'Unconfirmed', detail: doubt, afterMs: repairMs });
  if (followed.failure !== undefined)
    found.push({ reason: 'RecordNotChanged', detail: describeError(followed.failure), afterMs: transientMs });
  if (isInUse && availability?.isLoginRefused) {
    const todo =
      'Correct the secret, or the commands that its user may run. Until then no outage of this cache may be seen.';
    found.push({ reason: 'PrimaryOutOfReach', detail: availability.detail, todo, afterMs: transientMs });
  }
  // A Region that could restore the cache is away, and cannot say so itself.
  const of = refugeOf(cache, here);
  if (isServing && cache.restore[of] && published.get(of)?.outcome === 'dark') {
    const detail = `Parameter Store in ${of} does not answer ${here}, and a restore there needs it`;
    const todo = `Check the AWS Health Dashboard for ${of}. Until it is back, no backup can be restored there.`;
    found.push({ reason: 'StandbyAway', of, detail, todo });
  }
  return found;
};

/** The edits that a pass has found in this Region's parameters, whether or not it could repair them. */
export const editsIn = ({ here, name, stored, judged, noted, copies }: EndedPass): Edits => {
  const isRefuted = judged.some(({ region, verdict }) => region === here && verdict === 'refuted');
  const last = valueIfAnswered(noted);
  // The endpoints of the last confirmed value were real. They may have changed since, or their cluster may be deleted.
  const wasConfirmed = (own: PublishedEndpoint): boolean =>
    last !== undefined && isReported(own, [{ ...last, region: last.primaryRegion }]);
  const isWrong = (own: PublishedEndpoint): boolean =>
    (isRefuted && !wasConfirmed(own)) || hasForeignHost(own, last && targetOf(last));
  return { endpoint: endpointEdit(name, stored.get(here), isWrong), plain: copies.edit };
};

/** The spare that the configuration has lost, until a parameter is confirmed again. */
export const removedSpareOf = ({ removedSpare, confirmed }: EndedPass): string | undefined =>
  confirmed ? undefined : removedSpare;

/** Whether some clients may follow another parameter. One that was paged as wrong, and cannot be read, may still be. */
export const isDoubted = (
  { unconfirmed, followed, published, isServing }: EndedPass,
  memory?: ReconcileMemory,
): boolean => {
  const isUnread = isServing && [...published.values()].some(({ outcome }) => outcome !== 'answered');
  return (
    unconfirmed !== undefined ||
    followed.replaced !== undefined ||
    (isUnread && lastPagedAt(memory, 'Unconfirmed') !== undefined)
  );
};

/** A test write that passed says nothing of those clients. */
export const inDoubt = ({ detail }: Availability): Availability => ({
  state: 'unknown',
  detail: `${detail}, but a parameter is not confirmed`,
});
