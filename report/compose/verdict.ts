import type { HoldName, Outcome } from '../../functions/contract/execution.ts';
import { wasServed } from '../../functions/paging/pages/run-outcome.ts';
import { toSentence } from '../../functions/shared/sentence.ts';
import type { Loss, Report, Wait } from '../contract.ts';
import { describeRunError } from '../failure.ts';
import { formatClockTime, toIsoString } from '../format.ts';
import { dnsLines } from './dns.ts';
import { lossLine } from './loss.ts';
import { decisionLines, removePlaceholders } from './people.ts';
import type { ReportedApproval } from './requests.ts';
import { getDnsFailure, getOutageStart, getPrimaryChange, type PrimaryChange, type RunFacts } from './run-facts.ts';
import { unfinishedRunVerdict } from './unfinished.ts';
import { otherClientsLines, waitLine } from './waits.ts';

/** The effects of a run on clients, and the related approval requests. */
export interface Effects {
  readonly loss: Loss;
  readonly waits: readonly Wait[];
  readonly requests: readonly ReportedApproval[];
  readonly dnsTarget?: string | undefined;
}

type ReportVerdict = Report['verdict'];

/** Builds the summary of a run, which appears at the top of the report. */
export const buildRunVerdict = (facts: RunFacts, effects: Effects): ReportVerdict => {
  const { outcome, record, error } = facts;
  const moved = getPrimaryChange(facts);
  if (moved) return movedVerdict(facts, moved, effects);
  if (outcome?.outcome === 'adopted') {
    const sentences = [...dnsLines(facts, effects), ...listUnresolved(facts)];
    const headline = `${record.region} was already the primary, and its endpoint is published`;
    return { mark: isComplete(facts) ? 'good' : 'mixed', headline, sentences };
  }
  if (outcome?.outcome === 'planned')
    return { mark: 'quiet', headline: 'Dry run: nothing was changed', sentences: [toSentence(outcome.reason)] };
  if (outcome) return heldVerdict(facts, outcome, effects);
  const { sentences, ...verdict } = unfinishedRunVerdict(record, { subject: 'The run', error });
  const before = paragraph([...causeLines(facts), ...decisionLines(facts, effects.requests)]);
  return {
    ...verdict,
    sentences: [...before, ...sentences, ...(record.status === 'RUNNING' ? [] : describeProgress(facts))],
  };
};

const paragraph = (sentences: readonly string[]): readonly string[] =>
  sentences.length > 0 ? [sentences.join(' ')] : [];

/** The checks come from the run's own Region, where a network partition looks like an outage. */
const causeLines = (facts: RunFacts): readonly string[] => {
  const outage = getOutageStart(facts);
  if (!outage) return [];
  const { primary } = facts.assessment?.evidence.roles ?? {};
  const cache = primary === undefined ? 'The primary cache' : `The primary cache in ${primary}`;
  return [`${cache} started failing its health checks at ${formatClockTime(toIsoString(outage.firstBadAt))}.`];
};

const holdReasons: Readonly<Record<HoldName, string>> = {
  Unanswered: 'nobody responded to the approval request',
  ApprovalDeclined: 'the failover was declined',
  PlanChanged: 'the final check failed',
  ClaimLost: 'another run took over',
  ClaimRefused: 'another run was in progress',
};

const heldVerdict = (
  facts: RunFacts,
  { heldBy, reason, objections }: Outcome,
  { requests }: Effects,
): ReportVerdict => {
  const isApprovalRelated = heldBy === 'Unanswered' || heldBy === 'ApprovalDeclined';
  const reasons = heldBy === undefined && objections.length > 0 ? objections.map((each) => each.reason) : [reason];
  return {
    mark: 'quiet',
    headline: `This run changed nothing: ${heldBy ? holdReasons[heldBy] : 'a safety check stopped it'}`,
    sentences: [
      ...causeLines(facts),
      ...paragraph(decisionLines(facts, requests)),
      ...(wasServed(facts.assessment?.evidence) ? ['Clients could write when the run checked.'] : []),
      ...(isApprovalRelated && requests.length > 0
        ? []
        : [toSentence(removePlaceholders(`Reason: ${reasons.join('; ')}`))]),
      ...(getOutageStart(facts)
        ? ['This run did not lose any writes. The report does not show when the outage ended.']
        : []),
    ],
  };
};

const movedVerdict = (facts: RunFacts, { from, to }: PrimaryChange, effects: Effects): ReportVerdict => {
  const { outcome, run } = facts;
  const isPlanned = run?.mode === 'switchover' || outcome?.outcome === 'lossless';
  const origin = from === undefined ? '' : ` from ${from}`;
  const lossReason = isPlanned && outcome?.outcome === 'lossy' ? outcome.reason : undefined;
  return {
    mark: outcome?.outcome === 'lossless' && isComplete(facts) ? 'good' : 'mixed',
    headline: isPlanned ? `The primary moved${origin} to ${to}` : `${to} took over${origin}`,
    sentences: [
      ...causeLines(facts),
      ...(outcome?.outcome === 'separated'
        ? [`${to} left its Global Datastore. You must rebuild the Global Datastore.`]
        : []),
      ...paragraph([waitLine(effects.waits), ...otherClientsLines(facts, effects.waits)]),
      lossLine(effects.loss),
      ...(lossReason === undefined
        ? []
        : [toSentence(`The run could not verify that all writes were replicated: ${lossReason}`)]),
      ...paragraph(decisionLines(facts, effects.requests)),
      ...dnsLines(facts, effects),
      ...listUnresolved(facts),
    ],
  };
};

const isComplete = (facts: RunFacts): boolean => !getDnsFailure(facts) && listUnresolved(facts).length === 0;

/** Lists the steps that the run could not complete, except for the DNS update, which `describeDnsCutover` covers. */
const listUnresolved = (facts: RunFacts): string[] => {
  const { outcome, verification } = facts;
  const dnsFailures = verification?.differences.filter((_, index) => verification.differenceCodes?.[index]) ?? [];
  const rest = (outcome?.degraded ?? []).filter((text) => !getDnsFailure(facts) || !dnsFailures.includes(text));
  return rest.map((text) => toSentence(`Unresolved when the run ended: ${text}`));
};

/** Describes what a run had done before it failed. The reader must know whether it had called ElastiCache. */
const describeProgress = ({ promotion, promotionError, separation, check, record }: RunFacts): readonly string[] => {
  const { region, steps } = record;
  if (check?.done) return [`By then, ${region} was the primary and was accepting writes.`];
  if (separation)
    return [`It had requested the separation of ${region}, but could not confirm that the cluster accepted writes.`];
  if (promotion)
    return [`It had requested the promotion of ${region}, but could not confirm that the cluster accepted writes.`];
  if (promotionError) return [toSentence(`Its call to ElastiCache had failed: ${describeRunError(promotionError)}`)];
  const called = steps.some(({ name }) => mutatingStates.includes(name));
  return called || steps.length === 0 ? [] : ['It had not called ElastiCache.'];
};

/** The states that can make a mutating call to ElastiCache. */
const mutatingStates = ['PromoteRegion', 'SwitchOver', 'SeparateRegion', 'CreateCluster'];
