import { afterAll, afterEach, beforeAll, expect, test } from '@jest/globals';
import { Redis } from 'ioredis';
import { type Cluster, startCluster, waitForReplicaSync } from '../../../bench/production/cluster.ts';
import { adminCredentials, functionCredentials, type Server } from '../../../bench/production/servers.ts';
import { type PauseRequest, PauseResponse, type PrimaryNode } from '../../../functions/contract/write-pause.ts';
import { fenceCacheStep } from '../../../functions/handlers/fence-cache.ts';
import type { CacheNetwork } from '../../../functions/middleware/cache-network.ts';
import { createCacheNetwork } from '../../../functions/redis/real-network.ts';
import { eventually } from '../../support/eventually.ts';
import { east, west } from '../../support/sessions.ts';
import { aWorld } from '../a-world.ts';

/* Real servers with TLS, in cluster mode, and with the access string in docs/deploy.md. */

const members = [east, west].map((region) => ({ region, id: `sessions-${region}` }));
/** A key of each of the two shards. */
const keys = ['{b}', '{a}'];

let cluster: Cluster;
const clients: Redis[] = [];
beforeAll(async () => {
  cluster = await startCluster(members, keys.length);
  await untilWritable(east);
});
afterEach(() => onEachShard(east, ({ control }) => control.client('UNPAUSE')));
afterAll(async () => {
  for (const client of clients) client.disconnect();
  await cluster.stop();
});

/** Maps the cluster's names to its loopback addresses, and refuses any other. */
const createNetwork = (): CacheNetwork => {
  const network = createCacheNetwork({ deadlineMs: 1500 });
  const open: CacheNetwork['open'] = (node, target) => {
    const host = cluster.redis.names().get(node.host);
    if (host === undefined) throw new Error(`${node.host} is not a test server`);
    return network.open({ ...node, host, servername: node.host }, target);
  };
  return { ...network, open };
};

const invoke = (request: object): Promise<unknown> => {
  const { world } = aWorld({ network: createNetwork() });
  const { hosts, port, ca } = cluster;
  const target = { host: hosts[east]?.configuration, port, ca, tls: true, cluster: true };
  const until = world.clock.now().getTime() + 150_000;
  const event = { datastore: 'sessions', target: { ...target, credentials: functionCredentials }, until, ...request };
  return fenceCacheStep.inWorld(world)(event, { awsRequestId: 'request-1' });
};

const send = async (act: PauseRequest['act'], nodes: readonly PrimaryNode[] = [], more = {}) => {
  const response = PauseResponse.parse(await invoke({ act, nodes, ...more }));
  expect(response.detail).toBeUndefined();
  return response.nodes;
};

const listPrimaries = async (known: readonly PrimaryNode[] = []): Promise<PrimaryNode[]> =>
  (await send('inspect', known)).flatMap(({ primary }) => primary ?? []);

const pause = async (): Promise<PrimaryNode[]> => {
  const nodes = await listPrimaries();
  expect(nodes).toHaveLength(keys.length);
  await send('pause', nodes);
  return nodes;
};

const onEachShard = <T>(region: string, action: (node: Server, key: string) => Promise<T>): Promise<T[]> =>
  Promise.all(cluster.getNodes(region).map((node, shard) => action(node, keys[shard] ?? '')));

/** Writes to each shard on a new TLS connection, as an application does. Resolves to the replies, or their errors. */
const write = (region: string, value: string): Promise<string[]> =>
  onEachShard(region, ({ ip, port, cluster: node }, key) => {
    const tls = { ca: cluster.ca, servername: node?.host };
    const client = new Redis({ host: ip, port, tls, ...adminCredentials, retryStrategy: null });
    clients.push(client.on('error', () => {}));
    return client.set(key, value).catch(String);
  });

const read = (region: string): Promise<(string | null)[]> =>
  onEachShard(region, async ({ control }, key) => {
    await control.readonly();
    return control.get(key);
  });

const untilWritable = (region: string) =>
  eventually(async () => (await write(region, 'ready')).every((reply) => reply === 'OK'));

const untilWaiting = () =>
  eventually(async () =>
    (await onEachShard(east, ({ control }) => control.info('clients'))).every((info) => /blocked_clients:1/.test(info)),
  );

const promote = async (to: string, from: string): Promise<void> => {
  const nodes = [to, from].flatMap(cluster.getNodes);
  for (const [shard, { control }] of cluster.getNodes(to).entries()) {
    // A takeover wins only if its node knows the highest epoch in the cluster.
    await eventually(async () => {
      const infos = await Promise.all(nodes.map((node) => node.control.cluster('INFO')));
      return new Set(infos.map((info) => /cluster_current_epoch:\d+/.exec(info)?.[0])).size === 1;
    });
    await control.call('CLUSTER', 'FAILOVER', 'TAKEOVER');
    await waitForReplicaSync(cluster.getNodes(from).slice(shard, shard + 1));
  }
};

test('no shard acknowledges a write until it is resumed, and other nodes are left alone', async () => {
  const nodes = await pause();
  const replies = write(east, 'waiting');
  await untilWaiting();
  await send('pause', nodes);
  await send('resume', [{ process: 'another-node', stream: 'another-stream' }]);
  await send('resumeReplicas');
  expect(await listPrimaries(nodes)).toEqual(nodes);
  expect(await Promise.race([replies, read(east)])).toEqual(['ready', 'ready']);

  await send('resume', nodes);
  expect(await replies).toEqual(['OK', 'OK']);
});

test('a pause ends by itself', async () => {
  const until = aWorld().world.clock.now().getTime() + 300;
  await send('pause', await listPrimaries(), { until });
  expect(await write(east, 'later')).toEqual(['OK', 'OK']);
});

test('a full cache can be paused', async () => {
  const setLimit = (bytes: number) => onEachShard(east, ({ control }) => control.config('SET', 'maxmemory', bytes));
  await setLimit(1);
  const nodes = await pause();
  const deletions = onEachShard(east, ({ control }, key) => {
    const client = control.duplicate();
    clients.push(client);
    return client.del(`${key}missing`);
  });
  await untilWaiting();
  await setLimit(0);
  await send('resume', nodes);
  await deletions;
});

test.each(['pause', 'resume', 'resumeReplicas'] as const)(
  'after a demotion, %s rejects the waiting writes, and a failback finds the cluster writable and up to date',
  async (act) => {
    const nodes = await pause();
    const replies = write(east, 'discarded');
    await untilWaiting();
    await promote(west, east);
    expect(await write(west, act)).toEqual(['OK', 'OK']);
    expect(await listPrimaries(nodes)).toEqual([]);

    await send(act, nodes);
    expect(await replies).not.toContain('OK');
    await eventually(async () => (await read(east)).every((value) => value === act));
    await promote(east, west);
    expect(await read(east)).toEqual([act, act]);
    // A renewal that was still in flight names the nodes' earlier term.
    await send('pause', nodes);
    await untilWritable(east);
  },
);

test("a switchover's fence is reported only by the nodes that it paused, until it is lowered", async () => {
  const listMarks = async () => (await send('inspect')).flatMap(({ fence }) => fence?.mark ?? []);
  await invoke({ act: 'raise', mark: 'lowered' });
  expect(await listMarks()).toEqual(['lowered', 'lowered']);
  await invoke({ act: 'lower', mark: 'lowered' });
  expect(await listMarks()).toEqual([]);

  await invoke({ act: 'raise', mark: 'finished' });
  await promote(west, east);
  await invoke({ act: 'renew', mark: 'finished' });
  await promote(east, west);
  await untilWritable(east);
  expect(await listMarks()).toEqual([]);
});
