import type { BlockReason, Outcome } from '../../functions/contract/execution.ts';
import { wasWritable } from '../../functions/health/situation.ts';
import { toSentence } from '../../functions/shared/sentence.ts';
import type { Downtime, Loss, Report, ServiceDowntime } from '../contract.ts';
import { describeRunError } from '../failure.ts';
import { formatClockTime, toIsoString } from '../format.ts';
import { describeDnsCutover } from './dns.ts';
import { describeOtherClients, describeWriteDowntime } from './downtime.ts';
import { describeLoss } from './loss.ts';
import { describeDecisions, removePlaceholders } from './participants.ts';
import type { ReportedApproval } from './requests.ts';
import { getDnsFailure, getOutageStart, getPrimaryChange, type PrimaryChange, type RunFacts } from './run-facts.ts';
import { describeServiceDowntimes } from './service-downtime.ts';
import { buildUnfinishedRunVerdict } from './unfinished-run.ts';

/** The effects of a run on clients, and the related approval requests. */
export interface RunEffects {
  readonly loss: Loss;
  readonly waits: readonly Downtime[];
  readonly serviceWaits: readonly ServiceDowntime[];
  readonly requests: readonly ReportedApproval[];
  readonly dnsTarget?: string | undefined;
}

type ReportVerdict = Report['verdict'];

/** Builds the summary of a run, which appears at the top of the report. */
export const buildRunVerdict = (facts: RunFacts, effects: RunEffects): ReportVerdict => {
  const { outcome, record, error } = facts;
  const primaryChange = getPrimaryChange(facts);
  if (primaryChange) return buildMovedVerdict(facts, primaryChange, effects);
  if (outcome?.outcome === 'adopted') {
    const sentences = [...describeDnsCutover(facts, effects), ...listUnresolved(facts)];
    const headline = `${record.region} was already the primary, and its endpoint is published`;
    return { mark: isComplete(facts) ? 'good' : 'mixed', headline, sentences };
  }
  if (outcome?.outcome === 'planned')
    return { mark: 'quiet', headline: 'Dry run: nothing was changed', sentences: [toSentence(outcome.reason)] };
  if (outcome) return buildBlockedVerdict(facts, outcome, effects);
  const { sentences, ...verdict } = buildUnfinishedRunVerdict(record, { subject: 'The run', error });
  const leadingSentences = toParagraph([...describeCause(facts), ...describeDecisions(facts, effects.requests)]);
  return {
    ...verdict,
    sentences: [...leadingSentences, ...sentences, ...(record.status === 'RUNNING' ? [] : describeProgress(facts))],
  };
};

const toParagraph = (sentences: readonly string[]): readonly string[] =>
  sentences.length > 0 ? [sentences.join(' ')] : [];

/** The checks come from the run's own Region, where a network partition looks like an outage. */
const describeCause = (facts: RunFacts): readonly string[] => {
  const outage = getOutageStart(facts);
  if (!outage) return [];
  const { primary } = facts.assessment?.evidence.roles ?? {};
  const cache = primary === undefined ? 'The primary cache' : `The primary cache in ${primary}`;
  return [`${cache} started failing its health checks at ${formatClockTime(toIsoString(outage.firstBadAt))}.`];
};

const blockReasons: Readonly<Record<BlockReason, string>> = {
  Unanswered: 'nobody responded to the approval request',
  ApprovalDeclined: 'the failover was declined',
  PlanChanged: 'the final check failed',
  ClaimLost: 'another run took over',
  ClaimRefused: 'another run was in progress',
};

const buildBlockedVerdict = (
  facts: RunFacts,
  { heldBy, reason, objections }: Outcome,
  { requests }: RunEffects,
): ReportVerdict => {
  const isApprovalRelated = heldBy === 'Unanswered' || heldBy === 'ApprovalDeclined';
  const reasons =
    heldBy === undefined && objections.length > 0 ? objections.map((blocker) => blocker.reason) : [reason];
  return {
    mark: 'quiet',
    headline: `This run changed nothing: ${heldBy ? blockReasons[heldBy] : 'a safety check stopped it'}`,
    sentences: [
      ...describeCause(facts),
      ...toParagraph(describeDecisions(facts, requests)),
      ...(wasWritable(facts.assessment?.evidence) ? ['Clients could write when the run checked.'] : []),
      ...(isApprovalRelated && requests.length > 0
        ? []
        : [toSentence(removePlaceholders(`Reason: ${reasons.join('; ')}`))]),
      ...(getOutageStart(facts)
        ? ['This run did not lose any writes. The report does not show when the outage ended.']
        : []),
    ],
  };
};

const buildMovedVerdict = (facts: RunFacts, { from, to }: PrimaryChange, effects: RunEffects): ReportVerdict => {
  const { outcome, run } = facts;
  const isPlanned = run?.mode === 'switchover' || outcome?.outcome === 'lossless';
  const origin = from === undefined ? '' : ` from ${from}`;
  const lossReason = isPlanned && outcome?.outcome === 'lossy' ? outcome.reason : undefined;
  return {
    mark: outcome?.outcome === 'lossless' && isComplete(facts) ? 'good' : 'mixed',
    headline: isPlanned ? `The primary moved${origin} to ${to}` : `${to} took over${origin}`,
    sentences: [
      ...describeCause(facts),
      ...(outcome?.outcome === 'separated'
        ? [`${to} left its Global Datastore. You must rebuild the Global Datastore.`]
        : []),
      ...toParagraph([
        describeWriteDowntime(effects.waits),
        ...describeOtherClients(facts, effects.waits),
        ...describeServiceDowntimes(effects.serviceWaits),
      ]),
      describeLoss(effects.loss),
      ...(lossReason === undefined
        ? []
        : [toSentence(`The run could not verify that all writes were replicated: ${lossReason}`)]),
      ...toParagraph(describeDecisions(facts, effects.requests)),
      ...describeDnsCutover(facts, effects),
      ...listUnresolved(facts),
    ],
  };
};

const isComplete = (facts: RunFacts): boolean => !getDnsFailure(facts) && listUnresolved(facts).length === 0;

/** Lists the steps that the run could not complete, except for the DNS update, which `describeDnsCutover` covers. */
const listUnresolved = (facts: RunFacts): string[] => {
  const { outcome, verification } = facts;
  const dnsFailures = verification?.differences.filter((_, index) => verification.differenceCodes?.[index]) ?? [];
  const otherProblems = (outcome?.degraded ?? []).filter(
    (text) => !getDnsFailure(facts) || !dnsFailures.includes(text),
  );
  return otherProblems.map((text) => toSentence(`Unresolved when the run ended: ${text}`));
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
  const hasCalledElastiCache = steps.some(({ name }) => mutatingStates.includes(name));
  return hasCalledElastiCache || steps.length === 0 ? [] : ['It had not called ElastiCache.'];
};

/** The states that can make a mutating call to ElastiCache. */
const mutatingStates = ['PromoteRegion', 'SwitchOver', 'SeparateRegion', 'CreateCluster'];
