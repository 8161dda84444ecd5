import type { Epoch } from '../contract/epoch.ts';
import type { Evidence } from '../contract/evidence.ts';
import type { ReconcileMemory } from '../contract/journal.ts';
import { Acknowledgement } from '../contract/operator-parameters.ts';
import { formatZodIssues } from '../contract/problems.ts';
import type { Region } from '../contract/region.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { compareEpochs, findHighestEpoch, formatEpoch } from '../shared/epoch.ts';
import type { Parameter } from '../views.ts';
import { listPublishedEpochs } from './journal-behind.ts';
import type { Observation } from './observation.ts';
import { namePlaceholder, parsePrincipal } from './principal.ts';
import {
  getHighestEpochParameter,
  getLatestPromotionTime,
  listUnreadableParameterRegions,
} from './published-parameter.ts';

/**
 * An acknowledgement applies to one promotion, which it identifies by time. A switchover or another publication takes a
 * new epoch but keeps that time, so the acknowledgement still counts. A later promotion has a different time.
 *
 * An operator may write it in any member Region. Each Region reads all of them, and falls back to the last value that
 * it read if a Region is not responding.
 */

type AcknowledgementSources = Pick<Observation, 'localRegion' | 'acknowledged' | 'state' | 'published' | 'recordEpoch'>;
type InvalidAcknowledgement = { readonly problem: string };

/**
 * Returns who acknowledged the last promotion in any Region or, if no one did, why an existing acknowledgement does not
 * count.
 */
export const assessAcknowledgement = (sources: AcknowledgementSources): Evidence['acknowledgement'] => {
  const { localRegion, acknowledged } = sources;
  const regions = new Set([localRegion, ...acknowledged.keys()]);
  const verdicts = [...regions].flatMap((region) => {
    const acknowledgement = readAcknowledgement(sources, region);
    if (acknowledgement === undefined) return [];
    const verdict = 'problem' in acknowledgement ? acknowledgement : evaluateAcknowledgement(acknowledgement, sources);
    return 'problem' in verdict && region !== localRegion ? { problem: `in ${region} ${verdict.problem}` } : verdict;
  });
  return verdicts.find((verdict) => 'by' in verdict) ?? verdicts[0];
};

/** Returns the other Regions' acknowledgements as last read. An acknowledgement that was deleted is dropped. */
export const listAcknowledgementsToStore = (
  sources: AcknowledgementSources,
): NonNullable<ReconcileMemory['acknowledgements']> =>
  [...sources.acknowledged.keys()].flatMap((readIn) => {
    const acknowledgement = readIn === sources.localRegion ? undefined : readAcknowledgement(sources, readIn);
    return acknowledgement === undefined || 'problem' in acknowledgement ? [] : { readIn, given: acknowledgement };
  });

/** Lists the epochs that have been acknowledged in any Region. */
export const listAcknowledgedEpochs = (sources: AcknowledgementSources): Epoch[] =>
  [...sources.acknowledged.keys()].flatMap((region) => {
    const acknowledgement = readAcknowledgement(sources, region);
    return acknowledgement === undefined || 'problem' in acknowledgement ? [] : toAcknowledgedEpoch(acknowledgement);
  });

/**
 * Describes what is wrong with this Region's acknowledgement, because its author believes that the cooldown has ended.
 * Undefined if any Region's acknowledgement is valid, or if this one is for an earlier epoch and is therefore merely
 * outdated. A later epoch from a Region whose parameter cannot be read may be correct.
 */
