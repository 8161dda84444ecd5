import { exec } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import http from 'node:http';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pipeline } from 'node:stream';
import { promisify } from 'node:util';
import { PutParameterCommand, SSMClient } from '@aws-sdk/client-ssm';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { Cluster } from 'ioredis';
import { rangeBytes } from '../../cli/operate/load/find-backup.ts';
import demo from '../../failover.config.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { deploymentNames } from '../../functions/contract/deployment.ts';
import { names } from '../../functions/contract/names.ts';
import { contentFromBytes } from '../../sandbox/aws/services/s3.ts';
import { actions } from '../../sandbox/commands/actions.ts';
import { type ConfigFlags, loadSimulatedConfig } from '../../sandbox/commands/simulated-config.ts';
import type { Client } from '../../sandbox/drill/clients/redis-client.ts';
import { withPublishedClient } from '../../sandbox/drill/restore/published.ts';
import { findRedisServer } from '../../sandbox/redis/server.ts';
import type { Address } from '../../sandbox/redis.ts';
import { cachePassword } from '../../sandbox/world/credentials.ts';
import { makeFirstBackups } from '../../sandbox/world/first-backups.ts';
import { runFirstCacheWatch, runFirstChecks } from '../../sandbox/world/first-checks.ts';
import { Cleanup } from '../../sandbox/world/options.ts';
import { getCloudAssembly, noWorldDelays, startWorld, type World } from '../../sandbox/world.ts';
import { runGdf } from '../cli/run-gdf.ts';
import { eventually } from '../support/eventually.ts';
import { east, west } from '../support/world.ts';
import { type FastClock, startFastClock } from './fast-clock.ts';
import { startSessionApplication } from './session-application.ts';

/** `gdf load` as a user runs it, against each kind of cache on real servers. */
const cacheOf = async (name: string, flags: ConfigFlags, settings: object = {}) => ({
  ...Object((await loadSimulatedConfig(flags)).backups?.catalog),
  replicationGroups: { [east]: `${name}-use1`, [west]: `${name}-usw2` },
  dns: 'none',
  ...settings,
});
const iam = { access: { tls: true, auth: { iam: { user: 'failover' } } } };
const backups = {
  catalog: await cacheOf('catalog', {}),
  group: await cacheOf('group', { tls: true }),
  sharded: await cacheOf('sharded', { tls: true, clusterMode: true }),
  node: await cacheOf('node', { cacheKind: 'node' }),
  serverless: await cacheOf('serverless', { cacheKind: 'serverless', tls: true }, iam),
  archive: await cacheOf('archive', {}, { replicationGroups: { [east]: 'sessions-use1', [west]: 'archive-usw2' } }),
};
const sessions = { ...Object(demo.datastores.sessions), dns: 'none' };
const config = defineConfig({ ...Object(demo), datastores: { sessions }, backups });

const listNames = (prefix: string, length: number): string[] => Array.from({ length }, (_, index) => prefix + index);
const items = listNames('item:', 50);
const [oldUsers, newUsers] = [listNames('old-', 90), listNames('new-', 5)];
const [oldJobs, newJobs] = [listNames('old-', 100), listNames('new-', 5)];
const expiresAt = Date.now() + 86_400_000;
/** Incompressible, so that the file takes several ranges to download. */
const largeValue = randomBytes(rangeBytes + 1000);

const cleanup = new Cleanup();
let world: World;
let clock: FastClock;
let application: Awaited<ReturnType<typeof startSessionApplication>>;
beforeAll(async () => {
  const [assembly, behaviour] = [await getCloudAssembly(config), { serverlessExport: 'several' } as const];
  world = await startWorld({ config, assembly, behaviour, delays: noWorldDelays, schedules: 'never', maxWorkers: 30 });
  cleanup.add(world.stop);
  await runFirstChecks(world);
  application = await startSessionApplication(getAddress('catalog'));
  cleanup.add(application.stop);
  await application.logIn(oldUsers);
  await application.addJobs(oldJobs);
  await runFirstCacheWatch(world);
  await inCache('node', (client) => client.set('large', largeValue));
  await inCache('sessions', (client) => client.set('failover:old', east));
  for (const cache of world.redis.keys()) await inCache(cache, addItems);
  await makeFirstBackups(world);
  clock = startFastClock(world);
  cleanup.add(clock.stop);
});
afterAll(() => cleanup.run());

