import type { ApprovalRequest, ApprovalTerms } from '../contract/approval.ts';
import { getApprovalRequestId, type TaskResponse } from '../contract/approval-response.ts';
import { InvalidRequest } from '../contract/errors.ts';
import type { Run } from '../contract/execution.ts';
import type { Incident } from '../contract/journal.ts';
import { discardPlaceholder } from '../contract/placeholders.ts';
import { formatTime } from '../shared/time.ts';
import { checkTwoPersonRule } from '../state/principal.ts';
import { isOpenRequest, needsSecondApprover } from './approval.ts';

/*
 * The rules for responding to an approval request, shared by gdf and the console workflow. The run validates an
 * approval again before it acts.
 */

/** An operator's response to an approval request. */
interface OperatorResponse {
  readonly by: string;
  readonly decline?: boolean | undefined;
  readonly reason?: string | undefined;
}

/** Whether the journal contains an approval request that can still be approved or declined. */
export const hasOpenApprovalRequest = ({ approval: request, claim: lock }: Incident, now: number): boolean =>
  isOpenRequest(request, now) &&
  // While another waiting run holds the lock, an approval is still valid for a promotion, but not for a separation.
  lock?.yielding === true &&
  (lock.owner === request.owner || request.asked.action === 'promote');

/**
 * Returns the open request with this id. Throws `InvalidRequest` if there is none. The message never reveals another
 * request's id, because the operator must read that request's page first.
 */
export const requireOpenRequest = (
  incident: Incident,
  { id, region, now }: { readonly id: string; readonly region: string; readonly now: number },
): ApprovalRequest => {
  const { datastore, approval: request } = incident;
  const isOpen = hasOpenApprovalRequest(incident, now);
  if (request && getApprovalRequestId(request) === id) {
    if (isOpen) return request;
    throw new InvalidRequest(describeClosedRequest(request, now));
  }
  throw new InvalidRequest(
    request && isOpen
      ? `This is not the id of the open request. Use the line in the APPROVE? page that ${region} sent about ${datastore} at ${formatTime(request.askedAt)}.`
      : `No run in ${region} is currently requesting approval for ${datastore}. Check the Region and read the latest page.`,
  );
};

const describeClosedRequest = ({ usedAt, declinedAt, expiresAt }: ApprovalRequest, now: number): string => {
  if (usedAt) return `The request has already been approved, and its run continued at ${formatTime(usedAt)}.`;
  if (declinedAt) return `The request was already declined at ${formatTime(declinedAt)}.`;
  return Date.parse(expiresAt) <= now
    ? `The request expired at ${formatTime(expiresAt)}. Read the latest page.`
    : 'The request can no longer be answered: it has already been answered, or another run has taken over. Read the latest page.';
};

/**
 * Returns the reason why this person cannot approve. The run would reject the approval, which would use up the request.
 */
export const checkSecondApprover = (
  {
    run,
    requestedTerms: terms,
  }: { readonly run: Pick<Run, 'trigger' | 'requestedBy'>; readonly requestedTerms: ApprovalTerms },
  { by, decline }: OperatorResponse,
): string | undefined =>
  !decline && needsSecondApprover(run, terms.action) ? checkTwoPersonRule(run.requestedBy, by) : undefined;

/**
 * Converts an operator's response to the format that the waiting run expects. An approval repeats the terms of the
 * request.
 */
export const toTaskResponse = (
  terms: ApprovalTerms,
  { by, decline, reason: rawReason }: OperatorResponse,
): TaskResponse => {
  const reason = discardPlaceholder(rawReason);
  return decline
    ? { error: 'ApprovalDeclined', cause: reason === undefined ? by : `${by}: ${reason}` }
    : { output: JSON.stringify({ approvedBy: by, ...terms, reason }) };
};
