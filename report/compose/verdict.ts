import { sentenceOf } from '../../functions/shared/sentence.ts';
import type { Loss, Report, Wait } from '../contract.ts';
import { whyFailed } from '../failure.ts';
import { dnsLines } from './dns.ts';
import { dnsFailureOf, type Known, type Moved, movedBy } from './known.ts';
import { lossLine } from './loss.ts';
import { unendedVerdict } from './unended.ts';
import { waitLine } from './waits.ts';

/** The effects of a run on clients. */
export interface Effects {
  readonly loss: Loss;
  readonly waits: readonly Wait[];
}

type Verdict = Report['verdict'];

/** The result of a run, which people read first. */
export const verdictOf = (known: Known, effects: Effects): Verdict => {
  const { outcome, record, error } = known;
  const moved = movedBy(known);
  if (moved) return ofMove(known, moved, effects);
  if (outcome?.outcome === 'adopted') {
    const sentences = [...dnsLines(known, []), ...leftToDo(known)];
    const headline = `${record.region} was the primary already, and is published`;
    return { mark: isComplete(known) ? 'good' : 'mixed', headline, sentences };
  }
  if (outcome)
    return {
      mark: 'quiet',
      headline: outcome.outcome === 'planned' ? 'A dry run: nothing was changed' : 'Nothing was changed: the run held',
      sentences: [sentenceOf(outcome.reason)],
    };
  const { sentences, ...verdict } = unendedVerdict(record, { subject: 'The run', error });
  return { ...verdict, sentences: [...sentences, ...(record.status === 'RUNNING' ? [] : doneBefore(known))] };
};

const ofMove = (known: Known, { from, to }: Moved, effects: Effects): Verdict => {
  const { outcome, run } = known;
  const isPlanned = run?.mode === 'switchover' || outcome?.outcome === 'lossless';
  const origin = from === undefined ? '' : ` from ${from}`;
  const doubt = isPlanned && outcome?.outcome === 'lossy' ? outcome.reason : undefined;
  return {
    mark: outcome?.outcome === 'lossless' && isComplete(known) ? 'good' : 'mixed',
    headline: isPlanned ? `The primary moved${origin} to ${to}` : `${to} took over${origin}`,
    sentences: [
      ...(outcome?.outcome === 'separated' ? [`${to} left its Global Datastore. People must rebuild it.`] : []),
      waitLine(effects.waits),
      lossLine(effects.loss),
      ...(doubt === undefined ? [] : [sentenceOf(`The run could not prove that all writes arrived: ${doubt}`)]),
      ...dnsLines(known, effects.waits),
      ...leftToDo(known),
    ],
  };
};

const isComplete = (known: Known): boolean => !dnsFailureOf(known) && leftToDo(known).length === 0;

/** What the run could not do, apart from a change of the DNS record, which `dnsLines` tells. */
const leftToDo = (known: Known): string[] => {
  const { outcome, verification } = known;
  const dnsFailures = verification?.differences.filter((_, index) => verification.differenceCodes?.[index]) ?? [];
  const rest = (outcome?.degraded ?? []).filter((text) => !dnsFailureOf(known) || !dnsFailures.includes(text));
  return rest.map((text) => sentenceOf(`Still open when the run ended: ${text}`));
};

/** What a failed run had done before. People must know whether it had called ElastiCache. */
const doneBefore = ({ promotion, promotionError, separation, check, record }: Known): readonly string[] => {
  const { region, steps } = record;
  if (check?.done) return [`By then ${region} was the primary and took writes.`];
  if (separation) return [`It had asked ElastiCache to separate ${region}, and did not see it take writes.`];
  if (promotion) return [`It had asked ElastiCache to promote ${region}, and did not see it take writes.`];
  if (promotionError) return [sentenceOf(`Its call to ElastiCache had failed: ${whyFailed(promotionError)}`)];
  const called = steps.some(({ name }) => calling.includes(name));
  return called || steps.length === 0 ? [] : ['It had not called ElastiCache.'];
};

/** The states that may call ElastiCache to change something. */
const calling = ['PromoteRegion', 'SwitchOver', 'SeparateRegion', 'CreateCluster'];
