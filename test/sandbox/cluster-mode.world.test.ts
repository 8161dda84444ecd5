import { afterAll, afterEach, beforeAll, expect, test } from '@jest/globals';
import { Cluster, Redis } from 'ioredis';
import { realClock } from '../../sandbox/clock.ts';
import { History } from '../../sandbox/history.ts';
import { Network } from '../../sandbox/network.ts';
import { type RedisServers, startRedis } from '../../sandbox/redis.ts';
import { freePort } from '../../sandbox/world/datastores.ts';
import { eventually } from '../support/eventually.ts';

const layout = { clusterEnabled: true, shards: 2, tls: true };
const east = { region: 'us-east-1', id: 'orders-use1', ...layout };
const west = { region: 'us-west-2', id: 'orders-usw2', ...layout };
const europe = { region: 'eu-west-1', id: 'orders-euw1', ...layout };
const clusters = [east, west, europe];
type Member = typeof east;

const network = new Network(
  clusters.map(({ region }) => region),
  new History(realClock),
);
const login = { password: 'shop', iamUser: 'till' };
/** One key in each shard. */
const keysOf = (name: string) => [`{b}${name}`, `{a}${name}`];
const closing: (() => unknown)[] = [];
let port = 0;
let redis: RedisServers;

// The servers take two seconds to start, so the tests share them. Each test ends with `east` as the primary.
beforeAll(async () => {
  port = await freePort();
  const content = Object.fromEntries(keysOf('first').map((key) => [key, 'stored']));
  redis = await startRedis({ network, port, clusters, primary: east, login, content });
}, 60_000);
afterEach(() => {
  for (const close of closing.splice(0)) close();
});
afterAll(() => redis.stop());

const addressOf = (member: Member, last = 1) => ({ host: `127.0.${clusters.indexOf(member) + 1}.${last}`, port });
/** The relays and the TLS handshakes share the tests' thread, so a response can take seconds on a busy machine. */
const timeoutMs = 60_000;
/** No server name: the certificate must be valid for each address that the nodes announce. */
const access = () => ({
  tls: { ca: redis.clientOptions.tls?.ca },
  password: login.password,
  commandTimeout: timeoutMs,
  connectTimeout: timeoutMs,
  disconnectTimeout: 50,
});

const kept = <Client extends Redis | Cluster>(client: Client) => {
  client.on('error', () => {});
  closing.push(() => client.disconnect());
  return client;
};
const nodeAt = (member: Member, last = 1, more = {}) =>
  kept(new Redis({ ...addressOf(member, last), ...access(), ...more }));

/** A newly started standard client that only has the configuration endpoint. */
const clientOf = (member: Member) =>
  kept(
    new Cluster([addressOf(member)], {
      maxRedirections: 2,
      clusterRetryStrategy: null,
      slotsRefreshTimeout: timeoutMs,
      redisOptions: access(),
    }),
  );

const write = (member: Member, name: string) => {
  const client = clientOf(member);
  return Promise.all(keysOf(name).map((key) => client.set(key, 'stored')));
};

/** Reads each shard from the node that the Region reports as its owner, as the functions do. */
const read = async (member: Member, name: string) => {
  const slots = (await nodeAt(member).cluster('SLOTS')).toSorted(([a], [b]) => a - b);
  return Promise.all(
    slots.map(([, , owner], shard) =>
      nodeAt(member, 1, { host: owner?.[0], readOnly: true }).get(keysOf(name)[shard] ?? ''),
    ),
  );
};
const arrival = (member: Member, name: string) =>
  eventually(async () => (await read(member, name)).every((value) => value === 'stored'));

const moveTo = async (primary: Member) => {
  await redis.promote(primary);
  for (const other of clusters) if (other !== primary) await redis.demote(other, primary);
};

test("each Region reports only its own nodes, and a secondary has every shard's data but does not accept writes", async () => {
  for (const [index, member] of clusters.entries()) {
    const named = String(await nodeAt(member).cluster('NODES')).match(/127\.0\.\d+\.\d+:\d+/g);
    expect(named?.toSorted()).toEqual([11, 12, 13, 14].map((last) => `127.0.${index + 1}.${last}:${port}`));
    expect(await read(member, 'first')).toEqual(['stored', 'stored']);
  }
  await expect(write(west, 'refused')).rejects.toThrow('MOVED');
  expect(await write(east, 'second')).toEqual(['OK', 'OK']);
  await arrival(europe, 'second');
});

test('a client must authenticate, and cannot change a role', async () => {
  await expect(nodeAt(east, 1, { password: undefined, enableReadyCheck: false }).ping()).rejects.toThrow('NOAUTH');
  expect(await nodeAt(east, 1, { username: 'till', password: 'a token' }).acl('WHOAMI')).toBe('till');
  await expect(nodeAt(west).cluster('FAILOVER', 'TAKEOVER')).rejects.toThrow('NOPERM');
});

test('after a Region outage, the third Region replicates from the promoted one, and the old primary loses its last writes', async () => {
  network.cut(east.region, west.region);
  network.cut(east.region, europe.region);
  await write(east, 'tail');
  network.blackout(east.region);
  await expect(nodeAt(east, 1, { commandTimeout: 1000 }).ping()).rejects.toThrow('timed out');

  await redis.promote(west);
  await redis.demote(europe, west);
  expect(await write(west, 'new')).toEqual(['OK', 'OK']);
  await arrival(europe, 'new');

  network.heal(east.region);
  await eventually(() => write(east, 'split'));
  await redis.demote(east, west);
  await expect(write(east, 'late')).rejects.toThrow('MOVED');
  await arrival(east, 'new');
  for (const member of clusters) expect(await read(member, 'tail')).toEqual([null, null]);
  await moveTo(east);
}, 60_000);

test('a secondary leaves an old primary that it can still reach', async () => {
  await redis.promote(west);
  await redis.demote(europe, west);
  await write(west, 'left');

  await arrival(europe, 'left');
  await redis.demote(east, west);
  await arrival(east, 'left');
  await moveTo(east);
}, 60_000);

test('however often the primary moves, only the primary accepts writes, and every other Region replicates directly from it', async () => {
  const onceAReplica = nodeAt(east, 12);
  await onceAReplica.ping();
  for (const primary of [west, europe, east]) {
    await moveTo(primary);
    expect(await write(primary, primary.id)).toEqual(['OK', 'OK']);
    for (const other of clusters.filter((member) => member !== primary)) {
      for (const key of keysOf('refused')) await expect(clientOf(other).set(key, 'no')).rejects.toThrow('MOVED');
      await arrival(other, primary.id);
    }
    if (primary !== east) await expect(onceAReplica.set('{b}refused', 'no')).rejects.toThrow('MOVED');
    await eventually(async () => (await redis.replication(`${primary.id}-0002-001`, 'connected_slaves')) === '3');
  }
  expect(await read(east, 'first')).toEqual(['stored', 'stored']);
}, 60_000);

test('a killed node in a secondary restarts in the same role and resyncs', async () => {
  const nodes = redis.nodes.filter((node) => node.startsWith(west.id));
  await Promise.all(nodes.map(redis.kill));
  await write(east, 'meanwhile');
  await Promise.all(nodes.map(redis.restart));

  await arrival(west, 'meanwhile');
  await expect(write(west, 'refused')).rejects.toThrow('MOVED');
}, 60_000);
