import type { Epoch } from '../../contract/epoch.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { MemberView } from '../../ports.ts';
import { cutoverEpoch, highestEpoch, nextEpoch, sameEpoch } from '../../shared/epoch.ts';
import { getPublishedCluster } from '../../state/named-cluster.ts';
import type { Observation } from '../../state/observation.ts';
import {
  buildPublishedEndpoint,
  highestPublished,
  matchesEndpoints,
  otherMemberRegions,
  unreadParameters,
} from '../../state/published-parameter.ts';
import { allUseClockEpochs, type Releases } from '../../state/releases.ts';
import type { LocalCache } from '../catalog.ts';
import { isSameCluster } from '../clusters.ts';

interface PublishContext {
  readonly id: string;
  readonly member: MemberView;
  readonly now: Date;
  /** An epoch that clients may have seen, even though no parameter contains it. */
  readonly floor?: Epoch | undefined;
  /** The value that clients should have, in case the highest one is an edit. */
  readonly believed?: PublishedEndpoint | undefined;
  /**
   * Set by a restore. Because an operator requested it, it takes precedence over a restore in a Region that cannot be
   * read.
   */
  readonly move?: Releases;
}

/**
 * Builds the value that points to a cluster in this Region. If the highest known value already does, its epoch is kept.
 */
export const buildLocalParameter = (
  subject: LocalCache & Pick<Observation, 'published'>,
  { id, member, now, floor, believed, move }: PublishContext,
): PublishedEndpoint => {
  const { here: region, name: datastore } = subject;
  const { tls } = subject.cache.access;
  const [highest, unread] = [highestPublished(subject), unreadParameters(subject)];
  const seen = highestEpoch([highest?.epoch, floor]);
  const at = move && allUseClockEpochs(move, otherMemberRegions(subject)) ? now.getTime() : undefined;
  const isCorrect =
    highest?.primaryRegion === region && sameEpoch(highest.epoch, seen) && matchesEndpoints(highest, member, tls);
  if (isCorrect && (at === undefined || unread.length === 0)) return highest;
  const epoch = move ? cutoverEpoch(seen, { region, unread, at }) : nextEpoch(seen, region);
  // New endpoints for the same cluster are not a cutover. Backups are evaluated against the time that clients started
  // using a cluster.
  const last = believed ?? highest;
  const isUsed = last !== undefined && isSameCluster(getPublishedCluster(subject.cache, last), { region, id });
  const since = isUsed && highestEpoch([last.epoch, floor])?.region === region ? last.promotedAt : undefined;
  const promotedAt = since !== undefined && Date.parse(since) < now.getTime() ? since : now.toISOString();
  return buildPublishedEndpoint(member, { datastore, region, epoch, tls, promotedAt });
};