export const validateAcknowledgement = (
  sources: AcknowledgementSources,
  assessment: Evidence['acknowledgement'],
): string | undefined => {
  const result = valueOrUndefined(sources.acknowledged.get(sources.localRegion));
  const parameter = getHighestEpochParameter(sources);
  if (!result || !parameter || !assessment || 'by' in assessment) return undefined;
  const acknowledgement = parseAcknowledgement(result);
  if ('epoch' in acknowledgement) {
    const comparison = compareEpochs(toAcknowledgedEpoch(acknowledgement), parameter.epoch);
    if (comparison < 0 || (comparison > 0 && listUnreadableParameterRegions(sources).includes(acknowledgement.region)))
      return undefined;
  }
  const { epoch, promotedAt } = parameter;
  const expected = { epoch: epoch.counter, region: epoch.region, promotedAt, by: namePlaceholder };
  const remedy = promotedAt
    ? `expected ${JSON.stringify(expected)}`
    : 'there is no promotion to acknowledge: delete it';
  return `${assessment.problem}; ${remedy}`;
};

/** Whether a parameter acknowledges the promotion at the given time. */
export const isAcknowledgementFor = (parameter: Parameter | undefined, promotedAt: string): boolean => {
  const acknowledgement = parameter && parseAcknowledgement(parameter);
  return acknowledgement !== undefined && 'by' in acknowledgement && isSameTime(acknowledgement.promotedAt, promotedAt);
};

const readAcknowledgement = (
  { localRegion, acknowledged, state }: AcknowledgementSources,
  region: Region,
): Acknowledgement | InvalidAcknowledgement | undefined => {
  const result = acknowledged.get(region);
  if (result === undefined) return undefined;
  if (result.outcome === 'answered') return result.value && parseAcknowledgement(result.value);
  if (region === localRegion) return { problem: `cannot be read: ${result.detail}` };
  return state?.acknowledgements?.find(({ readIn }) => readIn === region)?.given;
};

const evaluateAcknowledgement = (
  acknowledgement: Acknowledgement,
  sources: AcknowledgementSources,
): { readonly by: string } | InvalidAcknowledgement => {
  const prefix = `specifies epoch ${formatEpoch(toAcknowledgedEpoch(acknowledgement))}`;
  const parameter = getHighestEpochParameter(sources);
  // A higher epoch in DNS may belong to a later promotion.
  const highest = findHighestEpoch(listPublishedEpochs(sources));
  if (highest === undefined || parameter === undefined || compareEpochs(parameter.epoch, highest) !== 0)
    return { problem: `${prefix}, but the latest epoch has not been published yet` };
  if (compareEpochs(toAcknowledgedEpoch(acknowledgement), parameter.epoch) > 0)
    return { problem: `${prefix}, which is higher than the published ${formatEpoch(parameter.epoch)}` };
  const { promotedAt } = parameter;
  if (
    promotedAt &&
    isSameTime(acknowledgement.promotedAt, promotedAt) &&
    Date.parse(promotedAt) === getLatestPromotionTime(sources)
  )
    return { by: acknowledgement.by };
  return {
    problem: `specifies a promotion at ${acknowledgement.promotedAt}, but the last promotion was at ${promotedAt ?? 'an unknown time'}`,
  };
};

const toAcknowledgedEpoch = ({ epoch, region }: Acknowledgement) => ({ counter: epoch, region });

/** Operators may omit the milliseconds. */
const isSameTime = (acknowledgedTime: string, promotedAt: string): boolean => {
  const promotedAtMs = Date.parse(promotedAt);
  return (
    Date.parse(acknowledgedTime) ===
    (acknowledgedTime.includes('.') ? promotedAtMs : promotedAtMs - (promotedAtMs % 1000))
  );
};

const parseAcknowledgement = ({ value, isEncrypted }: Parameter): Acknowledgement | InvalidAcknowledgement => {
  if (isEncrypted) return { problem: 'is invalid: it is a SecureString, expected a String' };
  try {
    const parsed = Acknowledgement.safeParse(JSON.parse(value.trim()));
    if (parsed.success) {
      const principal = parsePrincipal(parsed.data.by);
      return 'problem' in principal ? { problem: `is invalid: by: ${principal.problem}` } : parsed.data;
    }
    return { problem: `is invalid: ${formatZodIssues(parsed.error, 'the value')}` };
  } catch {
    return { problem: 'is invalid: it is not JSON' };
  }
};
