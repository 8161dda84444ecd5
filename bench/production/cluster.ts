import { once } from 'node:events';
import tls from 'node:tls';
import { getEndpointNames } from '../../sandbox/aws/services/elasticache/names.ts';
import type { ClusterRef } from '../../sandbox/aws/services/elasticache.ts';
import { freePort } from '../../sandbox/world/datastores.ts';
import { noRedis, type WorldRedis } from '../../sandbox/world/redis-servers.ts';
import { getSlots } from '../shards/one-server.ts';
import { waitUntil } from '../switchover/stage.ts';
import { type Server, Servers } from './servers.ts';

/** The servers of a Global Datastore with cluster mode and TLS. */
export interface Cluster {
  readonly redis: WorldRedis;
  readonly ca: string;
  /** The configuration endpoint of each Region. */
  readonly hosts: Readonly<Record<string, { readonly configuration: string }>>;
  readonly port: number;
  /** Returns a Region's nodes, one per shard. */
  readonly getNodes: (region: string) => readonly Server[];
  readonly stop: () => Promise<void>;
}

/**
 * Starts the members, primary first, at the addresses of the sandbox's first Regions. Open-source servers cannot
 * replicate between two clusters, so all nodes form a single cluster in which each shard has one node per Region. A
 * promotion is a takeover of every shard.
 */
export const startCluster = async (members: readonly ClusterRef[], shards: number): Promise<Cluster> => {
  const layout = { clusterEnabled: true, shards, nodesPerShard: 1, port: await freePort() };
  const names = members.map((member) => getEndpointNames({ ...member, ...layout, tls: true }));
  // ElastiCache's certificate has one wildcard that covers all of a cluster's names.
  const servers = new Servers(names.map(({ configuration = '' }) => configuration.replace('clustercfg', '*')));
  const endpoints: tls.Server[] = [];
  const stop = async (): Promise<void> => {
    for (const endpoint of endpoints) endpoint.close();
    await servers.stop();
  };
  try {
    const { port } = layout;
    const busPort = await freePort();
    const addresses = new Map<string, string>();
    const nodes = new Map<string, readonly Server[]>();
    for (const [index, { configuration = '', nodes: named }] of names.entries()) {
      const getIp = (last: number): string => `127.0.${index + 1}.${last}`;
      const specs = named.map(({ host }, shard) => ({
        ip: getIp(11 + shard),
        port,
        tls: true,
        cluster: { host, busPort },
      }));
      const regionNodes = await Promise.all(specs.map((spec) => servers.start(spec)));
      nodes.set(members[index]?.region ?? '', regionNodes);
      addresses.set(configuration, getIp(1));
      for (const { cluster, ip } of specs) addresses.set(cluster.host, ip);
      endpoints.push(configurationEndpoint(regionNodes, servers).listen(port, getIp(1)));
    }
    await Promise.all(endpoints.map((each) => each.listening || once(each, 'listening')));
    await join([...nodes.values()]);
    const getNodes = (region: string) => nodes.get(region) ?? [];
    const redis: WorldRedis = {
      ...noRedis,
      layout,
      names: () => addresses,
      addressFor: (_, host) => ({ host: addresses.get(host) ?? host, port }),
      promote: ({ region }) => takeOver(getNodes(region)),
      // The nodes detect the takeover over the cluster bus.
      demote: ({ region }) => untilAll(getNodes(region), 'the old primaries to become replicas', /role:slave/),
    };
    const hosts = Object.fromEntries(
      members.map(({ region }, index) => [region, { configuration: names[index]?.configuration ?? '' }]),
    );
    return { redis, hosts, port, ca: servers.certificate.ca, getNodes, stop };
  } catch (error) {
    await stop();
    throw error;
  }
};

const join = async ([primaries = [], ...secondaries]: readonly (readonly Server[])[]): Promise<void> => {
  const all = [primaries, ...secondaries].flat();
  for (const [shard, { control }] of primaries.entries()) {
    await control.call('CLUSTER', 'ADDSLOTSRANGE', ...getSlots(shard, primaries.length));
    await control.call('CLUSTER', 'SET-CONFIG-EPOCH', shard + 1);
  }
  for (const [index, { control }] of all.entries())
    for (const { ip, port, cluster } of all.slice(0, index))
      await control.call('CLUSTER', 'MEET', ip, port, cluster?.busPort ?? 0);
  await waitUntil('the nodes to discover each other', async () => {
    const views = await Promise.all(all.map(({ control }) => control.call('CLUSTER', 'NODES')));
    return views.every((view) => String(view).match(/ master |,master /g)?.length === all.length);
  });
  for (const nodes of secondaries)
    for (const [shard, { control }] of nodes.entries())
      await control.call('CLUSTER', 'REPLICATE', String(await primaries[shard]?.control.call('CLUSTER', 'MYID')));
  await waitForReplicaSync(secondaries.flat());
};

const takeOver = async (nodes: readonly Server[]): Promise<void> => {
  for (const { control } of nodes) await control.call('CLUSTER', 'FAILOVER', 'TAKEOVER');
};

/** Waits until each of these replicas has synced with its primary. */
export const waitForReplicaSync = (nodes: readonly Server[]): Promise<void> =>
  untilAll(nodes, 'the replicas to sync', /master_link_status:up/);

const untilAll = (nodes: readonly Server[], description: string, replication: RegExp): Promise<void> =>
  waitUntil(description, async () =>
    (await Promise.all(nodes.map(({ control }) => control.info('replication')))).every((info) =>
      replication.test(info),
    ),
  );

/**
 * Forwards everything to a Region's first node, so that the node's access string applies. Only the shard list is
 * replaced with the Region's own nodes, as ElastiCache would return it.
 */
const configurationEndpoint = (nodes: readonly Server[], { certificate: { key, cert, ca } }: Servers): tls.Server => {
  const slots = encodeReply(
    nodes.map(({ cluster, port }, shard) => [...getSlots(shard, nodes.length), [cluster?.host ?? '', port]]),
  );
  const [first] = nodes;
  return tls.createServer({ key, cert }, (client) => {
    const node = tls.connect({ host: first?.ip, port: first?.port, ca, servername: first?.cluster?.host });
    client.pipe(node);
    // This is the only array reply that the functions get here, and it fits in one packet.
    node.on('data', (chunk: Buffer) => client.write(chunk.toString().replace(/^\*\d[\s\S]*/m, () => slots)));
    client.on('error', () => {}).on('close', () => node.destroy());
    node.on('error', () => {}).on('close', () => client.destroy());
  });
};

type Reply = number | string | readonly Reply[];

/** https://valkey.io/topics/protocol/ */
const encodeReply = (reply: Reply): string => {
  if (typeof reply === 'number') return `:${reply}\r\n`;
  return typeof reply === 'string'
    ? `$${reply.length}\r\n${reply}\r\n`
    : `*${reply.length}\r\n${reply.map(encodeReply).join('')}`;
};
