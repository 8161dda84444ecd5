import { writeFileSync } from 'node:fs';
import { generateCliReference, referenceFile } from './reference.ts';

/** Generates docs/cli.md. Run `node cli/commands/write-reference.ts` after you change any help text. */
writeFileSync(referenceFile, generateCliReference());
