import type { Epoch } from '../contract/epoch.ts';
import type { Evidence } from '../contract/evidence.ts';
import { Acknowledgement } from '../contract/operator-parameters.ts';
import { problems } from '../contract/problems.ts';
import type { CallResult, Parameter } from '../ports.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { compareEpochs, formatEpoch } from './epoch.ts';
import type { Observation } from './observation.ts';
import { principalOf, unnamed } from './principal.ts';
import { highestPublished } from './published-parameter.ts';

interface Known {
  readonly published: Observation['published'];
  /** The highest epoch that is published: in any Region's parameter, or beside the DNS record. */
  readonly highest: Epoch | undefined;
  readonly lastPromotedAt: number | undefined;
}

/**
 * Checks a person's acknowledgement of the last promotion, which ends the cooldown early. It counts only if it names
 * the epoch and the exact time of the promotion that is published now, and no higher epoch is published. The result
 * names the person, or says why the acknowledgement does not count.
 */
export const assessAcknowledgement = (
  read: CallResult<Parameter | undefined> | undefined,
  { published, highest, lastPromotedAt }: Known,
): Evidence['acknowledgement'] => {
  if (read === undefined) return undefined;
  if (read.outcome !== 'answered') return { problem: `cannot be read: ${read.detail}` };
  if (read.value === undefined) return undefined;
  if (read.value.isEncrypted) return { problem: 'is invalid: it is a SecureString, expected a String' };
  const given = acknowledgementOf(read.value.value);
  if ('problem' in given) return given;

  const epoch = { counter: given.epoch, region: given.region };
  const parameter = highestPublished({ published });
  if (highest === undefined || parameter === undefined || compareEpochs(parameter.epoch, highest) !== 0)
    return { problem: `names epoch ${formatEpoch(epoch)}, and the newest epoch is not published yet` };
  if (compareEpochs(epoch, parameter.epoch) !== 0)
    return { problem: `names epoch ${formatEpoch(epoch)}, and ${formatEpoch(parameter.epoch)} is published` };
  if (
    !parameter.promotedAt ||
    !isSameTime(given.promotedAt, parameter.promotedAt) ||
    Date.parse(parameter.promotedAt) !== lastPromotedAt
  )
    return {
      problem: `names a promotion at ${given.promotedAt}, and the last was at ${parameter.promotedAt ?? 'no known time'}`,
    };
  return { by: given.by };
};

/**
 * What is wrong with an acknowledgement whose author believes that the cooldown is over. Undefined if the
 * acknowledgement counts, or if it names an earlier promotion: then it is out of date, and no mistake.
 */
export const mistakenAcknowledgement = (
  { acknowledged, published }: Pick<Observation, 'acknowledged' | 'published'>,
  assessed: Evidence['acknowledgement'],
): string | undefined => {
  const read = valueIfAnswered(acknowledged);
  const parameter = highestPublished({ published });
  if (!read || !parameter || !assessed || 'by' in assessed) return undefined;
  const given = acknowledgementOf(read.value);
  if ('epoch' in given && compareEpochs({ counter: given.epoch, region: given.region }, parameter.epoch) < 0)
    return undefined;
  const { epoch, promotedAt } = parameter;
  const right = { epoch: epoch.counter, region: epoch.region, promotedAt, by: unnamed };
  const remedy = promotedAt ? `expected ${JSON.stringify(right)}` : 'there is no promotion to acknowledge: delete it';
  return `${assessed.problem}; ${remedy}`;
};

/** People may leave out the milliseconds. */
const isSameTime = (given: string, promotedAt: string): boolean => {
  const known = Date.parse(promotedAt);
  return Date.parse(given) === (given.includes('.') ? known : known - (known % 1000));
};

const acknowledgementOf = (text: string): Acknowledgement | { readonly problem: string } => {
  try {
    const parsed = Acknowledgement.safeParse(JSON.parse(text.trim()));
    if (parsed.success) {
      const person = principalOf(parsed.data.by);
      return 'problem' in person ? { problem: `is invalid: by: ${person.problem}` } : parsed.data;
    }
    return { problem: `is invalid: ${problems(parsed.error, 'the value')}` };
  } catch {
    return { problem: 'is invalid: it is not JSON' };
  }
};
