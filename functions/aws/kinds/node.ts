import { type CacheCluster, DescribeCacheClustersCommand, type ElastiCacheClient } from '@aws-sdk/client-elasticache';
import type { ClusterView } from '../../backup-ports.ts';
import { maxIdLength } from '../../contract/kinds.ts';
import type { Engine } from '../../contract/manifest.ts';
import type { MemberView } from '../../ports.ts';
import { given, unless } from '../given.ts';
import { engineOf, logsOf, readGroup, readGroupEngine, readGroupMember } from './group.ts';

/**
 * A lone node. A restore makes a replication group, so its id leads to one once the node is deleted. Each read rejects
 * if there is neither. https://docs.aws.amazon.com/AmazonElastiCache/latest/APIReference/API_DescribeCacheClusters.html
 */

export const readNode = async (client: ElastiCacheClient, id: string): Promise<ClusterView> => {
  const node = await describe(client, id);
  if (!node) return readGroup(client, id);
  const { CacheNodeType, SnapshotRetentionLimit, SnapshotWindow, NetworkType = 'ipv4' } = node;
  return {
    kind: 'node',
    status: statusOf(node),
    ...(CacheNodeType && { nodeType: CacheNodeType }),
    settings: {
      ...(SnapshotRetentionLimit !== undefined && { snapshotRetentionDays: SnapshotRetentionLimit }),
      ...(SnapshotWindow && { snapshotWindow: SnapshotWindow }),
      ...(NetworkType !== 'ipv4' && { networkType: NetworkType }),
      ...(node.TransitEncryptionEnabled && { tls: true }),
      ...logsOf(node.LogDeliveryConfigurations),
    },
  };
};

/** The node is its own reader, as in a replication group of one. So a plain parameter never keeps another cluster's. */
export const readNodeMember = async (client: ElastiCacheClient, id: string): Promise<MemberView> => {
  const node = await describe(client, id);
  if (!node) return readGroupMember(client, id);
  const { Address, Port } = { ...node.CacheNodes?.[0]?.Endpoint };
  const status = statusOf(node);
  return {
    status,
    cluster: false,
    ...(Address && { primary: Address, reader: Address }),
    port: given(Port, 'a port'),
    shards: [{ id: '0001', status, nodes: 1 }],
    ...(node.AuthTokenEnabled && { hasAuthToken: true }),
    nodes: [id],
  };
};

export const readNodeEngine = async (client: ElastiCacheClient, id: string): Promise<Engine> => {
  const node = await describe(client, id);
  return node ? engineOf(node) : readGroupEngine(client, id);
};

export const isLoneNode = async (client: ElastiCacheClient, id: string): Promise<boolean> =>
  (await describe(client, id)) !== undefined;

/**
 * Undefined if a replication group stands for the id. One that a restore has made comes first, because Terraform may
 * create the deleted node again, empty.
 */
const describe = async (client: ElastiCacheClient, CacheClusterId: string): Promise<CacheCluster | undefined> => {
  const command = new DescribeCacheClustersCommand({ CacheClusterId, ShowCacheNodeInfo: true });
  const node = client.send(command).then(({ CacheClusters }) => given(CacheClusters?.[0], 'the node'));
  if (CacheClusterId.length > maxIdLength) return node;
  const [lone, group] = await Promise.all([
    unless('CacheClusterNotFoundFault', node),
    unless('ReplicationGroupNotFoundFault', readGroup(client, CacheClusterId)),
  ]);
  return group?.backup === undefined ? lone : undefined;
};

/** A replication group has no state `deleted`: it is `deleting` until it is gone. */
const statusOf = ({ CacheClusterStatus: status }: CacheCluster): string =>
  status === 'deleted' ? 'deleting' : given(status, 'a status');
