import type { Epoch } from '../contract/epoch.ts';
import type { Successor } from '../contract/evidence.ts';
import type { RoleState } from '../contract/journal.ts';
import type { Region } from '../contract/region.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { compareEpochs, findHighestEpoch, isSameEpoch } from '../shared/epoch.ts';
import { listAcknowledgedEpochs } from './acknowledgement.ts';
import { getAnnouncement } from './local-region.ts';
import type { Observation } from './observation.ts';
import { getHighestEpochParameter, getLocalParameter, listOtherMemberRegions } from './published-parameter.ts';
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
  const { localRegion, incident } = observation;
  const wasPublished =
    getLocalParameter(observation)?.primaryRegion === localRegion || incident.intent?.publishedAt !== undefined;
  if (!wasPublished) return undefined;
  const epoch = findHighestEpoch(listOriginalEpochs(observation));
  const candidates: readonly Successor[] = [...(epoch ? [{ epoch }] : []), ...listIndirectEvidence(observation)];
  return candidates.find((candidate) => mayHaveReplaced(observation, candidate.epoch));
};

/** Whether this Region was a secondary after it published its endpoint with this epoch. */
export const wasDemoted = (state: RoleState | undefined, localEpoch: Epoch | undefined): boolean =>
  localEpoch !== undefined && isSameEpoch(state?.demotedUnder, localEpoch);

/** Whether an epoch's Region is confirmed to have published that epoch. */
export const isPublishedByOrigin = (observation: Observation, epoch: Epoch): boolean =>
  listOriginalEpochs(observation).some((candidate) => isSameEpoch(candidate, epoch));

const sourceDescriptions: Readonly<Record<NonNullable<Successor['hearsay']>, string>> = {
  acknowledgement: 'an acknowledgement',
  copy: "a third Region's parameter",
  key: 'the key failover:primary',
};

/** Describes the successor for operators. */
export const describeSuccessor = ({ epoch: { region }, hearsay: source }: Successor): string =>
  source === undefined
    ? `${region} has taken over`
    : `${sourceDescriptions[source]} indicates that ${region} has taken over`;

/**
 * Lists the epochs that come directly from their own Region. The journal only records a copy after reading the
 * original.
 */
const listOriginalEpochs = ({ localRegion, published, recordEpoch, incident }: Observation): (Epoch | undefined)[] => [
  valueOrUndefined(recordEpoch),
  incident.epoch?.region === localRegion ? incident.epoch : undefined,
  ...[...published].map(([region, result]) => {
    const epoch = valueOrUndefined(result)?.epoch;
    return epoch?.region === region || isSameEpoch(epoch, incident.epoch) ? epoch : undefined;
  }),
];

/**
 * Lists indirect evidence of a later epoch, for a Region that publishes its own endpoint. If the other Region's
 * parameter can be read, it is authoritative.
 */
const listIndirectEvidence = (observation: Observation): Successor[] => {
  const { localRegion, published, touchResult, state, incident } = observation;
  const localEpoch = getLocalParameter(observation)?.epoch;
  const isPromotedAgain = wasDemoted(state, localEpoch) && getSelfReportedRole(observation, localRegion) === 'PRIMARY';
  if (localEpoch?.region !== localRegion || isPromotedAgain) return [];
  const toSuccessors = (source: Successor['hearsay'], epochs: readonly (Epoch | undefined)[]): Successor[] =>
    epochs.flatMap((epoch) => (epoch ? { epoch, hearsay: source } : []));
  const isNewInformation = ({ epoch }: Successor): boolean =>
    isSameEpoch(epoch, findHighestEpoch([epoch, localEpoch, incident.epoch])) &&
    published.get(epoch.region)?.outcome !== 'answered';
  return [
    ...toSuccessors('key', [getAnnouncement(touchResult)?.epoch]),
    ...toSuccessors('copy', [getHighestEpochParameter(observation)?.epoch]),
    ...toSuccessors('acknowledgement', listAcknowledgedEpochs(observation)),
  ].filter(isNewInformation);
};

const mayHaveReplaced = (observation: Observation, epoch: Epoch): boolean => {
  const { localRegion, state } = observation;
  // A Region that an operator promoted in the console has no epoch yet.
  const wasSecondary = state?.secondaryAtEpoch !== undefined && compareEpochs(state.secondaryAtEpoch, epoch) >= 0;
  if (wasSecondary && getSelfReportedRole(observation, localRegion) === 'PRIMARY') return false;
  return listOtherMemberRegions(observation).includes(epoch.region) && !isReportedSecondary(observation, epoch.region);
};

/**
 * Whether a Region's own API reports it as a secondary. While it is being promoted, its cache may be ahead of the API.
 */
const isReportedSecondary = (observation: Observation, region: Region): boolean => {
  const localEpoch = getLocalParameter(observation)?.epoch;
  const isChanging = valueOrUndefined(observation.groups.get(region))?.status === 'modifying';
  const mayBeAhead =
    isChanging && localEpoch?.region === observation.localRegion && !wasDemoted(observation.state, localEpoch);
  return getSelfReportedRole(observation, region) === 'SECONDARY' && !mayBeAhead;
};

/** Returns the role that a Region's own API reports for it. */
export const getSelfReportedRole = ({ groups, datastore }: Observation, region: Region): string | undefined =>
  findLocalMember(valueOrUndefined(groups.get(region)), { localRegion: region, datastore })?.role;
