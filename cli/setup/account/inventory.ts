import type { GlobalReplicationGroup, ReplicationGroup } from '@aws-sdk/client-elasticache';
import type { Kind } from '../../../functions/contract/backups.ts';
import type { Region } from '../../../functions/contract/region.ts';

/** A cluster's network. Values that could not be read are empty. */
export interface Network {
  readonly subnetGroup?: string | undefined;
  readonly vpc: string;
  readonly subnets: readonly string[];
  readonly securityGroups: readonly string[];
}

/** A replication group, standalone node or serverless cache, with its network. */
export interface Cluster extends Network {
  readonly region: Region;
  /** Absent for a replication group. */
  readonly kind?: Kind;
  /** For other cache types, this contains the equivalent values under the replication group's field names. */
  readonly group: ReplicationGroup;
  /** The endpoints of the individual nodes in a replication group. */
  readonly nodeHosts?: readonly string[];
  /** Absent for a default parameter group, which exists in every Region. */
  readonly parameterGroup?: string | undefined;
  /** An EC2-Classic node is not in a VPC. */
  readonly isClassic?: boolean;
}

export interface SubnetGroup extends Omit<Network, 'securityGroups'> {
  /** One subnet per Availability Zone. */
  readonly onePerZone?: readonly string[];
}

/** The caches in one Region. */
export interface RegionInventory {
  readonly region: Region;
  /** Undefined if they could not be listed. */
  readonly globals: readonly GlobalReplicationGroup[] | undefined;
  /** The Valkey and Redis OSS caches. */
  readonly clusters: readonly Cluster[];
  /** The IDs of the Memcached caches, including serverless ones. */
  readonly memcached: readonly string[];
  /** The cache types that could not be listed. */
  readonly unlisted?: readonly Kind[];
  /** The subnet groups that support IPv4, which a restored cluster requires. Undefined if they could not be listed. */
  readonly subnetGroups?: readonly SubnetGroup[] | undefined;
}
