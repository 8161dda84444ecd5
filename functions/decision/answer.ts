import { requestIdOf, type TaskAnswer } from '../contract/answer.ts';
import type { ApprovalRequest, Asked } from '../contract/approval.ts';
import { InvalidRequest } from '../contract/errors.ts';
import type { Run } from '../contract/execution.ts';
import type { Incident } from '../contract/journal.ts';
import { filledIn } from '../contract/placeholders.ts';
import { timeOf } from '../shared/time.ts';
import { notTwoPeople } from '../state/principal.ts';
import { isOpenRequest, needsSecondPerson } from './approval.ts';

/* The rules for an answer, in gdf and in the console. The run checks an approval again before it acts. */

/** What a person answers. */
interface Answer {
  readonly by: string;
  readonly decline?: boolean | undefined;
  readonly reason?: string | undefined;
}

/** Whether the journal has a request for approval that an answer would still count for. */
export const isOpenQuestion = ({ approval: request, claim }: Incident, now: number): boolean =>
  isOpenRequest(request, now) &&
  // While another run that only waits has the claim, an approval counts for a promotion, but not for a separation.
  claim?.yielding === true &&
  (claim.owner === request.owner || request.asked.action === 'promote');

/**
 * The open request with this id. Throws `InvalidRequest` if there is none. The message never has the id of another
 * request, because people must read its page first.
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
      ? `This is not the id of the open request. Use the line in the page APPROVE? that ${region} sent about ${datastore} at ${timeOf(request.askedAt)}.`
      : `No run in ${region} asks for approval of ${datastore} now. Check the Region, and read the newest page.`,
  );
};

const whyClosed = ({ usedAt, declinedAt, expiresAt }: ApprovalRequest, now: number): string => {
  if (usedAt) return `The request was approved already, and its run went on at ${timeOf(usedAt)}.`;
  if (declinedAt) return `The request was declined already, at ${timeOf(declinedAt)}.`;
  return Date.parse(expiresAt) <= now
    ? `The request ended at ${timeOf(expiresAt)}. Read the newest page.`
    : 'The request takes no answer now: it has one already, or another run has taken over. Read the newest page.';
};

/** Why this person cannot approve. The run would reject such an approval, and the request would be used up. */
export const whyNotSecondPerson = (
  { run, asked }: { readonly run: Pick<Run, 'trigger' | 'requestedBy'>; readonly asked: Asked },
  { by, decline }: Answer,
): string | undefined =>
  !decline && needsSecondPerson(run, asked.action) ? notTwoPeople(run.requestedBy, by) : undefined;

/** An answer as the waiting run takes it. An approval repeats the question. */
export const taskAnswerOf = (asked: Asked, { by, decline, reason: typed }: Answer): TaskAnswer => {
  const reason = filledIn(typed);
  return decline
    ? { error: 'ApprovalDeclined', cause: reason === undefined ? by : `${by}: ${reason}` }
    : { output: JSON.stringify({ approvedBy: by, ...asked, reason }) };
};