const gdf = (line: string, environment: Record<string, string> = {}) =>
  runGdf(line.split(' '), {
    GDF_SANDBOX: '1',
    GDF_PORT: new URL(world.endpoint).port,
    GDF_TIMEOUT: '60',
    ...clock.environment,
    ...environment,
  });

/** Returns the standard output. */
const succeed = async (line: string): Promise<string> => {
  const { status, out, err } = await gdf(line);
  if (status !== 0) throw new Error(`gdf ${line} exits with ${status}:\n${err}${out}`);
  return out;
};

const refusal = (reason: RegExp) => ({ status: 2, out: '', err: expect.stringMatching(reason) });

const getAddress = (cache: string): Address => {
  const servers = world.redis.get(cache);
  const [host = ''] = servers?.names().values() ?? [];
  return { host, port: servers?.port ?? 0 };
};

const inCache = <T>(cache: string, work: (client: Client) => Promise<T>, region: string = east): Promise<T> =>
  withPublishedClient(world, { cache, region }, work);

const listPrimaries = async (client: Client) => {
  // A cluster client knows its nodes only once it is connected.
  await client.ping();
  return client instanceof Cluster ? client.nodes('master') : [client];
};

const addItems = async (client: Client): Promise<void> => {
  await Promise.all(items.map((key) => client.set(key, key, 'PXAT', expiresAt)));
  // A snapshot is taken on a replica, if there is one. A serverless cache has no replication ID, and rejects WAIT.
  for (const primary of await listPrimaries(client)) {
    const [, replicas] = /connected_slaves:(\d+).*master_replid/s.exec(await primary.info('replication')) ?? [];
    if (replicas) await primary.wait(replicas, 0);
  }
};

const findFirstBackup = (cache: string): string =>
  world.history.entries
    .flatMap(
      ({ name, detail }) => (name === 's3:replicated' && new RegExp(`^${cache}-\\d+`).exec(String(detail?.key))) || [],
    )
    .at(0) ?? '';

const flush = async (client: Client) => Promise.all((await listPrimaries(client)).map((primary) => primary.flushall()));

const readItems = async (client: Client) => (await Promise.all(items.map((key) => client.get(key)))).filter(Boolean);

