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
 * The check that decided, and its evidence. A run checks again right before it calls ElastiCache, so an earlier
 * assessment decides only if the run ended with it. Undefined if the run assessed nothing.
 */
export const decisionOf = (known: Known): Decision | undefined => {
  const { assessment, promotion, outcome, record } = known;
  const check = promotion?.lastCheck ?? assessment;
  if (!check) return undefined;
  const { decision, evidence } = check;
  const base = { by: record.region, at: isoOf(evidence.readAt), objections: [], waived: decision.waived };
  // The check that stopped the run has left only its reason.
  if (outcome?.heldBy === 'PlanChanged')
    return { ...base, at: outcome.closedAt, reason: sentenceOf(outcome.reason), evidence: [] };
  if (decision.action === 'wait' && calledBy(known))
    return {
      ...base,
      reason: 'The run waited, and a later check found no objection. The evidence of that check was not recorded.',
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

/** Objections are not repeated here, because they are listed by their names. */
const reasonFor = ({ decision, evidence }: DecidingCheck, known: Known): string => {
  const { action, code, reason, objections } = decision;
  const isStandInOnly = objections.length > 0 && objections.every(({ guard }) => isStandIn(guard, evidence));
  if (action === 'ask' && calledBy(known) && isStandInOnly) return standInLine(evidence, 'the approval took its place');
  const found = objections.some(({ guard }) => guard === code)
    ? 'The objections are listed below.'
    : sentenceOf(reason);
  if (action !== 'ask' || known.outcome?.outcome === 'planned') return found;
  return `${found} ${calledBy(known) ? 'The promotion was approved.' : 'The run asked for approval.'}`;
};

/** Explains why the evidence may have a confirmation against the promotion. */
const ruleFor = ({ trigger, roles }: Evidence): string =>
  trigger === 'automatic' && roles.here === 'SECONDARY'
    ? ' Two of these three must confirm an outage: the test write, the AWS API and the client alarm.'
    : '';

/** Nothing is promoted if this Region is the primary already, so only the roles count then. */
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

/** For a switchover, the weights are reversed: a healthy primary speaks for it. */
const ofMove = (evidence: Evidence): Piece[] => {
  const { lag } = evidence.move ?? {};
  return [
    rolesIn(evidence),
    ...signsIn(evidence, 'up'),
    ...(lag === undefined
      ? []
      : [
          {
            what: 'Does replication keep up?',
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
  seen: [`${here} sees ${roles.primary ?? 'no single Region'} as the primary`, ...roles.disagree].join('; '),
});

const targetIn = ({ target, here }: Evidence): Piece => ({
  what: `Can ${here} take over?`,
  weight: target.faults.length > 0 ? 'against' : 'for',
  seen: target.faults.join('; ') || 'all its shards are ready',
});

/** Each is worded so that "yes" speaks for the run: a failover needs the primary `down`, and a switchover `up`. */
const questions: Readonly<Record<Confirmation['by'] | 'data', Readonly<Record<'up' | 'down', string>>>> = {
  data: { down: 'Has data from the primary stopped?', up: 'Does data from the primary arrive?' },
  ownReach: { down: 'Does a test write confirm an outage?', up: 'Does the primary take a test write?' },
  primaryApi: { down: "Does AWS's API confirm an outage?", up: "Does AWS answer in the primary's Region?" },
  clientView: { down: 'Does a client alarm confirm an outage?', up: 'Are the client alarms quiet?' },
};

/** What was seen of the primary. A sign speaks for the run if it shows the primary as the run needs it. */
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
