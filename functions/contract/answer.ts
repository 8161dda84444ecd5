import { createHash } from 'node:crypto';
import * as z from 'zod';
import type { ApprovalRequest } from './approval.ts';
import { InvalidRequest } from './errors.ts';
import { parseRequest } from './problems.ts';

/** Tells a request from every other one, also from an earlier one of the same run. It is no secret. */
export const requestIdOf = ({ owner, askedAt }: ApprovalRequest): string =>
  createHash('sha256').update(`${owner} ${askedAt}`).digest('hex').slice(0, 8);

const text = (what: string): z.ZodString => z.string({ error: `expected ${what}, in quotes` }).trim();
const flag = z
  .union([z.boolean(), text('a word').pipe(z.stringbool({ truthy: ['true', 'yes'], falsy: ['false', 'no'] }))], {
    error: 'expected true or false',
  })
  .optional();

/** The input of the workflow `failover-approval`. It is strict, so that a misspelt `decline` never approves. */
const ConsoleAnswer = z.strictObject({
  datastore: text("the datastore's name").max(200).toLowerCase(),
  /** The id of the request for approval. */
  request: text('the id from the page').max(200).toLowerCase(),
  by: text('your name').max(200),
  decline: flag,
  reason: text('a reason').max(500).optional(),
  dryRun: flag,
});
export type ConsoleAnswer = z.infer<typeof ConsoleAnswer>;

/** Reads an answer as a phone types it, with stray capitals and blanks. Throws `InvalidRequest`. */
export const parseAnswer = (input: unknown): ConsoleAnswer => {
  const members = Object.entries(Object(input)).map(([key, value]) => [fieldOf(key) ?? key, value] as const);
  const given = members.map(([key]) => key).filter((key) => fields.includes(key));
  if (given.length === 0)
    throw new InvalidRequest('Paste the line from the page APPROVE? as the input, and put your name into it.');
  const twice = fields.find((field) => given.indexOf(field) !== given.lastIndexOf(field));
  if (twice) throw new InvalidRequest(`${twice}: it is given twice`);
  return parseRequest(ConsoleAnswer, Object.fromEntries(members));
};

const fields = Object.keys(ConsoleAnswer.shape);

const fieldOf = (typed: string): string | undefined => {
  const word = typed.trim().toLowerCase();
  return fields.find((field) => field.toLowerCase() === word);
};

/** The output of that workflow. */
export interface Answered {
  readonly summary: string;
  readonly outcome: 'approved' | 'declined' | 'planned';
  /** The ARN of the run that asked, and its link in the console. */
  readonly execution: string;
  readonly link: string | undefined;
}

/** What Step Functions gets with a task token: the output of an approval, or the error of a decline. */
export type TaskAnswer = { readonly output: string } | { readonly error: 'ApprovalDeclined'; readonly cause: string };