/** Forwards a local port, as `ssh -L` does, and records what each connection sends. */
const openTunnel = async (cache: string, beforeForwarding?: (index: number) => unknown) => {
  const connections: string[] = [];
  const server = createServer(async (socket) => {
    const index = connections.push('') - 1;
    await beforeForwarding?.(index);
    pipeline(socket, connect(getAddress(cache)), socket, () => {});
    socket.on('data', (chunk) => {
      connections[index] += chunk.toString('latin1');
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  cleanup.add(() => void server.close());
  const { port } = Object(server.address());
  return { port, address: `127.0.0.1:${port}`, connections };
};

test('after a flush, two commands bring the old logins back and into a good backup, and no new login or job is lost', async () => {
  await inCache('catalog', flush);
  await application.logIn(newUsers);
  await application.addJobs(newJobs);
  expect(await application.listLoggedIn()).toEqual(newUsers);
  const advised = await eventually(async () => {
    await clock.skip(60_000);
    await runFirstCacheWatch(world);
    const page = world.history.entries.find(
      ({ kind, detail }) => kind === 'page' && /DATA LOST/.test(String(detail?.subject)),
    );
    return page !== undefined && /(?<=gdf )load .*/.exec(String(page.detail?.message));
  });

  const loaded = await gdf(`${advised} --yes`);
  expect(loaded).toMatchObject({
    status: 0,
    err: expect.stringMatching(/bull:emails:\* .* left out: Bull or BullMQ queue/),
  });
  expect(loaded.err + loaded.out).not.toMatch(/sess:[\w-]/);
  expect(await application.listLoggedIn()).toEqual([...oldUsers, ...newUsers]);
  await application.addJobs(oldJobs);
  expect(await application.runJobs()).toEqual([...newJobs, ...oldJobs]);

  const [nextStep = ''] = /backup catalog --accept.*/.exec(loaded.out) ?? [];
  await succeed(nextStep);
  // Only the new backup has the new logins, and a load chooses it only if it is good.
  await inCache('catalog', flush);
  await succeed('load catalog --yes');
  expect(await application.listLoggedIn()).toEqual([...oldUsers, ...newUsers]);
});

test.each([
  ['group', 'TLS and a password'],
  ['sharded', 'two shards, TLS and a password'],
  ['node', 'no login'],
  ['serverless', 'IAM and several files'],
])('the %s cache, with %s, gets its missing keys with their expiry times, and keeps a newer value', async (cache) => {
  await inCache(cache, flush);
  await inCache(cache, (client) => client.set('item:0', 'newer'));
  await succeed(`load ${cache} --yes`);
  expect(await inCache(cache, readItems)).toEqual(items.with(0, 'newer'));
  expect(await inCache(cache, (client) => client.pexpiretime('item:1'))).toBe(expiresAt);
});

/** Damages two items, and runs the repair and then the undo command that it prints. */
const repairAndUndo = async (cache: string, region: string = east): Promise<void> => {
  const XDG_STATE_HOME = mkdtempSync(path.join(tmpdir(), 'state-'));
  cleanup.add(async () => rmSync(XDG_STATE_HOME, { recursive: true }));
  const live = cache === 'archive' ? 'sessions' : cache;
  await inCache(live, addItems, region);
  await inCache(live, (client) => Promise.all([client.set('item:1', 'bad'), client.set('item:2', 'bad')]), region);
  const line = `load ${cache} --backup ${findFirstBackup(cache)} --match item:* --overwrite --yes`;
  const { out } = await gdf(line, { XDG_STATE_HOME });
  expect(out).toMatch(new RegExp(`^Overwrote 2 keys.*gdf backup ${live} `, 's'));
  expect(await inCache(live, readItems, region)).toEqual(items);
  expect(await inCache(live, (client) => client.pexpiretime('item:1'), region)).toBe(expiresAt);
  if (cache === 'sharded') expect(await succeed(line)).toMatch(/^There are no keys to overwrite.*gdf backup sharded /s);
  await succeed(`${/gdf (load .*)/.exec(out)?.[1]?.replaceAll("'", '')} --yes`);
  expect(await inCache(live, readItems, region)).toEqual(items.with(1, 'bad').with(2, 'bad'));
};

test.each(['sharded', 'serverless'])('the %s cache is repaired, and the printed command undoes that', (cache) =>
  repairAndUndo(cache),
);

test("a serverless cache gets a third of its owner's ECPU maximum", async () => {
  const plan = await succeed('load serverless --dry-run');
  expect(plan).toMatch(/Rate +at most 1,666 ECPUs a second, of the cache's maximum of 5,000/);
  expect(plan).not.toContain('--to');
});

test('a value that spans several downloaded ranges arrives unchanged, and a filtered load does not advise --accept', async () => {
  await inCache('node', flush);
  expect(await succeed('load node --match large --yes')).not.toContain('--accept');
  expect((await inCache('node', (client) => client.getBuffer('large')))?.equals(largeValue)).toBe(true);
});

test.each(['group', 'sharded', 'node', 'serverless'])(
  'the sandbox prints commands that connect to the %s cache and flush it',
  async (cache) => {
    const [, connectCommand, flushCommand] =
      new RegExp(`^Redis +${cache}\\b[^]*?^  connect +(.+)\n  flush +(.+)`, 'm').exec(
        actions.addresses(world).join('\n'),
      ) ?? [];
    const cli = String(findRedisServer()).replace(/server$/, 'cli');
    const run = (line: string) => promisify(exec)(line.replace('redis-cli', cli));
    await inCache(cache, addItems);
    expect((await run(`${connectCommand} get item:1`)).stdout).toBe('item:1\n');
    await run(`${flushCommand}`);
    expect(await inCache(cache, readItems)).toEqual([]);
  },
);

test('--via loads through a tunnel that leads to the cache', async () => {
  const tunnel = await openTunnel('group');
  await inCache('group', flush);
  await succeed(`load group --via ${tunnel.address} --yes`);
  expect(tunnel.connections).not.toEqual([]);
  expect(await inCache('group', readItems)).toEqual(items);
});

test('--via refuses a tunnel to another cache, although it has the same password and certificate authority', async () => {
  const tunnel = await openTunnel('serverless');
  await inCache('serverless', flush);
  expect(await gdf(`load group --via ${tunnel.address} --yes`)).toMatchObject(refusal(/certificate/));
  expect(await inCache('serverless', readItems)).toEqual([]);
});

test('--via is refused for several shards, without a connection', async () => {
  const tunnel = await openTunnel('sharded');
  expect(await gdf(`load sharded --via ${tunnel.address} --yes`)).toMatchObject(refusal(/2 shards/));
  expect(tunnel.connections).toEqual([]);
});

test('--to sends the keys of every shard, but not the configured password', async () => {
  const { address, connections } = await openTunnel('node');
  await inCache('node', flush);
  expect(await succeed(`load sharded --to redis://${address} --yes`)).not.toContain('--accept');
  expect(await inCache('node', readItems)).toEqual(items);
  expect(connections.join()).not.toContain(cachePassword);
});

test('--to does not fall back to the configured password if the server asks for one', async () => {
  const { host, port } = getAddress('group');
  const environment = { NODE_EXTRA_CA_CERTS: world.redis.get('group')?.caFile ?? '' };
  expect(await gdf(`load group --to rediss://${host}:${port} --yes`, environment)).toMatchObject(
    refusal(/REDISCLI_AUTH/),
  );
});

const Name = names.endpointParameter('group');
const publish = (Value: string) =>
  Promise.all(
    [east, west].map((region) =>
      world.client(SSMClient, region).send(new PutParameterCommand({ Name, Value, Overwrite: true })),
    ),
  );

// gdf connects once before its plan, and once after its last key.
test.each([
  ['before', 0, []],
  ['during', 1, items],
])('a load is incomplete if a cutover happens %s it', async (_, connection, loaded) => {
  const original = world.ssm.value(east, Name) ?? '';
  const moved = JSON.stringify({ ...JSON.parse(original), promotedAt: new Date().toISOString() });
  const { address } = await openTunnel('group', (index) => index === connection && publish(moved));
  await inCache('group', flush);
  const result = await gdf(`load group --via ${address} --yes`).finally(() => publish(original));
  expect(result).toMatchObject({
    status: 1,
    out: expect.stringMatching(/have moved.*same command, with --backup group-\d+/s),
  });
  expect(await inCache('group', readItems)).toEqual(loaded);
});

test('nothing is loaded if clients use a cluster that the configuration file lacks', async () => {
  const original = world.ssm.value(east, Name) ?? '';
  await inCache('group', flush);
  await publish(original.replaceAll('group-use1', 'group-new'));
  const result = await gdf('load group --yes').finally(() => publish(original));
  expect(result).toMatchObject(refusal(/use group-new.*deployed/));
  expect(await inCache('group', readItems)).toEqual([]);
});

/** Runs a load through a proxy for AWS. `fail` answers the first request whose path or headers match. */
const loadWithFailure = async (pattern: RegExp, fail: (response: http.ServerResponse) => void) => {
  let hasFailed = false;
  const proxy = http.createServer((request, response) => {
    const { url, method, headers } = request;
    if (!hasFailed && pattern.test(`${url} ${Object.values(headers)}`)) {
      hasFailed = true;
      fail(response);
    } else
      request.pipe(
        http.request(`${world.endpoint}${url}`, { method, headers }, (answer) =>
          answer.pipe(response.writeHead(Number(answer.statusCode), answer.headers)),
        ),
      );
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  await inCache('group', flush);
  const result = await gdf('load group --yes', { GDF_PORT: String(Object(proxy.address()).port) });
  proxy.close();
  expect(hasFailed).toBe(true);
  return result;
};

const denyInS3 = (response: http.ServerResponse) =>
  response.writeHead(403).end('<Error><Code>AccessDenied</Code><Message>Access Denied</Message></Error>');

test('if AWS denies the backup or the secret, gdf names the permission', async () => {
  expect(await loadWithFailure(/\.rdb.*Credential=ASIA/, denyInS3)).toMatchObject(
    refusal(/backup-reader-us-east-1: allow it s3:GetObject/),
  );
  expect(
    await loadWithFailure(/\/sts\/aws4_request/, (response) =>
      response.writeHead(403).end('<ErrorResponse><Error><Code>AccessDenied</Code></Error></ErrorResponse>'),
    ),
  ).toMatchObject(refusal(/sts:AssumeRole on \S+:role\/failover-backup-reader-us-east-1.*NoBackups/));
  expect(
    await loadWithFailure(/GetSecretValue/, (response) =>
      response.writeHead(400).end('{"__type":"AccessDeniedException"}'),
    ),
  ).toMatchObject(refusal(/GetSecretValue.*kms:Decrypt.*--user/));
});

test('if AWS breaks a download off, it is repeated', async () => {
  await loadWithFailure(/\.rdb/, (response) =>
    response.writeHead(206, { 'content-length': 99 }).write('REDIS', () => response.destroy()),
  );
  expect(await inCache('group', readItems)).toEqual(items);
});

test("if AWS does not list a Region's backups, gdf says so, and loads the other Region's copy", async () => {
  expect(await loadWithFailure(/us-east-1.*list-type/, denyInS3)).toMatchObject({
    status: 0,
    err: expect.stringMatching(/Could not look for a newer backup.*From +group-\d+ in us-west-2/s),
  });
});

test('the host in an edited parameter gets no connection', async () => {
  const { port, connections } = await openTunnel('node');
  const original = world.ssm.value(east, Name) ?? '';
  await inCache('group', flush);
  await publish(JSON.stringify({ ...JSON.parse(original), primary: '127.0.0.1', port, tls: false }));
  await succeed('load group --yes').finally(() => publish(original));
  expect(connections).toEqual([]);
  expect(await inCache('group', readItems)).toEqual(items);
});

test('a file that is replaced in S3 after it was verified is not loaded', async () => {
  const { s3 } = world.services;
  const location = {
    bucket: deploymentNames(config).backupBucket(east),
    key: `${findFirstBackup('sharded')}-0001.rdb`,
  };
  const original = Buffer.from(s3.read(location)?.bytes() ?? []);
  // It has the same size, and a checksum of zero is valid for any content.
  const replacement = Buffer.from(original).fill(0, original.length - 8);
  await inCache('sharded', flush);
  const unfollow = world.history.follow(({ name, detail }) => {
    if (name === 's3:GetObject' && JSON.stringify(detail).includes('-0002.rdb'))
      s3.write(location, contentFromBytes(replacement));
  });
  const result = await gdf('load sharded --yes').finally(unfollow);
  s3.write(location, contentFromBytes(original));
  expect(result).toMatchObject({ status: 1, out: expect.stringContaining('replaced') });
  expect(result.out).not.toContain('--accept');
  expect(await inCache('sharded', readItems)).toEqual([]);
});

test("a datastore's backup goes to its current primary, without the failover: keys", async () => {
  const { status, cause } = await world.execution(
    await world.startExecution(west, { datastore: 'sessions', mode: 'switchover' }),
  );
  expect({ status, cause }).toEqual({ status: 'SUCCEEDED' });
  await inCache('sessions', flush, west);
  await succeed('load archive --yes');
  expect(await inCache('sessions', readItems, west)).toEqual(items);
  expect(await inCache('sessions', (client) => client.exists('failover:old'), west)).toBe(0);
  await repairAndUndo('archive', west);
});

test('after a restore, the keys go to the restored cluster', async () => {
  const restore = async (request: object) => {
    const { output, cause } = await world.execution(
      await world.startExecution(west, { cache: 'group', ...request }, names.restore),
    );
    return JSON.parse(output ?? JSON.stringify({ cause }));
  };
  await inCache('group', addItems);
  await runFirstCacheWatch(world);
  expect(await restore({})).toMatchObject({ outcome: 'held' });
  expect(await restore({ existing: true })).toMatchObject({ outcome: 'published' });
  await inCache('group', flush, west);
  // The backup is named, because the restore has started another one.
  await succeed(`load group --backup ${findFirstBackup('group')} --yes`);
  expect(await inCache('group', readItems, west)).toEqual(items);
});
