import type { ApprovalRequest } from '../contract/approval.ts';
import type { Incident, Outage } from '../contract/journal.ts';
import { isOpenRequest } from '../decision/approval.ts';
import { isApprovalObsolete } from '../state/lock.ts';
import { stableRecoveryMs } from './outage-ended.ts';
import type { ObservedPass } from './pass.ts';

/**
 * Returns the run whose promotion approval request is obsolete, because clients have been able to write again for long
 * enough.
 */
export const findObsoleteRequestOwner = (
  { observation: { incident }, assessment }: ObservedPass,
  now: number,
): string | undefined => {
  const request = getPromotionRequest(incident);
  const servedSince = incident.outage?.servedSince;
  if (!request || isApprovalObsolete(incident) || servedSince === undefined) return undefined;
  const resolvedAt = Date.parse(servedSince) + stableRecoveryMs;
  const isResolved = assessment.health.availability.state === 'served' && now >= resolvedAt;
  // A request that was made after an outage ended is not about that outage.
  return isResolved && Date.parse(request.askedAt) < resolvedAt ? request.owner : undefined;
};

/**
 * Returns the request that is awaiting a response: it is open, its run holds the lock, and its outage has not ended.
 */
export const getPendingApproval = (incident: Incident, now: number): ApprovalRequest | undefined => {
  const { approval, claim: lock } = incident;
  return isOpenRequest(approval, now) && lock?.owner === approval.owner && !isApprovalObsolete(incident)
    ? approval
    : undefined;
};

/** Returns when a failover to this Region was declined during this outage. */
export const findFailoverDeclineTime = (request: ApprovalRequest | undefined, { since }: Outage): string | undefined =>
  request?.asked.action === 'promote' && request.declinedAt !== undefined && request.declinedAt >= since
    ? request.declinedAt
    : undefined;

const getPromotionRequest = ({ claim: lock, approval }: Incident): ApprovalRequest | undefined =>
  lock?.yielding && approval?.owner === lock.owner && approval.asked.action === 'promote' ? approval : undefined;
