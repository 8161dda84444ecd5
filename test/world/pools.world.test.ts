import { Resolver } from 'node:dns/promises';
import type { LookupFunction } from 'node:net';
import { checkServerIdentity, type PeerCertificate } from 'node:tls';
import { afterEach, expect, test } from '@jest/globals';
import { Cluster, Redis } from 'ioredis';
import { createClient, createCluster } from 'redis';
import demo from '../../failover.config.ts';
import type { BackedUpCache } from '../../functions/contract/backups.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { names } from '../../functions/contract/names.ts';
import { makeFirstBackups } from '../../sandbox/world/first-backups.ts';
import { runFirstCacheWatch } from '../../sandbox/world/first-checks.ts';
import { getCloudAssembly, noWorldDelays, startWorld, type World } from '../../sandbox/world.ts';
import { eventually } from '../support/eventually.ts';
import { skipWaits } from './fast-clock.ts';

/** The program is imported without types, the way users copy it. */
const { followRecord } = await import(new URL('../../docs/clients/follow-record.mjs', import.meta.url).href);

const [home, cache, record] = ['us-east-1', 'catalog', 'catalog.example.internal'];
const place = { subnetGroup: 'caches', securityGroups: ['sg-0a0a0a0a'] };

const stops: (() => unknown)[] = [];
afterEach(async () => {
  for (const stop of stops.splice(0).reverse()) await stop();
});

const start = async (settings: Partial<BackedUpCache>): Promise<World> => {
  const restore = { [home]: { ...place, spare: 'catalog-use1-b' }, 'us-west-2': place };
  const catalog = { ...(demo.backups?.catalog as BackedUpCache), ...settings, restore };
  const config = defineConfig({ account: demo.account, regions: demo.regions, datastores: {}, backups: { catalog } });
  const assembly = await getCloudAssembly(config);
  const world = await startWorld({ config, assembly, delays: noWorldDelays, schedules: 'never' });
  stops.push(world.stop);
  await runFirstCacheWatch(world);
  return world;
};

const restore = async (world: World, request: object) => {
  const started = await world.startExecution(home, { cache, ...request }, names.restore);
  const { output, cause } = await skipWaits(world, world.execution(started));
  return JSON.parse(output ?? JSON.stringify({ cause }));
};

/** An application's settings for the DNS record. With TLS, it verifies the record's target, as docs/clients.md shows. */
const connectionThroughRecord = (world: World) => {
  const query = (name: string, type: 'A' | 'CNAME') => world.dns.resolver.resolve(name, type).answers.at(-1)?.data;
  const resolve = (name: string): string => String(query(name, 'A'));
  let endpoint = String(query(record, 'CNAME'));
  const lookup: LookupFunction = (name, { all }, done) => {
    endpoint = String(query(name, 'CNAME') ?? name);
    setImmediate(() => done(null, all ? [{ address: resolve(name), family: 4 }] : resolve(name), 4));
  };
  const { port } = JSON.parse(world.ssm.value(home, names.endpointParameter(cache)) ?? '');
  const { ca } = { ...world.clientOptionsAt({ host: resolve(record), port }).tls };
  const verify = (_: string, certificate: PeerCertificate) => checkServerIdentity(endpoint, certificate);
  return { host: record, port, resolve, lookup, tls: { ca, lookup, checkServerIdentity: verify } };
};

/** With these notifications, node-redis would ask the machine's own resolver about the record. */
const withoutOwnLookup = { maintNotifications: 'disabled' } as const;

/** Backs up `good`, writes `bad`, and moves the clients to that backup. Returns the passes that close the connections. */
const rollBack = async (world: World, write: (value: string) => Promise<unknown>): Promise<() => Promise<void>> => {
  await write('good');
  await makeFirstBackups(world);
  const { backup } = await restore(world, { dryRun: true });
  await write('bad');
  await restore(world, { backup });
  expect(await restore(world, { existing: true, clusterId: 'catalog-use1-b' })).toMatchObject({ outcome: 'published' });
  await world.invoke(home, 'WatchCaches');
  return async () => {
    world.advance(60_000);
    await world.invoke(home, 'WatchCaches');
  };
};

