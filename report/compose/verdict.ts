import type { HoldName, Outcome } from '../../functions/contract/execution.ts';
import { wasServed } from '../../functions/paging/pages/run-outcome.ts';
import { sentenceOf } from '../../functions/shared/sentence.ts';
import type { Loss, Report, Wait } from '../contract.ts';
import { whyFailed } from '../failure.ts';
import { isoOf, timeOf } from '../format.ts';
import { dnsLines } from './dns.ts';
import { dnsFailureOf, type Known, type Moved, movedBy, outageOf } from './known.ts';
import { lossLine } from './loss.ts';
import { deciderLines, withoutUnfilled } from './people.ts';
import type { Request } from './requests.ts';
import { unendedVerdict } from './unended.ts';
import { elsewhereLines, waitLine } from './waits.ts';

/** The effects of a run on clients, and the related approval requests. */
export interface Effects {
  readonly loss: Loss;
  readonly waits: readonly Wait[];
  readonly requests: readonly Request[];
  readonly dnsTarget?: string | undefined;
}

type Verdict = Report['verdict'];

/** Builds the summary of a run, which appears at the top of the report. */
export const verdictOf = (known: Known, effects: Effects): Verdict => {
  const { outcome, record, error } = known;
  const moved = movedBy(known);
  if (moved) return ofMove(known, moved, effects);
  if (outcome?.outcome === 'adopted') {
    const sentences = [...dnsLines(known, effects), ...leftToDo(known)];
    const headline = `${record.region} was already the primary, and its endpoint is published`;
    return { mark: isComplete(known) ? 'good' : 'mixed', headline, sentences };
  }
  if (outcome?.outcome === 'planned')
    return { mark: 'quiet', headline: 'Dry run: nothing was changed', sentences: [sentenceOf(outcome.reason)] };
  if (outcome) return ofHold(known, outcome, effects);
  const { sentences, ...verdict } = unendedVerdict(record, { subject: 'The run', error });
  const before = paragraph([...causeLines(known), ...deciderLines(known, effects.requests)]);
  return {
    ...verdict,
    sentences: [...before, ...sentences, ...(record.status === 'RUNNING' ? [] : doneBefore(known))],
  };
};

const paragraph = (sentences: readonly string[]): readonly string[] =>
  sentences.length > 0 ? [sentences.join(' ')] : [];

/** The checks come from the run's own Region, where a network partition looks like an outage. */
const causeLines = (known: Known): readonly string[] => {
  const outage = outageOf(known);
  if (!outage) return [];
  const { primary } = known.assessment?.evidence.roles ?? {};
  const cache = primary === undefined ? 'The primary cache' : `The primary cache in ${primary}`;
  return [`${cache} started failing its health checks at ${timeOf(isoOf(outage.firstBadAt))}.`];
};

const holds: Readonly<Record<HoldName, string>> = {
  Unanswered: 'nobody responded to the approval request',
  ApprovalDeclined: 'the failover was declined',
  PlanChanged: 'the last check stopped it',
  ClaimLost: 'another run took over',
  ClaimRefused: 'another run was in progress',
};

const ofHold = (known: Known, { heldBy, reason, objections }: Outcome, { requests }: Effects): Verdict => {
  const isByPeople = heldBy === 'Unanswered' || heldBy === 'ApprovalDeclined';
  const reasons = heldBy === undefined && objections.length > 0 ? objections.map((each) => each.reason) : [reason];
  return {
    mark: 'quiet',
    headline: `This run changed nothing: ${heldBy ? holds[heldBy] : 'a safety check stopped it'}`,
    sentences: [
      ...causeLines(known),
      ...paragraph(deciderLines(known, requests)),
      ...(wasServed(known.assessment?.evidence) ? ['Clients could write when the run checked.'] : []),
      ...(isByPeople && requests.length > 0 ? [] : [sentenceOf(withoutUnfilled(`Reason: ${reasons.join('; ')}`))]),
      ...(outageOf(known) ? ['This run did not lose any writes. It does not show when the outage ended.'] : []),
    ],
  };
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
      ...causeLines(known),
      ...(outcome?.outcome === 'separated'
        ? [`${to} left its Global Datastore. You must rebuild the Global Datastore.`]
        : []),
      ...paragraph([waitLine(effects.waits), ...elsewhereLines(known, effects.waits)]),
      lossLine(effects.loss),
      ...(doubt === undefined
        ? []
        : [sentenceOf(`The run could not verify that all writes were replicated: ${doubt}`)]),
      ...paragraph(deciderLines(known, effects.requests)),
      ...dnsLines(known, effects),
      ...leftToDo(known),
    ],
  };
};

const isComplete = (known: Known): boolean => !dnsFailureOf(known) && leftToDo(known).length === 0;

/** Lists the steps that the run could not complete, except for the DNS update, which `dnsLines` covers. */
const leftToDo = (known: Known): string[] => {
  const { outcome, verification } = known;
  const dnsFailures = verification?.differences.filter((_, index) => verification.differenceCodes?.[index]) ?? [];
  const rest = (outcome?.degraded ?? []).filter((text) => !dnsFailureOf(known) || !dnsFailures.includes(text));
  return rest.map((text) => sentenceOf(`Unresolved when the run ended: ${text}`));
};

/** Describes what a run had done before it failed. The reader must know whether it had called ElastiCache. */
const doneBefore = ({ promotion, promotionError, separation, check, record }: Known): readonly string[] => {
  const { region, steps } = record;
  if (check?.done) return [`By then, ${region} was the primary and was accepting writes.`];
  if (separation)
    return [`It had requested the separation of ${region}, but could not confirm that the cluster accepted writes.`];
  if (promotion)
    return [`It had requested the promotion of ${region}, but could not confirm that the cluster accepted writes.`];
  if (promotionError) return [sentenceOf(`Its call to ElastiCache had failed: ${whyFailed(promotionError)}`)];
  const called = steps.some(({ name }) => calling.includes(name));
  return called || steps.length === 0 ? [] : ['It had not called ElastiCache.'];
};

/** The states that can make a mutating call to ElastiCache. */
const calling = ['PromoteRegion', 'SwitchOver', 'SeparateRegion', 'CreateCluster'];
