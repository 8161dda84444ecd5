import { Approval } from '../contract/approval.ts';
import { InvalidRequest } from '../contract/errors.ts';
import { problems } from '../contract/problems.ts';

/**
 * Parses the answer to a request for approval. Throws `InvalidRequest` if the answer is not the JSON of the command in
 * the page, so that whoever answered learns what is missing.
 */
export const parseApproval = (answer: unknown): Approval => {
  const parsed = Approval.safeParse(answer);
  if (parsed.success) return parsed.data;
  throw new InvalidRequest(`approval: ${problems(parsed.error, 'the task output')}`);
};
