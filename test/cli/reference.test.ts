import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { generateCliReference, referenceFile } from '../../script/cli-reference.ts';

test('docs/cli.md matches the help text; node script/write-cli-reference.ts regenerates it', () => {
  expect(readFileSync(referenceFile, 'utf8')).toBe(generateCliReference());
});
