import { getReplicationGroupId } from '../../contract/config-regions.ts';
import { AnotherRegionPromoted, PublicationFailed } from '../../contract/errors.ts';
import type { Intent } from '../../contract/journal.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { Region } from '../../contract/region.ts';
import { withActualRoles } from '../../decision/promoted.ts';
import type { Ports } from '../../ports.ts';
import type { DatastoreContext } from '../../state/observation.ts';
import { buildPublishedEndpoint, getPromotionTime, type PreviousPublication } from '../../state/published-parameter.ts';
import { getSinglePrimary, isStandalone } from '../../state/roles.ts';
import type { CallResult, GroupView } from '../../views.ts';

interface Publication extends DatastoreContext {
  readonly intent: Intent;
  /** The currently published endpoint, if it could be read. */
  readonly previous: PreviousPublication | undefined;
}

/**
 * Builds this Region's endpoint parameter for the intent's epoch, using the current endpoints from ElastiCache.
 * Publishes only the actual state: throws unless the local API reports this Region as the sole PRIMARY, or the
 * promotion is complete and the API has not caught up. A cluster that has left its Global Datastore is published as
 * separated, but only if the separation was requested under this intent or is already published.
 */
export const buildPrimaryParameter = async (
  { clock, topology }: Pick<Ports, 'clock' | 'topology'>,
  { localRegion, name, datastore, intent, previous }: Publication,
): Promise<PublishedEndpoint> => {
  const [group, member] = await Promise.all([
    topology.readGroup(localRegion, datastore.globalReplicationGroupId),
    topology.readMember(localRegion, getReplicationGroupId(datastore, localRegion)),
  ]);
  if (member.outcome !== 'answered')
    throw new PublicationFailed(`the endpoints could not be read: ${member.detail}`, { cause: member });
  const wasSeparated =
    intent.separateCalledAt !== undefined || (previous?.primaryRegion === localRegion && previous.separated);
  const separated = isStandalone(member.value) && wasSeparated === true;
  const roles = withActualRoles(group, { intent, acceptsWrites: false, now: clock.now().getTime() });
  if (!separated) assertPrimary(localRegion, roles, intent);
  const promotedAt = getPromotionTime(intent, previous);
  return buildPublishedEndpoint(member.value, {
    datastore: name,
    region: localRegion,
    epoch: intent.epoch,
    tls: datastore.access.tls,
    promotedAt,
    separated,
    previous,
  });
};

/**
 * A view that reports the old primary, or no primary, may be stale, so `PublicationFailed` lets the caller read it
 * again. A view that reports a third Region is not stale.
 */
const assertPrimary = (localRegion: Region, group: CallResult<GroupView>, { from }: Pick<Intent, 'from'>): void => {
  if (group.outcome !== 'answered')
    throw new PublicationFailed(`the roles could not be read: ${group.detail}`, { cause: group });
  const primary = getSinglePrimary(group.value);
  if (primary === localRegion) return;
  if (primary === undefined || primary === from)
    throw new PublicationFailed(`${localRegion} currently reports ${primary ?? 'no single Region'} as PRIMARY`);
  throw new AnotherRegionPromoted(`${primary} is now the primary`);
};
