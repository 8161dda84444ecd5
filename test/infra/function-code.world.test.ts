import { readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from '@jest/globals';
import { temporaryAssembly } from '../../infra/synthesise.ts';
import { run } from '../script/run-script.ts';

test('everyone can read the function code, even with a umask of 077', async () => {
  const outdir = temporaryAssembly();
  const program = `
    import { App, Stack } from 'aws-cdk-lib';
    import config from './failover.config.ts';
    import { createFunctionAsset } from './infra/constructs/function-code.ts';
    process.umask(0o077);
    createFunctionAsset(config).bind(new Stack(new App({ outdir: process.argv[1] })));`;
  expect(await run(process.execPath, ['--input-type=module', '--eval', program, outdir], {})).toMatchObject({
    status: 0,
  });
  const modes = readdirSync(outdir, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.startsWith('asset.'))
    .map((name) => statSync(path.join(outdir, name)))
    .map((entry) => `${entry.isFile() ? 'file' : 'folder'} ${(entry.mode & 0o777).toString(8)}`);
  expect(new Set(modes)).toEqual(new Set(['file 644', 'folder 755']));
});
