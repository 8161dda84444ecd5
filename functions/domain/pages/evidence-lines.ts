import type { Evidence } from '../../contract/evidence.ts';
import { isOverestimate, keysGone, reportedLoss } from '../reported-loss.ts';

const lossOf = (evidence: Evidence): string => {
  const { lossBoundMs, recoveryPoint } = evidence.target;
  const gone = keysGone(evidence.target);
  if (gone !== undefined) return `all that is missing here, not only the newest writes: ${gone}`;
  const told = reportedLoss(evidence);
  const bound = told === undefined ? unknownLoss(lossBoundMs) : `about ${(told / 1000).toFixed(1)} s of writes`;
  if (recoveryPoint === undefined) return bound;
  return `${bound}; what the primary held at ${new Date(recoveryPoint).toISOString()}, by its Region's clock, is here`;
};

const unknownLoss = (lossBoundMs: number | undefined): string =>
  lossBoundMs === undefined ? 'unknown' : 'unknown, for the old primary may take writes until it is demoted';

/**
 * The evidence as text for people, with one line for each kind. What is weighed for a promotion is false for a Region
 * that is the primary already.
 */
export const evidenceLines = (evidence: Evidence): string[] => [
  ...roleLines(evidence),
  ...(evidence.roles.here === 'PRIMARY' ? [] : promotionLines(evidence)),
];

export const roleLines = ({ here, roles }: Evidence): string[] => [
  `Primary, as ${here} sees it: ${roles.primary ?? 'unclear'}`,
  ...roles.disagree.map((text) => `But ${text}`),
];

const promotionLines = (evidence: Evidence): string[] => [
  `Data: ${evidence.dataArriving.verdict} (${evidence.dataArriving.detail})`,
  ...evidence.confirmations.map(({ by, verdict, detail }) => `${confirmationNames[by]}: ${verdict} (${detail})`),
  `Cluster to promote: ${evidence.target.faults.join('; ') || 'fit'}`,
  ...lossLines(evidence),
];

/** What a promotion would lose now. */
export const lossLines = (evidence: Evidence): string[] => [
  `Loss to expect: ${lossOf(evidence)}`,
  ...overestimateLines(isOverestimate(evidence)),
];

/** Says so if much of the reported loss is only assumed. */
export const overestimateLines = (isAssumed: boolean | undefined): string[] =>
  isAssumed
    ? ['The loss may be far smaller: it counts all the time from the last heartbeat until the primary was surely gone.']
    : [];

const confirmationNames = {
  ownReach: 'Primary, by a test write',
  primaryApi: 'ElastiCache API of the primary Region',
  clientView: 'Clients, by your alarms',
} as const;
