import type { ApprovalRequest } from '../contract/approval.ts';
import type { Incident } from '../contract/journal.ts';
import { isOpenRequest } from '../failover/approval.ts';
import { isQuestionMoot } from '../paging/outage-log.ts';

/** The request that people should answer: it is open, its run holds the claim, and its outage is not over. */
export const pendingQuestion = (incident: Incident, now: number): ApprovalRequest | undefined => {
  const { approval, claim } = incident;
  return isOpenRequest(approval, now) && claim?.owner === approval.owner && !isQuestionMoot(incident)
    ? approval
    : undefined;
};
