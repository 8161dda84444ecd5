import { closestMatch } from 'leven';
import * as z from 'zod';

/** Returns the setting that is most similar to the unknown `key` of the object at `path`, if any is similar enough. */
export const suggestSetting = (
  schema: z.core.$ZodType,
  path: readonly PropertyKey[],
  key: string,
): string | undefined =>
  closestMatch(
    key,
    listSettings(schema, path).filter((setting) => setting !== key),
    { maxDistance: Math.min(3, Math.ceil(key.length / 3)) },
  );

const listSettings = (schema: z.core.$ZodType | undefined, path: readonly PropertyKey[]): readonly string[] => {
  const [key, ...rest] = path;
  if (schema instanceof z.ZodObject)
    return key === undefined ? Object.keys(schema.shape) : listSettings(schema.shape[String(key)], rest);
  if (schema instanceof z.ZodRecord) return listSettings(schema.valueType, rest);
  if (schema instanceof z.ZodArray) return listSettings(schema.element, rest);
  if (schema instanceof z.ZodUnion) return schema.options.flatMap((option) => listSettings(option, path));
  const isWrapper =
    schema instanceof z.ZodOptional ||
    schema instanceof z.ZodDefault ||
    schema instanceof z.ZodPrefault ||
    schema instanceof z.ZodReadonly;
  return isWrapper ? listSettings(schema.unwrap(), path) : [];
};
