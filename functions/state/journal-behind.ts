import type { Epoch } from '../contract/epoch.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { compareEpochs, findHighestEpoch, formatEpoch } from '../shared/epoch.ts';
import type { Observation } from './observation.ts';
import { getRefutedValue } from './published-parameter.ts';

/** Lists all published epochs that could be read, from every Region's parameter and from DNS. */
export const listPublishedEpochs = ({
  published,
  recordEpoch,
}: Pick<Observation, 'published' | 'recordEpoch'>): (Epoch | undefined)[] => [
  valueOrUndefined(recordEpoch),
  ...[...published.values()].map((result) => valueOrUndefined(result)?.epoch),
];

/**
 * Whether nothing has ever been published under the datastore's name: every Region responds without a parameter, and
 * the journal has no epoch. An epoch in DNS then belongs to a different name, for example because the datastore was
 * renamed.
 */
export const isNeverPublished = ({ incident, published }: Pick<Observation, 'incident' | 'published'>): boolean =>
  incident.epoch === undefined &&
  [...published.values()].every((result) => result.outcome === 'answered' && result.value === undefined);

/**
 * Returns this Region's highest published epoch that its journal never accepted. An epoch is accepted in the journal
 * before it is published, and is never removed. If one is missing, the journal was lost or restored from a backup, and
 * does not show what this Region has started since.
 *
 * Other Regions' epochs prove nothing, because a Region that has just joined or has not copied them yet does not have
 * them. Neither do epochs that an operator published manually, whether in the parameter or in DNS.
 *
 * The result is only valid if the journal was read after the published epochs.
 */
export const findEpochMissingFromJournal = (
  observation: Pick<Observation, 'localRegion' | 'incident' | 'published' | 'recordEpoch'>,
): Epoch | undefined => {
  const { localRegion, incident } = observation;
  const manualEpochs = [...observation.published.values()].flatMap((result) => {
    const parameter = valueOrUndefined(result);
    return parameter?.byHand ? [formatEpoch(parameter.epoch)] : [];
  });
  const highestLocal = findHighestEpoch(
    listPublishedEpochs(observation).filter(
      (epoch) => epoch?.region === localRegion && !manualEpochs.includes(formatEpoch(epoch)),
    ),
  );
  const isKnown =
    highestLocal === undefined ||
    isNeverPublished(observation) ||
    (incident.epoch !== undefined && compareEpochs(highestLocal, incident.epoch) <= 0);
  return isKnown ? undefined : highestLocal;
};

/** Describes the reason for the `JournalBehind` guard. */
export const describeJournalBehind = (missingEpoch: Epoch): string =>
  `epoch ${formatEpoch(missingEpoch)} is published, but is missing from the journal. Either the journal was lost or restored, or someone else wrote that epoch`;

type LocalJournal = Pick<Observation, 'localRegion' | 'incident'>;

/**
 * Returns the highest published epoch in the journal. This Region may have accepted an epoch that it never published.
 */
export const getJournalEpoch = ({ localRegion, incident: { epoch, intent } }: LocalJournal): Epoch | undefined => {
  if (epoch?.region !== localRegion) return epoch;
  return intent?.publishedAt === undefined ? undefined : intent.epoch;
};

/**
 * Returns an epoch of another primary that this Region has published, if it is higher than the parameter that is now
 * the highest. The parameter that held it was set to an earlier value, but clients remember the epoch.
 */
export const findLostEpoch = (journal: LocalJournal, highest: PublishedEndpoint | undefined): Epoch | undefined => {
  const epoch = getJournalEpoch(journal);
  const isLost = epoch && highest && epoch.region !== highest.primaryRegion && compareEpochs(epoch, highest.epoch) > 0;
  return isLost ? epoch : undefined;
};

export const describeLostEpoch = (epoch: Epoch): string =>
  `clients may still have the higher epoch ${formatEpoch(epoch)}, which was not found in any parameter`;

/** Returns the highest epoch that can be read from the journal, any Region's parameter or DNS. */
export const getHighestReadEpoch = (observation: Pick<Observation, 'incident' | 'recordEpoch' | 'published'>) =>
  findHighestEpoch([observation.incident.epoch, ...listPublishedEpochs(observation)]);

/**
 * Like `getHighestReadEpoch`, but includes refuted values. A new epoch must also outrank those, because clients may have
 * seen them.
 */
export const getEpochToOutrank = (
  observation: Pick<Observation, 'incident' | 'recordEpoch' | 'published'>,
): Epoch | undefined =>
  findHighestEpoch([
    getHighestReadEpoch(observation),
    ...[...observation.published.values()].map((result) => getRefutedValue(result)?.epoch),
  ]);
