import type { Confirmation, Evidence } from '../../functions/contract/evidence.ts';
import type { Assessment } from '../../functions/contract/execution.ts';
import {
  describeUnconfiguredConfirmation,
  isUnconfiguredConfirmation,
} from '../../functions/paging/pages/unconfigured-confirmation.ts';
import { toSentence } from '../../functions/shared/sentence.ts';
import type { Decision } from '../contract.ts';
import { formatClockTime, formatElapsed, toIsoString } from '../format.ts';
import type { RunFacts } from './run-facts.ts';

type EvidenceItem = Decision['evidence'][number];
type DecidingCheck = Pick<Assessment, 'decision' | 'evidence'>;

/**
 * Returns the deciding check and its evidence, or undefined if the run made no assessment. A run checks again right
 * before it calls ElastiCache. An earlier assessment is therefore used only if it ended the run.
 */
export const buildDecision = (facts: RunFacts): Decision | undefined => {
  const { assessment, promotion, outcome, record } = facts;
  const check = promotion?.lastCheck ?? assessment;
  if (!check) return undefined;
  const { decision, evidence } = check;
  const base = { by: record.region, at: toIsoString(evidence.readAt), objections: [], waived: decision.waived };
  // Only the reason is recorded for the check that stopped the run.
  if (outcome?.heldBy === 'PlanChanged')
    return { ...base, at: outcome.closedAt, reason: toSentence(outcome.reason), evidence: [] };
  if (decision.action === 'wait' && hasCalledElastiCache(facts))
    return {
      ...base,
      reason: 'The run waited, and a later check found no blockers. The evidence of that check was not recorded.',
      evidence: listEvidence(check),
    };
  return {
    ...base,
    reason: `${describeReason(check, facts)}${describeConfirmationRule(evidence)}`,
    evidence: listEvidence(check),
    objections: decision.objections,
  };
};

/** Whether the run called ElastiCache to promote or separate a cluster. */
const hasCalledElastiCache = ({ promotion, promotionError, separation }: RunFacts): boolean =>
  [promotion, promotionError, separation].some((result) => result !== undefined);

/** Blockers are not repeated here, because they are listed by name. */
const describeReason = ({ decision, evidence }: DecidingCheck, facts: RunFacts): string => {
  const { action, code, reason, objections } = decision;
  const isApprovalSubstitute =
    objections.length > 0 && objections.every(({ guard }) => isUnconfiguredConfirmation(guard, evidence));
  if (action === 'ask' && hasCalledElastiCache(facts) && isApprovalSubstitute)
    return describeUnconfiguredConfirmation(evidence, 'the approval took its place');
  const explanation = objections.some(({ guard }) => guard === code)
    ? 'The blockers are listed below.'
    : toSentence(reason);
  if (action !== 'ask' || facts.outcome?.outcome === 'planned') return explanation;
  return `${explanation} ${hasCalledElastiCache(facts) ? 'The promotion was approved.' : 'The run requested approval.'}`;
};

/** Explains why the evidence can include a signal that argues against the promotion. */
const describeConfirmationRule = ({ trigger, roles }: Evidence): string =>
  trigger === 'automatic' && roles.here === 'SECONDARY'
    ? ' Two of these three signals must confirm an outage: the test write, the AWS API and the client alarm.'
    : '';

/** If this Region is already the primary, nothing is promoted, so only the roles matter. */
const listEvidence = (check: DecidingCheck): EvidenceItem[] => {
  const { evidence } = check;
  if (evidence.roles.here === 'PRIMARY') return [buildRolesEvidence(evidence)];
  return evidence.trigger === 'planned' ? listSwitchoverEvidence(evidence) : listOutageEvidence(check);
};

const listOutageEvidence = ({ evidence, decision }: DecidingCheck): EvidenceItem[] => {
  const { badSince, readAt } = evidence;
  const isOutageTooShort = [...decision.objections, ...decision.waived].some(({ guard }) => guard === 'NotPersistent');
  return [
    buildRolesEvidence(evidence),
    ...listPrimarySignals(evidence, 'down'),
    ...(badSince === undefined
      ? []
      : [
          {
            what: 'Has the outage lasted long enough?',
            weight: isOutageTooShort ? ('against' as const) : ('for' as const),
            seen: `every check failed for ${formatElapsed(readAt - badSince)}, since ${formatClockTime(toIsoString(badSince))}`,
          },
        ]),
    buildTargetEvidence(evidence),
  ];
};

/** For a switchover, the weights are reversed, because a healthy primary is evidence in favour. */
const listSwitchoverEvidence = (evidence: Evidence): EvidenceItem[] => {
  const { lag } = evidence.move ?? {};
  return [
    buildRolesEvidence(evidence),
    ...listPrimarySignals(evidence, 'up'),
    ...(lag === undefined
      ? []
      : [
          {
            what: 'Is replication keeping up?',
            weight: lag === 'late' ? ('against' as const) : ('for' as const),
            seen:
              lag === 'late'
                ? 'a test write did not arrive in time'
                : `a test write reached every shard in ${formatElapsed(lag)}`,
          },
        ]),
    buildTargetEvidence(evidence),
  ];
};

const buildRolesEvidence = ({ roles, here }: Evidence): EvidenceItem => ({
  what: 'Is it clear which Region is the primary?',
  weight: roles.primary === undefined || roles.disagree.length > 0 ? 'against' : 'for',
  seen: [`${here} reports ${roles.primary ?? 'no single Region'} as the primary`, ...roles.disagree].join('; '),
});

const buildTargetEvidence = ({ target, here }: Evidence): EvidenceItem => ({
  what: `Can ${here} take over?`,
  weight: target.faults.length > 0 ? 'against' : 'for',
  seen: target.faults.join('; ') || 'all of its shards are ready',
});

/**
 * Each question is worded so that "yes" supports the run. A failover needs the primary to be `down`, and a switchover
 * needs it to be `up`.
 */
const questions: Readonly<Record<Confirmation['by'] | 'data', Readonly<Record<'up' | 'down', string>>>> = {
  data: { down: 'Has replication from the primary stopped?', up: 'Is data arriving from the primary?' },
  ownReach: { down: 'Does a test write confirm an outage?', up: 'Does the primary accept a test write?' },
  primaryApi: { down: 'Does the AWS API confirm an outage?', up: 'Is the AWS API responding in the primary Region?' },
  clientView: { down: 'Does a client alarm confirm an outage?', up: 'Are the client alarms clear?' },
};

/**
 * Lists the observations of the primary. A signal supports the run if it shows the primary in the state that the run
 * needs.
 */
const listPrimarySignals = (
  { dataArriving: data, confirmations }: Evidence,
  requiredState: 'up' | 'down',
): readonly EvidenceItem[] => {
  const toItem = (question: string, { verdict, detail }: Pick<Confirmation, 'verdict' | 'detail'>): EvidenceItem => ({
    what: question,
    weight: verdict === 'unknown' ? 'unknown' : verdict === requiredState ? 'for' : 'against',
    seen: detail,
  });
  const verdict = ({ arriving: 'up', stopped: 'down', unknown: 'unknown' } as const)[data.verdict];
  return [
    toItem(questions.data[requiredState], { ...data, verdict }),
    ...confirmations.map((result) => toItem(questions[result.by][requiredState], result)),
  ];
};
