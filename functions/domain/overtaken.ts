import type { Epoch } from '../contract/epoch.ts';
import type { Region } from '../contract/region.ts';
import type { CallResult, GroupView } from '../ports.ts';
import { compareEpochs, formatEpoch } from './epoch.ts';
import { type Observation, type PublishedResult, valueIfAnswered } from './readings.ts';
import { highestReadEpoch } from './weigh.ts';
import { onlyPrimary } from './weigh-roles.ts';

/** What one Region reports about the group, and what it publishes, both read at the same moment. */
export interface RivalReport {
  readonly group: CallResult<GroupView> | undefined;
  readonly published: PublishedResult | undefined;
}

/**
 * The Regions that could take over instead of this one: all members except this Region and the primary to be replaced.
 */
export const rivalsOf = ({ here, datastore }: Pick<Observation, 'here' | 'datastore'>, from: Region): Region[] =>
  Object.keys(datastore.replicationGroups).filter((region) => region !== here && region !== from);

/**
 * Why this Region must not be promoted after all: since the evidence was read, the rival Region sees another primary or
 * a change in progress, or publishes a higher epoch. What the evidence already showed does not count again: it was
 * weighed, or waived by a person. A Region that does not answer proves nothing.
 */
export const overtakenBy = (
  observation: Observation,
  { rival, from, word }: { rival: Region; from: Region; word: RivalReport },
): string | undefined => {
  const view = word.group && valueIfAnswered(word.group);
  const before = valueIfAnswered(observation.groups.get(rival));
  const primary = view && onlyPrimary(view);
  if (view && primary !== from && !(before && onlyPrimary(before) === primary))
    return `${rival} sees ${primary ?? 'no single Region'} as PRIMARY by now`;
  if (view && view.status !== 'available' && before?.status !== view.status)
    return `${rival} sees the datastore ${view.status} by now`;
  const epoch = word.published && valueIfAnswered(word.published)?.epoch;
  return epoch && isAbove(epoch, highestReadEpoch(observation))
    ? `${rival} publishes epoch ${formatEpoch(epoch)} by now`
    : undefined;
};

const isAbove = (epoch: Epoch, known: Epoch | undefined): boolean => !known || compareEpochs(epoch, known) > 0;
