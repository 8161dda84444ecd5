import { setTimeout as wait } from 'node:timers/promises';
import { SandboxError } from '../../sandbox/world/options.ts';
import type { Server, Servers } from '../production/servers.ts';
import { cacheName } from './names.ts';

/** The nodes of a cache. Clients initially write to `primary`. */
export interface Nodes {
  readonly primary: Server;
  /** Can replace `primary`. */
  readonly standby: Server;
}

export interface ClusterNodes extends Nodes {
  /** The primary of a second shard. */
  readonly otherShard: Server;
}

export const firstPort = 5310;

/** Starts two servers on the same port, so that a DNS name can move between them. */
export const startPlain = async (servers: Servers): Promise<Nodes> => ({
  primary: await servers.start({ ip: '127.0.1.1', port: firstPort, tls: true }),
  standby: await servers.start({ ip: '127.0.2.1', port: firstPort, tls: true }),
});

/** Starts two shards whose nodes announce a host name. The first shard has a replica and owns all slots but one. */
export const startCluster = async (servers: Servers): Promise<ClusterNodes> => {
  const host = cacheName;
  const start = (index: number): Promise<Server> =>
    servers.start({
      ip: '127.0.0.1',
      port: firstPort + index,
      tls: true,
      cluster: { host, busPort: getBusPort(index) },
    });
  const [primary, standby, otherShard] = [await start(0), await start(1), await start(2)];
  const nodes = [primary, standby, otherShard];
  for (const [index, { control }] of nodes.entries()) await control.cluster('SET-CONFIG-EPOCH', index + 1);
  await primary.control.cluster('ADDSLOTSRANGE', 1, 16383);
  await otherShard.control.cluster('ADDSLOTS', 0);
  for (const [index, { control }] of nodes.entries())
    await control.cluster('MEET', '127.0.0.1', firstPort + ((index + 1) % 3), getBusPort((index + 1) % 3));
  await waitForAllNodes(nodes, new RegExp(`(,${host}.*){3}`, 's'));
  await standby.control.cluster('REPLICATE', await getNodeId(primary));
  await waitForAllNodes(nodes, /slave/);
  await eventually(async () => (await standby.control.info('replication')).includes('master_link_status:up'));
  return { primary, standby, otherShard };
};

export const getNodeId = ({ control }: Server): Promise<string> => control.cluster('MYID');

const getBusPort = (index: number): number => firstPort + 10 + index;

const waitForAllNodes = async (nodes: readonly Server[], pattern: RegExp): Promise<void> => {
  for (const { control } of nodes) await eventually(async () => pattern.test(String(await control.cluster('NODES'))));
};

const eventually = async (isMet: () => Promise<boolean>): Promise<void> => {
  for (const deadline = Date.now() + 30_000; !(await isMet()); await wait(50))
    if (Date.now() > deadline) throw new SandboxError('the servers did not form a cluster within 30 s');
};
