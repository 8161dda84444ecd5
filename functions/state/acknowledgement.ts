import type { Epoch } from '../contract/epoch.ts';
import type { Evidence } from '../contract/evidence.ts';
import type { ReconcileMemory } from '../contract/journal.ts';
import { Acknowledgement } from '../contract/operator-parameters.ts';
import { problems } from '../contract/problems.ts';
import type { Region } from '../contract/region.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { compareEpochs, formatEpoch, highestEpoch } from '../shared/epoch.ts';
import type { Parameter } from '../views.ts';
import { publishedEpochs } from './journal-behind.ts';
import type { Observation } from './observation.ts';
import { principalOf, unnamed } from './principal.ts';
import { highestPublished, newestPromotion, unreadParameters } from './published-parameter.ts';

/**
 * An acknowledgement applies to one promotion, which it identifies by time. A switchover or another publication takes a
 * new epoch but keeps that time, so the acknowledgement still counts. A later promotion has a different time.
 *
 * An operator may write it in any member Region. Each Region reads all of them, and falls back to the last value that
 * it read if a Region is not responding.
 */

type Known = Pick<Observation, 'here' | 'acknowledged' | 'memory' | 'published' | 'recordEpoch'>;
type Problem = { readonly problem: string };

/**
 * Returns who acknowledged the last promotion in any Region or, if no one did, why an existing acknowledgement does not
 * count.
 */
export const assessAcknowledgement = (known: Known): Evidence['acknowledgement'] => {
  const { here, acknowledged } = known;
  const regions = new Set([here, ...acknowledged.keys()]);
  const verdicts = [...regions].flatMap((region) => {
    const given = givenIn(known, region);
    if (given === undefined) return [];
    const verdict = 'problem' in given ? given : judge(given, known);
    return 'problem' in verdict && region !== here ? { problem: `in ${region} ${verdict.problem}` } : verdict;
  });
  return verdicts.find((verdict) => 'by' in verdict) ?? verdicts[0];
};

/** Returns the other Regions' acknowledgements as last read. An acknowledgement that was deleted is dropped. */
export const rememberAcknowledgements = (known: Known): NonNullable<ReconcileMemory['acknowledgements']> =>
  [...known.acknowledged.keys()].flatMap((readIn) => {
    const given = readIn === known.here ? undefined : givenIn(known, readIn);
    return given === undefined || 'problem' in given ? [] : { readIn, given };
  });

/** Lists the epochs that have been acknowledged in any Region. */
export const acknowledgedEpochs = (known: Known): Epoch[] =>
  [...known.acknowledged.keys()].flatMap((region) => {
    const given = givenIn(known, region);
    return given === undefined || 'problem' in given ? [] : epochOf(given);
  });

/**
 * Describes what is wrong with this Region's acknowledgement, whose author believes that the cooldown has ended.
 * Undefined if any Region's acknowledgement counts, or if this one is for an earlier epoch and is therefore outdated
 * rather than wrong. A later epoch from a Region whose parameter cannot be read may be correct.
 */
export const mistakenAcknowledgement = (known: Known, assessed: Evidence['acknowledgement']): string | undefined => {
  const read = valueIfAnswered(known.acknowledged.get(known.here));
  const parameter = highestPublished(known);
  if (!read || !parameter || !assessed || 'by' in assessed) return undefined;
  const given = acknowledgementOf(read);
  if ('epoch' in given) {
    const order = compareEpochs(epochOf(given), parameter.epoch);
    if (order < 0 || (order > 0 && unreadParameters(known).includes(given.region))) return undefined;
  }
  const { epoch, promotedAt } = parameter;
  const right = { epoch: epoch.counter, region: epoch.region, promotedAt, by: unnamed };
  const remedy = promotedAt ? `expected ${JSON.stringify(right)}` : 'there is no promotion to acknowledge: delete it';
  return `${assessed.problem}; ${remedy}`;
};

/** Whether a parameter acknowledges the promotion at the given time. */
export const acknowledges = (parameter: Parameter | undefined, promotedAt: string): boolean => {
  const given = parameter && acknowledgementOf(parameter);
  return given !== undefined && 'by' in given && isSameTime(given.promotedAt, promotedAt);
};

const givenIn = ({ here, acknowledged, memory }: Known, region: Region): Acknowledgement | Problem | undefined => {
  const read = acknowledged.get(region);
  if (read === undefined) return undefined;
  if (read.outcome === 'answered') return read.value && acknowledgementOf(read.value);
  if (region === here) return { problem: `cannot be read: ${read.detail}` };
  return memory?.acknowledgements?.find(({ readIn }) => readIn === region)?.given;
};

const judge = (given: Acknowledgement, known: Known): { readonly by: string } | Problem => {
  const names = `specifies epoch ${formatEpoch(epochOf(given))}`;
  const parameter = highestPublished(known);
  // A higher epoch in DNS may belong to a later promotion.
  const highest = highestEpoch(publishedEpochs(known));
  if (highest === undefined || parameter === undefined || compareEpochs(parameter.epoch, highest) !== 0)
    return { problem: `${names}, but the latest epoch has not been published yet` };
  if (compareEpochs(epochOf(given), parameter.epoch) > 0)
    return { problem: `${names}, which is higher than the published ${formatEpoch(parameter.epoch)}` };
  const { promotedAt } = parameter;
  if (promotedAt && isSameTime(given.promotedAt, promotedAt) && Date.parse(promotedAt) === newestPromotion(known))
    return { by: given.by };
  return {
    problem: `specifies a promotion at ${given.promotedAt}, but the last promotion was at ${promotedAt ?? 'an unknown time'}`,
  };
};

const epochOf = ({ epoch, region }: Acknowledgement) => ({ counter: epoch, region });

/** Operators may omit the milliseconds. */
const isSameTime = (given: string, promotedAt: string): boolean => {
  const known = Date.parse(promotedAt);
  return Date.parse(given) === (given.includes('.') ? known : known - (known % 1000));
};

const acknowledgementOf = ({ value, isEncrypted }: Parameter): Acknowledgement | Problem => {
  if (isEncrypted) return { problem: 'is invalid: it is a SecureString, expected a String' };
  try {
    const parsed = Acknowledgement.safeParse(JSON.parse(value.trim()));
    if (parsed.success) {
      const person = principalOf(parsed.data.by);
      return 'problem' in person ? { problem: `is invalid: by: ${person.problem}` } : parsed.data;
    }
    return { problem: `is invalid: ${problems(parsed.error, 'the value')}` };
  } catch {
    return { problem: 'is invalid: it is not JSON' };
  }
};
