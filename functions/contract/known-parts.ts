import type * as z from 'zod';

/**
 * Parses a value that a deployed function wrote, dropping any unknown members that a newer version may have added.
 * Undefined if the remainder is invalid too.
 */
export const parseKnownParts = <Schema extends z.ZodType>(
  schema: Schema,
  value: unknown,
): z.infer<Schema> | undefined => {
  const parsed = schema.safeParse(value);
  if (parsed.success) return parsed.data;
  const added = parsed.error.issues.flatMap((issue) => (issue.code === 'unrecognized_keys' ? [issue] : []));
  if (added.length === 0) return undefined;
  const rest = structuredClone(value);
  for (const { path, keys } of added) {
    const owner = path.reduce<unknown>((part, key) => Object(part)[key], rest);
    for (const key of keys) delete Object(owner)[key];
  }
  return parseKnownParts(schema, rest);
};
