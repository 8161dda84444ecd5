import { expect, test } from '@jest/globals';
import { smallProject } from '../suite/small-project.ts';

const testOf = (n: number) => `import { size } from '../../functions/shared/size.ts'; test('size', () => size(${n}));`;
const jest = smallProject(['default', './test/branches/gate.ts'], {
  'functions/shared/size.ts': 'export const size = (n: number) => {\n  if (n > 0) n *= 2;\n  return n;\n};',
  'test/functions/size.test.ts': testOf(1),
  // By default, Jest would run the larger file first.
  'test/cli/size.test.ts': testOf(0).padEnd(1000),
});

test('a run fails and reports a branch that is covered only by a test outside test/functions', async () => {
  const err = expect.stringContaining('functions/shared/size.ts:2 (if, way 2)\ncoverage: 1 of 2 branches');
  expect(await jest()).toMatchObject({ status: 1, err });
});

test('a partial run is not checked for coverage', async () => {
  expect(await jest('test/functions')).toMatchObject({ status: 0, err: expect.stringContaining('not judged') });
});
