import { expect, test } from '@jest/globals';
import { smallProject } from './small-project.ts';

const jest = smallProject(['./test/suite/progress.ts'], {
  // A file of the rest. Its folder alone would put it before the others.
  'test/cli/mistakes.test.ts': "test('of the rest', () => expect('long').toBe('short'));",
  'test/new.test.ts': "test('new', () => expect(1).toBe(2));",
  'test/unloadable.test.ts': "throw new Error('no test is defined');",
});

test('a new file is in the quick part, and the filter leaves out the rest', async () => {
  const { err } = await jest('--filter=./test/suite/only-quick.ts');
  expect(err).toMatch(/\ntime: \d+ s for the quick part \(2 files\)\n$/);
});

test('a full run executes the rest last, shows each failure in full, and times both parts', async () => {
  const { status, err } = await jest();
  expect(status).toBe(1);
  expect(err).toMatch(
    /FAIL test\/new.*Expected: 2.*FAIL test\/cli\/mistakes.*Expected: "short".*mistakes\.test\.ts\?/s,
  );
  expect(err).toMatch(/FAIL test\/unloadable.*no test is defined/s);
  expect(err).toMatch(/\ntime: \d+ s for the quick part \(2 files\)\ntime: \d+ s for the rest \(1 file\)\n$/);
});
