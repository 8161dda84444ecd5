import { createHash } from 'node:crypto';
import * as z from 'zod';
import type { ApprovalRequest } from './approval.ts';
import { InvalidRequest } from './errors.ts';
import { parseRequest } from './problems.ts';

/**
 * Returns an id that distinguishes an approval request from all others, including earlier requests from the same run.
 * The id is not a secret.
 */
export const getApprovalRequestId = ({ owner, askedAt }: ApprovalRequest): string =>
  createHash('sha256').update(`${owner} ${askedAt}`).digest('hex').slice(0, 8);

const text = (description: string): z.ZodString => z.string({ error: `expected ${description}, in quotes` }).trim();
const flag = z
  .union([z.boolean(), text('a word').pipe(z.stringbool({ truthy: ['true', 'yes'], falsy: ['false', 'no'] }))], {
    error: 'expected true or false',
  })
  .optional();

/**
 * The input of the `failover-approval` workflow. The schema is strict, so that a misspelt `decline` can never approve.
 */
export const ConsoleResponse = z.strictObject({
  datastore: text("the datastore's name").max(200).toLowerCase(),
  /** The id of the approval request. */
  request: text('the id from the page').max(200).toLowerCase(),
  by: text('your name').max(200),
  decline: flag,
  reason: text('a reason').max(500).optional(),
  dryRun: flag,
});
export type ConsoleResponse = z.infer<typeof ConsoleResponse>;

/**
 * Parses an operator's response, tolerating the stray capitals and spaces that phone keyboards add. Throws
 * `InvalidRequest`.
 */
export const parseConsoleResponse = (input: unknown): ConsoleResponse => {
  const members = Object.entries(Object(input)).map(([key, value]) => [matchField(key) ?? key, value] as const);
  const providedFields = members.map(([key]) => key).filter((key) => fields.includes(key));
  if (providedFields.length === 0)
    throw new InvalidRequest('Paste the line from the APPROVE? page as the input, and fill in your name.');
  const duplicate = fields.find((field) => providedFields.indexOf(field) !== providedFields.lastIndexOf(field));
  if (duplicate) throw new InvalidRequest(`${duplicate}: specified more than once`);
  return parseRequest(ConsoleResponse, Object.fromEntries(members));
};

const fields = Object.keys(ConsoleResponse.shape);

const matchField = (key: string): string | undefined => {
  const word = key.trim().toLowerCase();
  return fields.find((field) => field.toLowerCase() === word);
};

/** The output of the `failover-approval` workflow. */
export interface ApprovalWorkflowOutput {
  readonly summary: string;
  readonly outcome: 'approved' | 'declined' | 'planned';
  /** The ARN of the run that requested approval, and its console link. */
  readonly execution: string;
  readonly link: string | undefined;
}

/**
 * The result that is sent to Step Functions with a task token: the output for an approval, or the error for a decline.
 */
export type TaskResponse = { readonly output: string } | { readonly error: 'ApprovalDeclined'; readonly cause: string };
