import type { Epoch } from '../../contract/epoch.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { MemberView } from '../../ports.ts';
import { epochOfMove, highestEpoch, nextEpoch, sameEpoch } from '../../shared/epoch.ts';
import { clusterNamedBy } from '../../state/named-cluster.ts';
import type { Observation } from '../../state/observation.ts';
import {
  highestPublished,
  namesEndpointsOf,
  publishedOf,
  rivals,
  unreadParameters,
} from '../../state/published-parameter.ts';
import { doAllDate, type Releases } from '../../state/releases.ts';
import type { CacheHere } from '../catalog.ts';
import { isSame } from '../clusters.ts';

interface Occasion {
  readonly id: string;
  readonly member: MemberView;
  readonly now: Date;
  /** An epoch that clients may have seen, even though no parameter contains it. */
  readonly floor?: Epoch | undefined;
  /** The value that clients should have, in case the highest one is an edit. */
  readonly believed?: PublishedEndpoint | undefined;
  /** Set by a restore. An operator requested it, so it outranks a restore in a Region that cannot be read. */
  readonly move?: Releases;
}

/**
 * Builds the value that points to a cluster in this Region. If the highest known value already does, its epoch is kept.
 */
export const parameterHere = (
  subject: CacheHere & Pick<Observation, 'published'>,
  { id, member, now, floor, believed, move }: Occasion,
): PublishedEndpoint => {
  const { here: region, name: datastore } = subject;
  const { tls } = subject.cache.access;
  const [highest, unread] = [highestPublished(subject), unreadParameters(subject)];
  const seen = highestEpoch([highest?.epoch, floor]);
  const at = move && doAllDate(move, rivals(subject)) ? now.getTime() : undefined;
  const isRight =
    highest?.primaryRegion === region && sameEpoch(highest.epoch, seen) && namesEndpointsOf(highest, member, tls);
  if (isRight && (at === undefined || unread.length === 0)) return highest;
  const epoch = move ? epochOfMove(seen, { region, unread, at }) : nextEpoch(seen, region);
  // New endpoints for the same cluster are not a cutover. Backups are evaluated against the time that clients started
  // using a cluster.
  const last = believed ?? highest;
  const isUsed = last !== undefined && isSame(clusterNamedBy(subject.cache, last), { region, id });
  const since = isUsed && highestEpoch([last.epoch, floor])?.region === region ? last.promotedAt : undefined;
  const promotedAt = since !== undefined && Date.parse(since) < now.getTime() ? since : now.toISOString();
  return publishedOf(member, { datastore, region, epoch, tls, promotedAt });
};
