import { spawnSync } from 'node:child_process';
import { cpSync, globSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { listExceededLimits, listLoadedModules } from '../../bench/bundles.ts';
import { deployedFunctions } from '../../bench/deployments.ts';
import demo from '../../failover.config.ts';
import { functionCode } from '../../infra/constructs/files.ts';
import { readAssembly } from '../../sandbox/cloudformation.ts';
import { freshAssembly } from '../../sandbox/world/assembly.ts';

/** A copy of the app, whose configuration the tests can break. */
const at = mkdtempSync(path.join(tmpdir(), 'failover-app-'));
const app = (cwd: string, env: NodeJS.ProcessEnv = {}) =>
  spawnSync(process.execPath, ['infra/app.ts'], { cwd, encoding: 'utf8', env: { ...process.env, ...env } });
beforeAll(() => {
  for (const name of [
    'infra',
    'functions',
    'state-machines',
    'failover.config.ts',
    'cdk.json',
    'tsconfig.json',
    'package.json',
    'package-lock.json',
  ])
    cpSync(name, path.join(at, name), { recursive: true });
  symlinkSync(path.resolve('node_modules'), path.join(at, 'node_modules'));
});
afterAll(() => rmSync(at, { recursive: true }));

/** The demo's functions, plus the optional ones that it does not have. */
const allFunctions = async () => {
  const demo = readFileSync('failover.config.ts', 'utf8');
  const services = "ecsServices: { 'us-west-2': [{ cluster: 'production', service: 'web' }] },";
  const whole = demo.replace('defineConfig({', '$& approveInConsole: true,').replace('preference:', `${services} $&`);
  writeFileSync(path.join(at, 'failover.config.ts'), whole);
  return deployedFunctions(readAssembly((await freshAssembly({ root: at })).directory));
};

test("all functions share the same code, and each loads only its handler and that handler's dependencies", async () => {
  const deployed = await allFunctions();
  const [code = '', ...others] = new Set(deployed.map(({ code }) => code));
  expect(others).toEqual([]);
  const handlers = [...new Set(deployed.map(({ name }) => name))].flatMap((name) => {
    const files = listLoadedModules({ name, file: path.join(code, 'index.mjs') });
    expect([name, listExceededLimits(name, files)]).toEqual([name, []]);
    const hasSdk = files.some((file) => readFileSync(file, 'utf8').includes('AWS4-HMAC-SHA256'));
    expect([name, hasSdk]).toEqual([name, !['TouchCache', 'FenceCache'].includes(name)]);
    return files.flatMap((file) => /handlers\/([\w-]+)\.mjs$/.exec(file)?.[1] ?? []);
  });
  expect(handlers.map((name) => `${name}.ts`).sort()).toEqual(readdirSync('functions/handlers').sort());
});

test.each(['PromoteRegions', '../index', undefined])('a function named %s fails with one line', (name) => {
  const program = `const { handler } = await import(process.argv[1]);
    await handler({}, {}).catch((error) => console.log(String(error)));`;
  const args = ['--input-type=module', '-e', program, path.join(functionCode(), 'index.mjs')];
  const { stdout } = spawnSync(process.execPath, args, { encoding: 'utf8', env: { POWERTOOLS_SERVICE_NAME: name } });
  expect(stdout).toBe(
    `SettingMissing: environment variable POWERTOOLS_SERVICE_NAME: expected the name of a handler, such as PromoteRegion, got "${name ?? ''}"\n`,
  );
});

test('an app stages the code once per configuration, together with that configuration', () => {
  const program = `import { App, Stack } from 'aws-cdk-lib';
    import config from './failover.config.ts';
    import { createFunctionAsset } from './infra/constructs/function-code.ts';
    const app = new App({ outdir: process.argv[1] });
    for (const [id, name] of ['one', 'two', 'one', 'two'].entries())
      createFunctionAsset({ ...config, name }).bind(new Stack(app, 'Stack' + id));`;
  const outdir = path.join(at, 'two.out');
  const { stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', program, outdir], { encoding: 'utf8' });
  expect(stderr.match(/Bundling asset/g)).toHaveLength(2);
  const configs = globSync(`${outdir}/asset.*/config.json`).map((file) => JSON.parse(readFileSync(file, 'utf8')));
  expect(configs.map(({ name }) => name).sort()).toEqual(['one', 'two']);
});

test('a stack that does not fit stops the app with one line and status 2', () => {
  const crowded = `import { defineConfig } from './functions/contract/define-config.ts';
    export default defineConfig(${JSON.stringify({ ...demo, pageTo: Array.from({ length: 500 }, (_, index) => `${index}@example.com`) })});`;
  writeFileSync(path.join(at, 'failover.config.ts'), crowded);
  const context = JSON.stringify({ 'aws:cdk:bundling-stacks': [] });
  const { status, stderr } = app(at, { CDK_OUTDIR: path.join(at, 'crowded.out'), CDK_CONTEXT_JSON: context });
  const why = /^failover\.config\.ts: us-east-1: 1 datastore and 1 cache do not fit in one stack\. .*500 resources.*$/;
  expect([status, stderr.trim()]).toEqual([2, expect.stringMatching(why)]);
});

test('an invalid configuration stops the app with one line per problem and status 2', () => {
  const wrong = `import { defineConfig } from './functions/contract/define-config.ts';
    export default defineConfig({ account: '1', regions: ['us-east-1', 'us-west-2'], witness: 'us-east-1', datastores: {} });`;
  writeFileSync(path.join(at, 'failover.config.ts'), wrong);
  const { status, stderr, stdout } = app(at);
  expect([status, stdout]).toEqual([2, '']);
  expect(stderr.trim().split('\n')).toEqual(
    ['account', 'regions', 'witness'].map((member) =>
      expect.stringMatching(`^failover\\.config\\.ts: ${member}: expected `),
    ),
  );
});
