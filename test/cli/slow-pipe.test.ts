import { spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, test } from '@jest/globals';

test('gdf does not exit before a slow reader has taken all of standard error', async () => {
  const length = 5_000_000;
  const preload = `data:text/javascript,process.stderr.write('x'.repeat(${length}))`;
  const child = spawn(process.execPath, [
    '--import',
    preload,
    path.join(import.meta.dirname, '../../cli/main.ts'),
    '-v',
  ]);
  // The version is the last thing that gdf prints.
  await once(child.stdout, 'data');
  expect((await text(child.stderr)).length).toBe(length);
});
