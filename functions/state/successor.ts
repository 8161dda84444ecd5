import type { Epoch } from '../contract/epoch.ts';
import type { Successor } from '../contract/evidence.ts';
import type { RoleMemory } from '../contract/journal.ts';
import type { Region } from '../contract/region.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { compareEpochs, highestEpoch, sameEpoch } from '../shared/epoch.ts';
import { acknowledgedEpochs } from './acknowledgement.ts';
import { getAnnouncement } from './local-region.ts';
import type { Observation } from './observation.ts';
import { highestPublished, otherMemberRegions, publishedHere } from './published-parameter.ts';
import { findLocalMember } from './roles.ts';

/*
 * A replaced primary may keep accepting writes, which ElastiCache discards when that cache next reaches its successor.
 * The successor's own publication proves the replacement. Anything else is indirect evidence that a user may have
 * written, so it triggers a page but never keeps clients away from a primary that may be healthy.
 */

/**
 * Finds the Region that has replaced, or may have replaced, this Region as the primary. Undefined if this Region's
 * endpoint was never published.
 */
export const findSuccessor = (observation: Observation): Successor | undefined => {
  const { here, incident } = observation;
  const wasPublished = publishedHere(observation)?.primaryRegion === here || incident.intent?.publishedAt !== undefined;
  if (!wasPublished) return undefined;
  const epoch = highestEpoch(ownPublications(observation));
  const candidates: readonly Successor[] = [...(epoch ? [{ epoch }] : []), ...indirectEvidence(observation)];
  return candidates.find((each) => mayHaveReplaced(observation, each.epoch));
};

/** Whether this Region was a secondary after it published its endpoint with this epoch. */
export const wasDemoted = (memory: RoleMemory | undefined, own: Epoch | undefined): boolean =>
  own !== undefined && sameEpoch(memory?.demotedUnder, own);

/** Whether an epoch's Region is confirmed to have published that epoch. */
export const isOwnPublication = (observation: Observation, epoch: Epoch): boolean =>
  ownPublications(observation).some((each) => sameEpoch(each, epoch));

const sources: Readonly<Record<NonNullable<Successor['hearsay']>, string>> = {
  acknowledgement: 'an acknowledgement',
  copy: "a third Region's parameter",
  key: 'the key failover:primary',
};

/** Describes the successor for operators. */
export const describeSuccessor = ({ epoch: { region }, hearsay: source }: Successor): string =>
  source === undefined ? `${region} has taken over` : `${sources[source]} indicates that ${region} has taken over`;

/**
 * Lists the epochs that come directly from their own Region. The journal only records a copy after reading the
 * original.
 */
const ownPublications = ({ here, published, recordEpoch, incident }: Observation): (Epoch | undefined)[] => [
  valueIfAnswered(recordEpoch),
  incident.epoch?.region === here ? incident.epoch : undefined,
  ...[...published].map(([region, result]) => {
    const epoch = valueIfAnswered(result)?.epoch;
    return epoch?.region === region || sameEpoch(epoch, incident.epoch) ? epoch : undefined;
  }),
];

/**
 * Lists indirect evidence of a later epoch, for a Region that publishes its own endpoint. If the other Region's
 * parameter can be read, it is authoritative.
 */
const indirectEvidence = (observation: Observation): Successor[] => {
  const { here, published, touch, memory, incident } = observation;
  const own = publishedHere(observation)?.epoch;
  const isPromotedAgain = wasDemoted(memory, own) && selfReportedRole(observation, here) === 'PRIMARY';
  if (own?.region !== here || isPromotedAgain) return [];
  const from = (source: Successor['hearsay'], epochs: readonly (Epoch | undefined)[]): Successor[] =>
    epochs.flatMap((epoch) => (epoch ? { epoch, hearsay: source } : []));
  const isNewInformation = ({ epoch }: Successor): boolean =>
    sameEpoch(epoch, highestEpoch([epoch, own, incident.epoch])) && published.get(epoch.region)?.outcome !== 'answered';
  return [
    ...from('key', [getAnnouncement(touch)?.epoch]),
    ...from('copy', [highestPublished(observation)?.epoch]),
    ...from('acknowledgement', acknowledgedEpochs(observation)),
  ].filter(isNewInformation);
};

const mayHaveReplaced = (observation: Observation, epoch: Epoch): boolean => {
  const { here, memory } = observation;
  // A Region that an operator promoted in the console has no epoch yet.
  const wasSecondary = memory?.secondaryAtEpoch !== undefined && compareEpochs(memory.secondaryAtEpoch, epoch) >= 0;
  if (wasSecondary && selfReportedRole(observation, here) === 'PRIMARY') return false;
  return otherMemberRegions(observation).includes(epoch.region) && !isReportedSecondary(observation, epoch.region);
};

/**
 * Whether a Region's own API reports it as a secondary. While it is being promoted, its cache may be ahead of the API.
 */
const isReportedSecondary = (observation: Observation, region: Region): boolean => {
  const own = publishedHere(observation)?.epoch;
  const isChanging = valueIfAnswered(observation.groups.get(region))?.status === 'modifying';
  const mayBeAhead = isChanging && own?.region === observation.here && !wasDemoted(observation.memory, own);
  return selfReportedRole(observation, region) === 'SECONDARY' && !mayBeAhead;
};

const selfReportedRole = ({ groups, datastore }: Observation, region: Region): string | undefined =>
  findLocalMember(valueIfAnswered(groups.get(region)), { here: region, datastore })?.role;
