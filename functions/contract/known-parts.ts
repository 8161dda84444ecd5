import type * as z from 'zod';

/**
 * Reads what a deployed function wrote. A newer version may have added members: those that this version does not know
 * are left out. Undefined if the rest does not fit either.
 */
export const knownParts = <Schema extends z.ZodType>(schema: Schema, value: unknown): z.infer<Schema> | undefined => {
  const parsed = schema.safeParse(value);
  if (parsed.success) return parsed.data;
  const added = parsed.error.issues.flatMap((issue) => (issue.code === 'unrecognized_keys' ? [issue] : []));
  if (added.length === 0) return undefined;
  const rest = structuredClone(value);
  for (const { path, keys } of added) {
    const owner = path.reduce<unknown>((part, key) => Object(part)[key], rest);
    for (const key of keys) delete Object(owner)[key];
  }
  return knownParts(schema, rest);
};
