import type { Confirmation, Evidence } from '../../functions/contract/evidence.ts';
import type { Assessment } from '../../functions/contract/execution.ts';
import { isStandIn, standInLine } from '../../functions/paging/pages/stand-in.ts';
import { sentenceOf } from '../../functions/shared/sentence.ts';
import type { Decision } from '../contract.ts';
import { isoOf, lengthOf, timeOf } from '../format.ts';
import type { Known } from './known.ts';

type Piece = Decision['evidence'][number];
type DecidingCheck = Pick<Assessment, 'decision' | 'evidence'>;

/**
 * Returns the deciding check and its evidence. A run checks again right before it calls ElastiCache, so an earlier
 * assessment is decisive only if the run ended with it. Undefined if the run made no assessment.
 */
export const decisionOf = (known: Known): Decision | undefined => {
  const { assessment, promotion, outcome, record } = known;
  const check = promotion?.lastCheck ?? assessment;
  if (!check) return undefined;
  const { decision, evidence } = check;
  const base = { by: record.region, at: isoOf(evidence.readAt), objections: [], waived: decision.waived };
  // Only the reason is recorded for the check that stopped the run.
  if (outcome?.heldBy === 'PlanChanged')
    return { ...base, at: outcome.closedAt, reason: sentenceOf(outcome.reason), evidence: [] };
  if (decision.action === 'wait' && calledBy(known))
    return {
      ...base,
      reason: 'The run waited, and a later check found no blockers. The evidence of that check was not recorded.',
      evidence: piecesOf(check),
    };
  return {
    ...base,
    reason: `${reasonFor(check, known)}${ruleFor(evidence)}`,
    evidence: piecesOf(check),
    objections: decision.objections,
  };
};

/** Whether the run called ElastiCache to promote or separate a cluster. */
const calledBy = ({ promotion, promotionError, separation }: Known): boolean =>
  [promotion, promotionError, separation].some((each) => each !== undefined);

/** Blockers are not repeated here, because they are listed by name. */
const reasonFor = ({ decision, evidence }: DecidingCheck, known: Known): string => {
  const { action, code, reason, objections } = decision;
  const isStandInOnly = objections.length > 0 && objections.every(({ guard }) => isStandIn(guard, evidence));
  if (action === 'ask' && calledBy(known) && isStandInOnly) return standInLine(evidence, 'the approval took its place');
  const found = objections.some(({ guard }) => guard === code) ? 'The blockers are listed below.' : sentenceOf(reason);
  if (action !== 'ask' || known.outcome?.outcome === 'planned') return found;
  return `${found} ${calledBy(known) ? 'The promotion was approved.' : 'The run requested approval.'}`;
};

/** Explains why the evidence can include a signal that argues against the promotion. */
const ruleFor = ({ trigger, roles }: Evidence): string =>
  trigger === 'automatic' && roles.here === 'SECONDARY'
    ? ' Two of these three signals must confirm an outage: the test write, the AWS API and the client alarm.'
    : '';

/** If this Region is already the primary, nothing is promoted, so only the roles matter. */
const piecesOf = (check: DecidingCheck): Piece[] => {
  const { evidence } = check;
  if (evidence.roles.here === 'PRIMARY') return [rolesIn(evidence)];
  return evidence.trigger === 'planned' ? ofMove(evidence) : ofOutage(check);
};

const ofOutage = ({ evidence, decision }: DecidingCheck): Piece[] => {
  const { badSince, readAt } = evidence;
  const isShort = [...decision.objections, ...decision.waived].some(({ guard }) => guard === 'NotPersistent');
  return [
    rolesIn(evidence),
    ...signsIn(evidence, 'down'),
    ...(badSince === undefined
      ? []
      : [
          {
            what: 'Has the outage lasted long enough?',
            weight: isShort ? ('against' as const) : ('for' as const),
            seen: `every check failed for ${lengthOf(readAt - badSince)}, since ${timeOf(isoOf(badSince))}`,
          },
        ]),
    targetIn(evidence),
  ];
};

/** For a switchover, the weights are reversed, because a healthy primary is evidence in favour. */
const ofMove = (evidence: Evidence): Piece[] => {
  const { lag } = evidence.move ?? {};
  return [
    rolesIn(evidence),
    ...signsIn(evidence, 'up'),
    ...(lag === undefined
      ? []
      : [
          {
            what: 'Is replication keeping up?',
            weight: lag === 'late' ? ('against' as const) : ('for' as const),
            seen:
              lag === 'late'
                ? 'a test write did not arrive in time'
                : `a test write reached every shard in ${lengthOf(lag)}`,
          },
        ]),
    targetIn(evidence),
  ];
};

const rolesIn = ({ roles, here }: Evidence): Piece => ({
  what: 'Is it clear which Region is the primary?',
  weight: roles.primary === undefined || roles.disagree.length > 0 ? 'against' : 'for',
  seen: [`${here} reports ${roles.primary ?? 'no single Region'} as the primary`, ...roles.disagree].join('; '),
});

const targetIn = ({ target, here }: Evidence): Piece => ({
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
const signsIn = ({ dataArriving: data, confirmations }: Evidence, needed: 'up' | 'down'): readonly Piece[] => {
  const piece = (what: string, { verdict, detail }: Pick<Confirmation, 'verdict' | 'detail'>): Piece => ({
    what,
    weight: verdict === 'unknown' ? 'unknown' : verdict === needed ? 'for' : 'against',
    seen: detail,
  });
  const verdict = ({ arriving: 'up', stopped: 'down', unknown: 'unknown' } as const)[data.verdict];
  return [
    piece(questions.data[needed], { ...data, verdict }),
    ...confirmations.map((each) => piece(questions[each.by][needed], each)),
  ];
};
