import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { generateCliReference, referenceFile } from '../../cli/commands/reference.ts';

test('docs/cli.md matches the help text; node cli/commands/write-reference.ts regenerates it', () => {
  expect(readFileSync(referenceFile, 'utf8')).toBe(generateCliReference());
});
