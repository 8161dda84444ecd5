import type { Confirmation, Evidence } from '../../functions/contract/evidence.ts';
import type { Assessment } from '../../functions/contract/execution.ts';
import type { Decision } from '../contract.ts';
import { isoOf, lengthOf, sentence, timeOf } from '../format.ts';
import type { Known } from './known.ts';

type Piece = Decision['evidence'][number];

/** The reasons for the decision: the last assessment and its evidence. Undefined if the run assessed nothing. */
export const decisionOf = (known: Known): Decision | undefined => {
  const { assessment, promotion, record } = known;
  if (!assessment) return undefined;
  const { decision, evidence, assessedAt } = assessment;
  const wentOn = decision.action === 'wait' && calledBy(known);
  return {
    by: record.region,
    at: assessedAt,
    reason: wentOn
      ? `This still spoke against it: ${reasonsIn(decision)}. So ${record.region} waited. ${againAt(promotion?.evidenceReadAt)}, and nothing spoke against it any more.`
      : `${reasonFor(decision, known)}${nextAfter(known)}`,
    evidence: evidence.trigger === 'planned' ? ofMove(evidence) : ofOutage(evidence),
    // The run went on because the objections for which it had waited were gone.
    objections: wentOn ? [] : decision.objections,
    waived: decision.waived,
  };
};

/** Whether the run called ElastiCache to promote or separate a cluster. */
const calledBy = ({ promotion, promotionError, separation }: Known): boolean =>
  [promotion, promotionError, separation].some((each) => each !== undefined);

const againAt = (at: string | undefined): string =>
  at === undefined ? 'Then it read everything again' : `At ${timeOf(at)} it had read everything again`;

/** What the run did after the decision. */
const nextAfter = (known: Known): string => {
  if (known.outcome?.heldBy === 'PlanChanged') return ' But it looked again before the call, and stopped.';
  if (known.assessment?.decision.action !== 'ask') return '';
  return calledBy(known) ? ' So it asked people, and went on with their approval.' : ' So it asked people.';
};

/** If a single objection held the run, it is not repeated here, because it is listed below by its name. */
const reasonFor = ({ reason, objections }: Assessment['decision'], { outcome }: Known): string =>
  outcome?.outcome === 'held' && objections.some((each) => reason === `${each.guard}: ${each.reason}`)
    ? 'So it changed nothing, for what is named below.'
    : sentence(reason);

const reasonsIn = ({ objections, reason }: { objections: readonly { reason: string }[]; reason: string }): string =>
  objections.map((objection) => objection.reason).join('; ') || reason;

const ofOutage = (evidence: Evidence): Piece[] => [
  rolesIn(evidence),
  {
    what: 'Data from the primary',
    weight: ({ stopped: 'for', arriving: 'against', unknown: 'unknown' } as const)[evidence.dataArriving.verdict],
    seen: evidence.dataArriving.detail,
  },
  ...evidence.confirmations.map((each) => confirmation(each, { down: 'for', up: 'against', unknown: 'unknown' })),
  ...(evidence.badSince === undefined
    ? []
    : [
        {
          what: 'For how long',
          weight: 'for' as const,
          seen: `every look since ${timeOf(isoOf(evidence.badSince))} was bad: for ${lengthOf(evidence.readAt - evidence.badSince)} by then`,
        },
      ]),
  targetIn(evidence),
];

/** For a switchover, the weights are reversed: a healthy primary speaks for it. */
const ofMove = (evidence: Evidence): Piece[] => {
  const { lag } = evidence.move ?? {};
  return [
    rolesIn(evidence),
    {
      what: 'Data from the primary',
      weight: ({ arriving: 'for', stopped: 'against', unknown: 'unknown' } as const)[evidence.dataArriving.verdict],
      seen: evidence.dataArriving.detail,
    },
    ...evidence.confirmations.map((each) => confirmation(each, { up: 'for', down: 'against', unknown: 'unknown' })),
    ...(lag === undefined
      ? []
      : [
          {
            what: 'Replication',
            weight: lag === 'late' ? ('against' as const) : ('for' as const),
            seen:
              lag === 'late'
                ? 'a write did not arrive here in time'
                : `a write took ${lengthOf(lag)} to every shard here`,
          },
        ]),
    targetIn(evidence),
  ];
};

const rolesIn = ({ roles, here }: Evidence): Piece => ({
  what: 'Which Region is the primary',
  weight: roles.primary === undefined || roles.disagree.length > 0 ? 'against' : 'for',
  seen: [`${here} sees ${roles.primary ?? 'no single primary'}`, ...roles.disagree].join('; '),
});

const targetIn = ({ target, here }: Evidence): Piece => ({
  what: `${here} as the new primary`,
  weight: target.faults.length > 0 ? 'against' : 'for',
  seen: target.faults.join('; ') || 'fit: a member with all its shards and keys',
});

const questions: Readonly<Record<Confirmation['by'], string>> = {
  ownReach: 'A write to the primary from here',
  primaryApi: "The API of the primary's Region",
  clientView: "The clients' own alarm",
};

const confirmation = (
  { by, verdict, detail }: Confirmation,
  weights: Readonly<Record<Confirmation['verdict'], Piece['weight']>>,
): Piece => ({ what: questions[by], weight: weights[verdict], seen: detail });
