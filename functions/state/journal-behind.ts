import type { Epoch } from '../contract/epoch.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { compareEpochs, formatEpoch, highestEpoch } from '../shared/epoch.ts';
import type { Observation } from './observation.ts';
import { refutedValue } from './published-parameter.ts';

/** Lists all published epochs that could be read, from every Region's parameter and from DNS. */
export const publishedEpochs = ({
  published,
  recordEpoch,
}: Pick<Observation, 'published' | 'recordEpoch'>): (Epoch | undefined)[] => [
  valueIfAnswered(recordEpoch),
  ...[...published.values()].map((result) => valueIfAnswered(result)?.epoch),
];

/**
 * Whether nothing has ever been published under the datastore's name: every Region responds without a parameter, and
 * the journal has no epoch. An epoch in DNS then belongs to a different name, for example because the datastore was
 * renamed.
 */
export const isNewName = ({ incident, published }: Pick<Observation, 'incident' | 'published'>): boolean =>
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
export const unjournaledEpoch = (
  observation: Pick<Observation, 'here' | 'incident' | 'published' | 'recordEpoch'>,
): Epoch | undefined => {
  const { here, incident } = observation;
  const byHand = [...observation.published.values()].flatMap((result) => {
    const parameter = valueIfAnswered(result);
    return parameter?.byHand ? [formatEpoch(parameter.epoch)] : [];
  });
  const highestLocal = highestEpoch(
    publishedEpochs(observation).filter((epoch) => epoch?.region === here && !byHand.includes(formatEpoch(epoch))),
  );
  const isKnown =
    highestLocal === undefined ||
    isNewName(observation) ||
    (incident.epoch !== undefined && compareEpochs(highestLocal, incident.epoch) <= 0);
  return isKnown ? undefined : highestLocal;
};

/** Describes the reason for the `JournalBehind` guard. */
export const describeJournalBehind = (unjournaled: Epoch): string =>
  `epoch ${formatEpoch(unjournaled)} is published, but is missing from the journal. Either the journal was lost or restored, or someone else wrote that epoch`;

/**
 * Returns the highest published epoch in the journal. This Region may have accepted an epoch that it never published.
 */
export const journaledEpoch = ({ here, incident: { epoch, intent } }: Observation): Epoch | undefined => {
  if (epoch?.region !== here) return epoch;
  return intent?.publishedAt === undefined ? undefined : intent.epoch;
};

/** Returns the highest epoch that can be read from the journal, any Region's parameter or DNS. */
export const highestReadEpoch = (observation: Pick<Observation, 'incident' | 'recordEpoch' | 'published'>) =>
  highestEpoch([observation.incident.epoch, ...publishedEpochs(observation)]);

/**
 * Like `highestReadEpoch`, but includes refuted values. A new epoch must also outrank those, because clients may have
 * seen them.
 */
export const epochToOutrank = (
  observation: Pick<Observation, 'incident' | 'recordEpoch' | 'published'>,
): Epoch | undefined =>
  highestEpoch([
    highestReadEpoch(observation),
    ...[...observation.published.values()].map((each) => refutedValue(each)?.epoch),
  ]);
