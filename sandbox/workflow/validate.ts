import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import aslValidator from 'asl-validator';
import validator from 'asl-validator/package.json' with { type: 'json' };

/**
 * Contains an empty file for each valid definition, named after its digest. The validator recompiles its schemas for
 * each definition, which would otherwise account for a third of the sandbox's startup time.
 */
const folder = join(import.meta.dirname, '../../.sandbox/valid-definitions');
const validFiles = new Set<string>();

/** Validates a definition against the ASL schema. Returns the problems, or undefined if it is valid. */
export const findDefinitionProblems = (text: string): string | undefined => {
  // Definitions only differ between Regions in their ARNs, which are not validated.
  const normalisedText = text.replace(/("(?:Resource|FunctionName|TopicArn)":\s*"arn:)[\w:.-]+"/g, '$1"');
  const file = join(folder, createHash('sha256').update(`${validator.version} ${normalisedText}`).digest('hex'));
  if (validFiles.has(file) || existsSync(file)) return undefined;

  const { isValid, errorsText } = aslValidator(JSON.parse(text), { checkPaths: true, checkArn: false });
  if (!isValid) return errorsText('; ');
  validFiles.add(file);
  try {
    mkdirSync(folder, { recursive: true });
    writeFileSync(file, '');
  } catch {
    // In a read-only installation, each process repeats the validation.
  }
  return undefined;
};
