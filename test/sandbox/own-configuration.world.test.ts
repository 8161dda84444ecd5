import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { GetParameterCommand, SSMClient } from '@aws-sdk/client-ssm';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { Redis, type RedisOptions } from 'ioredis';
import demo from '../../failover.config.ts';
import type { SandboxConnectionInfo } from '../../sandbox/commands/connection-info.ts';
import { isAlive, listDescendantProcesses } from '../../sandbox/drill/machine.ts';
import { runGdf } from '../cli/run-gdf.ts';
import { run, sandbox } from '../script/run-script.ts';
import { eventually } from '../support/eventually.ts';
import { showErrorsOnCrash } from '../support/show-errors-on-crash.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'own-configuration-'));
const ending: (() => unknown)[] = [() => rmSync(folder, { recursive: true })];
afterAll(async () => {
  for (const end of ending.reverse()) await end();
});

const secret = Object.fromEntries(
  demo.regions.map((region) => [region, `arn:aws:secretsmanager:${region}:${demo.account}:secret:prod/cache-Ab12Cd`]),
);
/** As `gdf init` writes it: no client alarm, no DNS record, and approval required. The VPC comes from the construct. */
const datastore = (name: string, auth: object) => ({
  globalReplicationGroupId: `ldgnf-${name}`,
  replicationGroups: { 'us-east-1': `${name}-east`, 'us-west-2': `${name}-west` },
  access: { tls: true, auth },
  network: { 'us-east-1': {}, 'us-west-2': {} },
  dns: 'none',
  preference: ['us-west-2', 'us-east-1'],
});
const datastores = { carts: datastore('carts', { secret }), users: datastore('users', { iam: { user: 'failover' } }) };
const file = path.join(folder, 'failover.config.mjs');
writeFileSync(file, `export default ${JSON.stringify({ ...demo, compact: true, backups: undefined, datastores })};`);

const inChina = path.join(folder, 'china.json');
const { account, regions } = demo;
const plain = { account, regions, datastores: { users: datastore('users', { iam: { user: 'failover' } }) } };
writeFileSync(
  inChina,
  JSON.stringify(plain).replaceAll('us-east-1', 'cn-north-1').replaceAll('us-west-2', 'cn-northwest-1'),
);

/** The tests share one `sandbox up`, because it takes seconds to start. The last test stops it. */
let child: ChildProcess;
let card: SandboxConnectionInfo;
beforeAll(async () => {
  const args = ['sandbox/main.ts', 'up', '--json', '--port', '0', '--config', file];
  const started = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'pipe'] });
  showErrorsOnCrash(started);
  child = started;
  const ended = once(child, 'exit');
  ending.push(() => child.kill('SIGINT') && ended);
  const [line] = await Promise.race([once(createInterface(started.stdout), 'line'), ended]);
  card = JSON.parse(String(line));
});

const write = async (options: RedisOptions): Promise<string> => {
  const client = new Redis({ ...options, retryStrategy: null, protocol: 2 }).on('error', () => {});
  return await client
    .set('key', 'value')
    .catch(({ message }) => message)
    .finally(() => client.disconnect());
};

test('the sandbox simulates a configuration with TLS and authentication: the functions can connect, as can clients that use both', async () => {
  const credentials = { accessKeyId: 'sandbox', secretAccessKey: 'sandbox' };
  const store = new SSMClient({ endpoint: card.endpoint, region: 'us-east-1', credentials });
  ending.push(() => store.destroy());

  for (const name of Object.keys(datastores)) {
    const { Parameter } = await eventually(() =>
      store.send(new GetParameterCommand({ Name: `/failover/${name}/endpoint` })),
    );
    const { primary, port } = JSON.parse(Parameter?.Value ?? '');
    const { caFile = '', password = '' } = card.access[name] ?? {};
    const address = { host: card.redis[name]?.[primary]?.split(':')[0] ?? '', port };
    const tls = { ca: readFileSync(caFile), servername: primary };

    expect(await write({ ...address, tls, password })).toBe('OK');
    expect(await write({ ...address, tls })).toMatch(/^NOAUTH/);
    expect(await write({ ...address, password })).not.toBe('OK');

    const client = new Redis({ ...address, tls, password });
    await eventually(async () => (await client.exists('failover:heartbeat:{0}')) === 1).finally(() =>
      client.disconnect(),
    );
  }
});

test('gdf uses the configuration as the sandbox simulates it, and only warns about a file that the sandbox is not using', async () => {
  const edited = path.join(folder, 'edited.mjs');
  writeFileSync(edited, readFileSync(file, 'utf8').replace('on-call@', 'somebody@'));
  const status = ['status', 'carts', '--sandbox', '--port', new URL(card.endpoint).port, '--timeout', '20'];
  const ran = await Promise.all(
    [[], ['--config', file], ['--config', edited]].map((more) => runGdf([...status, ...more])),
  );
  for (const { out } of ran) expect(out).toContain('PRIMARY');
  expect(ran.map(({ out }) => out.includes('configuration file differs'))).toEqual([false, false, true]);
});

test('the sandbox accepts commands from other terminals, and stops all its processes on a signal', async () => {
  const { port } = new URL(card.endpoint);
  expect(await sandbox('blackout', 'us-east-1', '--port', port)).toMatchObject({
    status: 0,
    out: 'us-east-1 is unreachable\n',
  });
  expect((await sandbox('status', '--port', port)).out).toMatch(/^ {2}us-east-1 +unreachable$/m);
  expect((await sandbox('heal', 'us-east-1', '--port', port)).status).toBe(0);
  expect((await sandbox('cut', 'us-east-1', 'us-west-2', '--port', port)).status).toBe(0);
  expect((await sandbox('status', '--port', port)).out).toMatch(/^ {2}us-east-1 +cut off from us-west-2$/m);
  expect((await sandbox('mend', 'us-east-1', 'us-west-2', '--port', port)).status).toBe(0);
  expect((await sandbox('status', '--port', port)).out).toMatch(/^ {2}us-east-1 +up$/m);
  expect(await sandbox('blackout', 'mars', '--port', port)).toEqual({
    status: 2,
    out: '',
    err: "sandbox: there is no Region named 'mars'; the sandbox has us-east-1, us-west-2, eu-west-1\n",
  });

  const pids = listDescendantProcesses(child.pid).map(({ pid }) => pid);
  expect(pids.length).toBeGreaterThanOrEqual(4);
  child.kill('SIGINT');
  expect(await once(child, 'exit')).toEqual([130, null]);
  await eventually(() => !pids.some(isAlive));
  expect(await sandbox('status', '--port', port)).toMatchObject({
    status: 2,
    err: expect.stringMatching(/^sandbox: no sandbox is running on port \d+: .*up\n$/),
  });
});

test.each([
  [file, /^script\/drill: datastores\.carts: the drill needs policy\.automation 'auto', and .*\n$/],
  [inChina, /^script\/drill: regions: the sandbox cannot simulate cn-north-1, .*\n$/],
  ['missing.ts', /^script\/drill: --config: there is no file .*missing\.ts\n$/],
])('a configuration that the drill cannot simulate produces a one-line error (%#)', async (config, line) => {
  expect(await run(process.execPath, ['sandbox/drill.ts', '--config', config])).toMatchObject({
    status: 2,
    err: expect.stringMatching(line),
  });
});
