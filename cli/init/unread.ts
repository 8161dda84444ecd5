import type { Region } from '../../functions/contract/region.ts';
import { isThrottled } from '../../functions/shared/call-result.ts';
import { explain, isRejected, type Place } from '../failure.ts';

/** Something that `gdf init` could not read, and the failure. Route 53 has no Region. */
export interface Unread {
  readonly what: string;
  readonly region?: Region;
  readonly detail: string;
}

/** More Regions are counted, not named: a policy may deny dozens of them. */
const maxNamed = 5;

/**
 * One line for each thing that could not be read, with each cause once. If the line only counts Regions that may have
 * caches, it names those among `reached` that were read. Pure.
 */
export const describeUnread = (
  all: readonly Unread[],
  place: Omit<Place, 'region'>,
  reached: readonly Region[] = [],
): readonly string[] =>
  [...Map.groupBy(all, ({ what }) => what)].map(([what, failures]) => {
    const causes = [...Map.groupBy(failures, (failure) => causeOf(failure, place))];
    const isHiding = causes.some(([why, { length }]) => length > maxNamed && why !== notEnabled);
    const read = reached.filter((region) => !failures.some((failure) => failure.region === region));
    const listed = causes.map(([why, those]) => `${placeOf(those)}: ${why}`).join('; nor');
    return `Could not read ${what}${listed}${isHiding && read.length > 0 ? `. Read only in ${read.join(', ')}` : ''}`;
  });

const notEnabled = 'the credentials are not accepted there, as in a Region that the account has not enabled';

/** Names no Region, not even in an ARN, so that Regions that fail alike have the same words. */
const causeOf = ({ region, detail }: Unread, place: Omit<Place, 'region'>): string => {
  if (region === undefined) return explain(detail, { ...place, region: 'Route 53' });
  if (isRejected(detail)) return notEnabled;
  return explain(detail, { ...place, region })
    .replaceAll(` in ${region}`, '')
    .replace(new RegExp(`(?<=^| )${region}(?= )`, 'g'), 'AWS')
    .replaceAll(region, '*')
    .replace(/\.$/, '');
};

const placeOf = (failures: readonly Unread[]): string => {
  const regions = failures.flatMap(({ region }) => region ?? []);
  if (regions.length === 0) return '';
  return ` in ${regions.length > maxNamed ? `${regions.length} Regions` : regions.join(', ')}`;
};

/**
 * Repeats a call that is still throttled after the SDK's own attempts and pauses. The quotas are those of the whole
 * account: Route 53 takes five requests a second.
 */
export const despiteThrottling = async <T>(call: () => Promise<T>, repetitions = 3): Promise<T> => {
  try {
    return await call();
  } catch (error) {
    if (repetitions === 0 || !isThrottled(error)) throw error;
    return despiteThrottling(call, repetitions - 1);
  }
};
