import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import config from '../../failover.config.ts';
import { functionCode } from '../../infra/constructs/files.ts';
import { run } from '../script/run-script.ts';

/**
 * The package tests in the quick part: the package builds, and its entry points work. packed.world.test.ts follows the
 * README.
 */
const folder = mkdtempSync(path.join(tmpdir(), 'failover-tarball-'));
const [copy, app] = [path.join(folder, 'copy'), path.join(folder, 'app')];
const installed = path.join(app, 'node_modules/global-datastore-failover');

const output = async (cwd: string, command: string, ...args: string[]): Promise<string> => {
  const { status, out, err } = await run(command, args, { cwd, env: { ...process.env, npm_config_offline: 'true' } });
  if (status !== 0) throw new Error(`${command} ${args.join(' ')} exited with status ${status}:\n${out}${err}`);
  return out.trim();
};

beforeAll(async () => {
  // A copy is packed, because the build replaces dist/, which another test may be packing.
  const filter = (file: string) => !/^(\..+|node_modules|dist|cdk\.out|coverage|test|bench)$/.test(file);
  cpSync('.', copy, { recursive: true, filter });
  symlinkSync(path.resolve('node_modules'), path.join(copy, 'node_modules'));
  const tarball = await output(copy, 'npm', 'pack', '--silent');
  mkdirSync(installed, { recursive: true });
  await output(copy, 'tar', '-xzf', tarball, '--strip-components=1', '-C', installed);
  for (const name of ['zod', 'aws-cdk-lib', 'constructs'])
    symlinkSync(path.resolve('node_modules', name), path.join(app, 'node_modules', name));
});
afterAll(() => rmSync(folder, { recursive: true }));

test('the packed gdf starts', async () => {
  const { bin } = JSON.parse(readFileSync(path.join(installed, 'package.json'), 'utf8'));
  expect(await output(app, process.execPath, path.join(installed, bin.gdf), '--help')).toMatch(/^Usage: gdf /);
});

test('an app can import the library and endpoint()', async () => {
  const program = `
    import { defineConfig } from 'global-datastore-failover';
    import { endpoint } from 'global-datastore-failover/endpoint';
    console.log(defineConfig(${JSON.stringify(config)}).account, typeof endpoint);`;
  writeFileSync(path.join(app, 'app.mjs'), program);
  expect(await output(app, process.execPath, 'app.mjs')).toBe(`${config.account} function`);
});

test('a build in another folder produces the same function code as this checkout', async () => {
  expect(await output(app, 'diff', '-rq', functionCode(), path.join(installed, 'dist/functions'))).toBe('');
});
