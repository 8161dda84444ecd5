import type * as z from 'zod';
import { toDotPath } from 'zod/v4/core';
import { InvalidRequest } from './errors.ts';
import { withoutPlaceholders } from './placeholders.ts';

/**
 * All of zod's issues in one line, each with its path. If the value itself is wrong, `whole` takes the place of the
 * path.
 */
export const problems = (error: z.ZodError, whole: string): string =>
  error.issues.map((issue) => `${toDotPath(issue.path) || whole}: ${issue.message}`).join('; ');

/** What people asked a workflow for. Throws `InvalidRequest` with every problem, the known fields, and the hints. */
export const parseRequest = <Schema extends z.ZodObject>(
  schema: Schema,
  input: unknown,
  ...hints: readonly string[]
): z.infer<Schema> => {
  const parsed = schema.safeParse(input);
  if (parsed.success) return withoutPlaceholders(parsed.data);
  const fields = `known fields: ${Object.keys(schema.shape).join(', ')}`;
  throw new InvalidRequest([problems(parsed.error, 'the input'), fields, ...hints].join('; '));
};
