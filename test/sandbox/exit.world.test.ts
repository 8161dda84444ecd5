import { existsSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { run } from '../script/run-script.ts';

test('a process with more than ten caches and assemblies prints no warnings, and removes their folders when it exits', async () => {
  const program = `
    import { temporaryAssembly } from './infra/synthesise.ts';
    import { createFleet } from './sandbox/redis/fleet.ts';
    import { findRedisServer } from './sandbox/redis/server.ts';
    for (let count = 0; count < 11; count += 1)
      console.log(createFleet(findRedisServer(), { ids: [] }).folder, temporaryAssembly());
    setImmediate(() => process.exit());`;
  const { out, err } = await run(process.execPath, ['--input-type=module', '--eval', program]);
  expect(err).toBe('');
  expect(out.trim().split(/\s/).map(existsSync)).toEqual(Array(22).fill(false));
});
