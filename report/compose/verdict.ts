import { errorMessage } from '../../functions/shared/errors.ts';
import type { Loss, Report, Wait } from '../contract.ts';
import { sentence } from '../format.ts';
import { type Known, type Moved, movedBy } from './known.ts';
import { lossLine } from './loss.ts';
import { waitLine } from './waits.ts';

/** The effects of a run on clients. */
export interface Told {
  readonly loss: Loss;
  readonly waits: readonly Wait[];
}

type Verdict = Report['verdict'];

/** The result of a run, which people read first. */
export const verdictOf = (known: Known, told: Told): Verdict => {
  const { outcome, record, error } = known;
  const moved = movedBy(known);
  if (moved) return ofMove(known, moved, told);
  if (outcome?.outcome === 'adopted')
    return { mark: 'good', headline: `${record.region} was the primary already, and is published`, sentences: [] };
  if (outcome)
    return {
      mark: 'quiet',
      headline: outcome.outcome === 'planned' ? 'A dry run: nothing was changed' : 'Nothing was changed: the run held',
      sentences: [sentence(outcome.reason)],
    };
  if (record.status === 'RUNNING')
    return { mark: 'quiet', headline: 'The run is still at work', sentences: ['This report ends where it was read.'] };
  const failure = error ?? { Error: record.failure?.error ?? record.status, Cause: record.failure?.cause };
  return {
    mark: 'bad',
    headline: `The run failed: ${failure.Error}`,
    sentences: [sentence(errorMessage(failure)), ...doneBefore(known)],
  };
};

const ofMove = (known: Known, { from, to }: Moved, told: Told): Verdict => {
  const { outcome, run } = known;
  const isPlanned = run?.mode === 'switchover' || outcome?.outcome === 'lossless';
  const origin = from === undefined ? '' : ` from ${from}`;
  const degraded = outcome?.degraded ?? [];
  const isSeparated = outcome?.outcome === 'separated';
  const doubt = isPlanned && outcome?.outcome === 'lossy' ? outcome.reason : undefined;
  return {
    mark: outcome?.outcome === 'lossless' && degraded.length === 0 ? 'good' : 'mixed',
    headline: isPlanned ? `The primary moved${origin} to ${to}` : `${to} took over${origin}`,
    sentences: [
      ...(isSeparated ? [`${to} left its Global Datastore for that: people have to rebuild it.`] : []),
      waitLine(told.waits, { isPlanned }),
      lossLine(told.loss),
      ...(doubt === undefined ? [] : [sentence(`It is not proven that none was: ${doubt}`)]),
      ...degraded.map((text) => sentence(`Left to do when the run ended: ${text}`)),
    ],
  };
};

/** What a failed run had done before. People must know whether it had called ElastiCache. */
const doneBefore = ({ promotion, promotionError, separation, check, record }: Known): readonly string[] => {
  const { region, steps } = record;
  if (check?.done) return [`By then ${region} was the primary and took writes.`];
  if (separation) return [`It had asked ElastiCache to separate ${region}, and did not see it take writes.`];
  if (promotion) return [`It had asked ElastiCache to promote ${region}, and did not see it take writes.`];
  if (promotionError)
    return [sentence(`Its promotion had failed with ${promotionError.Error}: ${errorMessage(promotionError)}`)];
  const called = steps.some(({ name }) => calling.includes(name));
  return called || steps.length === 0 ? [] : ['It had not called ElastiCache.'];
};

/** The states that may call ElastiCache to change something. */
const calling = ['PromoteRegion', 'SwitchOver', 'SeparateRegion', 'CreateCluster'];
