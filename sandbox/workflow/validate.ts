import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import aslValidator from 'asl-validator';
import validator from 'asl-validator/package.json' with { type: 'json' };

/**
 * Holds an empty file for each valid definition, named by its digest. The validator compiles its schemas again for
 * each definition, which would take a third of the start of every sandbox.
 */
const folder = join(import.meta.dirname, '../../.sandbox/valid-definitions');
const valid = new Set<string>();

/** What the schema of ASL finds wrong with a definition. Undefined if it is valid. */
export const problemsOf = (text: string): string | undefined => {
  // Regions differ only in their ARNs, which are not checked.
  const withoutArns = text.replace(/("(?:Resource|FunctionName|TopicArn)":\s*"arn:)[\w:.-]+"/g, '$1"');
  const file = join(folder, createHash('sha256').update(`${validator.version} ${withoutArns}`).digest('hex'));
  if (valid.has(file) || existsSync(file)) return undefined;

  const { isValid, errorsText } = aslValidator(JSON.parse(text), { checkPaths: true, checkArn: false });
  if (!isValid) return errorsText('; ');
  valid.add(file);
  try {
    mkdirSync(folder, { recursive: true });
    writeFileSync(file, '');
  } catch {
    // In a read-only installation, each process validates for itself.
  }
  return undefined;
};
