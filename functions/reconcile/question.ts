import type { ApprovalRequest } from '../contract/approval.ts';
import type { Incident } from '../contract/journal.ts';
import { isOpenRequest } from '../decision/approval.ts';
import { isQuestionMoot } from '../state/claim.ts';
import { lastingMs } from './outage-over.ts';
import type { Observed } from './pass.ts';

/**
 * Returns the run whose promotion approval request is obsolete, because clients have been able to write again for long
 * enough.
 */
export const mootQuestionOf = ({ observation: { incident }, assessed }: Observed, now: number): string | undefined => {
  const question = promotionQuestion(incident);
  const servedSince = incident.outage?.servedSince;
  if (!question || isQuestionMoot(incident) || servedSince === undefined) return undefined;
  const overAt = Date.parse(servedSince) + lastingMs;
  const isOver = assessed.situation.availability.state === 'served' && now >= overAt;
  // A request that was made after an outage ended is not about that outage.
  return isOver && Date.parse(question.askedAt) < overAt ? question.owner : undefined;
};

/**
 * Returns the request that is awaiting a response: it is open, its run holds the lock, and its outage has not ended.
 */
export const pendingQuestion = (incident: Incident, now: number): ApprovalRequest | undefined => {
  const { approval, claim } = incident;
  return isOpenRequest(approval, now) && claim?.owner === approval.owner && !isShownAsMoot(incident)
    ? approval
    : undefined;
};

/**
 * Used by pages and by `gdf`, which also reads Regions on release 0.2.0. In those Regions, only the end-of-outage page
 * shows that a request is obsolete.
 */
export const isShownAsMoot = (incident: Incident): boolean => {
  const question = promotionQuestion(incident);
  const isPaged = question && incident.outage?.told.some(({ topic, at }) => topic === 'over' && at > question.askedAt);
  return isQuestionMoot(incident) || isPaged === true;
};

const promotionQuestion = ({ claim, approval }: Incident): ApprovalRequest | undefined =>
  claim?.yielding && approval?.owner === claim.owner && approval.asked.action === 'promote' ? approval : undefined;
