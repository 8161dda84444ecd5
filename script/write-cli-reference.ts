import { writeFileSync } from 'node:fs';
import { generateCliReference, referenceFile } from './cli-reference.ts';

/** Generates docs/cli.md. Run `node script/write-cli-reference.ts` after you change any help text. */
writeFileSync(referenceFile, generateCliReference());
