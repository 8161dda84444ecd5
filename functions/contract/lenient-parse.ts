import type * as z from 'zod';

/**
 * Parses a value that a deployed function wrote, dropping any unknown fields that a newer version may have added.
 * Undefined if the remainder is invalid too.
 */
export const parseLenient = <Schema extends z.ZodType>(schema: Schema, value: unknown): z.infer<Schema> | undefined => {
  const parsed = schema.safeParse(value);
  if (parsed.success) return parsed.data;
  const unknownKeyIssues = parsed.error.issues.flatMap((issue) => (issue.code === 'unrecognized_keys' ? [issue] : []));
  if (unknownKeyIssues.length === 0) return undefined;
  const stripped = structuredClone(value);
  for (const { path, keys } of unknownKeyIssues) {
    const parent = path.reduce<unknown>((part, key) => Object(part)[key], stripped);
    for (const key of keys) delete Object(parent)[key];
  }
  return parseLenient(schema, stripped);
};
