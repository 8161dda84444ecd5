import { expect, test } from '@jest/globals';
import { smallProject } from './small-project.ts';

const testOf = (body: string): string => `import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
test('passes', () => { ${body} });`;

const jest = smallProject(['default'], {
  'test/one.test.ts': testOf('expect(fc.readConfigureGlobal().seed).toBeDefined()'),
  'test/simulation/two.test.ts': testOf(''),
});

test('in one process, tests of two projects pass with the set-up of their own project, and Jest exits with 0', async () => {
  expect(await jest('--selectProjects', 'simulation')).toMatchObject({
    status: 0,
    err: expect.stringContaining('2 passed, 2 total'),
  });
});
