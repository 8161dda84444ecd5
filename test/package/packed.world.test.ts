import { once } from 'node:events';
import { existsSync, globSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { build } from 'esbuild';
import { unzipSync, zipSync } from 'fflate';
import { Redis } from 'ioredis';
import { buildExportFiles } from '../../cli/setup/export/export-files.ts';
import { diffExport } from '../../cli/setup/export/write-export.ts';
import { generateProxyFiles } from '../../cli/setup/proxy/proxy-files.ts';
import config from '../../failover.config.ts';
import { requireHaproxy } from '../../sandbox/proxy.ts';
import { freshAssembly } from '../../sandbox/world/assembly.ts';
import { freePort } from '../../sandbox/world/datastores.ts';
import { createServers, fillWithEveryType, readContents } from '../cli/load/servers.ts';
import { parseOnly } from '../cli/parse-only.ts';
import { linksOf, pageOf } from '../docs/markdown.ts';
import { eventually } from '../support/eventually.ts';
import { pathOf } from '../support/path-of.ts';
import { checkCode, code, commands, lostRegionPath, restorePath, url } from './readme-path.ts';
import { app, install, removeApp, run, start, write } from './user-app.ts';

// The numbered tests follow the manual with its own commands, and each builds on the previous one. The other tests are
// placed where that sequence has to wait.

beforeAll(() => install((tarball) => commands.install.replace('<tarball>', tarball)));
afterAll(() => {
  application.disconnect();
  return removeApp();
});

const read = (name: string): string => readFileSync(path.join(app, name), 'utf8');
const gdf = path.join(app, 'node_modules/.bin/gdf');

/** Another test may be using the default port. */
const port = String(await freePort());
const onPort = { env: { GDF_PORT: port } };

/** The demo stands in for the user's account. */
let account: ReturnType<typeof start>;
const inAccount = {
  env: { AWS_ENDPOINT_URL: `http://127.0.0.1:${port}`, AWS_ACCESS_KEY_ID: 'user', AWS_SECRET_ACCESS_KEY: 'sandbox' },
};

test('in a folder without a configuration, the sandbox simulates the demo and prints its addresses', async () => {
  account = start(`${gdf} sandbox up --json`, onPort);
  const card = JSON.parse((await account.prints('\n')).out);
  expect(card).toMatchObject({
    regions: ['us-east-1', 'us-west-2', 'eu-west-1'],
    redis: {
      sessions: { 'sessions-usw2.sbx001.ng.0001.usw2.cache.amazonaws.com': expect.stringMatching(/^127\.0\.2\.1:/) },
    },
    stateMachines: { 'us-west-2': expect.stringMatching(/:stateMachine:failover$/) },
  });
  for (const shown of [
    'describe-global-replication-groups',
    'ssm get-parameter',
    '"dryRun":true',
    'switchover',
    'game-day',
  ])
    expect(card.commands).toContainEqual(expect.stringContaining(shown));
});

test("gdf load reads the sandbox's backup, and loads a local file without a configuration", async () => {
  expect(await run(`${gdf} load catalog --sandbox --yes`, onPort)).toContain('There are no keys to add.');
  const servers = createServers();
  try {
    const [file, nodes] = await Promise.all([servers.createFile(fillWithEveryType), servers.startCluster(2)]);
    await run(`${gdf} load --file '${file}' --to ${nodes[0]?.url} --yes`);
    expect(await readContents(...nodes)).toEqual(await readContents(await servers.startFrom(file)));
  } finally {
    await servers.stop();
  }
});

test('1. the example is a valid configuration', async () => {
  await run(commands.example);
  expect(await start(commands.validate).ended).toMatchObject({ status: 0, err: '' });
  await run('rm failover.config.ts');
});

test('1. gdf init writes a configuration from the account', async () => {
  const { out } = await start(commands.init, inAccount).ended;
  expect(out).toContain('Wrote failover.config.ts with sessions, catalog.');
  // The following tests need only the datastore.
  await run(`rm failover.config.ts && ${gdf} init`, inAccount);
});

test('the report of a sandbox run is marked as such, however gdf was pointed to the sandbox', async () => {
  // A healthy primary blocks the plan, so its exit status is 1.
  const { out } = await start(`${gdf} plan sessions --sandbox`, onPort).ended;
  expect(out).toContain('Would call elasticache:FailoverGlobalReplicationGroup ldgnf-sessions in us-west-2');

  await run(`${gdf} report sessions --sandbox --to plan.html`, onPort);
  expect(read('plan.html')).toMatch(/<title>Sandbox: .*"ribbon">Sandbox: AWS was simulated<.*<h1>Sandbox: /s);
  expect(JSON.parse(await run(`${gdf} report sessions --json`, inAccount)).rehearsal).toBe('sandbox');
});

test("gdf proxy writes this repository's scripts and warns about unconnected VPCs", async () => {
  const { out, err } = await start(`${gdf} proxy --to proxy --json`, inAccount).ended;
  for (const [name, text] of generateProxyFiles(JSON.parse(out))) expect(read(`proxy/${name}`)).toBe(text);
  expect(err).toContain('does not set reachesOthers in us-east-1 and us-west-2');
  expect(err).toContain('only if announcePrimary is deployed');
});

let sandbox: ReturnType<typeof start>;
let written: string;

test('2. the sandbox runs that file as is without a warning, and its banner shows the next command', async () => {
  await account.stop();
  written = read('failover.config.ts');
  // A real user waits 120 s, and their cache has TLS and a password, unlike the demo's.
  write('failover.config.ts', written.replace("automation: 'approve'", '$&, persistence: 5'));
  sandbox = start(`${commands.up} --tls`, onPort);
  const { out, err } = await sandbox.prints('Ctrl-C');
  // Only the differences from the account and the startup steps.
  expect(err).toMatch(/^The sandbox differs from your account:\n( {2}sessions: .+\n)+\n(.+ …\n)+$/);
  expect(out).toContain('simulates failover.config.ts');
  expect(out.split('\n').slice(0, 4)).toContainEqual(expect.stringContaining(commands.blackout));
});

const proxyPort = String(await freePort());
/** An unmodified application whose client has default settings. */
const application = new Redis(url.replace('6379', proxyPort), { lazyConnect: true }).on('error', () => {});

test('2. the application writes through the proxy, using the command and URL that gdf prints', async () => {
  const out = await run(commands.proxy, onPort);
  for (const line of [commands.haproxy, url]) expect(out).toContain(line);
  const env = { PROXY_LISTEN: `127.0.0.1:${proxyPort}`, PROXY_STATUS: `127.0.0.1:${await freePort()}` };
  await start(`${commands.haproxy.replace(' haproxy ', ` '${requireHaproxy()}' `)} 2>&1`, { env }).prints(
    'connections go to',
  );
  expect(await application.set('before', 'the outage')).toBe('OK');
});

test('3. the Region is lost', async () => {
  expect(await run(commands.blackout, onPort)).toBe('us-east-1 is unreachable\n');
});

/** The CDK takes seconds to validate templates. Other tests validate this repository's identical templates. */
const newApp = 'const app = new App({ analyticsReporting: false, builtinCloudFormationValidation: false });';

test('an app that imports the package gets the same templates as this repository', async () => {
  const imports = `import { App } from 'aws-cdk-lib';\nimport { addFailoverStacks, defineConfig } from 'global-datastore-failover';`;
  const program = `${imports}\n${newApp}\naddFailoverStacks(app, defineConfig(${JSON.stringify(config)}));\napp.synth();\n`;
  for (const file of ['app.mjs', 'app.mts']) write(file, program);
  await run('node app.mjs', { env: { CDK_OUTDIR: 'out' } });

  const { directory } = await freshAssembly();
  const templates = globSync('*.template.json', { cwd: path.join(app, 'out') });
  expect(templates.length).toBeGreaterThan(2);
  for (const name of templates) expect(read(`out/${name}`)).toBe(readFileSync(path.join(directory, name), 'utf8'));
});

test("the command in SECURITY.md finds the package's code in the app's only asset, and fails once a file is added", async () => {
  const assets = globSync('out/asset.*', { cwd: app });
  expect(assets).toHaveLength(1);
  const command = checkCode.ofAsset.replace('cdk.out/asset.<hash>', String(assets));
  expect(await start(command).ended).toEqual({ status: 0, out: '', err: '' });
  write(`${assets}/index.js`, '');
  expect(await start(command).ended).toMatchObject({ status: 1, out: expect.stringContaining('index.js') });
});

test('in a folder with only a configuration, gdf export writes the same bytes as this repository', async () => {
  const cwd = path.join(app, 'elsewhere');
  write('elsewhere/failover.config.json', JSON.stringify(config));
  await run(`${gdf} export --to out`, { cwd, env: { TZ: 'Asia/Tokyo' } });
  const { files } = buildExportFiles((await freshAssembly()).directory, config);
  expect(diffExport(path.join(cwd, 'out'), files)).toEqual({ write: [], remove: [] });
});

test('the command in SECURITY.md accepts that export, and rejects a zip with a changed, added or removed file', async () => {
  await run('mkdir infra && cp -R elsewhere/out infra/failover');
  const check = () => start(checkCode.ofExport, { env: { TMPDIR: app } }).ended;
  expect(await check()).toEqual({ status: 0, out: '', err: '' });

  const [zip = ''] = globSync(path.join(app, 'infra/failover/functions/*.zip'));
  const clean = unzipSync(readFileSync(zip));
  const { 'handlers/probe.mjs': _, ...lacking } = clean;
  const other = Buffer.from('export const handler = async () => {};');
  for (const [named, files] of [
    ['promote-region.mjs', { ...clean, 'handlers/promote-region.mjs': other }],
    ['index.js', { ...clean, 'index.js': other }],
    ['config.json', { ...clean, 'chunks/config.json': other }],
    ['probe.mjs', lacking],
  ] as const) {
    writeFileSync(zip, zipSync(files, { level: 0 }));
    expect(await check()).toMatchObject({ status: 1, out: expect.stringContaining(named) });
  }
  await run('rm -r infra tmp.*');
});

test('the compiler reports the error in an invalid configuration, and no others', async () => {
  const options = '--noEmit --strict --skipLibCheck --module nodenext --target es2022 --types node';
  write('wrong.mts', `import { defineConfig } from 'global-datastore-failover';\ndefineConfig({ account: 1 });\n`);
  const { out } = await start(`tsc ${options} app.mts wrong.mts`).ended;
  expect(out).toMatch(/^wrong\.mts\(2,16\): error TS2322: Type 'number' is not assignable.*\n$/);
});

test('the example CDK app compiles and synthesises, and its service does not reference the failover stack', async () => {
  await run('cp -R node_modules/global-datastore-failover/examples/cdk example');
  const cwd = path.join(app, 'example');
  await run('tsc --noEmit --strict --skipLibCheck --module nodenext --target es2022 --types node app.ts', { cwd });
  // The CDK CLI would look these up in the account.
  const zones = config.regions.map((region) => [
    `availability-zones:account=${config.account}:region=${region}`,
    [`${region}a`, `${region}b`],
  ]);
  const env = {
    CDK_OUTDIR: 'out',
    CDK_CONTEXT_JSON: JSON.stringify(Object.fromEntries(zones)),
    JITI_FS_CACHE: 'false',
  };
  await run(JSON.parse(read('example/cdk.json')).app.replace('npx ', ''), { cwd, env });
  expect(globSync('out/*.template.json', { cwd })).toHaveLength(9);
  const { Cluster, GlobalDatastore } = JSON.parse(read('example/out/caches-us-east-1.template.json')).Resources;
  for (const cache of [Cluster, GlobalDatastore])
    expect(cache).toMatchObject({ DeletionPolicy: 'Retain', UpdateReplacePolicy: 'Retain' });
  const web = read('example/out/web-us-west-2.template.json');
  expect(web).toContain(':parameter/failover/sessions/url');
  expect(web).not.toContain('failover-us-');
  expect(await start(`${gdf} validate`, { cwd }).ended).toMatchObject({ status: 0, err: '' });
});

(pathOf('cfn-lint') ? test : test.skip)('the example CDK app has no cfn-lint errors (needs cfn-lint)', async () => {
  await run('cfn-lint --non-zero-exit-code error -- example/out/*.template.json');
});

test('the package installs one dependency and the gdf command', async () => {
  const packages = readdirSync(path.join(app, 'node_modules')).filter((name) => !name.startsWith('.'));
  expect(packages.sort()).toEqual(['@types', 'aws-cdk-lib', 'constructs', 'global-datastore-failover', 'zod']);
  expect(await run(`${gdf} --help`)).toMatch(/^Usage: gdf /);
});

test.each([
  ['an absolute XDG_CACHE_HOME', ['gdf'], (cwd: string) => ({ XDG_CACHE_HOME: cwd })],
  ['a relative XDG_CACHE_HOME', [], () => ({ XDG_CACHE_HOME: '.' })],
  ['an empty HOME', [], () => ({ HOME: '' })],
])('with %s, the compile cache leaves %j in the working folder', async (_, files, getVariables) => {
  const cwd = mkdtempSync(path.join(app, 'empty-'));
  await run(`${process.execPath} ${gdf} --version`, { cwd, env: getVariables(cwd) });
  expect(readdirSync(cwd)).toEqual(files);
});

test('gdf explain finds the packaged runbook', async () => {
  expect(await run(`${gdf} explain break glass`)).toMatch(/^Break glass\n.*\n\( name=sessions /s);
});

test('gdf reads a TypeScript configuration on a Node version that cannot, such as Node 20', async () => {
  write(
    'old.config.ts',
    `import { defineConfig } from 'global-datastore-failover';\nconst account: string = '1';\nexport default defineConfig({ account });`,
  );
  const { err } = await start(
    `'${process.execPath}' --no-experimental-strip-types ${gdf} status --config old.config.ts`,
  ).ended;
  expect(err).toContain('account: expected a 12-digit AWS account id, got "1"');
});

test.each(['esm', 'cjs'] as const)(
  'endpoint() reads the endpoint in an application that is bundled as %s',
  async (format) => {
    const record = { epoch: { counter: 1, region: 'us-east-1' }, primary: 'sessions.example.com', port: 6379 };
    const store = createServer((_, response) =>
      response.end(JSON.stringify({ Parameters: [{ Value: JSON.stringify(record) }] })),
    );
    await once(store.listen(0, '127.0.0.1'), 'listening');
    write(
      'service.mjs',
      `import { endpoint } from 'global-datastore-failover/endpoint';
    endpoint({ datastore: 'sessions', regions: ['us-east-1'] }).current().then(({ primary }) => console.log(primary));`,
    );
    const outfile = path.join(app, format === 'esm' ? 'bundle.mjs' : 'bundle.cjs');
    await build({ entryPoints: [path.join(app, 'service.mjs')], outfile, format, bundle: true, platform: 'node' });
    const env = {
      AWS_ENDPOINT_URL: `http://127.0.0.1:${(store.address() as AddressInfo).port}`,
      AWS_ACCESS_KEY_ID: 'application',
      AWS_SECRET_ACCESS_KEY: 'sandbox',
    };
    const out = await run(`node ${outfile}`, { env }).finally(() => store.close());
    expect(out).toBe(`${record.primary}\n`);
  },
);

const installed = path.join(app, 'node_modules/global-datastore-failover');
const shipped = (name: string) => readFileSync(path.join(installed, name), 'utf8');

test('TypeScript 5 with "module": "commonjs", which ignores "exports", finds the types for endpoint()', () => {
  const [types] = JSON.parse(shipped('package.json')).typesVersions['*'].endpoint;
  expect(shipped(types)).toContain('export declare const endpoint');
});

test('the package includes the settings reference, and its declarations have the same descriptions for editors', () => {
  const sentence = 'How long an outage must last before a promotion, in seconds.';
  expect(shipped('docs/configuration.md')).toContain(sentence);
  expect(shipped('dist/types/functions/contract/config-input.d.ts')).toContain(sentence);
});

test('the package lists its bundled dependencies for scanners, without timestamps or local paths', () => {
  const text = shipped('dist/sbom.cdx.json');
  const { devDependencies: versions } = JSON.parse(shipped('package.json'));
  expect(JSON.parse(text).components.map(({ purl }: { purl: string }) => purl)).toEqual(
    expect.arrayContaining([`pkg:npm/ioredis@${versions.ioredis}`, `pkg:npm/%40middy/core@${versions['@middy/core']}`]),
  );
  expect(text).not.toMatch(/"timestamp"|"serialNumber"|node_modules/);
});

test('the package includes its changelog, its security page, and every file that its pages link to', () => {
  const pages = globSync('**/*.md', { cwd: installed });
  expect(pages).toEqual(expect.arrayContaining(['README.md', 'CHANGELOG.md', 'SECURITY.md', 'docs/runbook.md']));
  const dead = pages.flatMap((page) =>
    linksOf(pageOf(page))
      .filter((link) => !existsSync(path.join(installed, path.dirname(page), link.replace(/#.*/, ''))))
      .map((link) => `${page}: ${link}`),
  );
  expect(dead).toEqual([]);
});

test('3. the outage requests an approval without overrides, and approving it starts the promotion', async () => {
  const { out: page } = await sandbox.prints('To decline');
  expect(page).toMatch(/page: APPROVE\? sessions/);
  expect(page).not.toContain('overrides');

  // gdf waits as long for the lost Region as for any other. On a busy machine, the default timeout may need a retry.
  const asUsual = { env: { ...onPort.env, GDF_TIMEOUT: '2.5' } };
  // In a terminal, gdf prompts for the datastore name instead of requiring --yes.
  await eventually(() => start(`${commands.approve} --yes`, asUsual).prints('Approved'));
  const isCalled = async () => (await run(`${gdf} sandbox status`, onPort)).includes('ldgnf-sessions is modifying');
  await eventually(isCalled, { everyMs: 500 });

  await eventually(async () => {
    const { out, err } = await start(commands.status, asUsual).ended;
    expect(out).toMatch(/us-west-2 .* approve$/m);
    expect(out + err).not.toMatch(/differs|catalog/);
  });
});

/** `cdk synth` stands in for `cdk deploy`. `cdk bootstrap` needs AWS, so only its Regions are compared. */
test('the sample app code creates a stack in each bootstrapped Region', async () => {
  write('failover.config.ts', written);
  write('bin/app.ts', `import { App } from 'aws-cdk-lib';\n${newApp}\n${code.stacks}`);
  write('cdk.json', JSON.stringify({ app: 'jiti bin/app.ts', notices: false }));
  await run(commands.deploy.replace('cdk deploy', 'cdk synth'), { env: { JITI_FS_CACHE: 'false' } });

  const artifacts: { environment?: string }[] = Object.values(JSON.parse(read('cdk.out/manifest.json')).artifacts);
  const environments = artifacts.flatMap(({ environment }) => environment ?? []);
  expect(commands.bootstrap).toBe(`npx cdk bootstrap ${[...new Set(environments)].join(' ')}`);
});

test("the trial's pattern matches only the stacks of the deployment that gdf init names", async () => {
  const [, name] = /init .*--deployment (\w+)/.exec(commands.initTrial) ?? [];
  const trial = written.replaceAll('sessions', 'test').replace('defineConfig({', `$& name: '${name}',`);
  write('failover.trial.config.ts', trial);
  write(
    'bin/app.ts',
    `${read('bin/app.ts')}\nimport trial from '../failover.trial.config';\naddFailoverStacks(app, trial);`,
  );
  const listed = await run(commands.deployTrial.replace('cdk deploy', 'cdk list'), { env: { JITI_FS_CACHE: 'false' } });
  expect(listed).toMatch(/^(trial-failover-\S+\n){5}$/);
});

test('the settings for automatic failover are accepted in the file that gdf init wrote', async () => {
  write('failover.config.ts', written.replace(/^ *policy: \{.*?\},$/ms, code.automatic));
  const policy = `import config from './failover.config'; console.log(config.datastores.sessions.policy.automation);`;
  write('policy.ts', policy);
  expect(await run('jiti policy.ts', { env: { JITI_FS_CACHE: 'false' } })).toBe('auto\n');
});

/** The first sandbox is still in the middle of its failover. */
const onOtherPort = { env: { GDF_PORT: String(await freePort()) } };

/** The restore itself takes minutes, so the drills cover it. */
test('in the restore rehearsal, the example application writes to the example cache', async () => {
  await run(restorePath.example);
  write('failover.config.ts', read('failover.config.ts').replace("dns: 'none',", `$& ${restorePath.services}`));
  const rehearsal = start(restorePath.up, onOtherPort);
  const { out } = await rehearsal.prints('the counter is').finally(rehearsal.stop);
  expect(out).toMatch(/^us-east-1 task 1 \| writes, and the counter is 1$/m);
});

test('in the tutorial, the example application writes to all three caches, but only in their Region', async () => {
  await run(lostRegionPath.example);
  expect(await run(commands.validate)).not.toContain('Warning');
  const rehearsal = start(lostRegionPath.up, onOtherPort);
  for (const name of ['sessions', 'catalog', 'carts']) {
    await rehearsal.prints(`us-east-1 task 1 | ${name}: writes`);
    await rehearsal.prints(`us-west-2 task 1 | ${name}: cannot write`);
  }
  const { out } = await rehearsal.prints('Ctrl-C').finally(rehearsal.stop);
  expect(out).toContain('an ECS service that uses sessions, catalog, carts');
  expect(out).toMatch(/starting the task with \S*sessions\S+, \S*catalog\S+, \S*carts/);
});

test('3. the application resumes writing, and its data is intact', async () => {
  await sandbox.prints('FAILED OVER');
  expect(await run(commands.explain)).toContain('a step is incomplete');
  await eventually(() => application.set('after', 'the failover'));
  expect(await application.get('before')).toBe('the outage');
});

/** The failback command is only parsed, because it takes minutes. The tests in test/world run switchovers. */
test('4. the Region recovers, and gdf accepts the failback command', async () => {
  expect(await run(commands.heal, onPort)).toBe('us-east-1 has recovered\n');
  await parseOnly(commands.failBack.replace('npx ', ''));
});
