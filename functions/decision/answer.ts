import { requestIdOf, type TaskAnswer } from '../contract/answer.ts';
import type { ApprovalRequest, Asked } from '../contract/approval.ts';
import { InvalidRequest } from '../contract/errors.ts';
import type { Run } from '../contract/execution.ts';
import type { Incident } from '../contract/journal.ts';
import { filledIn } from '../contract/placeholders.ts';
import { timeOf } from '../shared/time.ts';
import { notTwoPeople } from '../state/principal.ts';
import { isOpenRequest, needsSecondPerson } from './approval.ts';

/*
 * The rules for answering an approval request, shared by gdf and the console workflow. The run validates an approval
 * again before it acts.
 */

/** An operator's answer to an approval request. */
interface Answer {
  readonly by: string;
  readonly decline?: boolean | undefined;
  readonly reason?: string | undefined;
}

/** Whether the journal contains an approval request for which an answer would still count. */
export const isOpenQuestion = ({ approval: request, claim }: Incident, now: number): boolean =>
  isOpenRequest(request, now) &&
  // While another waiting run holds the claim, an approval still counts for a promotion, but not for a separation.
  claim?.yielding === true &&
  (claim.owner === request.owner || request.asked.action === 'promote');

/**
 * Returns the open request with this id. Throws `InvalidRequest` if there is none. The message never reveals another
 * request's id, because the operator must read that request's page first.
 */
export const requestNamed = (
  incident: Incident,
  { id, region, now }: { readonly id: string; readonly region: string; readonly now: number },
): ApprovalRequest => {
  const { datastore, approval: request } = incident;
  const isOpen = isOpenQuestion(incident, now);
  if (request && requestIdOf(request) === id) {
    if (isOpen) return request;
    throw new InvalidRequest(whyClosed(request, now));
  }
  throw new InvalidRequest(
    request && isOpen
      ? `This is not the id of the open request. Use the line in the APPROVE? page that ${region} sent about ${datastore} at ${timeOf(request.askedAt)}.`
      : `No run in ${region} is currently requesting approval for ${datastore}. Check the Region and read the latest page.`,
  );
};

const whyClosed = ({ usedAt, declinedAt, expiresAt }: ApprovalRequest, now: number): string => {
  if (usedAt) return `The request has already been approved, and its run continued at ${timeOf(usedAt)}.`;
  if (declinedAt) return `The request was already declined at ${timeOf(declinedAt)}.`;
  return Date.parse(expiresAt) <= now
    ? `The request expired at ${timeOf(expiresAt)}. Read the latest page.`
    : 'The request can no longer be answered: it has already been answered, or another run has taken over. Read the latest page.';
};

/**
 * Returns the reason why this person cannot approve. The run would reject the approval, which would use up the request.
 */
export const whyNotSecondPerson = (
  { run, asked }: { readonly run: Pick<Run, 'trigger' | 'requestedBy'>; readonly asked: Asked },
  { by, decline }: Answer,
): string | undefined =>
  !decline && needsSecondPerson(run, asked.action) ? notTwoPeople(run.requestedBy, by) : undefined;

/** Converts an answer to the format that the waiting run expects. An approval repeats the terms of the request. */
export const taskAnswerOf = (asked: Asked, { by, decline, reason: typed }: Answer): TaskAnswer => {
  const reason = filledIn(typed);
  return decline
    ? { error: 'ApprovalDeclined', cause: reason === undefined ? by : `${by}: ${reason}` }
    : { output: JSON.stringify({ approvedBy: by, ...asked, reason }) };
};
