import { expect, test } from '@jest/globals';
import demo from '../../failover.config.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { hashConfiguration } from '../../functions/contract/deployed-settings.ts';
import { withAddresses } from '../../sandbox/application/addresses.ts';
import { buildApplicationPlan, withService } from '../../sandbox/application/plan.ts';
import { startGroup } from '../../sandbox/application/process-group.ts';
import { prepareRehearsal } from '../../sandbox/application/rehearsal.ts';
import { getRehearsalWarnings } from '../../sandbox/application/warnings.ts';
import { UsageError } from '../../sandbox/commands/command-line.ts';
import { loadSimulatedConfig } from '../../sandbox/commands/simulated-config.ts';
import { isAlive } from '../../sandbox/drill/machine.ts';
import { eventually } from '../support/eventually.ts';

const listed = withService(demo, 'sessions');

test("the default variables contain the cache's host, and a password only if it has one", async () => {
  const secured = withService(await loadSimulatedConfig({ tls: true, clusterMode: true }), 'catalog');
  expect(buildApplicationPlan(listed, {})).toMatchObject({
    services: ['us-east-1', 'us-west-2'].map((region) => ({
      region,
      secrets: { REDIS_HOST: '/failover/sessions/primary', REDIS_PORT: '/failover/sessions/port' },
    })),
  });
  expect(buildApplicationPlan(listed, {}).passwords).toEqual({});
  const { services, passwords } = buildApplicationPlan(secured, {});
  expect(services[0]?.secrets).toMatchObject({ REDIS_HOST: '/failover/catalog/configuration' });
  expect(Object.keys(passwords)).toEqual(['REDIS_PASSWORD']);
});

test.each([
  ['REDIS_HOST=reader', { REDIS_HOST: '/failover/sessions/reader' }],
  ['REDIS_URL=url', { REDIS_URL: '/failover/sessions/url' }],
  ['OTHER=catalog/address', { OTHER: '/failover/catalog/address' }],
  ['OTHER=catalog/port', { OTHER: '/failover/catalog/port', REDIS_PORT: '/failover/sessions/port' }],
  ['OTHER=/failover/catalog/region', { OTHER: '/failover/catalog/region' }],
])('--env %s adds or replaces a variable', (env, secrets) => {
  expect(buildApplicationPlan(withService(listed, 'catalog'), { env: [env] }).services[0]).toMatchObject({ secrets });
});

test('the demo gets a service for each cache that the command reads', () => {
  const { config } = prepareRehearsal(demo, {
    run: 'app',
    cache: 'catalog',
    env: ['A=sessions/primary'],
    isDemo: true,
  });
  expect(buildApplicationPlan(config, {}).services).toMatchObject(Array(2).fill({ caches: ['sessions', 'catalog'] }));
});

test.each([
  [{ cache: 'catalog' }, /^backups\.catalog: without services, nothing restarts your application: add ecsServices/],
  [{ env: ['A=catalog/primary'] }, /^backups\.catalog\.ecsServices: .* list sandbox\/application in us-east-1$/],
  [
    { cache: 'carts' },
    /^--cache: there is no datastore or cache named 'carts'; the configuration has sessions, catalog$/,
  ],
  [{ env: ['A=carts/port'] }, /^--env A=carts\/port: there is no datastore or cache/],
  [{ env: ['A=configuration'] }, /^--env A=configuration: sessions has only primary, reader, port, /],
  [{ env: ['A'] }, /^--env expects VARIABLE=parameter/],
  [{ run: ' ' }, /^--run expects the command/],
  [{ run: undefined, env: ['A=port'] }, /add --run/],
  [{ run: undefined, 'no-peering': true }, /^--no-peering .* add --run/],
])("with a user's configuration, %j produces a one-line error", (flags, line) => {
  const read = () => prepareRehearsal(listed, { run: 'app', isDemo: false, ...flags });
  expect(read).toThrow(UsageError);
  expect(read).toThrow(line);
});