const ignore = (): void => {};

test('ioredis, node-redis and a subscriber follow a rollback through the record, with TLS', async () => {
  const world = await start({ access: { tls: true, auth: 'none' } });
  const { host, port, tls } = connectionThroughRecord(world);
  const [ioredis, subscriber] = [new Redis({ host, port, tls }), new Redis({ host, port, tls })];
  const nodeRedis = createClient({ ...withoutOwnLookup, socket: { host, port, tls: true, ...tls } });
  for (const client of [ioredis, subscriber]) stops.push(() => client.on('error', ignore).disconnect());
  stops.push(() => nodeRedis.destroy());
  await Promise.all([nodeRedis.on('error', ignore).connect(), subscriber.subscribe('news')]);
  const read = () => Promise.all([ioredis.get('item'), nodeRedis.get('item').catch(String)]);

  const nextPass = await rollBack(world, (value) => ioredis.set('item', value));
  expect(await read()).toEqual(['bad', 'bad']);
  await nextPass();
  await eventually(async () => (await read()).every((value) => value === 'good'));
  await eventually(async () => (await ioredis.publish('news', 'moved')) === 1);
});

test('in cluster mode, every shard closes its connections, and clients follow a rollback with followRecord', async () => {
  const world = await start({ clusterMode: true, access: { tls: true, auth: 'none' } });
  const connect = async () => {
    const { host, port, resolve, lookup, tls } = connectionThroughRecord(world);
    const ioredis = new Cluster([{ host, port }], {
      dnsLookup: (name, done) => done(null, resolve(name), 4),
      redisOptions: { tls },
    });
    const nodeRedis = createCluster({
      rootNodes: [{ socket: { host, port } }],
      defaults: { ...withoutOwnLookup, socket: { tls: true, ...tls, lookup } },
    });
    stops.push(
      () => ioredis.disconnect(),
      () => nodeRedis.destroy(),
    );
    ioredis.on('error', ignore);
    await nodeRedis.on('error', ignore).connect();
    return { ioredis, nodeRedis, read: () => Promise.all([ioredis.get('item'), nodeRedis.get('item')]) };
  };
  const { nodeRedis, read } = await connect();
  let closedNodes = 0;
  nodeRedis.on('node-error', () => closedNodes++);
  const followers = await connect();
  const resolver = new Resolver();
  resolver.setServers([`127.0.0.1:${world.dnsPort}`]);
  const options = { resolver, everyMs: 50 };
  const messages: string[] = [];
  const subscribe = () => followers.nodeRedis.subscribe('news', (message) => messages.push(message));
  const reconnectNodeRedis = async () => {
    followers.nodeRedis.destroy();
    await followers.nodeRedis.connect();
    await subscribe();
  };
  await subscribe();
  stops.push(
    await followRecord(record, () => followers.ioredis.disconnect(true), options),
    await followRecord(record, reconnectNodeRedis, options),
  );

  const nextPass = await rollBack(world, (value) => nodeRedis.set('item', value));
  expect([await read(), closedNodes]).toEqual([['bad', 'bad'], 0]);
  await nextPass();
  await eventually(async () => closedNodes === nodeRedis.masters.length);
  // On their own, both libraries reconnect to the node addresses that they know.
  expect(await read()).toEqual(['bad', 'bad']);
  await eventually(async () => String(await followers.read().catch(String)) === 'good,good');
  await followers.ioredis.set('item', 'new');
  expect(await followers.read()).toEqual(['new', 'new']);
  await eventually(async () => {
    await followers.ioredis.publish('news', 'moved');
    return messages.includes('moved');
  });
});
