import type * as z from 'zod';
import { toDotPath } from 'zod/v4/core';
import { InvalidRequest } from './errors.ts';
import { withoutPlaceholders } from './placeholders.ts';
import { truncateLine } from './sanitise-line.ts';

/** An issue may quote every key of the input. These limits leave room for a hint within an error's 4000 characters. */
const maxIssues = 8;
const maxIssueLength = 400;

/**
 * Formats the first few zod issues as one short line, each with its path. If the value as a whole is invalid,
 * `rootName` is used as the path.
 */
export const formatZodIssues = ({ issues }: z.ZodError, rootName: string): string => {
  const firstIssues = issues
    .slice(0, maxIssues)
    .map(({ path, message }) => truncateLine(`${toDotPath(path) || rootName}: ${message}`, maxIssueLength));
  return [...firstIssues, ...(issues.length > maxIssues ? [`${issues.length} problems in total`] : [])].join('; ');
};

/** Parses a workflow request. Throws `InvalidRequest` with the problems, the known fields and the hints. */
export const parseRequest = <Schema extends z.ZodObject>(
  schema: Schema,
  input: unknown,
  ...hints: readonly string[]
): z.infer<Schema> => {
  const parsed = schema.safeParse(input);
  if (parsed.success) return withoutPlaceholders(parsed.data);
  const fields = `known fields: ${Object.keys(schema.shape).join(', ')}`;
  throw new InvalidRequest([formatZodIssues(parsed.error, 'the input'), fields, ...hints].join('; '));
};