const [inEast, inWest] = ['a.sbx001.ng.0001.use1.cache.amazonaws.com', 'master.a.sbx001.usw2.cache.amazonaws.com'];
test.each([
  [inEast, undefined, '127.0.1.1'],
  [`rediss://${inWest}:6379`, undefined, 'rediss://127.0.2.1:6379'],
  [`${inWest}:6379`, 'us-west-2', '127.0.2.1:6379'],
  [`redis://${inEast}:6379`, 'us-west-2', 'redis://no-peering.invalid:6379'],
  [`redis://gone-${inEast}:6379`, undefined, 'redis://deleted-cluster.invalid:6379'],
  ['us-east-1', 'us-west-2', 'us-east-1'],
])('for %s, a task that can only reach %s gets %s', (value, restrictedRegion, expected) => {
  const addresses = new Map(Object.entries({ [inEast]: '127.0.1.1', [inWest]: '127.0.2.1' }));
  expect(withAddresses({ value }, { addresses, restrictedRegion })).toEqual({ value: expected });
});

const real = { REDIS_URL: 'redis://:secret@real.example' };
const cutOff = /^Without peering, tasks receive no-peering\.invalid/;
const ecsServices = { 'us-east-1': [{ cluster: 'production', service: 'web' }] };
const inOneRegion = { ...demo, datastores: { sessions: Object({ ...demo.datastores.sessions, ecsServices }) } };
const alone = { run: 'app', 'no-peering': true };
test.each([
  ['no services', demo, {}, real, []],
  ['services', listed, {}, real, [/assumes that your VPCs are connected.* use --run with --no-peering/]],
  ['a command', listed, { run: 'app' }, {}, [/assumes that your VPCs are connected.* add --no-peering/]],
  ['a service in one Region', inOneRegion, alone, {}, [/^Your command runs only in us-east-1/, cutOff]],
  ['an inherited URL', listed, alone, real, [cutOff, /^Your command inherits REDIS_URL .* --env REDIS_URL=url/]],
  ['an inherited URL alongside another', listed, { ...alone, env: ['URL=url'] }, real, [cutOff, /inherits REDIS_URL/]],
  ['an inherited URL that is replaced', listed, { ...alone, env: ['REDIS_URL=url'] }, real, [cutOff]],
])('the startup warnings for %s do not reveal any inherited value', (_, config, flags, inherited, expected) => {
  const warningsFor = getRehearsalWarnings(config, flags, inherited);
  expect(warningsFor).toMatchObject(expected.map((words) => ({ text: expect.stringMatching(words) })));
  expect(JSON.stringify(warningsFor)).not.toMatch(/secret|real\.example/);
});

const started = async (command: string) => {
  const lines: string[] = [];
  const group = startGroup(command, { env: process.env, onLine: (line) => lines.push(line) });
  await eventually(() => lines.length > 0);
  return { ...group, lines };
};

test("a command's leftover processes are stopped with it", async () => {
  const { ended, lines } = await started('sleep 600 & echo $!; exit 3');
  expect(await ended).toBe('status 3');
  await eventually(() => !isAlive(Number(lines[0])));
});

test('a child of the shell can finish its work after SIGTERM, even if its Region was unreachable', async () => {
  const child = `trap 'sleep 0.1; echo done; exit' TERM; echo ready; while :; do sleep 0.05; done`;
  const { signal, stop, lines } = await started(`sh -c "${child}" 2>/dev/null; true`);
  signal('SIGSTOP');
  await stop();
  expect(lines).toEqual(['ready', 'done']);
});

test.each(['serverless', 'node'] as const)('the demo as %s is valid and has the deployed hash', async (cacheKind) => {
  const config = await loadSimulatedConfig({ cacheKind, tls: true });
  expect(config.backups?.catalog?.kind).toBe(cacheKind);
  expect(hashConfiguration(defineConfig(Object(config)))).toBe(hashConfiguration(config));
});
