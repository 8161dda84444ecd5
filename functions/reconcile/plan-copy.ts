import type { Intent } from '../contract/journal.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { compareEpochs, highestEpoch, sameEpoch } from '../state/epoch.ts';
import { publishedEpochs } from '../state/journal-behind.ts';
import type { Observation } from '../state/observation.ts';
import { isConfirmed, noWrites, ownIntent, takesWrites } from '../state/own-region.ts';
import { isGarbled, namesEndpointsOf, sameRecord } from '../state/published-record.ts';
import { onlyPrimary } from '../state/roles.ts';
import type { ReconcileAction } from './action.ts';
import { hold } from './action.ts';

/**
 * Copies a record with a higher epoch if the API of the Region that it names confirms it, even if this Region's own
 * view differs.
 */
export const planCopy = (observation: Observation, record: PublishedEndpoint): ReconcileAction | undefined => {
  const { here, groups, published } = observation;
  const mine = valueIfAnswered(published.get(here));
  if (mine && compareEpochs(record.epoch, mine.epoch) <= 0) return editedCopy(observation, mine);
  // A record that was replaced meanwhile is ignored, even if its Region still sees itself as the primary.
  if (isReplaced(observation, record)) return undefined;
  const own = valueIfAnswered(groups.get(here));
  const isMended = own !== undefined && onlyPrimary(own) === here && isGarbled(published.get(here));
  // This Region's own intent is newer than any copy of its earlier records.
  if (isMended && ownIntent(observation)) return undefined;
  const confirmed = isConfirmed(observation, record);
  const original = valueIfAnswered(published.get(record.primaryRegion));
  if (confirmed && original && compareEpochs(original.epoch, record.epoch) === 0)
    return { kind: 'copy', record: original };
  // This Region's own record was lost here, and another Region still has a copy.
  if (confirmed && record.primaryRegion === here) return restoreOwn(observation, record);
  if (isMended) return undefined;
  const views = [own, valueIfAnswered(groups.get(record.primaryRegion))];
  // The views prove nothing about a cluster that has left the Global Datastore.
  if (!record.separated && views.every((view) => view !== undefined && onlyPrimary(view) === here))
    return hold(
      'PrimaryUnpublished',
      `${here} is PRIMARY, but ${record.primaryRegion} is published at a higher epoch`,
      {
        region: here,
        override: [],
      },
    );
  const why = confirmed ? 'is not seen to publish that itself' : 'its own API does not confirm it';
  return hold('Unconfirmed', `${record.primaryRegion} is published at a higher epoch, and ${why}`);
};

/** A copy that somebody edited is not restored. This Region then publishes the endpoints that ElastiCache reports. */
const restoreOwn = (observation: Observation, record: PublishedEndpoint): ReconcileAction | undefined => {
  const member = valueIfAnswered(observation.member);
  if (member && !namesEndpointsOf(record, member, observation.datastore.access.tls)) return undefined;
  return takesWrites(observation) ? { kind: 'copy', record } : hold('TakesNoWrites', noWrites(observation));
};

/**
 * Replaces a copy that somebody edited: under the same epoch, it says something other than the Region that it names
 * publishes itself.
 */
const editedCopy = (observation: Observation, mine: PublishedEndpoint): ReconcileAction | undefined => {
  const original = valueIfAnswered(observation.published.get(mine.primaryRegion));
  if (!original || !sameEpoch(original.epoch, mine.epoch) || sameRecord(original, mine)) return undefined;
  return isConfirmed(observation, original) && !isReplaced(observation, original)
    ? { kind: 'copy', record: original }
    : undefined;
};

/** Whether a higher epoch than the record's is known to have been published. */
const isReplaced = (observation: Observation, { epoch }: PublishedEndpoint): boolean => {
  const { here, incident } = observation;
  // This Region may have accepted an epoch for a promotion that was never published. Such an epoch replaces no record.
  const journaled = incident.epoch?.region === here ? publishedIntent(observation)?.epoch : incident.epoch;
  const known = highestEpoch([...publishedEpochs(observation), journaled]);
  return known !== undefined && compareEpochs(known, epoch) > 0;
};

const publishedIntent = ({ incident: { intent } }: Observation): Intent | undefined =>
  intent?.publishedAt === undefined ? undefined : intent;
